#include "study/explain/effect.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "parts/kit/captions.h"
#include "run/findings/thresholds.h"

namespace orrery::explain {

namespace {

void scale(RunOutcome& outcome, Cost cost, double factor) {
  outcome[cost] = std::round(outcome[cost] * factor);
  for (CostPart& part : outcome.parts)
    if (part.cost == cost) part.amount = std::round(part.amount * factor);
}

}  // namespace

Effect effect_of(const RunOutcome& outcome, const RunResult& result) {
  Effect effect{.outcome = outcome, .has_growing_queue = !result.load.growing.empty()};
  for (const RunFinding& finding : result.findings)
    if (finding.kind == Harm::overdue_requests && finding.is_ongoing) effect.stuck += finding.amount;
  return effect;
}

double burden(Cost cost, const RunOutcome& outcome) {
  return outcome[cost] + (cost == Cost::late ? outcome[Cost::failed] : 0);
}

double ranking_unit(Cost cost, const RunOutcome& original) {
  double least = 0.5;
  if (cost == Cost::failed) least = std::max(least, kNearlyGone * kNearlyGone * original[Cost::late]);
  if (cost == Cost::late || cost == Cost::declined) least = findings::kFewCases;
  if (cost == Cost::degraded) least = kNoticeableShare;
  return std::max(least, kNearlyGone * burden(cost, original));
}

double weight_of_waits(const Effect& before, const Effect& after) {
  const double now = after.outcome.longest_wait.seconds(), limit = kNearlyGone * before.outcome.longest_wait.seconds();
  return now > 0 && now < limit ? now / limit : 1;
}

RunOutcome credited(const Effect& before, const Effect& after) {
  RunOutcome outcome = after.outcome;
  scale(outcome, Cost::late, weight_of_waits(before, after));
  // A client that waits for each answer sends more requests to a faster system.
  if (outcome.requests > 0 && before.outcome.requests > 0)
    for (const Cost cost : {Cost::failed, Cost::late, Cost::declined})
      scale(outcome, cost, before.outcome.requests / outcome.requests);
  outcome.requests = before.outcome.requests;
  if (after.stuck == 0) return outcome;
  const auto served = [](const Effect& one) { return one.outcome.requests - one.outcome[Cost::failed]; };
  const double earlier = before.outcome[Cost::failed];
  const double postponed = served(after) <= served(before) ? earlier
                           : after.has_growing_queue       ? std::min(earlier, after.stuck)
                                                           : 0;
  if (postponed <= outcome[Cost::failed]) return outcome;
  outcome.parts.push_back({Cost::failed, "", "(postponed)", postponed - outcome[Cost::failed]});
  outcome[Cost::failed] = postponed;
  return outcome;
}

double share_left(const Effect& before, const Effect& after, std::size_t finding) {
  const Effect::Part &was = before.findings.at(finding), &now = after.findings.at(finding);
  if (was.amount == 0) return 1;
  const bool are_waits = was.counts_requests && was.cost == Cost::late;
  double removed = was.amount - now.amount * (are_waits ? weight_of_waits(before, after) : 1);
  if (was.counts_requests)
    removed = std::min(removed, burden(was.cost, before.outcome) - burden(was.cost, credited(before, after)));
  return 1 - removed / was.amount;
}

bool degrades_more_than_it_saves(const Effect& before, const Effect& after) {
  const RunOutcome &was = before.outcome, now = credited(before, after);
  const double degraded = (now[Cost::degraded] - was[Cost::degraded]) * was.requests;
  const Decision decision = decision_between(before, after);
  return decision && decision->cost == Cost::late && degraded > was[Cost::late] - now[Cost::late];
}

Decision decision_between(const Effect& before, const Effect& after) {
  ORRERY_CHECK(before.findings.size() == after.findings.size(), "effects on the same findings");
  const RunOutcome now = credited(before, after);
  for (const Cost cost : kCosts) {
    const Trend trend = trend_of(cost, before.outcome, now);
    // A few failures do not outweigh a hundred times as many waits.
    const bool is_outweighed =
        cost == Cost::failed && trend == Trend::worse &&
        now[cost] - before.outcome[cost] <= kNearlyGone * kNearlyGone * before.outcome[Cost::late];
    if (trend != Trend::neutral && !is_outweighed) return CostChange{cost, trend};
    for (std::size_t i = 0; i < before.findings.size(); ++i)
      if (const Effect::Part& part = before.findings[i];
          part.cost == cost && part.is_beyond_outcome && share_left(before, after, i) <= kReduced)
        return CostChange{cost, Trend::better};
  }
  return std::nullopt;
}

Steps steps_of(const Effect& scale, const Effect& before, const Effect& after) {
  const RunOutcome outcome = credited(before, after);
  Steps steps = {};
  for (const Cost cost : kCosts)
    steps.at(static_cast<std::size_t>(cost)) = outcome[cost] / ranking_unit(cost, scale.outcome);
  // A little damage is not the same as none.
  if (outcome[Cost::damaged] > 0) steps.at(static_cast<std::size_t>(Cost::damaged)) += 1;
  for (std::size_t i = 0; i < scale.findings.size(); ++i)
    if (const Effect::Part& part = scale.findings[i]; !part.counts_requests && part.amount > 0)
      steps.at(kCosts.size() + static_cast<std::size_t>(part.cost)) +=
          after.findings.at(i).amount / part.amount / kNearlyGone;
  return steps;
}

std::vector<std::size_t> equally_best(const std::vector<Steps>& steps) {
  ORRERY_CHECK(!steps.empty(), "something to choose from");
  std::vector<std::size_t> best(steps.size());
  std::iota(best.begin(), best.end(), 0);
  for (std::size_t measure = 0; measure < Steps().size(); ++measure) {
    const auto steps_at = [&](std::size_t position) { return steps[position].at(measure); };
    const double least = steps_at(std::ranges::min(best, {}, steps_at));
    const double tolerance = measure <= static_cast<std::size_t>(Cost::failed) ? 0.5 : 1;
    std::erase_if(best, [&](std::size_t position) { return steps_at(position) > least + tolerance; });
  }
  return best;
}

}  // namespace orrery::explain
