// Hinted handoff: a coordinator stores the writes that a replica missed, and delivers them when the replica is up.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>

#include "parts/sharding/cassandra/gossiper.h"

namespace orrery::cassandra {

class HintedHandoff {
 public:
  static constexpr Duration kDispatchInterval = Duration::seconds(10);

  HintedHandoff(const ParameterValues& values, const Gossiper& gossiper, Replica& replica);

  void start(Context& ctx);
  // False if hints are disabled, or the replica is down for longer than the hint window.
  bool store(Context& ctx, NodeId replica, const QuorumWrite& write);
  // Every kDispatchInterval.
  void dispatch(Context& ctx);
  void on_applied(Context& ctx, NodeId from, const HintsApplied& applied);
  void audit(Context& ctx, Audit& audit) const;
  bool is_enabled() const { return is_enabled_; }

 private:
  struct Hint {
    NodeId replica = kNoNode;
    QuorumWrite write;
    Instant stored;
  };
  struct Backlog {
    std::deque<std::size_t> hints = {};  // positions in the log; never empty
    std::size_t in_flight = 0;           // of the first hints
    std::int64_t batch = 0;              // the number of the batch in flight
    std::int64_t delivered = 0;
  };
  void send_batch(Context& ctx, NodeId replica, Backlog& backlog);
  void remove(Context& ctx, NodeId replica, std::size_t count);

  const bool is_enabled_;
  const Duration window_, grace_;
  const Gossiper& gossiper_;
  Replica& storage_;
  std::map<NodeId, Backlog> backlogs_;
  std::map<NodeId, std::size_t> done_before_;  // log position by replica; durable
  std::set<NodeId> past_window_;               // to report each outage once
  std::int64_t last_batch_ = 0;
};

}  // namespace orrery::cassandra
