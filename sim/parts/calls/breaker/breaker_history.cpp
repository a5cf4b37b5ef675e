#include "parts/calls/breaker/breaker_history.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "base/core/check.h"
#include "parts/calls/caller_resets.h"

namespace orrery {

namespace {

struct BreakerEvent {
  Name name;
  BreakerState state;
  BreakerPeriod::Cause cause = BreakerPeriod::Cause::rule;

  NameId id() const { return name.id(); }
};
constexpr BreakerEvent kBreakerEvents[] = {
    {calls::kBreakerOpened, BreakerState::open},
    {calls::kBreakerProbing, BreakerState::half_open},
    {calls::kBreakerReopened, BreakerState::open},
    {calls::kBreakerOverdue, BreakerState::open},
    {calls::kBreakerClosed, BreakerState::closed},
    {calls::kBreakerForcedOpen, BreakerState::forced_open, BreakerPeriod::Cause::order},
    {calls::kBreakerDisabled, BreakerState::disabled, BreakerPeriod::Cause::order},
    {calls::kBreakerMetricsOnly, BreakerState::metrics_only, BreakerPeriod::Cause::order},
    {calls::kBreakerReset, BreakerState::closed, BreakerPeriod::Cause::order}};

std::optional<BreakerPeriod::Cause> cause_of_replacement(const Record& record) {
  if (record.kind == RecordKind::crashed) return BreakerPeriod::Cause::crash;
  if (record.kind == RecordKind::restarted) return BreakerPeriod::Cause::restart;
  if (record.kind != RecordKind::event) return std::nullopt;
  if (calls::is_policy_update(record)) return BreakerPeriod::Cause::update;
  if (calls::is_endpoint_removal(record)) return BreakerPeriod::Cause::removal;
  return std::nullopt;
}

}  // namespace

std::string BreakerPeriod::target(std::span<const RunInfo::NodeInfo> nodes) const {
  if (index(callee) >= nodes.size()) return {};
  return is_per_endpoint ? nodes[index(callee)].name : nodes[index(callee)].group;
}

std::vector<Name> BreakerHistory::events() {
  std::vector<Name> names{calls::kBreakerReached, calls::kPoliciesSet, calls::kEndpointRemoved, calls::kHostUnlisted};
  for (const BreakerEvent& event : kBreakerEvents) names.push_back(event.name);
  return names;
}

BreakerPeriod& BreakerHistory::add(Key breaker) {
  return current_.try_emplace(breaker, BreakerPeriod{breaker.first, breaker.second}).first->second;
}

std::vector<BreakerHistory::Transition> BreakerHistory::follow(const Record& record) {
  std::vector<Transition> transitions;
  if (const auto cause = cause_of_replacement(record)) {
    const auto last = current_.upper_bound({record.node, kNoNode});
    for (auto known = current_.lower_bound({record.node, NodeId{0}}); known != last; ++known)
      if (BreakerPeriod& period = known->second;
          cause != BreakerPeriod::Cause::removal ||
          (period.is_per_endpoint && period.callee == record.as<calls::OfEndpoint>().endpoint))
        transitions.push_back(begin(period, BreakerState::closed, *cause, record));
  } else if (record.kind == RecordKind::event) {
    reached_rates_.follow(record);
    const auto event = std::ranges::find(kBreakerEvents, record.name, &BreakerEvent::id);
    if (event == std::end(kBreakerEvents)) return {};
    const auto change = record.as<calls::BreakerTransition>();
    BreakerPeriod& period = add({record.node, change.target});
    period.is_per_endpoint = change.is_per_endpoint();
    transitions.push_back(begin(period, event->state, event->cause, record));
  }
  return transitions;
}

BreakerHistory::Transition BreakerHistory::begin(BreakerPeriod& period, BreakerState state, BreakerPeriod::Cause cause,
                                                 const Record& record) const {
  ORRERY_CHECK(period.node == record.node, "a Record of the breaker's node");
  BreakerPeriod ended = period;
  ended.to = record.time;
  period.state = state;
  period.cause = cause;
  period.began = record;
  period.probings = period.is_tripped() ? ended.probings + (state == BreakerState::half_open ? 1 : 0) : 0;
  if (state == BreakerState::open) {
    period.why = reached_rates_.text(record).value_or("");
  } else {
    period.why = cause == BreakerPeriod::Cause::order     ? "by admin command"
                 : cause == BreakerPeriod::Cause::update  ? "replaced by a policy update"
                 : cause == BreakerPeriod::Cause::removal ? "reset when its endpoint was removed"
                                                          : "";
    period.window_began = record.id;
  }
  return {std::move(ended), period};
}

}  // namespace orrery
