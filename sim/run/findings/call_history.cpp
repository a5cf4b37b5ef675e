#include "run/findings/call_history.h"

#include <algorithm>

#include "engine/faults/rollout_control.h"
#include "parts/calls/call_events.h"
#include "parts/protocol/service_events.h"

namespace orrery::findings {

void CallHistory::on_faults_changed(Instant time) {
  std::vector<const Strike*> active;
  if (const auto* before = obstacles_.latest()) active = *before;
  for (; strikes_seen_ < faults_.strikes().size(); ++strikes_seen_)
    if (const Strike& strike = faults_.strikes()[strikes_seen_]; strike.verb->impact == FaultImpact::cuts ||
                                                                 strike.verb->impact == FaultImpact::slows ||
                                                                 strike.verb->impact == FaultImpact::stops)
      active.push_back(&strike);
  std::erase_if(active, [&](const Strike* strike) { return strike->end <= time; });
  obstacles_.set(time, std::move(active));
}

std::span<const Strike* const> CallHistory::obstacles_at(Instant time) const {
  const auto* active = obstacles_.at(time);
  return active != nullptr ? std::span(*active) : std::span<const Strike* const>();
}

void CallHistory::on_queue(NodeId node, const Clue* clue, std::int64_t length, Instant time) {
  if (index(node) >= queues_.size()) queues_.resize(index(node) + 1);
  if (!queues_[index(node)]) queues_[index(node)] = std::make_unique<NodeQueue>();
  NodeQueue& queue = *queues_[index(node)];
  if (clue != nullptr) queue.clue = clue;
  const bool was_long = std::exchange(queue.is_long, length >= kLongQueue);
  if (!was_long && !queue.is_long) return;
  if (!was_long) queue.periods.set(time, {.since = time, .peak = std::make_shared<std::int64_t>()});
  LongQueue& period = *queue.periods.latest();
  *period.peak = std::max(*period.peak, length);
  if (!queue.is_long) period.until = time;
}

const CallHistory::LongQueue* CallHistory::long_queue_at(NodeId node, Instant time) const {
  const NodeQueue* queue = index(node) < queues_.size() ? queues_[index(node)].get() : nullptr;
  const LongQueue* period = queue != nullptr ? queue->periods.at(time) : nullptr;
  return period != nullptr && time < period->until ? period : nullptr;
}

Queue CallHistory::queue_at(NodeId node, Instant time) const {
  if (index(node) >= queues_.size() || !queues_[index(node)]) return {};
  const Clue* clue = queues_[index(node)]->clue;
  const LongQueue* period = long_queue_at(node, time);
  return period != nullptr ? Queue{clue, kLongQueue, period->since, period->peak} : Queue{clue};
}

Trigger CallHistory::holder_at(NodeId node, Instant time) const {
  const LongQueue* period = long_queue_at(node, time);
  return period != nullptr ? period->holder : nullptr;
}

void CallHistory::on_breaker_closed(NodeId caller, NodeId callee) {
  Route& route = routes_[{caller, system_.group_of(callee)}];
  route.failure.reset();
  route.rejecting = Instant::max();
}

void CallHistory::on_crash(const Record& crash) {
  on_queue(crash.node, nullptr, 0, crash.time);
  endpoints_.follow(crash);
}

void CallHistory::on_failure(const Span& attempt, const Evidence& cause) {
  // Neither says why a breaker opens in an outage.
  if (cause.clue->event == kConfiguredError || cause.clue->event == kCallRefused) return;
  const Trigger trigger = cause.stands_for_trigger() ? cause.trigger : std::make_shared<const Evidence>(cause);
  if (!reacts_to_failures(*trigger->clue)) routes_[{attempt.node, system_.group_of(attempt.peer)}].failure = trigger;
  if (attempt.end == Span::End::timeout && long_queue_at(attempt.node, attempt.ended) != nullptr)
    queues_[index(attempt.node)]->periods.latest()->holder = trigger->trigger ? trigger->trigger : trigger;
}

void CallHistory::on_blocked(const Span& attempt) {
  const Clue* declared = find_clue(attempt.reason);
  if (declared == nullptr || !reacts_to_failures(*declared)) return;
  Route& route = routes_[{attempt.node, system_.group_of(attempt.peer)}];
  route.rejecting = std::min(route.rejecting, attempt.ended);
  Rejection rejection{refined(declared, attempt.node, attempt.ended), route.failure, route.rejecting};
  if (const Rejection* latest = route.rejections.latest(); latest == nullptr || *latest != rejection)
    route.rejections.set(attempt.ended, std::move(rejection));
}

Evidence CallHistory::refusal_of(const Span& attempt) const {
  const Clue* clue = find_clue(attempt.reason);
  // The reason without a clue is a deadline that has already passed.
  Evidence refusal{clue != nullptr ? clue : clue_named(kDeadlinePassed), attempt.node, attempt.peer, attempt.ended,
                   attempt.ended};
  if (!reacts_to_failures(*refusal.clue)) {
    refusal.queue = queue_at(attempt.node, attempt.ended);
    refusal.trigger = holder_at(attempt.node, attempt.ended);
    return refusal;
  }
  const auto route = routes_.find({attempt.node, system_.group_of(attempt.peer)});
  if (const Rejection* rejection = route != routes_.end() ? route->second.rejections.at(attempt.ended) : nullptr) {
    refusal.clue = refusal.clue->event == calls::kNoHost && rejection->clue->event == kRemovedByChecks ? rejection->clue
                                                                                                       : refusal.clue;
    refusal.trigger = rejection->trigger;
    refusal.rejecting = rejection->since;
  }
  return refusal;
}

const Clue* CallHistory::refined(const Clue* declared, NodeId node, Instant time) const {
  if (declared->event == service::kErrorAnswered && has_background_errors(node, time))
    return clue_named(kConfiguredError);
  if (declared->event == calls::kNoHost && has_removed_all(node, time)) return clue_named(kRemovedByChecks);
  return declared;
}

// A higher error rate that came with a new version is due to that fault.
bool CallHistory::has_background_errors(NodeId node, Instant time) const {
  const GroupSpec* group = system_.group_of(node);
  if (!group->values.has("error_rate") || !steps::has_error_rate(*group)) return false;
  const InstanceLog::Node* instance = instances_.node(node);
  if (instance == nullptr) return true;
  const Strike* rollout = nullptr;
  for (const Strike& strike : faults_.strikes())
    if (strike.verb->needs_supervisor && strike.groups.contains(group) &&
        strike.begin.nanoseconds() <= instance->created.at(time))
      rollout = &strike;
  return rollout == nullptr || !rollout->has_version ||
         std::ranges::find(planned_, rollout->id, &Fault::id)->version->values.number("error_rate") <=
             group->values.number("error_rate");
}

bool CallHistory::has_removed_all(NodeId caller, Instant time) const {
  const std::set<NodeId>& hosts = endpoints_.hosts(caller, calls::EndpointHistory::State::unhealthy);
  if (hosts.empty()) return false;
  const GroupSpec* target = system_.group_of(*hosts.begin());
  const InstanceLog::Group* supervised = instances_.group(target);
  return supervised != nullptr ? std::ssize(hosts) >= supervised->ready.at(time) : hosts.size() == target->nodes.size();
}

}  // namespace orrery::findings
