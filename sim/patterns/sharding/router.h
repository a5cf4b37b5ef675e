// The router of a sharded store, as MongoDB's mongos or the library of a Redis Cluster client: it passes each call on
// to the shard that has the key, as far as it knows. It goes by a copy of the directory's map, which may be old: then
// the shard that it asks names the right one, and the router remembers that of the piece. It asks the directory where
// the shard does not know either, or fails.
//
// Where several nodes make up a shard it asks the one that leads, as far as it knows, and the next one where that does
// not answer. A read of many keys becomes a call for each piece that they lie in, a count one for each shard: the
// slowest of them decides. Counts name the map that they go by; where a shard has another the whole count begins anew.
//
// With `topology_refresh` it acts as a Redis Cluster client: only a refresh from the Redis nodes changes its routes.
//
// It holds the policies of the calls to the shards: timeouts, retries, breakers.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/core/node.h"
#include "base/core/slab.h"
#include "parts/calls/caller_set.h"
#include "parts/kit/system_graph.h"
#include "parts/server/server.h"
#include "patterns/sharding/redis/redis_messages.h"
#include "patterns/sharding/redis/topology_refresh.h"

namespace orrery {

class ShardRouter final : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  // `values` has one call.
  explicit ShardRouter(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override { callers_.on_reset(ctx, peer); }
  void on_order(Context& ctx, const Order& order) override { callers_.on_order(ctx, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  bool has_drained() const override { return server_.is_idle(); }
  bool audit(Context& ctx, Audit& audit) override;

 private:
  struct Waiting {
    NodeId from = kNoNode;
    ServiceCall call;
    Instant until;           // the answer is of use
    std::int64_t calls = 0;  // that have no end yet
    std::int64_t sum = 0;    // of what they answered
    bool is_ok = true;
    bool is_outdated = false;  // the map that it went by
    std::vector<std::int64_t> feed_ends = {};  // of a fence, by shard (shard_fence.h)
    bool is_fenced = false;                    // on all shards
  };
  void ask_for_map(Context& ctx);
  void refresh_topology(Context& ctx);
  void on_owners(const sharding::SlotOwners& owners);
  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  void ask(Context& ctx, std::uint32_t slot);
  void begin_anew(Context& ctx, std::uint32_t slot);
  bool is_divided(const Waiting& waiting) const;
  void on_part_end(Context& ctx, std::uint32_t slot, const CallEnd& end);
  std::vector<Operation> parts_of(const Operation& operation) const;
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  bool chooses_members() const override { return true; }
  NodeId route(const CallRequest& request) override;
  void on_redirect(Context& ctx, const CallRequest& request, NodeId asked, const Redirect& redirect) override;
  void on_failed_try(Context& ctx, const CallRequest& request, NodeId instance) override;

  const ParameterValues values_;
  const std::string directory_name_;
  const Duration refresh_;  // 0: never
  const bool calls_shards_;  // and not a stateless group
  std::optional<sharding::TopologyRefresh> topology_;
  Server server_;
  CallerSet callers_;
  Slab<Waiting, 8> waiting_;
  std::vector<std::uint32_t> outdated_;  // that begin anew
  std::vector<std::uint32_t> unrouted_;  // that wait for the first map
  TimerId anew_timer_;
  NodeId directory_ = kNoNode;
  NodeId first_shard_ = kNoNode;
  std::map<NodeId, NodeId> leaders_;  // by shard, where it is not the first node
  sharding::Keyspace keyspace_;
  ShardMap map_;
  bool has_believed_ = false;  // what the directory has not said
  std::int64_t heard_to_ = 0;  // the epoch of the last whole map
  TimerId ask_timer_;
  Instant asked_;  // for the map, the last time
};

}  // namespace orrery
