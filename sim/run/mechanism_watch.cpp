#include "run/mechanism_watch.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/life_cycle.h"
#include "patterns/registry.h"
#include "run/captions.h"
#include "run/findings_text.h"
#include "run/phrase_text.h"
#include "services/calls/connect_timer.h"
#include "services/clients/client_events.h"
#include "services/data/log_capture.h"
#include "services/database/database_events.h"
#include "services/protocol/service_call.h"
#include "services/protocol/service_events.h"
#include "services/server/shared_cache.h"

namespace orrery {

namespace {

// Clues that no single event is.
constexpr Name kCalledDown{"called-down"}, kCalledPaused{"called-paused"}, kCallTimedOut{"call-timed-out"},
    kCallReset{"call-reset"}, kCallRefused{"call-refused"}, kSlowWork{"slow-work"}, kNodeBack{"node-back"},
    kSlowSync{"slow-sync"}, kSlowMessage{"slow-message"}, kLostMessage{"lost-message"}, kNoMajority{"no-majority"};

bool is_absence(const Clue& clue) { return clue.event == kCalledDown || clue.event == kCalledPaused; }

// It only tells how a fault was survived.
bool is_protection(const Clue& clue) { return clue.explains == harms::of(Harm::mechanism); }

std::vector<Clue> service_clues() {
  using namespace harms;
  using enum Clue::Stage;
  return {
      {life_cycle::kLinkSaturated, origin, kStalls | kStale, "the link {link} was saturated"},
      {kLogPositionGone, origin, kLoss | kStale | kBacklog, "{group} lost its position in the log of {target}"},
      {database::kRewound, origin, kLoss, "{node} discarded changes that the new primary never received", has_amount},
      {database::kLogDiskChanged, origin, kStalls, "the log filled the disk of {node}", has_amount},
      {kNoMajority, origin, kStalls, "from {time}, no majority of the {b} nodes of {group} was running"},
      {kCalledDown, origin, kStalls,
       "{group} got no answer[ within {timeout}] from {peers}{several|, which was| that were} down"},
      {kCalledPaused, origin, kStalls,
       "{group} waited for {peers}{several|, which was| that were} paused[, with a timeout of {timeout}]"},
      {kSlowWork, origin, kDelays, "most of the wait was for processing at {nodes}"},
      {kEntryMissing, origin, kRequests,
       "[cache misses at {group} fell through to {overloaded}][ after {crashed} had lost its entries]"},
      {kEntryFound, overload, kStale, "[{group} served cached entries, which it keeps for up to its {=ttl}]"},
      {kSlowSync, origin, kStalls | kStale, "{node} waited {duration} for a write to its disk"},
      {kSlowMessage, origin, kStalls | kStale | kRepeats,
       "messages from {peers} to {nodes} were held up, one for {duration}"},
      {kLostMessage, origin, kStalls | kStale | kRepeats | kLoss,
       "the network dropped messages from {peers} to {nodes}"},
      {service::kQueueLength.name, overload, kStalls, "the queue for workers at {node} grew to {a}",
       [](const Record& queue) { return queue.a >= 10; }},
      {database::kLagMeasured, overload, kStale, "the standby {peer} lagged by {duration}",
       [](const Record& lag) { return Duration::nanoseconds(lag.a) >= Duration::milliseconds(300); }},
      {service::kErrorAnswered, failure, kStalls | kLoss, "{nodes} returned errors"},
      {service::kQueueFull, failure, kStalls | kLoss, "{nodes} rejected requests with a full queue"},
      {service::kCodelDropped, failure, kStalls, "{nodes} shed requests that had queued too long"},
      {kCallTimedOut, failure, kStalls | kLoss | kRepeats,
       "calls from {group} to {target}[ with {level}] timed out[ after {timeout}]"},
      {kCallRefused, failure, kRequests, "{target} could not serve calls from {group}[ with {level}]"},
      {kCallReset, failure, kStalls | kLoss | kRepeats, "connections from {group} to {target} failed"},
      {calls::kBreakerRefused, reaction, kFailures | kBacklog | kLoss,
       "the breaker of {group} rejected calls[ to {target}]"},
      {calls::kNoHost, reaction, kFailures, "{group} considered none of its hosts healthy and failed calls at once"},
      {calls::kBulkheadRefused, reaction, kFailures, "the bulkhead of {group} was full"},
      {calls::kRateLimitRefused, reaction, kFailures, "the rate limit of {group} rejected calls"},
      {calls::kLimitRefused, reaction, kFailures, "{group} reached its limit of connections or requests"},
      {calls::kBudgetRefused, reaction, kFailures, "the retry limit or budget of {group} denied another attempt"},
      {calls::kHostEjected, reaction, of(Harm::mechanism), "{nodes} ejected {peers}"},
      {calls::kHedged, reaction, of(Harm::mechanism), "{group} hedged its calls to {target}"},
      {calls::kPartAnswered, reaction, of(Harm::mechanism), "{group} went on with a fallback"},
      {client::kRetried, reaction, kStalls | kRepeats,
       "[{group} retried its calls to {repeater}][retries by {group} added load on {overloaded}]"
       "[ even after the fault ({storm})]"},
      {database::kPromoted, recovery, kStalls | kLoss,
       "{node} became primary {when}[ {b|by failover} ({=failover.after})]"},
      {kNodeBack, recovery, kStalls | kStale | kRepeats, "{node} was unavailable until {time}"}};
}

bool ignores_failures(const GroupSpec& group, const GroupSpec* target) {
  bool ignores = false;
  for (const Link& link : group.links)
    for (const steps::Handler& handler : group.handlers)
      steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t /*times*/, bool /*is_certain*/) {
        ignores |= step.on_failure.ignores && link.to == target && link.call == &group.values.calls()[step.call];
      });
  return ignores;
}

// The consistency level of the group's calls, which decides how many replicas they wait for.
std::string level_text(const GroupSpec& group, const GroupSpec* target) {
  for (const Link& link : group.links)
    for (const char* key : {"write_consistency", "consistency"})
      if (link.to == target && link.call != nullptr && link.call->policies.word(key) != "none")
        return fmt::format("{} {}", key, link.call->policies.word(key));
  return {};
}

}  // namespace

MechanismWatch::MechanismWatch(const Scenario& scenario, const SystemGraph& system, const RunInfo& info)
    : system_(system),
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
    if (record.name == service::kQueueLength.id() && record.a > record.b) note(record.name, record);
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
  if (stop.kind == RecordKind::crashed) first_crashes_.try_emplace(group, stop);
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
  } else if (back_at_[index(record.node)] < Instant::nanoseconds(record.a)) {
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
  if (cause->kind == RecordKind::timer_fired && cause->name == calls::kTimeout.id())
    return note(kCallTimedOut.id(), next, cause->time - Instant::nanoseconds(cause->a));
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
  has_several_nodes |= other.has_several_nodes || other.sample.node != sample.node;
  has_several_peers |= other.has_several_peers || other.sample.peer != sample.peer;
  if (sample.c == 0) sample.c = other.sample.c;
  has_several_timeouts |= other.has_several_timeouts || (other.sample.c != 0 && other.sample.c != sample.c);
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
    const bool ends_call = (clue.event == kCallTimedOut || clue.event == kCallReset) && earlier.c == 0 &&
                           is_absence(clues_[std::get<0>(known)]) && earlier.node == record.node &&
                           std::get<2>(known) == std::get<2>(source);
    if (known != source && !ends_call) continue;
    earlier.c = sample.c;
    return;
  }
  trail.reasons.emplace(source, sample);
}

std::string MechanismWatch::clause(const Clue& clue, const Tally& tally, const Question& question,
                                   const GroupSpec* overloaded) const {
  const Record& record = tally.sample;
  const GroupSpec *group = system_.group_of(record.node), *target = system_.group_of(record.peer);
  const auto name_of = [&](NodeId node, const GroupSpec* of) {
    return of == nullptr ? "" : of->nodes.size() == 1 ? of->name : info_.nodes[index(node)].name;
  };
  const bool adds_load =
      overloaded != nullptr && overloaded != group && !is_absorbed(question.finding) &&
      find_reach(target != nullptr && clue.stage == Clue::reaction ? *target : *group, *overloaded) != nullptr;
  const bool is_late = record.time - question.begin > std::max(kEpisodeGap * 2, question.end - record.time);
  const auto crash = first_crashes_.find(group);
  const bool tells_crash = crash != first_crashes_.end() &&
                           crash->second.time <= std::max(record.time, question.onset) &&
                           (adds_load || clue.event.id() != kEntryMissing.id());
  const std::map<std::string_view, std::string> gaps{
      {"crashed", tells_crash ? name_of(crash->second.node, group) : ""},
      {"node", name_of(record.node, group)},
      {"nodes", tally.has_several_nodes ? group->name : name_of(record.node, group)},
      {"peer", name_of(record.peer, target)},
      {"peers", tally.has_several_peers ? "nodes of " + target->name : name_of(record.peer, target)},
      {"several", tally.has_several_peers ? "1" : "0"},
      {"group", group->name},
      {"target", target != nullptr ? target->name : ""},
      {"a", short_figure(MetricUnit::count, static_cast<double>(record.a))},
      {"b", std::to_string(record.b)},
      {"duration", short_figure(MetricUnit::duration, static_cast<double>(record.a))},
      {"timeout", record.c == 0 || tally.has_several_timeouts
                      ? ""
                      : short_figure(MetricUnit::duration, static_cast<double>(record.c))},
      {"time", when_text(record.time)},
      {"when", (is_late ? "only at " : "at ") + when_text(record.time)},
      {"repeater", (question.finding.kind == Harm::repeated_data || is_absorbed(question.finding)) && target != nullptr
                       ? target->name
                       : ""},
      {"level", level_text(*group, target)},
      {"overloaded", adds_load ? overloaded->name : ""},
      {"storm", adds_load && record.time > question.calm ? "a retry storm" : ""}};
  return fill_phrase(clue.told, [&](std::string_view gap) -> std::optional<std::string> {
    if (gap.starts_with('=')) {  // a setting of either group
      gap.remove_prefix(1);
      for (const GroupSpec* owner : {group, target})
        if (owner != nullptr && owner->values.has(gap)) return fmt::format("{} {}", gap, owner->values.text(gap));
      return std::nullopt;
    }
    if (gap == "link") return std::string(info_.names->text(static_cast<NameId>(record.a)));
    return gaps.at(gap).empty() ? std::nullopt : std::optional(gaps.at(gap));
  });
}

std::optional<MechanismWatch::Tally> MechanismWatch::unusual(const Clue& clue, std::vector<Tally> steps,
                                                             const Question& question, Instant run_end) {
  std::int64_t all = 0;
  for (const Tally& step : steps) all += step.count;
  const Instant end =
      question.end + (clue.stage == Clue::recovery || clue.event == kSlowSync ? kEpisodeGap * 2 : Duration());
  const Instant begin =
      clue.stage == Clue::recovery ? std::max(question.begin, question.onset - kEpisodeGap) : question.begin;
  std::erase_if(steps, [&](const Tally& one) { return one.sample.time < begin || one.sample.time > end; });
  const bool is_of_requests = question.finding.total > 0;
  // A recovery must end the harm, and a failure or an overload must begin before most of it is over.
  if (is_of_requests && clue.stage == Clue::recovery)
    std::erase_if(steps, [&](const Tally& one) {
      return question.end - one.sample.time > std::max(kEpisodeGap * 2, (one.sample.time - begin) / 2);
    });
  while (is_of_requests && clue.stage == Clue::recovery && steps.size() > 1 &&
         steps[1].begin - question.end < kEpisodeGap / 4)
    steps.erase(steps.begin());
  if (steps.empty()) return std::nullopt;
  if (is_of_requests && (clue.stage == Clue::failure || clue.stage == Clue::overload) &&
      steps[0].begin > question.end - (question.end - std::max(begin, question.onset)) / 4)
    return std::nullopt;
  const bool is_per_request = clue.stage == Clue::failure || clue.stage == Clue::reaction;
  Tally sum{steps[is_per_request ? steps.size() / 2 : 0].sample, 0};
  for (const Tally& step : steps) sum.add(step, clue);
  if (clue.stage == Clue::overload || clue.stage == Clue::recovery || clue.event == life_cycle::kLinkSaturated ||
      (is_protection(clue) && clue.stage == Clue::origin))
    return sum;
  const double inside = (question.end - question.begin).seconds(), outside = run_end.seconds() - inside;
  const bool is_usual = static_cast<double>(sum.count) * outside < 2 * static_cast<double>(all - sum.count) * inside;
  const bool is_rare =
      is_per_request && is_of_requests && 10 * static_cast<double>(sum.count) < question.finding.amount;
  return is_usual || is_rare ? std::nullopt : std::optional(sum);
}

// Up to three that a tenth of the requests met. A policy's rejections also need the failures that it reacts to.
MechanismWatch::Found MechanismWatch::main_reasons(const Question& question) const {
  const RunFinding& finding = question.finding;
  std::map<Source, Tally> sums;
  for (const auto& [key, tally] : reasons_)
    if (const auto& [step, client, harm, source] = key; harm == finding.kind && client->name == finding.subject &&
                                                        finding.covers(step) &&
                                                        question.is_on_path(std::get<1>(source), nullptr))
      sums.try_emplace(source, Tally{tally.sample, 0}).first->second.add(tally, clues_[std::get<0>(source)]);
  Found all, main;
  for (const auto& [source, sum] : sums) all.emplace_back(&clues_[std::get<0>(source)], sum);
  std::ranges::stable_sort(all, {}, [](const auto& one) { return -one.second.count; });
  // The tallies of slow requests include stray ones outside the episodes, so only a majority is telling.
  const double least = finding.amount / (finding.kind == Harm::high_latency ? 2 : 10);
  for (const auto& one : all) {
    const bool is_needed = main.size() == 1 && main[0].first->stage == Clue::reaction;
    if (main.size() < 3 && (static_cast<double>(one.second.count) >= least || is_needed)) main.push_back(one);
  }
  std::ranges::stable_sort(main, {}, [](const auto& one) { return one.first->stage == Clue::reaction; });
  return main;
}

// An overload spreads to a caller whose workers wait for it.
void MechanismWatch::add_blocked_caller(std::vector<std::string>& clauses, const GroupSpec& overloaded,
                                        const Question& question, Instant run_end) const {
  for (const auto& [source, steps] : tallies_) {
    const auto& [position, group, target] = source;
    if (clues_[position].event == service::kQueueLength.name && group != &overloaded &&
        question.is_on_path(group, nullptr) && find_reach(*group, overloaded) != nullptr &&
        unusual(clues_[position], steps, question, run_end))
      return clauses.push_back(fmt::format("requests queued at {}, whose workers are held while they wait for {}",
                                           group->name, overloaded.name));
  }
}

std::vector<std::string> MechanismWatch::mechanism(const Question& question, Instant run_end) const {
  const RunFinding& finding = question.finding;
  if (finding.is_declined) return {"no call failed; the application answered with a refusal or a version conflict"};
  std::vector<std::string> clauses;
  std::set<const GroupSpec*> places, absent, callers;
  const Found reasons = main_reasons(question);
  for (const auto& [clue, tally] : reasons) {
    clauses.push_back(clause(*clue, tally, question, nullptr));
    if (const auto count = static_cast<double>(tally.count);
        count < 0.9 * finding.amount || (reasons.size() > 1 && clue->stage == Clue::reaction))
      clauses.back() +=
          fmt::format(" (at least {} request{})", short_figure(MetricUnit::count, count), count == 1 ? "" : "s");
    // A short text must not part a rejection from the failure that it reacts to.
    if (clue->stage == Clue::reaction && clauses.size() == 2) clauses = {clauses[0] + "; " + clauses[1]};
    const GroupSpec *group = system_.group_of(tally.sample.node), *place = system_.group_of(tally.sample.peer);
    if (place == nullptr || find_reach(*group, *place) == nullptr) place = group;
    callers.insert(group);
    if (is_absence(*clue))
      absent.insert(place);
    else
      for (const GroupSpec& behind : system_.groups())
        if (find_reach(*place, behind) != nullptr) places.insert(&behind);
  }
  const auto is_in_place = [&](const Clue& clue, const GroupSpec* group, const GroupSpec* target) {
    if (clue.stage == Clue::recovery)
      return absent.contains(group) || absent.contains(target) || places.contains(group) || places.contains(target);
    if (clue.event == kNoMajority && absent.contains(group)) return true;
    // These say themselves which queue or link they load.
    if (clue.event.id() == client::kRetried.id() || clue.event.id() == kEntryMissing.id() ||
        clue.event == life_cycle::kLinkSaturated)
      return !places.empty();
    return places.contains(group) || (callers.contains(group) && places.contains(target));
  };

  const unsigned sought = harms::of(finding.kind) | (is_absorbed(finding) ? harms::kFailures : 0);
  std::map<Clue::Stage, Found> stages;
  for (const auto& [source, steps] : tallies_) {
    const auto& [position, group, target] = source;
    const Clue& clue = clues_[position];
    const bool is_own = group->name == finding.subject;
    const bool is_aside = (!is_own && question.bystanders.contains(group)) ||
                          (question.bystanders.contains(target) && !(is_own && clue.stage == Clue::recovery));
    if (is_aside && clue.event.id() != kEntryFound.id()) continue;  // no fault causes a hit in a cache
    // A controller acts on the path from outside.
    const bool is_control = clue.stage == Clue::recovery && target != nullptr && !group->kind->server;
    if ((clue.explains & sought) == 0 || !question.is_on_path(is_control ? target : group, target) ||
        (finding.total > 0 && is_reason_[position]) || (!clauses.empty() && !is_in_place(clue, group, target)))
      continue;
    if (const auto sum = unusual(clue, steps, question, run_end)) stages[clue.stage].emplace_back(&clue, *sum);
  }
  if (finding.kind == Harm::lost_data && stages.contains(Clue::origin)) stages.erase(Clue::failure);
  // The ledger's example tells why a key differs. Calls that failed meanwhile need not have been its writes.
  if (finding.evidence == "data_differing") return {};
  if (finding.evidence == "data_set_aside") stages.erase(Clue::recovery);  // none brings those events back
  for (const Clue::Stage stage : {Clue::overload, Clue::failure, Clue::reaction})
    std::ranges::stable_sort(stages[stage], {}, [&](const auto& one) {
      return std::pair(system_.group_of(one.second.sample.node)->reach.size(), -one.second.count);
    });
  std::ranges::stable_sort(stages[Clue::origin], {},
                           [](const auto& one) { return std::pair(one.first, -one.second.count); });
  Found& queues = stages[Clue::overload];
  // A short inner queue does not account for a long outer one.
  const auto length = [](const auto& one) {
    return one.first->event == service::kQueueLength.name ? one.second.sample.a : 0;
  };
  while (queues.size() > 1 && length(queues[0]) > 0 && 8 * length(queues[0]) < length(queues[1]))
    queues.erase(queues.begin());
  const GroupSpec* overloaded = queues.empty() ? nullptr : system_.group_of(queues[0].second.sample.node);
  if (overloaded != nullptr && !clauses.empty()) add_blocked_caller(clauses, *overloaded, question, run_end);
  const std::size_t reason_count = clauses.size();
  for (const auto& [stage, found] : stages)
    for (const auto& [clue, tally] : found) {
      const std::string text = clause(*clue, tally, question, overloaded);
      if (text.empty() || (clue->event == kNodeBack && clauses.size() > (callers.empty() ? 0U : 1U))) continue;
      // A short text keeps the last clause, which must not be an overload without its origin.
      if (overloaded != nullptr && stage != Clue::recovery && reason_count > 0 && clauses.size() > reason_count)
        clauses.back() += "; " + text;
      else
        clauses.push_back(text);
      if (stage != Clue::reaction || finding.total > 0) break;
    }
  std::set<std::string> omissions;
  for (const auto& [stage, found] : stages)
    for (const auto& [clue, tally] : found)
      if (const GroupSpec *group = system_.group_of(tally.sample.node), *target = system_.group_of(tally.sample.peer);
          is_absorbed(finding) && (stage == Clue::failure || is_absence(*clue)) && ignores_failures(*group, target))
        omissions.insert(fmt::format("{} went on without {} (on_failure: ignore)", group->name, target->name));
  clauses.insert(clauses.end(), omissions.begin(), omissions.end());
  return clauses;
}

}  // namespace orrery
