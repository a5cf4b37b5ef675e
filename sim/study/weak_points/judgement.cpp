#include "study/weak_points/judgement.h"

#include <algorithm>
#include <cmath>

#include "run/findings/text.h"
#include "run/findings/thresholds.h"
#include "study/weak_points/needs.h"

namespace orrery::weak_points {

namespace {

// A mean wait or a share has grown at the first factor. The second one is beyond chance.
constexpr double kGrown = 1.5, kClearlyGrown = 4;
// Any crash can fail the requests that are in progress. Redundancy has not worked if this share fails. A rollout is
// planned, so it should fail none.
constexpr double kOutageShare = 0.05;
// A harm to a tenth of the requests hits at least one of so many, with a probability above 95%.
constexpr std::int64_t kEnoughRequests = 30;

double quotient(double part, std::int64_t whole) {
  return part / static_cast<double>(std::max<std::int64_t>(1, whole));
}

// Whether a fault accounts for some of the client's failures.
bool has_failed_by_fault(const std::string& client, const RunOutcome& outcome) {
  return std::ranges::any_of(outcome.parts, [&](const CostPart& part) {
    return part.cost == Cost::failed && part.group == client && !part.may_be_chance;
  });
}

// During the fault, or at any time from its beginning on.
bool fails_more(const Tally& usual, const Tally& tally, bool is_by_fault) {
  const auto is_more = [&](double usually_failed, double usually_sent, double failed, double sent) {
    const double expected = usually_failed * sent / std::max(1.0, usually_sent);
    return trend_of({usually_failed, usually_sent, usually_failed},
                    {failed, sent, is_by_fault ? std::min(failed, expected) : failed}) == Trend::worse;
  };
  const auto real = [](std::int64_t count) { return static_cast<double>(count); };
  return is_more(real(usual.total_failed), real(usual.total), real(tally.total_failed), real(tally.total)) ||
         is_more(real(usual.failed), real(usual.sent), real(tally.failed), real(tally.sent));
}

std::vector<HarmedOperation> harmed_operations(const Observation& baseline, const Observation& run) {
  std::vector<HarmedOperation> harmed;
  for (const auto& [key, tally] : run.tallies) {
    const auto known = baseline.tallies.find(key);
    const Tally usual = known == baseline.tallies.end() ? Tally() : known->second;
    const double usual_wait = quotient(usual.wait_seconds, usual.sent);
    const double slowdown = usual_wait > 0 ? quotient(tally.wait_seconds, tally.sent) / usual_wait : 1;
    const bool stalls = usual_wait > 0 && tally.longest_seconds > kClearlyGrown * usual.longest_seconds;
    const bool fails = fails_more(usual, tally, has_failed_by_fault(key.first, run.outcome));
    if (fails || stalls || slowdown >= kGrown)
      harmed.push_back({key.first, key.second, Need::none, fails, tally.sent, tally.failed,
                        Duration::nanoseconds(std::llround(tally.longest_seconds * 1e9)), slowdown,
                        stalls || slowdown >= kGrown});
  }
  return harmed;
}

double failed_share(const Observation& run) {
  std::int64_t sent = 0, failed = 0;
  for (const auto& [key, tally] : run.tallies) {
    sent += tally.sent;
    failed += tally.failed;
  }
  return quotient(static_cast<double>(failed), sent);
}

bool is_clearly_late(const HarmedOperation& operation) {
  return operation.slowdown >= kClearlyGrown && operation.sent >= findings::kFewCases;
}

// Findings report a busy period only if a fault came before it, and know the usual latency only from the requests
// before the fault. So the waits of the two runs decide whether requests were late.
bool has_added(Cost cost, const Effect& effect) {
  const bool is_worse = trend_of(cost, effect.baseline, effect.outcome) == Trend::worse;
  if (cost != Cost::late) return is_worse;
  return std::ranges::any_of(effect.operations, [&](const HarmedOperation& one) {
    return (is_worse && one.is_slower) || (!one.fails && is_clearly_late(one));
  });
}

// A harm that can end, and that the run without the fault does not have to a similar degree.
bool bears_on_recovery(const RunFinding& finding, const Observation& baseline) {
  if (!trials::can_end(finding) || finding.faults.empty()) return false;
  return std::ranges::none_of(baseline.findings, [&](const RunFinding& usual) {
    return usual.subject == finding.subject && usual.is_ongoing && trials::can_end(usual) &&
           cost_of(usual) == cost_of(finding);
  });
}

void add_recovery(Effect& effect, const Observation& baseline, const Observation& run, const Timing& timing) {
  Instant last = timing.end();
  for (const RunFinding& finding : run.findings) {
    if (effect.is_harmless() || !bears_on_recovery(finding, baseline)) continue;
    // Latency that rises anyway is attributed to any fault that comes before it.
    const auto is_slower = [&](const HarmedOperation& one) {
      return one.client == finding.subject &&
             (one.slowdown >= kGrown || quotient(static_cast<double>(one.failed), one.sent) >= kOutageShare);
    };
    if (finding.is_ongoing && cost_of(finding) == Cost::late && std::ranges::none_of(effect.operations, is_slower))
      continue;
    if (finding.is_ongoing) {
      effect.lasting_harm = harm_text(finding);
      return;
    }
    for (const Episode& episode : finding.episodes) last = std::max(last, episode.last);
  }
  effect.recovery = last - timing.end();
}

bool may_be_chance(Cost cost, const Effect& effect, const RunFinding* finding, const Timing& timing) {
  if (cost == Cost::late) return std::ranges::none_of(effect.operations, is_clearly_late);
  if (cost != Cost::behind) return effect.outcome[cost] < kClearlyGrown * effect.baseline[cost];
  const auto is_long = [&](const Episode& lag) { return lag.longest >= timing.fault / 2; };
  return finding == nullptr || effect.baseline[cost] > 0 || std::ranges::none_of(finding->episodes, is_long);
}

// The finding about the cost that has grown by the largest factor; nullptr if there is none.
const RunFinding* grown_finding(Cost cost, const Observation& baseline, const Observation& run) {
  const RunFinding* most = finding_about(cost, run);
  const auto share_before = [&](const RunFinding& one) {
    return whole_harm(one, baseline.findings).amount / whole_harm(one, run.findings).amount;
  };
  for (const RunFinding& one : run.findings)
    if (most != nullptr && cost_of(one) == cost && is_in_outcome(one) && share_before(one) < share_before(*most))
      most = &one;
  return most;
}

bool adds_load(Stress stress) { return stress == Stress::slow || stress == Stress::surge; }

bool shows(const HarmedOperation& operation, Stress stress, Surprise surprise) {
  switch (surprise) {
    case Surprise::unrelated_fails: return operation.fails && operation.need == Need::none;
    case Surprise::optional_fails: return operation.fails && operation.need == Need::optional;
    case Surprise::overload:
      return operation.fails ? adds_load(stress) : stress == Stress::surge && is_clearly_late(operation);
    case Surprise::redundancy_fails:
      return operation.fails && operation.need == Need::redundant &&
             (stress == Stress::rollout ||
              quotient(static_cast<double>(operation.failed), operation.sent) >= kOutageShare);
    case Surprise::unrelated_waits: return operation.need == Need::none && is_clearly_late(operation);
    default: return false;
  }
}

}  // namespace

const RunFinding* finding_about(Cost cost, const Observation& run) {
  const RunFinding* found = nullptr;
  for (const RunFinding& finding : run.findings)
    if (cost_of(finding) == cost && is_in_outcome(finding) &&
        (found == nullptr || (found->faults.empty() && !finding.faults.empty())))
      found = &finding;
  return found;
}

Effect effect_between(const Observation& baseline, const Observation& run, const Timing& timing,
                      const std::vector<Cost>& dismissed) {
  Effect effect{{}, run.outcome, baseline.outcome, harmed_operations(baseline, run), failed_share(run)};
  const auto counts = [&](Cost cost) { return std::ranges::count(dismissed, cost) == 0 && has_added(cost, effect); };
  if (!counts(Cost::failed)) {
    std::erase_if(effect.operations, [](const HarmedOperation& one) { return one.fails && one.slowdown < kGrown; });
    for (HarmedOperation& operation : effect.operations) operation.fails = false;
    if (!counts(Cost::late)) effect.operations.clear();
  }
  for (const Cost cost : kCosts) {
    if (!counts(cost)) continue;
    const RunFinding* finding = grown_finding(cost, baseline, run);
    if (effect.is_harmless() && finding != nullptr) effect.why = finding->why;
    effect.costs.push_back({cost, finding != nullptr ? harm_text(*finding) : cost_text(run.outcome, cost),
                            may_be_chance(cost, effect, finding, timing)});
  }
  add_recovery(effect, baseline, run, timing);
  if (effect.has(Cost::damaged)) {
    effect.damage = run.damage;
    effect.unaccepted_damage = run.unaccepted_damage();
  }
  return effect;
}

Light Effect::light() const {
  Light worst = is_harmless() ? Light::green : Light::amber;
  for (const Added& added : costs)
    worst =
        std::max(worst, light_of(added.cost, added.cost == Cost::failed ? failed_share : outcome.level(added.cost)));
  return recovery || is_harmless() ? worst : Light::red;
}

std::tuple<int, std::size_t, double> Effect::severity() const {
  if (is_harmless()) return {0, kCosts.size(), 0};
  const int gravity = std::ranges::count(damage, SevereHarm::violations, &HarmName::harm) > 0 ? 1 : 0;
  return {-static_cast<int>(light()) - gravity, static_cast<std::size_t>(costs[0].cost), -outcome.level(costs[0].cost)};
}

void add_needs(Effect& effect, const Probe& probe, const SystemGraph& system) {
  for (HarmedOperation& operation : effect.operations) {
    if (probe.cell.stress == Stress::surge) operation.need = Need::required;
    auto needs = needs_of(*system.find(operation.client), Name(operation.name));
    for (const auto& [group, count] : probe.hit) {
      const Need most = count < group->count() ? Need::redundant : Need::required;
      operation.need = std::max(operation.need, std::min(needs[group], most));
    }
  }
}

bool meets_few_requests(const Probe& probe, const Observation& baseline, const SystemGraph& system) {
  // One request can make many calls, so there must be enough of both.
  const bool is_surge = probe.cell.stress == Stress::surge;
  std::int64_t requests = 0;
  for (const auto& [key, tally] : baseline.tallies) {
    auto needs = needs_of(*system.find(key.first), Name(key.second));
    if (is_surge || std::ranges::any_of(probe.hit, [&](const auto& hit) { return needs[hit.first] != Need::none; }))
      requests += tally.sent;
  }
  if ((is_surge || requests > 0) && requests < kEnoughRequests) return true;

  bool is_called = false;
  double calls = 0;
  for (const auto& [group, count] : probe.hit) {
    is_called = is_called || !system.linked_to(*group, LinkType::calls).empty();
    const double share = is_rollout(probe.cell.stress)
                             ? 1
                             : quotient(static_cast<double>(count), static_cast<std::int64_t>(group->count()));
    for (const NodeId node : group->nodes) calls += share * static_cast<double>(baseline.calls.at(index(node)));
  }
  return is_called && calls < kEnoughRequests;
}

bool is_building_up(const Cell& cell, const Observation& run) {
  return std::ranges::any_of(cell.effect.operations, [&](const HarmedOperation& operation) {
    const Tally& tally = run.tallies.at({operation.client, operation.name});
    const bool grows = tally.open_at_end >= findings::kFewCases &&
                       quotient(static_cast<double>(tally.open_at_end), tally.open_midway) >= kGrown;
    const bool waits_long = operation.longest > cell.timing.fault / 2;
    // A fault that barely outlasts a timeout understates the share that fails.
    if (operation.fails) return grows && waits_long && operation.failed * 4 < operation.sent;
    return (grows || waits_long) && (operation.need != Need::required || adds_load(cell.stress));
  });
}

std::vector<HarmedOperation> operations_behind(const Cell& cell, Surprise surprise) {
  std::vector<HarmedOperation> behind = cell.effect.operations;
  std::erase_if(behind, [&](const HarmedOperation& one) { return !shows(one, cell.stress, surprise); });
  return behind;
}

Surprise surprise_of(const Cell& cell, bool had_time_to_recover) {
  // Damage that the scenario accepts must not hide another surprise.
  if (!cell.effect.unaccepted_damage.empty()) return Surprise::damage;
  if (!cell.effect.recovery && had_time_to_recover) return Surprise::no_recovery;
  for (const Surprise surprise : {Surprise::unrelated_fails, Surprise::optional_fails, Surprise::overload,
                                  Surprise::redundancy_fails, Surprise::unrelated_waits})
    if (!operations_behind(cell, surprise).empty()) return surprise;
  // Jobs and consumers have no operations.
  const bool is_overloaded = cell.effect.has(Cost::failed) || cell.effect.has(Cost::job_runs)
                                 ? adds_load(cell.stress)
                                 : cell.stress == Stress::surge && cell.effect.has(Cost::behind);
  if (is_overloaded) return Surprise::overload;
  return cell.effect.has(Cost::damaged) ? Surprise::damage : Surprise::none;
}

}  // namespace orrery::weak_points
