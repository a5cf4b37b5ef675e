#include "patterns/leader_election/membership_orders.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "engine/faults/selector.h"
#include "parts/raft/raft_events.h"

namespace orrery {

const Parameters transfer_options{{"to", ParameterType::text, "none", "",
                                   "Server that becomes the new leader. Give its name, or a selector such as `any "
                                   "follower of server`. `none` lets the current leader choose"}};

const Parameters join_options{
    {"as", ParameterType::choice, "caught-up", "caught-up|voter|learner",
     "How the server joins. caught-up: it gets a vote once it has copied the log; voter: it counts towards the quorum "
     "at once, even if it is not running (etcdctl member add); learner: it receives the log but has no vote until "
     "promote-learner (etcdctl member add --learner)"}};

namespace {

bool hears(const FaultEffects& effects, NodeId node) { return effects.world().is_up(node) && !effects.is_paused(node); }

std::string_view group_name(const WorldControl& world, NodeId node) { return group_of_instance(world.node_name(node)); }

// Those of the node's group that lead it, or believe that they do, and hear an order.
std::vector<NodeId> leaders_beside(const FaultEffects& effects, NodeId node) {
  const WorldControl& world = effects.world();
  std::vector<NodeId> leaders;
  for (const NodeId other : world.group(group_name(world, node)))
    if (hears(effects, other) && world.field(other, kRoleField.id()) == election::kLeader.value())
      leaders.push_back(other);
  return leaders;
}

void order_leaders(FaultEffects& effects, const FaultHit& hit, Name order, std::int64_t value = 0) {
  for (const NodeId node : hit.nodes)
    for (const NodeId leader : leaders_beside(effects, node)) effects.world().order(leader, {order, node, value});
}

}  // namespace

FaultUndo strike_transfer(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {raft::kTransferLeadership, hit.peer});
  return {};
}

std::string objection_to_transfer(const FaultEffects& effects, const FaultHit& hit) {
  if (std::any_of(hit.nodes.begin(), hit.nodes.end(), [&](NodeId node) { return hears(effects, node); })) return {};
  return fmt::format("{} is down or paused and cannot receive the admin command",
                     effects.world().node_name(hit.nodes.front()));
}

FaultUndo strike_join(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  using raft::JoinAs;
  const std::string& as = options.word("as");
  const JoinAs role = as == "voter" ? JoinAs::voter : as == "learner" ? JoinAs::learner : JoinAs::caught_up;
  order_leaders(effects, hit, raft::kAddServer, static_cast<std::int64_t>(role));
  return {};
}

FaultUndo strike_promote_learner(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  order_leaders(effects, hit, raft::kPromoteLearner);
  return {};
}

FaultUndo strike_leave(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  order_leaders(effects, hit, raft::kRemoveServer);
  return {};
}

std::string objection_to_change(const FaultEffects& effects, const FaultHit& hit) {
  for (const NodeId node : hit.nodes)
    if (leaders_beside(effects, node).empty())
      return fmt::format("group '{}' has no running leader to receive the admin command",
                         group_name(effects.world(), node));
  return {};
}

}  // namespace orrery
