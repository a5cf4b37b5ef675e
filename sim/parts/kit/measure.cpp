#include "parts/kit/measure.h"

#include <algorithm>

#include "base/core/check.h"
#include "base/core/statistic.h"

namespace orrery {

NodeSet::NodeSet(std::size_t node_count, std::span<const NodeId> members) : member_(node_count), count_(node_count) {
  for (const NodeId node : members) {
    ORRERY_CHECK(index(node) < node_count, "a metric to be of nodes that exist");
    member_[index(node)] = true;
  }
  is_all_ = std::find(member_.begin(), member_.end(), false) == member_.end();
}

FaultVictims victims_of(const Description& whom, std::span<const RunInfo::NodeInfo> nodes) {
  FaultVictims victims;
  for (const auto& [role, name] : whom.items()) {
    std::vector<NodeId>* side = role == "hit"    ? &victims.nodes
                                : role == "from" ? &victims.from
                                : role == "to"   ? &victims.to
                                                 : nullptr;
    if (side == nullptr) continue;
    for (std::uint32_t i = 0; i < nodes.size(); ++i)
      if (nodes[i].name == name || nodes[i].group == name) side->push_back(NodeId{i});
  }
  return victims;
}

std::optional<double> statistic_of(const Histogram& histogram, std::string_view statistic) {
  if (histogram.count() == 0) return std::nullopt;
  const Statistic asked = statistic_named(statistic);
  switch (asked.kind) {
    case Statistic::Kind::mean: return histogram.mean();
    case Statistic::Kind::stddev: return histogram.standard_deviation();
    case Statistic::Kind::min: return static_cast<double>(histogram.minimum());
    case Statistic::Kind::max: return static_cast<double>(histogram.maximum());
    case Statistic::Kind::percentile: break;
  }
  return static_cast<double>(histogram.quantile(asked.quantile));
}

std::optional<double> quotient_of(double part, double whole) {
  if (whole == 0) return std::nullopt;
  return part / whole;
}

}  // namespace orrery
