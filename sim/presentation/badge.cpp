#include "presentation/badge.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <fmt/format.h>

#include "core/check.h"
#include "presentation/cards/phrases.h"
#include "run/goals.h"

namespace orrery::gui {

namespace {

// Unless a goal accepts more, a run is red if it misses an availability of 95%.
constexpr double kOutageShare = 0.05;

RunOutcome limit_of_failures(double share) {
  RunOutcome limit{.requests = 1};
  limit[Cost::failed] = share;
  limit[Cost::capacity] = std::numeric_limits<double>::infinity();
  return limit;
}

// The most severe harm; empty if there is none.
std::string worst_harm_text(const RunOutcome& outcome) {
  for (const Cost cost : kCosts) {
    if (cost == Cost::capacity || outcome[cost] == 0) continue;
    if (cost != Cost::failed || outcome.unanswered == 0) return cost_text(cost, outcome[cost]);
    // A headline counts the two apart.
    if (outcome[cost] == outcome.unanswered)
      return scene::phrase::count(std::llround(outcome.unanswered), "request") + " hung";
    return fmt::format("{} and {} hung", cost_text(cost, outcome[cost] - outcome.unanswered),
                       cost_figure(cost, outcome.unanswered));
  }
  return {};
}

// "2 goals missed"; empty if everything held.
std::string open_checks_text(const RunResult& judged, std::string_view noun) {
  const Verdict verdict = verdict_of(judged);
  if (verdict == Verdict::held) return {};
  const auto count = std::ranges::count(judged.expectations, verdict,
                                        [](const ExpectationFinding& one) { return one.finding.verdict; });
  // An invariant is checked even if no expectation names it.
  if (count == 0) return verdict == Verdict::failed ? "A guarantee was broken" : "A guarantee could not be checked";
  return scene::phrase::count(count, noun) + (verdict == Verdict::failed ? " missed" : " undecided");
}

std::string set_aside_note(std::int64_t count) {
  if (count == 0) return {};
  return fmt::format("Changed run: {} set aside, because {} only the original.",
                     scene::phrase::count(count, "expectation") + (count == 1 ? " is" : " are"),
                     count == 1 ? "it describes" : "they describe");
}

}  // namespace

Light light_of(const RunOutcome& outcome, double accepted) {
  ORRERY_CHECK(accepted >= 0 && accepted <= 1, "a share of the requests");
  if (compare_outcomes(outcome, limit_of_failures(accepted)) <= 0) return Light::green;
  return compare_outcomes(outcome, limit_of_failures(kOutageShare)) <= 0 ? Light::amber : Light::red;
}

Badge badge_of(const Scenario& scenario, const RunResult& result, bool is_after_change) {
  const RunResult judged = is_after_change ? without_demonstrations(scenario, result) : result;
  const RunOutcome outcome = run_outcome(scenario, result);
  const std::string harm = worst_harm_text(outcome);
  const std::string checks = open_checks_text(judged, is_after_change ? "goal" : "expectation");
  // Declined requests lower the success rate too, so they use up what its goal allows.
  const double accepted = std::max(0.0, accepted_failures(scenario) - outcome.level(Cost::declined));
  Badge badge{light_of(outcome, accepted), harm,
              set_aside_note(std::ssize(result.expectations) - std::ssize(judged.expectations))};
  if (!checks.empty()) {
    badge.light = std::max(badge.light, verdict_of(judged) == Verdict::failed ? Light::red : Light::amber);
    badge.text = harm.empty() ? checks : checks + "; " + harm;
  } else if (harm.empty()) {
    badge.text = outcome.requests > 0 ? "No request failed" : "No harm done";
  } else if (badge.light == Light::green) {
    badge.text = "Goals met; " + harm;
  } else if (!is_after_change && std::ranges::any_of(scenario.expectations, demonstrates_harm)) {
    badge.text += ", as this example shows";
  }
  constexpr std::array kSigns{"✓ ", "⚠ ", "✗ "};
  badge.text.insert(0, kSigns.at(static_cast<std::size_t>(badge.light)));
  return badge;
}

}  // namespace orrery::gui
