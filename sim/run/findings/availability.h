// Whether each group is able to work: who runs, who holds data, and who leads. It needs no client.
#pragma once

#include <map>
#include <vector>

#include "parts/metrics/leader_watch.h"

namespace orrery::findings {

class AvailabilityLog {
 public:
  struct Node {
    bool is_running = false;
    bool has_share = true;  // false if its store tells that it owns no keys
    Instant stopped;        // the last time
  };

  explicit AvailabilityLog(const SystemGraph& system);

  // For each Record of a node that is no traffic.
  void add(const Record& record) {
    const bool is_frequent = record.kind == RecordKind::event || record.kind == RecordKind::state;
    if (is_frequent ? is_watched_[index(record.node)] != 0 : !is_of_operation(record.kind)) follow(record);
  }
  void add_fault(const Record& record, const FaultVictims& victims);

  const Node& node(NodeId id) const { return nodes_.at(index(id)); }
  // nullptr if the group needs neither a leader nor a quorum.
  const LeaderWatch* leaders(const GroupSpec& group) const;

 private:
  void follow(const Record& record);

  const SystemGraph& system_;
  std::vector<Node> nodes_;
  std::vector<std::uint8_t> is_watched_;  // by node: whether its fields and events matter
  std::map<const GroupSpec*, LeaderWatch> leaders_;
};

}  // namespace orrery::findings
