#include "run/badge.h"

#include <algorithm>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "parts/kit/captions.h"
#include "run/checks.h"
#include "run/findings/text.h"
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

// Why the run does not pass, followed by its harm.
std::string objection_text(const RunResult& result, Verdict verdict, const std::string& harm) {
  std::vector<Check> open = checks_of(result);
  std::erase_if(open, [&](const Check& one) { return one.verdict != verdict; });
  const Check& first = open.at(0);
  const bool has_failed = verdict == Verdict::failed;
  if (has_failed && first.subject != Check::Subject::expectation)
    return "Does not pass: " + (!harm.empty()                           ? harm
                                : first.subject == Check::Subject::harm ? first.figure
                                                                        : first.name + " was violated");
  const auto count = std::ranges::count(open, Check::Subject::expectation, &Check::subject);
  std::string why;
  if (count > 0)
    why = things_text(static_cast<double>(count), "expectation") + (has_failed ? " missed" : " undecided");
  else if (first.subject == Check::Subject::invariant)
    why = fmt::format("Undecided: {} could not be checked", first.name);
  else
    why = fmt::format("Undecided: {} was not tested", first.name);
  return harm.empty() ? why : why + "; " + harm;
}

std::string passing_text(const RunOutcome& outcome, const RunResult& result, Light light, const std::string& harm) {
  if (light == Light::green && !harm.empty()) return "Goals met; " + harm;
  const std::string accepted = HarmNames({&result, 1}).accepted_clause();
  if (!accepted.empty()) return (harm.empty() ? "Passes" : harm + "; passes") + accepted;
  if (!harm.empty()) return harm;
  return outcome.requests > 0 ? "No request failed" : "No harm done";
}

}  // namespace

Badge badge_of(const Scenario& scenario, const RunResult& result) {
  const Verdict verdict = verdict_of(result);
  const RunOutcome outcome = run_outcome(scenario, result);
  const std::string harm = harms_text(outcome, result);
  Light light = light_of(outcome, accepted_failures(scenario));
  // The verdict decides what is severe, so a red run that passes always has an accepted harm.
  if (result.harms.empty()) light = std::min(light, Light::amber);
  if (verdict == Verdict::undecided || (harm.empty() && !result.harms.empty())) light = std::max(light, Light::amber);
  if (verdict == Verdict::failed || has_damage(result)) light = Light::red;
  const std::string sign = verdict == Verdict::failed ? "✗ " : light == Light::green ? "✓ " : "⚠ ";
  if (!passes(verdict)) return {light, sign + objection_text(result, verdict, harm)};
  return {light, sign + passing_text(outcome, result, light, harm) + idle_faults_clause({&result, 1})};
}

bool has_harm(const Scenario& scenario, const RunResult& result) {
  return badge_of(scenario, result).light != Light::green || std::ranges::any_of(result.findings, is_notable);
}

nlohmann::ordered_json judged_json(const Scenario& scenario, const RunResult& result) {
  const Badge badge = badge_of(scenario, result);
  nlohmann::ordered_json json = to_json(result);
  nlohmann::ordered_json& outcome = json["outcome"] = to_json(run_outcome(scenario, result));
  outcome["light"] = light_name(badge.light);
  outcome["text"] = badge.text;
  return json;
}

}  // namespace orrery
