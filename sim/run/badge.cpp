#include "run/badge.h"

#include <algorithm>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "findings/text.h"
#include "kit/captions.h"
#include "run/goals.h"
#include "run/idle_faults.h"

namespace orrery {

namespace {

std::string things_text(double count, std::string_view noun) {
  return fmt::format("{} {}{}", short_figure(MetricUnit::count, count), noun, count == 1 ? "" : "s");
}

// A headline counts the failed and the unanswered requests apart.
std::string failures_text(const RunOutcome& outcome) {
  const double failed = outcome[Cost::failed] - outcome.unanswered;
  if (failed == 0) return things_text(outcome.unanswered, "request") + " hung";
  const std::string text = things_text(failed, "request") + " failed";
  return outcome.unanswered == 0
             ? text
             : fmt::format("{} and {} hung", text, short_figure(MetricUnit::count, outcome.unanswered));
}

// A lasting lack of a leader is told by its date. Its length would differ from the large figure, which also counts
// ordinary elections.
std::string leadership_text(const RunOutcome& outcome, const RunResult& result) {
  for (const RunFinding& one : result.findings)
    if (one.kind == Harm::no_leader && one.is_ongoing && one.episodes.size() == 1 &&
        one.amount == outcome[Cost::leadership])
      return fmt::format("{} has had no {} since {}", one.subject, one.role, when_text(one.episodes[0].begin));
  return cost_text(outcome, Cost::leadership);
}

// Every cost, the most severe first; empty if there is none.
std::string harms_text(const RunOutcome& outcome, const RunResult& result) {
  std::vector<std::string> texts;
  for (const Cost cost : outcome.costs())
    texts.push_back(cost == Cost::failed       ? failures_text(outcome)
                    : cost == Cost::leadership ? leadership_text(outcome, result)
                                               : cost_text(outcome, cost));
  return fmt::to_string(fmt::join(texts, "; "));
}

// "2 goals missed"; empty if everything held.
std::string open_checks_text(const RunResult& judged, std::string_view noun) {
  const Verdict verdict = verdict_of(judged);
  if (verdict == Verdict::held) return {};
  const auto count = std::ranges::count(judged.expectations, verdict,
                                        [](const ExpectationFinding& one) { return one.finding.verdict; });
  // An invariant is checked even if no expectation names it.
  if (count == 0) return verdict == Verdict::failed ? "A guarantee was broken" : "A guarantee could not be checked";
  return things_text(static_cast<double>(count), noun) + (verdict == Verdict::failed ? " missed" : " undecided");
}

std::string set_aside_note(std::int64_t count) {
  if (count == 0) return {};
  return fmt::format("Changed run: {} set aside, because {} only the original.",
                     things_text(static_cast<double>(count), "expectation") + (count == 1 ? " is" : " are"),
                     count == 1 ? "it describes" : "they describe");
}

}  // namespace

Badge badge_of(const Scenario& scenario, const RunResult& result, bool is_after_change) {
  const RunResult judged = is_after_change ? without_demonstrations(scenario, result) : result;
  const RunOutcome outcome = run_outcome(scenario, result);
  const std::string harm = harms_text(outcome, result);
  const std::string checks = open_checks_text(judged, is_after_change ? "goal" : "expectation");
  Badge badge{light_of(outcome, accepted_failures(scenario)), harm,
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
  badge.text += idle_faults_clause({&result, 1});
  constexpr std::array kSigns{"✓ ", "⚠ ", "✗ "};
  badge.text.insert(0, kSigns.at(static_cast<std::size_t>(badge.light)));
  return badge;
}

bool has_harm(const Scenario& scenario, const RunResult& result) {
  return badge_of(scenario, result, true).light != Light::green || std::ranges::any_of(result.findings, is_notable);
}

nlohmann::ordered_json judged_json(const Scenario& scenario, const RunResult& result) {
  const Badge badge = badge_of(scenario, result, is_changed(scenario));
  nlohmann::ordered_json json = to_json(result);
  nlohmann::ordered_json& outcome = json["outcome"] = to_json(run_outcome(scenario, result));
  outcome["light"] = light_name(badge.light);
  outcome["text"] = badge.text;
  return json;
}

}  // namespace orrery
