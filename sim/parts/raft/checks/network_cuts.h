// Which servers of a group can exchange messages while partitions, isolations and bridges are in force.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/core/sink.h"

namespace orrery {

// A set of servers is a mask with one bit for each position in the group.
class NetworkCuts {
 public:
  // Cuts are not tracked in a group of more than 63 servers.
  void on_start(const RunInfo& info, const std::vector<NodeId>& servers);

  // Takes a fault_began or fault_ended Record of `batch`. Ignores it unless it is a cut with known victims.
  void follow(const Record& fault, const RecordBatch& batch);
  // The number of cuts in force.
  std::size_t size() const { return cuts_.size(); }
  // The `candidates` that belong to a set of `size` candidates whose members all reach each other in both directions.
  std::uint64_t in_connected_set(std::uint64_t candidates, int size) const;

 private:
  struct Cut {
    std::uint64_t one_side = 0, other_side = 0;
    friend bool operator==(const Cut&, const Cut&) = default;
  };
  std::uint64_t mask_of(const std::vector<NodeId>& nodes) const;
  Cut bridged(const std::vector<NodeId>& bridges) const;

  std::vector<RunInfo::NodeInfo> nodes_;
  std::vector<NodeId> servers_;
  std::multimap<NameId, Cut> cuts_;  // by the name of the fault
};

}  // namespace orrery
