// Checks a draft at the loads of the other recorded periods.
#pragma once

#include <string>
#include <vector>

#include "bridges/trace_import/fit/fit.h"

namespace orrery::trace_import {

struct LoadFit {
  Draft draft;           // with the period's arrivals and mix
  Duration length = {};  // of the period
  std::string source = {};
  bool is_sampled = false;
  std::vector<OperationFit> entries = {};  // those with enough traces; at least one
};

// The heaviest loads that differ from the draft's and from each other, in descending order and without `simulated`.
std::vector<LoadFit> other_loads(const Recording& recording, const Draft& draft);

// Such as "24/s".
std::string load_text(const Draft& draft);

}  // namespace orrery::trace_import
