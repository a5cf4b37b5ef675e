// Replaces the parts of names that can be personal data. An unknown word always goes, unless its name is declared.
// The remaining doubts are settled by the other values at the same place, which is a name with one part left open.
#pragma once

#include <string>
#include <vector>

#include "import/cleaning/vocabulary.h"

namespace orrery::tracing::cleaning {

struct NameUse {
  TextId scope = 0;  // only names of one scope are compared, such as the operations of a service
  TextId name = 0;
  std::uint32_t count = 0;
};

// Gives a text for each name. No pair of a scope and a name may occur twice.
std::vector<std::string> filter_names(const std::vector<NameUse>& names, const Vocabulary& vocabulary,
                                      const TextTable& texts);

// Equal for names that differ only in parts that are not ordinary.
Key name_pattern(std::string_view name, const Vocabulary& vocabulary);

}  // namespace orrery::tracing::cleaning
