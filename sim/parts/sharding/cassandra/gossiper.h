// One node's view of the cluster: who is up, who is in the ring, and who is joining or leaving it. Views spread by
// gossip once a second, so two nodes can disagree for a while. A peer is marked up only when it answers an echo.
//
// Differences from Cassandra: a node sends a change of its own state to all nodes at once, and the failure detector
// assumes one heartbeat a second instead of measuring their intervals.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "base/core/context.h"
#include "parts/sharding/cassandra/cassandra_messages.h"
#include "parts/sharding/cassandra/replica.h"
#include "parts/sharding/cassandra/replication.h"

namespace orrery::cassandra {

class Gossiper {
 public:
  static constexpr Duration kInterval = Duration::seconds(1);

  Gossiper(const ParameterValues& values, Replica& replica);

  void start(Context& ctx, bool is_restart);
  void stop(Context& ctx);
  // Every kInterval. False if the node itself was silent for so long that the others would have dropped its join.
  bool on_round(Context& ctx);
  void on_gossip(Context& ctx, NodeId from, const Gossip& gossip);
  void on_echo(Context& ctx, NodeId from, const GossipEcho& echo);
  void set_status(Context& ctx, RingStatus status);

  bool is_up(NodeId node) const { return !peer(node).down_since; }
  Duration downtime(const Context& ctx, NodeId node) const {
    return ctx.clock() - peer(node).down_since.value_or(ctx.clock());
  }
  // A node that went silent while joining counts as outside.
  RingStatus status(NodeId node) const { return peer(node).is_dropped ? RingStatus::outside : state(node).status; }
  std::int64_t generation(NodeId node) const { return state(node).generation; }
  // Rises with every change of a status.
  std::int64_t epoch() const;

  const Replication& replication() const { return replication_; }
  const TokenRing& ring() const { return ring_; }
  // The ring once all current joins and leaves have finished.
  const TokenRing& next_ring() const { return is_changing_ ? next_ring_ : ring_; }
  std::vector<NodeId> replicas(std::uint64_t hash) const { return replication_.replicas(ring_, hash); }
  // The nodes that will become replicas. They receive writes but no reads.
  std::vector<NodeId> pending_replicas(std::uint64_t hash) const;

 private:
  struct Peer {
    Instant heard = {};  // when its heartbeat last rose
    std::optional<Instant> down_since = {};
    bool is_dropped = false;
  };
  std::size_t position(NodeId node) const { return index(node) - index(nodes_.front()); }
  const Peer& peer(NodeId node) const { return peers_[position(node)]; }
  const EndpointState& state(NodeId node) const { return states_[position(node)]; }

  void detect_failures(Context& ctx);
  void mark(Context& ctx, NodeId node, bool is_alive);
  Gossip next_gossip(const Context& ctx, bool wants_reply);
  void broadcast(Context& ctx, bool wants_reply);
  void persist(Context& ctx);
  void rebuild_rings(Context& ctx);

  const std::int64_t initial_members_;  // 0: all
  const Duration down_after_, drop_joiner_after_;
  Replica& replica_;
  Replication replication_;

  std::span<const NodeId> nodes_;
  std::vector<EndpointState> states_;
  std::shared_ptr<ViewHistory> views_;
  std::vector<EndpointState> told_;  // the last of them
  std::vector<Peer> peers_;
  Instant last_round_;
  TokenRing ring_, next_ring_;
  bool is_changing_ = false;
};

}  // namespace orrery::cassandra
