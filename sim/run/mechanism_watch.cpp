#include "run/mechanism_watch.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/life_cycle.h"
#include "patterns/registry.h"
#include "run/captions.h"
#include "run/findings_text.h"
#include "run/phrase_text.h"
#include "services/clients/client_events.h"
#include "services/data/log_capture.h"
#include "services/database/database_events.h"
#include "services/protocol/service_events.h"
#include "services/server/shared_cache.h"

namespace orrery {

namespace {

// Clues that no single event is.
constexpr Name kCalledDown{"called-down"}, kCalledPaused{"called-paused"}, kCallTimedOut{"call-timed-out"},
    kCallReset{"call-reset"}, kCallDeclined{"call-declined"}, kNodeBack{"node-back"}, kSlowSync{"slow-sync"},
    kSlowMessage{"slow-message"}, kLostMessage{"lost-message"};

std::vector<Clue> service_clues() {
  using namespace harms;
  using enum Clue::Stage;
  return {
      {life_cycle::kLinkSaturated, origin, kStalls | kStale, "the link {link} was saturated"},
      {kLogPositionGone, origin, kLoss | kStale | kBacklog, "{group} lost its position in the log of {target}"},
      {database::kRewound, origin, kLoss, "{node} discarded changes that the new primary never received", has_amount},
      {database::kLogDiskChanged, origin, kStalls, "the log filled the disk of {node}", has_amount},
      {kCallDeclined, origin, kFailures, R"(the application itself declined[ "{name}"] requests)"},
      {kCalledDown, origin, kStalls, "{group} kept calling {peers}{several|, which was| that were} down"},
      {kCalledPaused, origin, kStalls, "{group} kept calling {peers}{several|, which was| that were} paused"},
      {kEntryMissing, origin, kRequests, "[cache misses at {group} fell through to {overloaded}]"},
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
       "calls from {group} to {target}[ with {level}] timed out after {duration}"},
      {kCallReset, failure, kStalls | kLoss | kRepeats, "connections from {group} to {target} failed"},
      {calls::kBreakerRefused, reaction, kFailures | kBacklog | kLoss,
       "the breaker of {group} rejected calls[ to {target}]"},
      {calls::kNoHost, reaction, kFailures, "{group} had no healthy host left"},
      {calls::kBulkheadRefused, reaction, kFailures, "the bulkhead of {group} was full"},
      {calls::kRateLimitRefused, reaction, kFailures, "the rate limit of {group} rejected calls"},
      {calls::kLimitRefused, reaction, kFailures, "{group} reached its limit of connections or requests"},
      {client::kRetried, reaction, kStalls | kRepeats,
       "[{group} retried its calls to {repeater}][retries by {group} added load on {overloaded}]"
       "[ even after the fault ({storm})]"},
      {database::kPromoted, recovery, kStalls | kLoss,
       "{node} became primary {when}[ {b|by failover} ({=failover.after})]"},
      {kNodeBack, recovery, kStalls | kStale | kRepeats, "{node} was unavailable until {time}"}};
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
  for (std::size_t i = 0; i < clues_.size(); ++i) positions_.set(static_cast<std::uint64_t>(clues_[i].event.id()), i);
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
        record.name == calls::kGaveUp.id())
      return follow_call(record);
    if (record.name == life_cycle::kLinkSaturated.id()) saturated_[record.a] = record;
    if (record.name == life_cycle::kLinkRecovered.id()) saturated_.erase(record.a);
    note(record.name, record);
  } else if (record.kind == crashed || record.kind == paused) {
    absences_[index(record.node)] = (record.kind == crashed ? kCalledDown : kCalledPaused).id();
  } else if (record.kind == restarted || record.kind == resumed || record.kind == started) {
    back_at_[index(record.node)] = record.time;
    if (std::exchange(absences_[index(record.node)], kNoName) != kNoName) note(kNodeBack.id(), record);
  } else if (record.kind == failed && system_.group_of(record.node)->kind->has_operations &&
             !system_.group_of(record.node)->values.calls().empty()) {
    // After any other failure, a caller first records that it gives up.
    const Record* previous = info_.recent->find(RecordId{number(record.id) - 1});
    if (previous == nullptr || previous->kind != delivered) return;
    while (previous != nullptr && (previous->kind != invoked || operation_key(*previous) != operation_key(record)))
      previous = info_.recent->find(RecordId{number(previous->id) - 1});
    note(kCallDeclined.id(), previous != nullptr ? *previous : record);
  }
}

void MechanismWatch::follow_delay(Record record) {
  if (record.kind == RecordKind::dropped) {
    for (const Name reason : {drop_reason::loss, drop_reason::partition, drop_reason::buffer_full})
      if (static_cast<NameId>(record.c) == reason.id()) note(kLostMessage.id(), record);
  } else if (back_at_[index(record.node)] < Instant::nanoseconds(record.a)) {
    record.a = record.time.nanoseconds() - record.a;
    note((record.kind == RecordKind::synced ? kSlowSync : kSlowMessage).id(), record);
  }
}

void MechanismWatch::follow_call(Record record) {
  if (record.peer == kNoNode) return;
  if (record.name != calls::kGaveUp.id()) {
    if (const NameId absence = absences_[index(record.peer)]; absence != kNoName) note(absence, record);
    if (record.b < 2) return;
    note(client::kRetried.id(), record);
  }
  const Record* cause = info_.recent->find(record.cause);
  if (cause != nullptr && cause->name == calls::kPause.id()) cause = info_.recent->find(cause->cause);
  if (cause == nullptr) return;
  if (cause->kind == RecordKind::reset && system_.group_of(cause->peer) == system_.group_of(record.peer))
    note(kCallReset.id(), record);
  if (cause->kind != RecordKind::timer_fired || cause->name != calls::kTimeout.id()) return;
  record.a = cause->time.nanoseconds() - cause->a;
  note(kCallTimedOut.id(), record);
}

void MechanismWatch::Tally::add(const Tally& other, const Clue& clue) {
  count += other.count;
  has_several_nodes |= other.has_several_nodes || other.sample.node != sample.node;
  has_several_peers |= other.has_several_peers || other.sample.peer != sample.peer;
  const bool has_peak = clue.stage == Clue::overload || clue.event == kSlowSync || clue.event == kSlowMessage;
  if (has_peak && other.sample.a > sample.a) sample = other.sample;
}

void MechanismWatch::note(NameId event, const Record& record) {
  const std::size_t* position = positions_.find(static_cast<std::uint64_t>(event));
  if (position == nullptr || record.node == kNoNode) return;
  const Clue& clue = clues_[*position];
  if (clue.counts != nullptr && !clue.counts(record)) return;
  std::vector<Tally>& steps = tallies_[{*position, system_.group_of(record.node), system_.group_of(record.peer)}];
  if (steps.empty() || record.time - steps.back().begin > step_) return steps.push_back({record});
  steps.back().add({record}, clue);
}

std::string MechanismWatch::clause(const Clue& clue, const Tally& tally, const Question& question,
                                   const GroupSpec* overloaded) const {
  const Record& record = tally.sample;
  const GroupSpec *group = system_.group_of(record.node), *target = system_.group_of(record.peer);
  const auto name_of = [&](NodeId node, const GroupSpec* of) {
    return of == nullptr ? "" : of->nodes.size() == 1 ? of->name : info_.nodes[index(node)].name;
  };
  const bool adds_load =
      overloaded != nullptr && overloaded != group &&
      find_reach(target != nullptr && clue.stage == Clue::reaction ? *target : *group, *overloaded) != nullptr;
  const bool is_late = record.time - question.begin > std::max(kEpisodeGap * 2, question.end - record.time);
  const std::map<std::string_view, std::string> gaps{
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
      {"time", when_text(record.time)},
      {"when", (is_late ? "only at " : "at ") + when_text(record.time)},
      {"repeater", question.harm == Harm::repeated_data && target != nullptr ? target->name : ""},
      {"name", std::string(info_.names->text(record.name))},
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
      question.end + (clue.stage == Clue::recovery || clue.event == kSlowSync ? kEpisodeGap : Duration());
  const Instant begin =
      clue.stage == Clue::recovery ? std::max(question.begin, question.onset - kEpisodeGap) : question.begin;
  std::erase_if(steps, [&](const Tally& one) { return one.sample.time < begin || one.sample.time > end; });
  if (steps.empty()) return std::nullopt;
  const bool is_per_request = clue.stage == Clue::failure || clue.stage == Clue::reaction ||
                              clue.event == kCalledDown || clue.event == kCalledPaused;
  // What began well after the harm is not its origin.
  if (is_per_request && clue.stage == Clue::origin && question.follows_fault &&
      steps[0].begin - question.onset > kEpisodeGap)
    return std::nullopt;
  Tally sum{steps[is_per_request ? steps.size() / 2 : 0].sample, 0};
  for (const Tally& step : steps) sum.add(step, clue);
  if (clue.stage == Clue::overload || clue.stage == Clue::recovery || clue.event == life_cycle::kLinkSaturated)
    return sum;
  const double inside = (question.end - question.begin).seconds(), outside = run_end.seconds() - inside;
  // Refusals after a fault are the effect of another failure.
  if (clue.event == kCallDeclined)
    return question.follows_fault || 2 * sum.count <= question.amount ? std::nullopt : std::optional(sum);
  const bool is_usual = static_cast<double>(sum.count) * outside < 2 * static_cast<double>(all - sum.count) * inside;
  return is_usual || (is_per_request && 10 * sum.count < question.amount) ? std::nullopt : std::optional(sum);
}

std::vector<std::string> MechanismWatch::mechanism(const Question& question, Instant run_end) const {
  std::map<Clue::Stage, std::vector<std::pair<const Clue*, Tally>>> stages;
  for (const auto& [source, steps] : tallies_) {
    const auto& [position, group, target] = source;
    const Clue& clue = clues_[position];
    // A controller acts on the path from outside.
    const bool is_control = clue.stage == Clue::recovery && target != nullptr && !group->kind->server;
    if ((clue.explains & harms::of(question.harm)) == 0 || !question.is_on_path(is_control ? target : group, target))
      continue;
    if (const auto sum = unusual(clue, steps, question, run_end)) stages[clue.stage].emplace_back(&clue, *sum);
  }
  // Queues and failures spread to the callers, so the innermost one is their source.
  const auto depth = [&](const auto& one) { return system_.group_of(one.second.sample.node)->reach.size(); };
  auto &queues = stages[Clue::overload], &failures = stages[Clue::failure];
  std::int64_t most = 0;
  for (const auto& [clue, tally] : failures) most = std::max(most, tally.count);
  const bool is_loss_explained = question.harm == Harm::lost_data && stages.contains(Clue::origin);
  std::erase_if(failures, [&](const auto& one) { return is_loss_explained || 6 * one.second.count < most; });
  std::ranges::stable_sort(queues, {}, depth);
  std::ranges::stable_sort(failures, {}, [&](const auto& one) { return std::pair(depth(one), -one.second.count); });
  if (!failures.empty())
    std::erase_if(queues, [&](const auto& queue) {
      const Record& failure = failures[0].second.sample;
      const GroupSpec &at = *system_.group_of(queue.second.sample.node), *target = system_.group_of(failure.peer);
      return find_reach(at, *system_.group_of(failure.node)) == nullptr &&
             (target == nullptr || find_reach(*target, at) == nullptr);
    });
  const GroupSpec* overloaded = queues.empty() ? nullptr : system_.group_of(queues[0].second.sample.node);
  // Workers that wait for a failing call make a queue, and not the other way round.
  if (!queues.empty() && !failures.empty() && depth(failures[0]) <= depth(queues[0]) && depth(queues[0]) > 1) {
    std::swap(queues, failures);
    overloaded = nullptr;
  }
  std::vector<std::string> clauses;
  for (const auto& [stage, found] : stages)
    for (const auto& [clue, tally] : found) {
      const std::string text = clause(*clue, tally, question, overloaded);
      if (text.empty() || (clue->event == kNodeBack && !clauses.empty() && !stages.contains(Clue::origin))) continue;
      clauses.push_back(text);
      if (clue->event == kCallDeclined && failures.empty()) return clauses;
      break;
    }
  return clauses;
}

}  // namespace orrery
