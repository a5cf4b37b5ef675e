// Groups harmed requests by their evidence first, and by time second.
#include <algorithm>
#include <set>
#include <tuple>

#include "base/core/check.h"
#include "parts/calls/spans.h"
#include "parts/kit/store_operations.h"
#include "run/findings/baseline.h"
#include "run/findings/bursts.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/diagnosis.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

using Basis = RunFinding::Basis;

// The cases of one incident have the same cause. All strikes of a repeated fault are one cause.
struct Cause {
  Basis basis = Basis::none;
  std::string fault = {};
  bool is_declined = false;

  auto operator<=>(const Cause&) const = default;
};
struct BlamedCases {
  std::vector<Case> cases;
  std::vector<Blame> blames;
};

bool is_intended(const Case& one) {
  return one.evidence.clue->event == kConfiguredError || one.evidence.clue->event == kDeclined;
}

// Whether the request was sent before the first success of its operation, and that success came before `calm_end`.
bool precedes_start(const Case& one, const ClientLog& log, Instant calm_end) {
  return one.is_early && log.operations.at(one.operation).first_success.value_or(calm_end) < calm_end;
}

// The first stretch of harm, if it began before the first success and ended by itself before `calm_end`.
std::span<const Case> start_up_of(std::span<const Case> cases, const ClientLog& log, Instant calm_end) {
  if (cases.empty() || !cases[0].is_early) return {};
  const std::span<const Case> first = find_bursts(cases, 0).front();
  // An early fault can continue that stretch, although the system had started and was healthy.
  const auto later = std::ranges::find_if(first, [&](const Case& one) { return one.end >= calm_end; });
  const auto started =
      std::ranges::find_if_not(first, [&](const Case& one) { return precedes_start(one, log, calm_end); });
  if (later != first.end() && later == started) return {first.begin(), later};
  const Instant end = std::ranges::max(first, {}, &Case::end).end;
  const bool has_ended =
      end < calm_end && !lasts_until(first, calm_end) && log.operations.at(first.back().operation).last_success >= end;
  return has_ended ? first : std::span<const Case>();
}

// The share of the requests before the first fault that had this harm.
double normal_level(std::span<const Case> calm, const ClientLog& log, Harm harm) {
  const double least = harm == Harm::high_latency       ? kNormalSlowShare
                       : harm == Harm::overdue_requests ? kNormalOverdueShare
                                                        : 0;
  const std::int64_t all = log.calm.value_or(0);
  if (all < kFewCases) return least;
  return std::clamp(static_cast<double>(count_of(calm)) / static_cast<double>(all), least, 1.0);
}

// Acquits each fault whose cases would mostly have occurred anyway. `calm` are the cases before the first fault.
void acquit_usual_harm(std::span<const Case> cases, std::span<Blame> blames, std::span<const Case> calm,
                       std::int64_t requests) {
  if (calm.empty() || requests < kFewCases) return;
  std::map<const Strike*, BlamedCases> charges;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (blames[i].strike == nullptr || is_intended(cases[i])) continue;
    charges[blames[i].strike].cases.push_back(cases[i]);
    charges[blames[i].strike].blames.push_back(blames[i]);
  }
  std::erase_if(charges, [&](const auto& charge) {
    const auto& [strike, own] = charge;
    const auto count = static_cast<double>(count_of(own.cases));
    // Nothing ties such a harm to the fault, unless it stands out from all that came before.
    const bool is_remote =
        std::ranges::none_of(own.blames, &Blame::is_met) && strike->is_long_over(own.cases.back().begin);
    return expected_cases(own.cases, calm, requests, is_remote) > kBaselineShare * count;
  });
  for (Blame& blame : blames)
    if (!charges.contains(blame.strike)) blame = {.is_in_burst = blame.is_in_burst, .reason = blame.reason};
}

// It compares rates, because a fault that was alone for only a moment had no time for many cases.
bool harms_before(const Strike& earlier, const Strike& later, std::span<const Case> cases,
                  std::span<const Blame> blames) {
  std::int64_t before = 0, both = 0;
  Instant last = later.begin;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    if (blames[i].strike != &earlier && blames[i].strike != &later) continue;
    both += cases[i].count;
    last = std::max(last, cases[i].evidence.from);
    if (blames[i].strike == &earlier && cases[i].evidence.from < later.begin) before += cases[i].count;
  }
  const double alone = (later.begin - earlier.begin).seconds() / (last - earlier.begin).seconds();
  return before >= kFewCases || static_cast<double>(before) >= kReasonShare * alone * static_cast<double>(both);
}

// Two faults need each other if each takes other nodes of one group, or if both multiply the same load.
bool can_combine(const Strike& earlier, const Strike& later) {
  if (later.begin <= earlier.begin || later.begin >= earlier.end || later.groups != earlier.groups) return false;
  const auto loads = [](const Strike& strike) { return strike.verb->impact == FaultImpact::loads; };
  return (loads(earlier) && loads(later)) || (!earlier.hits_all(later) && !later.hits_all(earlier));
}

// A fault that did hardly any harm until another one joined it has used up a reserve. The two are one cause.
void merge_joint_causes(std::vector<Cause>& causes, std::span<const Case> cases, std::span<const Blame> blames) {
  std::map<std::string, std::size_t> first_cases;
  for (std::size_t i = 0; i < cases.size(); ++i)
    if (!causes[i].fault.empty()) first_cases.emplace(causes[i].fault, i);
  for (const auto& [fault, own] : first_cases)
    for (const auto& [other_fault, other] : first_cases) {
      const Strike &earlier = *blames[own].strike, &later = *blames[other].strike;
      if (can_combine(earlier, later) && !harms_before(earlier, later, cases, blames))
        std::ranges::replace(causes, Cause(causes[own]), Cause(causes[other]));
    }
}

// Many faults would make many findings, so all but the most harmful become one cause.
void merge_small_causes(std::vector<Cause>& causes, std::span<const Case> cases) {
  std::map<std::string, std::int64_t> counts;
  for (std::size_t i = 0; i < cases.size(); ++i)
    if (!causes[i].fault.empty()) counts[causes[i].fault] += cases[i].count;
  if (counts.size() <= kPartsMax) return;
  for (std::size_t kept = 1; kept < kPartsMax; ++kept)
    counts.erase(std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; }));
  for (Cause& cause : causes)
    if (counts.contains(cause.fault)) cause.fault.clear();
}

std::map<Cause, BlamedCases> group_by_cause(std::vector<Case> cases, Harm harm, const GroupSpec& client,
                                            const ClientLog& log, const RunFacts& run) {
  const auto intended = std::ranges::stable_partition(cases, std::not_fn(is_intended));
  const Instant first_fault = run.faults.first_strike(component_of(client, run.system));
  std::span<const Case> others(cases.begin(), intended.begin());
  const std::size_t started = start_up_of(others, log, std::min(first_fault, run.end)).size();
  others = others.subspan(started);
  std::vector<Case> calm;
  std::ranges::copy_if(others, std::back_inserter(calm), [&](const Case& one) {
    return one.end < first_fault && !precedes_start(one, log, first_fault);
  });
  std::vector<Blame> blames = run.attribution.blame(cases, find_bursts(others, normal_level(calm, log, harm)), harm);
  acquit_usual_harm(cases, blames, calm, log.calm.value_or(0));
  std::vector<Cause> causes;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const Case& one = cases[i];
    if (one.evidence.clue->event == kDeclined)
      causes.push_back({.is_declined = true});
    else if (one.evidence.clue->event == kConfiguredError)
      causes.push_back({Basis::background});
    else if (blames[i].strike != nullptr)
      causes.push_back({Basis::timing, blames[i].strike->id});
    else
      causes.push_back({i < started ? Basis::start_up : Basis::none});
  }
  merge_joint_causes(causes, cases, blames);
  merge_small_causes(causes, cases);
  std::map<Cause, BlamedCases> groups;
  const bool is_lateness = harm == Harm::overdue_requests || harm == Harm::high_latency;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    // Every failure counts, but a stray late request is only the tail of the usual latency.
    const bool hangs = !log.operations.at(cases[i].operation).pace;
    if (is_lateness && causes[i].basis != Basis::timing && !blames[i].is_in_burst && !hangs && i >= started &&
        !is_throttled(cases[i].evidence, run.instances))
      continue;
    BlamedCases& group = groups[causes[i]];
    group.cases.push_back(cases[i]);
    group.blames.push_back(blames[i]);
  }
  return groups;
}

// A reason, and how many cases it explains. Sighting::count has only those that met it themselves.
struct Explanation {
  Sighting reason;
  std::int64_t cases = 0;
};

// The most frequent first. A rejected request has met the policy, and not the failure to which the policy reacts.
std::vector<Explanation> explanations_of(const BlamedCases& group, const SystemGraph& system) {
  std::map<std::tuple<const Clue*, const GroupSpec*, const GroupSpec*>, Explanation> sums;
  const auto add = [&](Sighting reason, std::int64_t cases) {
    const GroupSpec* caller = system.group_of(reason.node);
    if (reason.peer == kNoNode && reason.clue->stage != Clue::refusal && reason.clue->stage != Clue::queue) {
      if (caller->links.empty()) return;
      reason.peer = caller->links[0].to->nodes[0];
      reason.has_several_peers = true;
    }
    // A configured error is one reason, whoever receives it.
    const GroupSpec* peer = reason.clue->event == kConfiguredError ? nullptr : system.group_of(reason.peer);
    const auto [sum, is_new] = sums.try_emplace({reason.clue, caller, peer}, Explanation{reason});
    if (!is_new) sum->second.reason.add(reason);
    sum->second.cases += cases;
  };
  for (std::size_t i = 0; i < group.cases.size(); ++i) {
    const Case& one = group.cases[i];
    Sighting root = group.blames[i].reason;
    if (one.evidence.is_rejection()) root.count = 0;
    // A missed quorum says more than what each of its replicas did.
    if (one.evidence.clue->event != spans::kNoQuorum) add(root, one.count);
    if (const Evidence& own = one.evidence; own.stands_for_trigger())
      add({.clue = own.clue, .node = own.node, .peer = own.peer, .count = one.count}, one.count);
  }
  std::vector<Explanation> all;
  all.reserve(sums.size());
  for (const auto& [source, sum] : sums) all.push_back(sum);
  std::ranges::stable_sort(all, std::greater(), &Explanation::cases);
  return all;
}

std::vector<Sighting> main_reasons(const BlamedCases& group, const SystemGraph& system) {
  std::vector<Explanation> all = explanations_of(group, system);
  const double least = kReasonShare * static_cast<double>(count_of(group.cases));
  const auto is_frequent = [&](const Explanation& one) { return static_cast<double>(one.cases) >= least; };
  // A wait alone says little.
  const auto is_vague = [](const Explanation& one) { return one.reason.clue->event == kWaited; };
  if (const auto clear = std::ranges::find_if_not(all, is_vague);
      clear != all.end() && (clear->reason.clue->stage == Clue::origin || is_frequent(*clear)))
    std::erase_if(all, is_vague);
  std::vector<Sighting> reasons;
  if (!all.empty()) reasons.push_back(all[0].reason);
  if (all.size() > 1 && is_frequent(all[1])) reasons.push_back(all[1].reason);
  std::ranges::stable_sort(reasons, std::greater(), &Sighting::count);
  return reasons;
}

void add_cause(Incident& incident, const Cause& cause, const BlamedCases& group, const RunFacts& run) {
  incident.finding.basis = cause.basis;
  incident.finding.is_declined = cause.is_declined;
  incident.reasons = main_reasons(group, run.system);
  if (!is_intended(group.cases.front())) incident.diagnoses = diagnose_requests(group.cases, group.blames, run);
  // A limit or a probe that still does harm in the second half of the run is no part of the start-up.
  if (cause.basis == Basis::start_up && !incident.diagnoses.empty() &&
      group.cases.back().begin.since_start() > run.end.since_start() / 2)
    incident.finding.basis = Basis::none;
  if (cause.basis != Basis::timing) return;
  for (const Blame& blame : group.blames) {
    incident.attribute_to(blame.strike);
    if (blame.is_met) incident.finding.basis = Basis::evidence;
  }
}

// A few failures can spare an operation by chance.
void add_operations(RunFinding& finding, std::span<const Case> cases, const ClientLog& log, const NameTable& names) {
  std::set<NameId> harmed;
  for (const Case& one : cases) harmed.insert(one.operation);
  if (harmed.size() == 1 && log.operations.size() > 1) finding.operation = names.text(*harmed.begin());
  const auto is_served_read = [&](const auto& one) {
    return is_query(one.first) && one.second.last_success >= finding.episodes.front().begin;
  };
  finding.spares_reads = finding.amount >= kFewCases && std::ranges::any_of(log.operations, is_served_read) &&
                         std::ranges::none_of(harmed, [](NameId operation) { return is_query(operation); });
}

void add_waits(Incident& incident, const Case& slowest, const ClientLog& log, const NameTable& names) {
  RunFinding& finding = incident.finding;
  const std::optional<Pace>& pace = log.operations.at(slowest.operation).pace;
  if (pace) finding.usual = pace->usual;
  if (finding.kind != Harm::overdue_requests) return;
  incident.is_stall = !pace || slowest.wait / kStallFactor >= pace->overdue;
  // A latency shows a long stall only when it is over.
  if (incident.is_stall) finding.series = "success_rate";
  for (const auto& [name, operation] : log.operations)
    if (operation.pace) finding.overdue_after.emplace(names.text(name), operation.pace->overdue);
}

Incident incident_of(std::span<const Case> cases, Harm harm, const GroupSpec& client, const ClientLog& log,
                     const RunFacts& run) {
  const bool are_failures = harm == Harm::failed_requests;
  const char* metric = are_failures ? "success_rate" : "latency";
  const Case& slowest = *std::ranges::max_element(cases, {}, &Case::wait);
  const Case& last = *std::ranges::max_element(cases, {}, &Case::end);
  Incident incident{
      {.kind = harm,
       .source = RunFinding::Source::requests,
       .subject = client.name,
       .evidence = metric,
       .amount = static_cast<double>(count_of(cases)),
       .total = are_failures ? log.ended : log.sent,
       .longest = slowest.wait,
       .episodes = episodes_of(cases),
       .is_ongoing = lasts_until(cases, run.end) || (last.failed > 0 && cases.back().last + 1 >= log.ended &&
                                                     log.operations.at(last.operation).last_success < last.end),
       .record = std::ranges::min(cases, {}, &Case::begin).record,
       .series = metric},
      &client};
  ORRERY_CHECK(count_of(cases) <= incident.finding.total, "no more harmed requests than requests");
  for (const Case& one : cases) {
    incident.failed += one.failed;
    if (is_of_requests(harm))
      incident.finding.profile[run.step_of(one.begin).since_start() / Duration::seconds(1)] += one.count;
  }
  if (are_failures)
    add_operations(incident.finding, cases, log, run.names);
  else
    add_waits(incident, slowest, log, run.names);
  return incident;
}

// Sparse cases can end close to the end of the run, although the requests that were sent after their faults are
// healthy. If too few were sent to tell, it is enough that the waiting ones have succeeded.
bool has_recovered(const Incident& incident, std::span<const Case> cases, const ClientLog& log, Instant end) {
  if (incident.strikes.empty()) return false;
  const Instant healed = std::ranges::max(incident.strikes, {}, &Strike::end)->end;
  const auto is_served = [&](const Case& one) { return log.operations.at(one.operation).last_success >= healed; };
  const bool has_drained = log.sent - log.ended < kFewCases && std::ranges::any_of(cases, is_served);
  return healed < end && (has_drained || log.ended - cases.back().last > kFewCases) &&
         std::ranges::none_of(cases, [&](const Case& one) { return one.end == end || one.end - one.wait >= healed; });
}

bool has_throttled_tail(const Incident& incident) {
  return std::ranges::any_of(incident.diagnoses, [&](const Sighting& one) {
    return one.clue->event == kCpuQuota &&
           static_cast<double>(one.count) >= kThrottledShare * static_cast<double>(incident.finding.total);
  });
}

}  // namespace

std::vector<Incident> request_incidents(const GroupSpec& client, const ClientLog& log, const RunFacts& run) {
  std::vector<Incident> incidents;
  for (const auto& [harm, list] :
       {std::pair(Harm::failed_requests, &log.failed), std::pair(Harm::overdue_requests, &log.overdue),
        std::pair(Harm::high_latency, &log.slow)}) {
    std::vector<Incident> parts;
    for (const auto& [cause, group] : group_by_cause(list->in_order(), harm, client, log, run)) {
      Incident incident = incident_of(group.cases, harm, client, log, run);
      add_cause(incident, cause, group, run);
      incident.finding.is_ongoing &= !has_recovered(incident, group.cases, log, run.end);
      // A stable queue has busy periods too. Without a fault, only a stall or throttling is more than that.
      if (harm == Harm::failed_requests || !incident.strikes.empty() || incident.is_stall ||
          has_throttled_tail(incident))
        parts.push_back(std::move(incident));
    }
    number_parts(parts, run);
    std::ranges::move(parts, std::back_inserter(incidents));
  }
  return incidents;
}

void attribute_fallbacks(Incident& fallbacks, const ClientLog& log, const RunFacts& run) {
  const auto groups = group_by_cause(log.degraded.in_order(), Harm::failed_requests, *fallbacks.place, log, run);
  const auto main = std::ranges::max_element(groups, {}, [](const auto& one) { return count_of(one.second.cases); });
  if (main != groups.end()) add_cause(fallbacks, main->first, main->second, run);
}

}  // namespace orrery::findings
