#include "engine/faults/fault_effects.h"

#include <algorithm>
#include <utility>

#include "base/core/supervised_process.h"

namespace orrery {

namespace {

// Many faults at once multiply to what a double, or a duration, cannot hold.
double within_reason(double factor) { return std::clamp(factor, 1e-9, 1e9); }

// The node, and those that share its process.
std::vector<NodeId> whole_process(const WorldControl& world, NodeId node) {
  const SupervisedProcess* const process = world.supervised(node);
  if (process == nullptr) return {node};
  return {process->nodes().begin(), process->nodes().end()};
}

}  // namespace

FaultEffects::FaultEffects(WorldControl& world) : world_(world) {
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (SupervisedProcess* const process = world.supervised(NodeId{i}))
      process->set_start_listener([this](NodeId node) { on_started(node); });
}

void FaultEffects::take_down(StrikeId strike, NodeId node, const Takedown& takedown) {
  if (world_.supervised(node) != nullptr) return take_down_supervised(strike, node, takedown);
  if (!world_.is_up(node) && !world_.awaits_restart(node) && !crashed_.contains(node) && !unstarted_.contains(node))
    return;
  hold_down(strike, node, takedown);
  Crashed& crashed = crashed_[node];
  crashed.keep_disk = crashed.keep_disk && takedown.keep_disk;
  if (!crashed.keep_disk) world_.condemn_disk(node);
  switch (takedown.how) {
    case Takedown::How::crash: world_.crash(node); break;
    case Takedown::How::kill: world_.kill(node); break;
    case Takedown::How::stop: world_.shut_down(node, takedown.grace); break;
  }
  if (!world_.is_up(node)) paused_.erase(node);
}

// A node that is down already can still lose its disk or its machine. bring_back() tells if it stays down for longer.
void FaultEffects::hold_down(StrikeId strike, NodeId node, const Takedown& takedown) {
  Crashed& crashed = crashed_[node];
  const bool fails_machine = takedown.how == Takedown::How::crash && !std::exchange(crashed.is_machine_down, true);
  const bool was_held = !crashed.strikes.empty() || unstarted_.contains(node);
  if (world_.is_up(node) || !was_held || fails_machine || (crashed.keep_disk && !takedown.keep_disk))
    if (!world_.is_vacant(node)) contacts_.meet(strike, node);
  crashed.strikes.push_back(strike);
}

void FaultEffects::take_down_supervised(StrikeId strike, NodeId node, const Takedown& takedown) {
  using life_cycle::End;
  SupervisedProcess& process = *world_.supervised(node);
  if (process.is_vacant() && takedown.how != Takedown::How::crash) return;
  const End how = takedown.how == Takedown::How::crash  ? End::crash
                  : takedown.how == Takedown::How::kill ? End::kill
                                                        : End::stop;
  if (takedown.has_end || how == End::crash) {
    hold_down(strike, node, takedown);
    process.hold(node);
  } else if (world_.is_up(node) || !takedown.keep_disk) {
    contacts_.meet(strike, node);
  }
  if (!takedown.keep_disk) world_.condemn_disk(node);
  process.end(node, how, takedown.grace);
}

void FaultEffects::hold_back(NodeId node) {
  unstarted_.insert(node);
  world_.hold_back(node);
  if (SupervisedProcess* const process = world_.supervised(node)) process->hold(node);
}

void FaultEffects::start(NodeId node) {
  if (unstarted_.erase(node) == 0) return;
  is_held_down(node) ? contacts_.meet(crashed_[node].strikes.front(), node) : start_again(node, true);
}

void FaultEffects::bring_back(StrikeId strike, NodeId node) {
  const auto crashed = crashed_.find(node);
  if (crashed == crashed_.end() || std::erase(crashed->second.strikes, strike) == 0) return;
  if (!crashed->second.strikes.empty()) return contacts_.meet(crashed->second.strikes.front(), node);
  const bool keep_disk = crashed->second.keep_disk;
  crashed_.erase(crashed);
  if (!unstarted_.contains(node)) start_again(node, keep_disk);
}

void FaultEffects::restart(NodeId node, bool keep_disk) {
  if (world_.is_up(node) && !is_held_down(node)) return;
  unstarted_.erase(node);
  if (const auto crashed = crashed_.find(node); crashed != crashed_.end()) {
    keep_disk = keep_disk && crashed->second.keep_disk;
    crashed_.erase(crashed);
  }
  start_again(node, keep_disk);
}

void FaultEffects::pause(StrikeId strike, NodeId node) {
  if (!world_.is_up(node)) return;
  if (!is_paused(node)) contacts_.meet(strike, node);
  paused_[node].push_back(strike);
  for (const NodeId member : whole_process(world_, node)) world_.pause(member);
}

void FaultEffects::end_pause(StrikeId strike, NodeId node) {
  const auto paused = paused_.find(node);
  if (paused == paused_.end() || std::erase(paused->second, strike) == 0) return;
  if (paused->second.empty())
    paused_.erase(paused);
  else
    contacts_.meet(paused->second.front(), node);
  for (const NodeId member : whole_process(world_, node)) {
    world_.resume(member);
    if (runs(*this, member)) catch_up(member);
  }
}

void FaultEffects::start_again(NodeId node, bool keep_disk) {
  if (SupervisedProcess* const process = world_.supervised(node)) {
    if (!keep_disk) world_.condemn_disk(node);
    return process->release(node);
  }
  world_.restart(node, keep_disk);
  on_started(node);
}

void FaultEffects::on_started(NodeId node) {
  paused_.erase(node);
  tell_all(node);
}

void FaultEffects::tell_all(NodeId node) {
  const auto found = configured_.find(node);
  if (found == configured_.end()) return;
  if (!found->second.accepted.empty()) world_.configure(node, found->second.accepted);
  found->second.is_behind = true;
  catch_up(node);
}

void FaultEffects::catch_up(NodeId node) {
  const auto found = configured_.find(node);
  if (found == configured_.end()) return;
  Configured& configured = found->second;
  for (const Changes& changes : std::exchange(configured.unheard, {}))
    if (!tell(node, configured, changes)) configured.unheard.push_back(changes);
  if (!std::exchange(configured.is_behind, false)) return;
  for (const Order& order : configured.orders) configured.is_behind |= !world_.offer(node, order);
}

bool FaultEffects::tell(NodeId node, Configured& configured, const Changes& changes) {
  const auto refused = [&] { return world_.field(node, kUpdatesRejected.id()).value_or(0); };
  const std::int64_t refused_before = refused();
  if (!world_.configure(node, changes)) return false;
  if (refused() != refused_before) return true;
  for (const ConfigurationChange& change : changes) {
    std::erase_if(configured.accepted, [&](const auto& known) { return known.path == change.path; });
    configured.accepted.push_back(change);
  }
  return true;
}

void FaultEffects::configure(NodeId node, std::span<const ConfigurationChange> changes) {
  Configured& configured = configured_[node];
  const Changes set(changes.begin(), changes.end());
  if (!tell(node, configured, set)) configured.unheard.push_back(set);
}

void FaultEffects::tell_lastingly(NodeId node, const Order& order) {
  Configured& configured = configured_[node];
  std::erase_if(configured.orders, [&](const Order& known) {
    return known.peer == order.peer && (known.value == 0) == (order.value == 0);
  });
  configured.orders.push_back(order);
  configured.is_behind |= !world_.offer(node, order);
}

void FaultEffects::stall(NodeId node) {
  ++stalls_[node];
  world_.stall_disk(node, true);
}

void FaultEffects::end_stall(NodeId node) {
  if (--stalls_[node] == 0) stalls_.erase(node);
  world_.stall_disk(node, false);
}

void FaultEffects::slow(StrikeId strike, NodeId node, Resource resource, double factor) {
  Factors& factors = slowed_[{node, resource}];
  factors.emplace_back(strike, factor);
  world_.set_slowness(node, resource, within_reason(product(factors)));
}

void FaultEffects::end_slow(StrikeId strike, NodeId node, Resource resource) {
  world_.set_slowness(node, resource, within_reason(without(slowed_[{node, resource}], strike)));
}

void FaultEffects::overload(StrikeId strike, NodeId node, double factor) {
  Factors& factors = overloaded_[node];
  factors.emplace_back(strike, factor);
  world_.set_load(node, within_reason(product(factors)));
}

void FaultEffects::end_overload(StrikeId strike, NodeId node) {
  world_.set_load(node, within_reason(without(overloaded_[node], strike)));
}

void FaultEffects::fail(StrikeId strike, NodeId node, double share, int status) {
  outage_statuses_[strike] = status;
  Factors& factors = failing_[node];
  factors.emplace_back(strike, 1 - share);
  world_.set_outage(node, 1 - product(factors), status);
}

void FaultEffects::end_fail(StrikeId strike, NodeId node) {
  Factors& factors = failing_[node];
  const double share = 1 - without(factors, strike);
  world_.set_outage(node, share, outage_statuses_[factors.empty() ? strike : factors.back().first]);
}

// What is left of the product when a strike ends.
double FaultEffects::without(Factors& factors, StrikeId strike) {
  std::erase_if(factors, [strike](const auto& factor) { return factor.first == strike; });
  return product(factors);
}

// Taken anew each time, so that no rounding is left behind when the last factor goes.
double FaultEffects::product(const Factors& factors) {
  double product = 1;
  for (const auto& [strike, factor] : factors) product *= factor;
  return product;
}

// The clock may stop, and runs at most twice as fast as it should.
void FaultEffects::add_drift(NodeId node, std::int64_t parts_per_billion) {
  constexpr std::int64_t kMost = 1'000'000'000;
  std::int64_t& sum = drifts_.try_emplace(node, world_.drift(node)).first->second;
  world_.set_drift(node, std::clamp(sum += parts_per_billion, -kMost, kMost));
}

void FaultEffects::add_skew(NodeId node, Duration skew) {
  constexpr std::int64_t kMost = std::int64_t{1} << 61;  // 73 years
  Skew& sum = skews_.try_emplace(node, world_.skew(node).nanoseconds()).first->second;
  sum += skew.nanoseconds();
  world_.set_skew(node, Duration::nanoseconds(static_cast<std::int64_t>(std::clamp<Skew>(sum, -kMost, kMost))));
}

}  // namespace orrery
