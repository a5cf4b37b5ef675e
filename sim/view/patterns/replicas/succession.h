// Who replaced whom as the leader of a replica set, and how long that took.
#pragma once

#include "parts/election/leader_history.h"
#include "view/patterns/replicas/replica_cards.h"

namespace orrery::scene::replicas {

class Succession {
 public:
  struct Tenure {
    Instant since = {};
    RecordId event = {};
    NodeId predecessor = kNoNode;
    Duration vacancy = {};  // 0 if the predecessor still believed that it led
  };

  // Takes any record of the set's nodes. `role` is that of a leader.
  void follow(const Record& record, const Word& role);

  Tenure tenure(NodeId leader, RecordId now) const { return value_at(tenures_, leader, now); }
  // The latest crash or change of role with which a node ceased to lead.
  Record departure(RecordId now) const { return departures_.at(now); }
  // "server-4 has led since 2.2 s in place of server-2, after 212 ms without a leader"
  std::string sentence(const GroupScene& scene, NodeId leader) const;
  // The card of a folded group: its leader and the latest failover, or that it has no leader or several.
  Card summary(const GroupScene& scene, NodeSpan leaders) const;
  // Of several leaders. It is a split brain only while two of them run.
  static void say_rivals(const GroupScene& scene, NodeSpan leaders, std::string_view claim);

 private:
  LeaderHistory history_;
  std::map<NodeId, Timeline<Tenure>> tenures_;
  Timeline<Record> departures_;
};

}  // namespace orrery::scene::replicas
