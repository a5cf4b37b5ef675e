#include "patterns/sharding/shard_orders.h"

#include <fmt/format.h>

#include "faults/selector.h"
#include "patterns/sharding/sharding_events.h"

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

FaultUndo strike_give_up_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return order_each(effects, hit, sharding::kGiveUpShard);
}

const Parameters range_options{{"key", ParameterType::integer, "", "1..1000000000000",
                                "Key that identifies the chunk (group of keys) to move or split. After a split, the "
                                "new chunk starts at this key"}};

FaultUndo strike_move_range(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  return order_each(effects, hit, sharding::kMoveRange, options.integer("key"));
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
