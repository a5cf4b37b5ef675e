// What traces say about the nodes of a run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/core/sink.h"
#include "scenario/scenario.h"

namespace orrery::traces {

struct TracedNode {
  enum class Role : std::uint8_t { service, database, broker };

  std::string instance, service, kind;
  Role role = Role::service;
  // Destinations. One without a name of its own, such as a change feed, has that of its service.
  std::vector<std::string> topics = {};  // of a broker; the first is its default
  std::string reads = {}, publishes = {};
};

// By NodeId.
std::vector<TracedNode> traced_nodes(const Scenario& scenario);
// For a run whose scenario does not load. All nodes are then services.
std::vector<TracedNode> traced_nodes(const RunInfo& info);

}  // namespace orrery::traces
