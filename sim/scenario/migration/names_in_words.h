// Finds the old names inside texts. Each function returns changes that are views of its argument.
#pragma once

#include <string_view>

#include "scenario/migration/old_names.h"
#include "scenario/migration/respelling.h"

namespace orrery::migration {

WordChanges changes_in_name(NameKind kind, std::string_view name);
// A measure, a quotient or a condition. The name of a variant, a group, an operation or a window is never changed.
WordChanges changes_in_words(std::string_view text);
// Conditions that are separated by commas.
WordChanges changes_in_guards(std::string_view text);
WordChanges changes_in_harm(std::string_view text);
// One value of a renamed setting, or a range such as 1..5 or "1 to 9 by 2".
WordChanges changes_in_value(const Rename& rename, std::string_view text);

// What stands between the braces of a sentence. Two opening braces are a literal one.
std::vector<std::string_view> placeholders_of(std::string_view text);
// The parts of `text` between the separators outside quotes.
std::vector<std::string_view> unquoted_parts(std::string_view text, std::string_view separator);

void append(WordChanges& changes, const WordChanges& more);

}  // namespace orrery::migration
