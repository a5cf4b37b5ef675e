#include "parts/calls/caller_set.h"

#include <algorithm>
#include <string>

#include "base/core/check.h"
#include "engine/faults/fault_effects.h"
#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"

namespace orrery {

CallerSet::CallerSet(std::span<const Call> calls, CallOwner& owner) : owner_(owner) {
  calls_.reserve(calls.size());
  for (const Call& call : calls) calls_.push_back({call, call.policies});
}

void CallerSet::start(Context& ctx) {
  for (Target& target : calls_) add_caller(ctx, target);
}

void CallerSet::add_caller(Context& ctx, Target& target) {
  target.caller = static_cast<std::uint32_t>(callers_.size());
  callers_.push_back(start_caller(ctx, target.caller, target.call));
}

std::unique_ptr<Caller> CallerSet::start_caller(Context& ctx, std::uint32_t number, const Call& call) {
  auto caller = std::make_unique<Caller>(number, call, owner_);
  caller->start(ctx);
  return caller;
}

// A response without a Caller is late, or is for the process before a restart.
bool CallerSet::on_message(Context& ctx, const Envelope& envelope) {
  const auto* answer = envelope.as<ServiceAnswer>();
  if (answer == nullptr) return false;
  if (answer->to.caller < callers_.size() && callers_[answer->to.caller])
    callers_[answer->to.caller]->on_answer(ctx, *answer);
  drop_finished();
  return true;
}

bool CallerSet::on_timer(Context& ctx, TimerId timer) {
  const bool is_own = std::ranges::any_of(callers_, [&](const auto& one) { return one && one->on_timer(ctx, timer); });
  drop_finished();
  return is_own;
}

void CallerSet::on_reset(Context& ctx, NodeId peer) {
  for (const auto& caller : callers_)
    if (caller) caller->on_reset(ctx, peer);
  drop_finished();
}

void CallerSet::on_order(Context& ctx, const Order& order) {
  for (const Target& target : calls_) callers_[target.caller]->on_order(ctx, order);
}

bool CallerSet::configure(Context& ctx, std::span<const ConfigurationChange> changes) {
  std::vector<Call> updated;
  std::vector<std::size_t> changed;
  bool has_conflict = false;
  for (const Target& target : calls_) {
    Call call = target.call;
    const std::string prefix = "calls." + call.target + ".";
    for (const ConfigurationChange& change : changes) {
      if (!change.path.starts_with(prefix)) continue;
      const auto set = call.policies.set(std::string_view(change.path).substr(prefix.size()), change.text);
      ORRERY_CHECK(set.has_value(), "a change that is valid by itself: " + change.path);
      if (changed.empty() || changed.back() != updated.size()) changed.push_back(updated.size());
    }
    has_conflict = has_conflict || !contradiction_of_policies(call.policies).empty();
    updated.push_back(std::move(call));
  }
  if (changed.empty()) return true;
  if (has_conflict || !contradiction_of_calls(updated).empty()) {
    ctx.record(calls::kPoliciesRefused);
    ctx.expose(kUpdatesRejected, ++updates_rejected_);
    return false;
  }
  // All callers restart if there is a breaker, because calls may share it and its checkers follow the whole node.
  if (std::ranges::any_of(updated, [](const Call& call) { return call.policies.has("breaker"); })) {
    changed.resize(calls_.size());
    for (std::size_t number = 0; number < changed.size(); ++number) changed[number] = number;
  }
  for (const std::size_t number : changed) {
    calls_[number].call = updated[number];
    (*this)[number].retire(ctx);
  }
  drop_finished();
  record_policies(ctx, changed.front(),
                  1 + (has_changed({"breaker", "order"}) ? calls::kBreakerChanged : 0) +
                      (has_changed({"retry_budget", "hedge"}) ? calls::kBudgetChanged : 0));
  for (const std::size_t number : changed) add_caller(ctx, calls_[number]);
  return true;
}

void CallerSet::drop_finished() {
  for (auto& caller : callers_) {
    if (!caller || !caller->is_retired() || caller->in_flight() > 0) continue;
    caller->leave();
    caller.reset();
  }
}

bool CallerSet::has_changed(std::initializer_list<std::string_view> policies) const {
  for (const Target& target : calls_)
    for (const Parameter& row : call_policies) {
      if (std::ranges::count(policies, row.path.substr(0, row.path.find('.'))) == 0) continue;
      const ParameterValues &now = target.call.policies, &initial = target.initial_policies;
      if (now.has(row.path) != initial.has(row.path)) return true;
      if (now.has(row.path) && now.text(row.path) != initial.text(row.path)) return true;
    }
  return false;
}

void CallerSet::record_policies(Context& ctx, std::size_t number, std::int64_t change) const {
  const CallPolicies common(policies(number));
  ctx.record(
      calls::kPoliciesSet,
      {.timeout = common.deadline.value_or(Duration()), .max_attempts = common.retry.attempts_max, .change = change});
}

}  // namespace orrery
