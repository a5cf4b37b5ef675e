// A node's own join (bootstrap) or leave (decommission), and its part in the streams of other nodes.
//
//   outside --add-shard--> joining --ring_delay--> streams in  --all complete--> normal
//   outside --add-shard, with auto_bootstrap: false--> normal
//   normal --remove-shard--> leaving --ring_delay--> streams out --all complete--> outside
//
// The node returns to its former status if a node that it needs is down, if a stream breaks or stays silent, or on the
// opposite command. In Cassandra a failed bootstrap stays in the joining state until it is resumed or stopped.
// With `retry_ring_changes`, the node stores the command and begins again by itself.
#pragma once

#include <cstdint>
#include <map>

#include <tl/expected.hpp>

#include "parts/sharding/cassandra/gossiper.h"

namespace orrery::cassandra {

class RangeMovement {
 public:
  RangeMovement(const ParameterValues& values, Gossiper& gossiper, Replica& replica);

  // Any node takes the admin commands, and forwards them to the node that they name.
  void on_order(Context& ctx, const Order& order);
  // After each gossip round; `was_heard` is what that returned.
  void on_round(Context& ctx, bool was_heard);
  // These return false for a message or timer of another component.
  bool on_message(Context& ctx, const Envelope& envelope);
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);
  // Whether this node has lost the key to nodes that joined without streaming it.
  bool is_stranded(const Context& ctx, std::int64_t key) const;

 private:
  enum class Phase : std::uint8_t { idle, announced, streaming };
  struct Command {
    bool joins = false;
    Instant issued = {};
  };
  struct Stream {
    std::int64_t generation = 0;  // of the peer, when the stream began
    Instant active = {};
  };
  using Plan = std::map<NodeId, HashRanges>;

  void on_command(Context& ctx, bool joins);
  void join_without_bootstrap(Context& ctx);
  void announce(Context& ctx, bool joins);
  NodeId other_change(const Context& ctx, NodeId before) const;
  bool leaves_too_few(const Context& ctx) const;
  // The error is a node that is needed and down.
  tl::expected<Plan, NodeId> plan_streams(const Context& ctx) const;
  tl::expected<NodeId, NodeId> source_of(const Context& ctx, std::uint64_t hash) const;
  void start_streams(Context& ctx);
  void send_batch(Context& ctx, NodeId to, const StreamPosition& position);
  bool goes_on(Context& ctx, NodeId peer, const StreamPosition& position);
  void retry(Context& ctx);
  void finish(Context& ctx);
  void record_change(Context& ctx);
  void abort(Context& ctx, quorum::Setback why, NodeId culprit);
  void record_arcs(Context& ctx, const EventOf<sharding::RangePlacement>& event) const;

  const Duration ring_delay_, stream_timeout_;
  const bool is_strict_, bootstraps_, retries_;
  Gossiper& gossiper_;
  Replica& replica_;

  std::map<NodeId, Command> commands_;  // not yet acknowledged, by the node that they name
  Phase phase_ = Phase::idle;
  bool joins_ = false;
  TimerId delay_timer_;
  std::int64_t session_ = 0;
  std::map<NodeId, Stream> streams_;
  std::vector<ShardMap::Entry> arcs_;  // that change their first owner
};

}  // namespace orrery::cassandra
