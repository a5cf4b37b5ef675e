// Hints for words that engineers use, but that the scenario language spells differently or expects elsewhere.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// What to write instead of `kind: WORD`, for a product, a call policy or the everyday name of a part. Otherwise empty.
std::string kind_hint(std::string_view word);

// Where to write a call policy that is named `word`, such as "retries". Empty if the word names none.
std::string policy_hint(std::string_view word);

// Names the kind that has a setting, if only one has it. Otherwise empty.
std::string owner_hint(std::string_view key);

// What to write instead of an unknown metric: the one with that meaning, or else the nearest name. It may be empty.
std::string metric_hint(std::string_view name);

}  // namespace orrery
