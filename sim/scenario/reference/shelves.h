// The library as both start screens show it: a shelf for each folder. Shelves and scenarios are in teaching order.
#pragma once

#include "patterns/registry.h"
#include "scenario/reference/entry.h"

namespace orrery::reference {

struct Shelf {
  std::string name, title, about = {};
  const Explanation* explanation = nullptr;  // of a pattern
  Entries scenarios = {};
};

const std::vector<Shelf>& shelves();
Entries scenarios_in_teaching_order();
// The next on its shelf; nullptr if there is none.
const Entry* scenario_after(std::string_view name);

}  // namespace orrery::reference
