#include "run/mechanism_watch.h"

#include <algorithm>

#include "core/life_cycle.h"
#include "patterns/registry.h"
#include "run/service_clues.h"
#include "services/calls/connect_timer.h"
#include "services/clients/client_events.h"
#include "services/protocol/service_call.h"
#include "services/protocol/service_events.h"
#include "services/server/shared_cache.h"

namespace orrery {

MechanismWatch::MechanismWatch(const Scenario& scenario, const SystemGraph& system, const RunInfo& info)
    : scenario_(scenario),
      system_(system),
      info_(info),
      step_(scenario.run_for / 200),
      absences_(scenario.placements.size(), kNoName),
      back_at_(absences_.size()) {
  for (const Pattern* pattern : patterns()) std::ranges::copy(pattern->clues, std::back_inserter(clues_));
  std::ranges::copy(service_clues(), std::back_inserter(clues_));
  std::set<NameId> reasons{kCalledDown.id(), kCalledPaused.id(), kCallTimedOut.id(),
                           kCallReset.id(),  kCallRefused.id(),  kSlowWork.id()};
  for (const GroupSpec& group : system.groups())
    for (const DomainEvent& event : group.kind->events)
      if (event.told.find("{op}") != std::string_view::npos) reasons.insert(event.id());
  for (const Clue& clue : clues_) {
    positions_.set(static_cast<std::uint64_t>(clue.event.id()), is_reason_.size());
    is_reason_.push_back(reasons.contains(clue.event.id()) && clue.event.id() != client::kRetried.id() &&
                         !is_protection(clue));
  }
}

void MechanismWatch::follow(const Record& record) {
  using enum RecordKind;
  for (auto& [link, saturation] : saturated_)
    if (record.time - saturation.time > step_) {
      saturation.time = record.time;
      note(saturation.name, saturation);
    }
  if (record.kind == state) {
    constexpr std::int64_t kLongQueue = 10;
    if (record.a >= kLongQueue && record.a > record.b) note(record.name, record);
  } else if (record.kind == event) {
    if (record.name == calls::kAttempted.id() || record.name == client::kRetried.id() ||
        record.name == calls::kGaveUp.id() || record.name == calls::kRedirected.id())
      return follow_call(record);
    // A rejection that a fallback has covered neither fails nor delays the request.
    if (record.name == calls::kFellBack.id())
      std::erase_if(trail_of(record.a).reasons,
                    [&](const auto& one) { return one.second.time == record.time && one.second.c == 0; });
    if (record.name == life_cycle::kLinkSaturated.id()) saturated_[record.a] = record;
    if (record.name == life_cycle::kLinkRecovered.id()) saturated_.erase(record.a);
    note(record.name, record);
  } else if (record.kind == crashed || record.kind == paused) {
    follow_stop(record);
  } else if (record.kind == restarted || record.kind == resumed || record.kind == started) {
    back_at_[index(record.node)] = record.time;
    if (std::exchange(absences_[index(record.node)], kNoName) != kNoName) note(kNodeBack.id(), record);
  } else if (ends_operation(record.kind)) {
    last_end_ = record.id;
    if (record.kind == ok) return;
    for (const Record* answer = info_.recent->origin(record);
         answer != nullptr && answer->name == ServiceAnswer::name.id(); answer = info_.recent->origin(*answer))
      if (inherit_steps(record.a, answer->cause)) break;
  } else if (record.kind == invoked && record.peer != kNoNode && last_end_ > record.cause &&
             !system_.group_of(record.node)->kind->has_operations) {
    inherit_steps(record.a, record.cause);
  }
}

void MechanismWatch::follow_stop(Record stop) {
  const GroupSpec* group = system_.group_of(stop.node);
  absences_[index(stop.node)] = (stop.kind == RecordKind::crashed ? kCalledDown : kCalledPaused).id();
  if (stop.kind == RecordKind::crashed) {
    Tally& first = first_crashes_.try_emplace(group, Tally{stop}).first->second;
    if (stop.node != first.sample.node && !std::exchange(first.has_several_nodes, true)) first.last = stop.time;
  }
  stop.a = std::ranges::count_if(group->nodes, [&](NodeId node) { return absences_[index(node)] != kNoName; });
  stop.b = std::ssize(group->nodes);
  if (replication_of(*group->kind) == StoreRole::Replication::consensus && stop.b > 1 && stop.a == (stop.b + 1) / 2)
    note(kNoMajority.id(), stop);
}

bool MechanismWatch::inherit_steps(std::int64_t operation, RecordId handler) {
  bool has_step = false;
  for (auto* end = info_.recent->find(next(handler)); end != nullptr && end->cause == handler;
       end = info_.recent->find(next(end->id))) {
    if (!ends_operation(end->kind)) continue;
    const Trail step = trail_of(end->a);
    Trail& trail = trail_of(operation);
    trail.has_failed_call |= step.has_failed_call;
    trail.reasons.insert(step.reasons.begin(), step.reasons.end());
    has_step = true;
  }
  return has_step;
}

MechanismWatch::Trail& MechanismWatch::trail_of(std::int64_t operation) {
  Trail& trail = trails_[static_cast<std::uint64_t>(operation) % trails_.size()];
  if (trail.operation != operation) trail = {operation, false, {}};
  return trail;
}

bool MechanismWatch::is_declined(const Record& failed) {
  const Record* answer = info_.recent->find(failed.cause);
  return answer != nullptr && answer->name == ServiceAnswer::name.id() && !trail_of(failed.a).has_failed_call;
}

// The chain of causes of a success is its critical path, including the requests that it queued behind.
void MechanismWatch::follow_wait(const Record& invoked, const Record& end) {
  constexpr int kHopsMax = 32;
  const Record* hop = &end;
  std::map<NodeId, Duration> work;
  for (int i = 0; i < kHopsMax && hop != nullptr && hop->time > invoked.time;
       ++i, hop = info_.recent->find(hop->cause)) {
    if (hop->name != service::kServed.id() || back_at_[index(hop->node)] > invoked.time) continue;
    work[hop->node] += hop->time - std::max(invoked.time, Instant::nanoseconds(hop->a));
    if (work[hop->node] > (end.time - invoked.time) / 2)
      return note(kSlowWork.id(), {hop->time, hop->id, hop->cause, hop->kind, hop->node, kNoName, kNoNode, invoked.a});
  }
}

void MechanismWatch::count_reasons(Harm harm, const Record& invoked, Instant step) {
  if (const Record* end = info_.recent->find(last_end_);
      end != nullptr && end->kind == RecordKind::ok && end->a == invoked.a)
    follow_wait(invoked, *end);
  const auto& met = trail_of(invoked.a).reasons;
  for (const auto& [source, record] : met) {
    const Clue& clue = clues_[std::get<0>(source)];
    // Failures spread to the callers, so only the innermost counts.
    const auto is_deeper = [target = std::get<2>(source)](const auto& other) {
      return find_reach(*target, *std::get<1>(other.first)) != nullptr;
    };
    if ((clue.event == kCallTimedOut || clue.event == kCallRefused) && std::ranges::any_of(met, is_deeper)) continue;
    reasons_.try_emplace({step, system_.group_of(invoked.node), harm, source}, Tally{record, 0})
        .first->second.add({record}, clue);
  }
}

void MechanismWatch::follow_delay(Record record) {
  if (record.kind == RecordKind::dropped) {
    for (const Name reason : {drop_reason::loss, drop_reason::partition, drop_reason::buffer_full})
      if (static_cast<NameId>(record.c) == reason.id()) note(kLostMessage.id(), record);
    // Not every client records its first attempt.
    const Record* sent = info_.recent->find(next(record.cause));
    if (record.name == ServiceCall::name.id() && absences_[index(record.node)] == kCalledDown.id() && sent != nullptr &&
        sent->kind == RecordKind::invoked)
      note(kCalledDown.id(),
           {sent->time, sent->id, sent->cause, sent->kind, sent->node, kNoName, record.node, sent->a});
    // A stream can hold a message for long before its connection is reset.
    if (absences_[index(record.node)] != kNoName || record.time - Instant::nanoseconds(record.a) < kEpisodeGap) return;
  }
  if (back_at_[index(record.node)] < Instant::nanoseconds(record.a)) {
    record.a = record.time.nanoseconds() - record.a;
    note((record.kind == RecordKind::synced ? kSlowSync : kSlowMessage).id(), record);
  }
}

void MechanismWatch::follow_call(const Record& record) {
  const bool gives_up = record.name == calls::kGaveUp.id();
  if (gives_up) trail_of(record.a).has_failed_call = true;
  if (record.peer == kNoNode) return;
  if (!gives_up && record.b > 1 && record.name != calls::kRedirected.id()) {
    follow_failed_attempt(record);
    note(client::kRetried.id(), record);
  }
  if (const NameId absence = absences_[index(record.peer)]; absence != kNoName) note(absence, record);
  if (gives_up) follow_failed_attempt(record);
}

// `next` is the retry, or the end of the call.
void MechanismWatch::follow_failed_attempt(const Record& next) {
  const Record* cause = info_.recent->find(next.cause);
  const bool has_paused = cause != nullptr && cause->name == calls::kPause.id();
  if (has_paused) cause = info_.recent->find(cause->cause);
  if (cause == nullptr) return;
  if (cause->kind == RecordKind::timer_fired && cause->name == calls::kTimeout.id()) {
    Record timeout = next;
    timeout.b = cause->a;  // when the attempt began
    return note(kCallTimedOut.id(), timeout, cause->time - Instant::nanoseconds(cause->a));
  }
  if (cause->kind == RecordKind::timer_fired && cause->name == calls::kConnectTimer.id())
    return note(kCallReset.id(), next);
  if (system_.group_of(cause->peer) != system_.group_of(next.peer)) return;
  if (cause->kind == RecordKind::reset) note(kCallReset.id(), next);
  // Without a pause, the answer may be that of another call, which made room for the retry.
  if (cause->name == ServiceAnswer::name.id() && (has_paused || next.name == calls::kGaveUp.id()))
    note(kCallRefused.id(), next);
}

void MechanismWatch::Tally::add(const Tally& other, const Clue& clue) {
  count += other.count;
  last = std::max(last, other.last);
  has_several_nodes |= other.has_several_nodes || other.sample.node != sample.node;
  has_several_peers |= other.has_several_peers || other.sample.peer != sample.peer;
  if (sample.c <= 0) sample.c = other.sample.c;
  has_several_timeouts |= other.has_several_timeouts || (other.sample.c > 0 && other.sample.c != sample.c);
  const bool has_peak = clue.stage == Clue::overload || clue.event == kSlowSync || clue.event == kSlowMessage;
  if (has_peak && other.sample.a > sample.a) sample = other.sample;
}

void MechanismWatch::note(NameId event, const Record& record, Duration timeout) {
  const std::size_t* position = positions_.find(static_cast<std::uint64_t>(event));
  if (position == nullptr || record.node == kNoNode) return;
  const Clue& clue = clues_[*position];
  if (clue.counts != nullptr && !clue.counts(record)) return;
  const Source source{*position, system_.group_of(record.node), system_.group_of(record.peer)};
  Record sample = record;
  sample.c = timeout.nanoseconds();
  std::vector<Tally>& steps = tallies_[source];
  if (steps.empty() || record.time - steps.back().begin > step_) steps.push_back({sample, 0});
  steps.back().add({sample}, clue);
  if (!is_reason_[*position]) return;

  Trail& trail = trail_of(record.a);
  trail.has_failed_call |= clue.explains == harms::kFailures;
  for (auto& [known, earlier] : trail.reasons) {
    // The timeout or reset of a call to an absent node is no second reason.
    const bool is_its_timeout = clue.event == kCallTimedOut && record.b <= earlier.time.nanoseconds();
    const bool ends_call = (is_its_timeout || clue.event == kCallReset) && earlier.c == 0 &&
                           is_absence(clues_[std::get<0>(known)]) && earlier.node == record.node &&
                           std::get<2>(known) == std::get<2>(source);
    if (known != source && !ends_call) continue;
    // After a failed connection, a later timeout is that of another attempt.
    earlier.c = known != source && clue.event == kCallReset ? -1 : sample.c;
    if (is_absence(clue)) earlier.time = sample.time;
    return;
  }
  trail.reasons.emplace(source, sample);
}

}  // namespace orrery
