// Replaces the parts of names that are ids, such as the users in paths, so that their names become one. That is decided
// by the other values at the same place, which is a name with one part left open.
#pragma once

#include <string>
#include <vector>

#include "bridges/trace_import/cleaning/pseudonyms.h"
#include "bridges/trace_import/reading/text_table.h"

namespace orrery::trace_import::cleaning {

struct NameUse {
  TextId scope = 0;  // only names of one scope are compared, such as the operations of a service
  TextId name = 0;
  std::uint32_t count = 0;
};

// Gives a text for each name. No pair of a scope and a name may occur twice. Tells `pseudonyms` which known words
// stand among unknown ones.
std::vector<std::string> filter_names(const std::vector<NameUse>& names, const Vocabulary& vocabulary,
                                      const TextTable& texts, Pseudonyms& pseudonyms);

// Equal for names that differ only in parts that are not ordinary.
Key name_pattern(std::string_view name, const Vocabulary& vocabulary);

}  // namespace orrery::trace_import::cleaning
