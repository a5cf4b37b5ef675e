// The grammar of metric guards: "max replication_lag of db <= 500ms, success_rate of user >= 99%".
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "parts/kit/metric.h"
#include "parts/kit/system_graph.h"

namespace orrery {

struct MetricGuard {
  const Metric* metric = nullptr;
  std::string statistic = {};  // of a histogram
  std::vector<NodeId> nodes = {};
  bool is_upper_bound = true;
  bool is_strict = false;
  double bound = 0;  // in the metric's base unit
  NameId operation = kNoName;

  bool holds(double figure) const { return figure == bound ? !is_strict : (figure < bound) == is_upper_bound; }
};

// The guards of a group; none if its kind has no such setting. An error begins with the setting's name.
tl::expected<std::vector<MetricGuard>, std::string> metric_guards_of(const GroupSpec& group);

}  // namespace orrery
