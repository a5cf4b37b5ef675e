// The scenarios that the README and the gallery recommend to a new user.
#pragma once

#include <string_view>
#include <vector>

#include "patterns/registry.h"

namespace orrery::reference {

// The first scenario of each pattern that has a folder of scenarios, then the shop that combines those patterns.
inline std::vector<std::string_view> starters() {
  std::vector<std::string_view> names;
  for (const Pattern* pattern : patterns())
    if (pattern->explanation.first.starts_with(pattern->name)) names.push_back(pattern->explanation.first);
  names.emplace_back("composed/shop");
  return names;
}

}  // namespace orrery::reference
