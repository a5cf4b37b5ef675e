// Chooses, from the clues that MechanismWatch has counted, those that account for a finding, and words them.
#include <algorithm>

#include <fmt/format.h>

#include "core/life_cycle.h"
#include "patterns/presets.h"
#include "run/captions.h"
#include "run/findings_text.h"
#include "run/mechanism_watch.h"
#include "run/phrase_text.h"
#include "run/service_clues.h"
#include "services/calls/call_events.h"
#include "services/clients/client_events.h"
#include "services/protocol/service_events.h"
#include "services/server/shared_cache.h"

namespace orrery {

namespace {

bool ignores_failures(const GroupSpec& group, const GroupSpec* target) {
  bool ignores = false;
  for (const Link& link : group.links)
    for (const steps::Handler& handler : group.handlers)
      steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t /*times*/, bool /*is_certain*/) {
        ignores |= step.on_failure.ignores && link.to == target && link.call == &group.values.calls()[step.call];
      });
  return ignores;
}

bool is_of_call(const Clue& clue) {
  return clue.event == kCallTimedOut || clue.event == kCallReset || clue.event == kCallRefused;
}

// The zone of all nodes of the target, if they share one and it is not the caller's.
std::string remote_zone(const Scenario& scenario, const GroupSpec& caller, const GroupSpec* target) {
  const auto zones_of = [&](const GroupSpec& group) {
    std::set<std::string> zones;
    for (const NodeId node : group.nodes) {
      const auto host =
          std::ranges::find(scenario.platform.hosts, scenario.placements[index(node)].host, &HostSpec::name);
      zones.insert(host == scenario.platform.hosts.end() ? "" : host->zone);
    }
    return zones;
  };
  if (target == nullptr || scenario.platform.zones.size() < 2) return {};
  const std::set<std::string> zones = zones_of(*target);
  return zones.size() == 1 && !zones_of(caller).contains(*zones.begin()) ? *zones.begin() : "";
}

// A clause must not quote the initial value of a setting that a fault changes.
bool is_changed(const Scenario& scenario, std::string_view key) {
  return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
    return fault.is_enabled &&
           std::ranges::any_of(fault.set, [&](const auto& change) { return change.path.ends_with(key); });
  });
}

// {=key} is a setting of either group, and {>key} one of the target; {>key=1} is left out for other values. {~key} is a
// timeout of either, and is left out unless the event came about that long after the harm began.
std::optional<std::string> setting_text(std::string_view gap, const GroupSpec* group, const GroupSpec* target,
                                        const MechanismWatch::Question& question, Instant time,
                                        const Scenario& scenario) {
  const std::size_t equals = gap.find('=', 1);
  const std::string_view key = gap.substr(0, equals).substr(1);
  const GroupSpec* owner = gap[0] != '>' && group->values.has(key) ? group : target;
  if (owner == nullptr || !owner->values.has(key) || is_changed(scenario, key)) return std::nullopt;
  if (equals != std::string_view::npos && owner->values.text(key) != gap.substr(equals + 1)) return std::nullopt;
  if (gap[0] == '~') {
    const Duration timeout = owner->values.duration(key);
    if (time - question.begin < timeout / 2 || time - question.onset > timeout + timeout / 3) return std::nullopt;
  }
  return fmt::format("{} {}", written_name(*owner->kind, owner->values, key, scenario.source), owner->values.text(key));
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
  const bool is_late = tally.begin - question.begin > std::max(kEpisodeGap * 2, question.end - record.time);
  const auto crashed_in = [&](const GroupSpec* of) -> std::string {
    const auto crash = first_crashes_.find(of);
    if (crash == first_crashes_.end() || crash->second.begin > std::max(record.time, question.onset)) return {};
    return crash->second.has_several_nodes && crash->second.last <= question.end
               ? "nodes of " + of->name
               : name_of(crash->second.sample.node, of);
  };
  const std::map<std::string_view, std::string> gaps{
      {"crashed", adds_load ? crashed_in(group) : ""},
      {"crashed_peer", crashed_in(target)},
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
      {"timeout", record.c <= 0 || tally.has_several_timeouts
                      ? ""
                      : short_figure(MetricUnit::duration, static_cast<double>(record.c))},
      {"time", when_text(record.time)},
      {"when", (is_late ? "only at " : "at ") + when_text(record.time)},
      {"repeater", (question.finding.kind == Harm::repeated_data || is_absorbed(question.finding)) && target != nullptr
                       ? target->name
                       : ""},
      {"zone", remote_zone(scenario_, *group, target)},
      {"level", is_changed(scenario_, "consistency") ? "" : level_text(*group, target)},
      {"overloaded", adds_load ? overloaded->name : ""},
      {"loaded", adds_load && target != nullptr ? target->name : ""},  // a pool of workers may shield what lies behind
      {"storm", adds_load && record.time > question.calm ? "a retry storm" : ""}};
  return fill_phrase(clue.told, [&](std::string_view gap) -> std::optional<std::string> {
    if (gap.find_first_of("=>~") == 0) return setting_text(gap, group, target, question, record.time, scenario_);
    if (gap == "link") return std::string(info_.names->text(static_cast<NameId>(record.a)));
    return gaps.at(gap).empty() ? std::nullopt : std::optional(gaps.at(gap));
  });
}

std::optional<MechanismWatch::Tally> MechanismWatch::unusual(const Clue& clue, std::vector<Tally> steps,
                                                             const Question& question, Instant run_end) const {
  std::int64_t all = 0;
  for (const Tally& step : steps) all += step.count;
  const Instant end =
      question.end + (clue.stage == Clue::recovery || clue.event == kSlowSync ? kEpisodeGap * 2 : Duration());
  const Instant begin =
      clue.stage == Clue::recovery ? std::max(question.begin, question.onset - kEpisodeGap) : question.begin;
  std::erase_if(steps, [&](const Tally& one) { return one.sample.time < begin || one.sample.time > end; });
  const bool is_of_requests = question.finding.total > 0;
  // Work that had ended before the first request was harmed did not delay it; a queue outlasts its growth.
  if (is_of_requests && clue.stage == Clue::overload)
    std::erase_if(steps,
                  [&](const Tally& one) { return one.sample.kind == RecordKind::event && one.last < question.onset; });
  const Instant first = steps.empty() ? Instant() : steps[0].begin;
  // A recovery must end the harm, and a failure or an overload must begin before most of it is over.
  if (is_of_requests && clue.stage == Clue::recovery)
    std::erase_if(steps, [&](const Tally& one) {
      return question.end - one.sample.time > std::max(kEpisodeGap * 2, (one.sample.time - begin) / 2);
    });
  while ((is_of_requests || question.finding.kind == Harm::backlog) && clue.stage == Clue::recovery &&
         steps.size() > 1 && steps[1].begin - question.end < kEpisodeGap / 4)
    steps.erase(steps.begin());
  if (steps.empty()) return std::nullopt;
  if (is_of_requests && (clue.stage == Clue::failure || clue.stage == Clue::overload) &&
      steps[0].begin > question.end - (question.end - std::max(begin, question.onset)) / 4)
    return std::nullopt;
  // Work that began after the harm did not cause it.
  if (is_of_requests && clue.stage == Clue::overload && steps[0].sample.kind == RecordKind::event &&
      first - question.onset > kEpisodeGap / 4)
    return std::nullopt;
  // Failures that began after a lag are more likely its effect, or another effect of its cause.
  if (question.finding.kind == Harm::backlog && clue.stage == Clue::failure && question.onset > Instant::start() &&
      first - question.onset > kEpisodeGap)
    return std::nullopt;
  // Calls that had mostly failed before a job's trouble began belong to earlier runs of it.
  if (!is_of_requests && question.finding.kind == Harm::failed_requests && is_of_call(clue) &&
      steps[steps.size() / 2].begin < question.onset - question.finding.resolution)
    return std::nullopt;
  const bool is_per_request = clue.stage == Clue::failure || clue.stage == Clue::reaction;
  Tally sum{steps[is_per_request ? steps.size() / 2 : 0].sample, 0};
  sum.begin = first;
  for (const Tally& step : steps) sum.add(step, clue);
  if (clue.stage == Clue::overload || clue.stage == Clue::recovery || clue.event == life_cycle::kLinkSaturated ||
      (is_protection(clue) && clue.stage == Clue::origin))
    return sum;
  // An emptied cache stays cold while little reaches it, so its misses need not be more frequent.
  if (const auto crash = first_crashes_.find(system_.group_of(sum.sample.node));
      clue.event.id() == kEntryMissing.id() && crash != first_crashes_.end() && crash->second.begin <= question.onset &&
      question.onset - crash->second.begin < kEpisodeGap * 5)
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
  if (main.size() == 3)  // a denied retry only follows one of the other reasons
    std::erase_if(main, [](const auto& one) { return one.first->event.id() == calls::kBudgetRefused.id(); });
  std::ranges::stable_sort(main, {}, [](const auto& one) { return one.first->stage == Clue::reaction; });
  return main;
}

// An overload spreads to a caller whose workers wait for it.
void MechanismWatch::add_blocked_caller(std::vector<std::string>& clauses, const GroupSpec& overloaded,
                                        const Question& question, Instant run_end) const {
  constexpr std::int64_t kQueueMin = 20;
  for (const auto& [source, steps] : tallies_) {
    const auto& [position, group, target] = source;
    if (clues_[position].event != service::kQueueLength.name || group == &overloaded ||
        !question.is_on_path(group, nullptr) || find_reach(*group, overloaded) == nullptr)
      continue;
    if (const auto queue = unusual(clues_[position], steps, question, run_end); queue && queue->sample.a >= kQueueMin)
      return clauses.push_back(fmt::format("requests queued at {}, whose workers are held while they wait for {}",
                                           queue->has_several_nodes || group->nodes.size() == 1
                                               ? group->name
                                               : info_.nodes[index(queue->sample.node)].name,
                                           overloaded.name));
  }
}

std::vector<std::string> MechanismWatch::mechanism(const Question& question, Instant run_end) const {
  const RunFinding& finding = question.finding;
  if (finding.is_declined) return {"no call failed; the application answered with a refusal or a version conflict"};
  // The ledger's example names the step that went wrong. Calls that failed meanwhile need not have been that step.
  if (finding.kind == Harm::wrong_data && !finding.example.empty()) return {};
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
    // Beside a node that is down, trouble between a group's own nodes says little about its callers.
    if ((clue.event == kSlowMessage || clue.event == kLostMessage) && group == target && absent.contains(group))
      return false;
    if (clue.event == kNoMajority && absent.contains(group)) return true;
    // These say themselves which queue or link they load.
    if (clue.event.id() == client::kRetried.id() || clue.event.id() == kEntryMissing.id() ||
        clue.event == life_cycle::kLinkSaturated)
      return !places.empty();
    return places.contains(group) || (callers.contains(group) && places.contains(target));
  };

  const unsigned sought = harms::of(finding.kind) | (is_absorbed(finding) ? harms::kFailures : 0);
  std::map<Clue::Stage, Found> stages;
  for (const auto& [source, all_steps] : tallies_) {
    const auto& [position, group, target] = source;
    const Clue& clue = clues_[position];
    const bool is_own = group->name == finding.subject;
    std::vector<Tally> steps = all_steps;
    for (const auto& [bystander, struck] : question.bystanders)
      if (((bystander == group && !is_own) || (bystander == target && !(is_own && clue.stage == Clue::recovery))) &&
          clue.event.id() != kEntryFound.id())  // no fault causes a hit in a cache
        std::erase_if(steps, [since = struck](const Tally& step) { return step.last >= since; });
    // What a writer fails to send is no backlog.
    if (finding.kind == Harm::backlog && is_reason_[position] && !is_own && !group->kind->consumer &&
        target != nullptr && std::ranges::any_of(group->links, [to = target](const Link& link) {
          return link.to == to && link.publishes();
        }))
      continue;
    // Nor do failed reads of a view make it lag.
    if (finding.kind == Harm::backlog && is_reason_[position] && target != nullptr && target->name == finding.subject &&
        target->kind->consumer && find_reach(*group, *target) != nullptr && !is_own)
      continue;
    // A controller acts on the path from outside.
    const bool is_control = clue.stage == Clue::recovery && target != nullptr && !group->kind->server;
    if ((clue.explains & sought) == 0 || !question.is_on_path(is_control ? target : group, target) ||
        (finding.total > 0 && is_reason_[position]) || (!clauses.empty() && !is_in_place(clue, group, target)))
      continue;
    if (const auto sum = unusual(clue, steps, question, run_end)) stages[clue.stage].emplace_back(&clue, *sum);
  }
  // A protection that had ended does not explain a later recovery.
  if (is_absorbed(finding) && !stages[Clue::recovery].empty())
    std::erase_if(stages[Clue::origin], [&](const auto& one) {
      return is_protection(*one.first) && stages[Clue::recovery][0].second.sample.time - one.second.last > kEpisodeGap;
    });
  if (finding.kind == Harm::lost_data && stages.contains(Clue::origin)) stages.erase(Clue::failure);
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
  // Of the callers that retry, those of the overloaded group come first, then the busiest.
  if (finding.total > 0)
    std::ranges::stable_sort(stages[Clue::reaction], {}, [&](const auto& one) {
      return std::pair(overloaded != nullptr && system_.group_of(one.second.sample.peer) != overloaded,
                       -one.second.count);
    });
  // A slow group with enough workers has no queue of its own.
  const bool is_behind =
      overloaded != nullptr && question.slowed != nullptr && find_reach(*overloaded, *question.slowed) != nullptr;
  if (overloaded != nullptr && !clauses.empty())
    add_blocked_caller(clauses, is_behind ? *question.slowed : *overloaded, question, run_end);
  if (overloaded == nullptr && !reasons.empty() && reasons[0].first->event == kCalledPaused)
    add_blocked_caller(clauses, *system_.group_of(reasons[0].second.sample.peer), question, run_end);
  const std::size_t reason_count = clauses.size();
  if (const GroupSpec* subject = system_.find(finding.subject);
      finding.kind == Harm::backlog && subject != nullptr && subject->kind->consumer && question.slowed != nullptr &&
      question.slowed != subject && find_reach(*subject, *question.slowed) != nullptr)
    clauses.push_back(
        fmt::format("{} waited for its calls to {}, which was slowed", subject->name, question.slowed->name));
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
