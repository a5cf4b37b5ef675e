#include "patterns/sharding/shard_orders.h"

#include <fmt/format.h>

#include "engine/faults/selector.h"
#include "parts/sharding/sharding_events.h"

namespace orrery {

namespace {

// The first of the node's group that hears; kNoNode: none does.
NodeId hearer_beside(const FaultEffects& effects, NodeId node) {
  const WorldControl& world = effects.world();
  for (const NodeId other : world.group(group_of_instance(world.node_name(node))))
    if (runs(effects, other)) return other;
  return kNoNode;
}

FaultUndo order_each(FaultEffects& effects, const FaultHit& hit, Name order, std::int64_t key = 0) {
  for (const NodeId node : hit.nodes)
    if (const NodeId hearer = hearer_beside(effects, node); hearer != kNoNode)
      effects.world().order(hearer, {order, node, key});
  return {};
}

}  // namespace

FaultUndo strike_add_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return order_each(effects, hit, sharding::kAddShard);
}

FaultUndo strike_remove_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return order_each(effects, hit, sharding::kRemoveShard);
}

FaultUndo strike_abandon_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return order_each(effects, hit, sharding::kAbandonShard);
}

const Parameters range_options{{"key", ParameterType::integer, "", "1..1000000000000",
                                "Key that identifies the chunk (group of keys) to move or split. After a split, the "
                                "new chunk starts at this key"}};

const Parameters move_options{
    *range_options.begin(),
    {"force_jumbo", ParameterType::boolean, "false", "",
     "Whether to move the whole chunk even if it is larger than twice the directory's `range_max`. Otherwise only a "
     "part that starts at the key moves, and a jumbo chunk stays (MongoDB: forceJumbo)"}};

FaultUndo strike_move_range(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  const Name order = options.boolean("force_jumbo") ? sharding::kForceMoveRange : sharding::kMoveRange;
  return order_each(effects, hit, order, options.integer("key"));
}

const Parameters failover_options{
    {"mode", ParameterType::choice, "planned", "planned|force|takeover",
     "planned: the master pauses writes until the replica has all of them, so none is lost; force: the replica starts "
     "an election without its master; takeover: it promotes itself without an election"}};

FaultUndo strike_cluster_failover(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  using enum sharding::FailoverMode;
  const std::string& word = options.word("mode");
  const sharding::FailoverMode mode = word == "planned" ? planned : word == "force" ? force : takeover;
  for (const NodeId node : hit.nodes)
    effects.world().order(node, {sharding::kClusterFailover, kNoNode, static_cast<std::int64_t>(mode)});
  return {};
}

std::string objection_to_failover(const FaultEffects& effects, const FaultHit& hit) {
  for (const NodeId node : hit.nodes)
    if (!runs(effects, node)) return fmt::format("{} is not running", effects.world().node_name(node));
  return {};
}

FaultUndo strike_split_range(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  return order_each(effects, hit, sharding::kSplitRange, options.integer("key"));
}

std::string objection_to_shard_order(const FaultEffects& effects, const FaultHit& hit) {
  if (hit.nodes.empty() || hearer_beside(effects, hit.nodes.front()) != kNoNode) return {};
  return fmt::format("no node in the group of {} is running to receive the admin command",
                     effects.world().node_name(hit.nodes.front()));
}

}  // namespace orrery
