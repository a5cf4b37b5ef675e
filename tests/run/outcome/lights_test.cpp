// The badges of shipped scenarios, for every variant and knob value.
#include <fmt/format.h>

#include "run/badge.h"
#include "run/checks.h"
#include "run/findings/thresholds.h"
#include "run/goals.h"
#include "run/outcome/finished.h"
#include "scenario/library.h"
#include "support/test_part.h"
#include "view/comparison/changed_example.h"

namespace orrery {
namespace {

struct Lit {
  RunOutcome outcome;
  Light light;
  std::string text;
  std::set<std::string> missed;  // the names of checks
};

// The metrics count failures without the findings, from which the outcome is made.
double failed_share(const RunResult& result) {
  std::map<std::string, double> operations;
  double all = 0, failed = 0;
  for (const MetricFinding& one : result.metrics) {
    if (one.name == "operations") all += operations[one.of] = one.figure.value_or(0);
    if (one.name == "success_rate") failed += operations[one.of] * (1 - one.figure.value_or(1));
  }
  return failed / std::max(1.0, all);
}

Lit lit(const Scenario& scenario) {
  const RunResult result = test::finished(scenario).result;
  const Badge badge = badge_of(scenario, result);
  std::string text = scenario.variant;
  for (const auto& [path, value] : scenario.overrides) text += fmt::format(" {}={}", path, value);
  text += ": " + badge.text;
  INFO(text);
  if (badge.light == Light::green) CHECK(failed_share(result) <= accepted_failures(scenario) + findings::kStartUpShare);
  CHECK(badge.text.starts_with("✗") == (verdict_of(result) == Verdict::failed));
  std::set<std::string> missed;
  for (const Check& one : checks_of(result))
    if (!passes(one.verdict)) missed.insert(one.name);
  return {run_outcome(scenario, result), badge.light, text, missed};
}

TEST_CASE("a stored result without findings is not green if its requests failed") {
  const Scenario scenario = test::loaded("circuit-breaker/first-trip");
  RunResult result = test::finished(scenario).result;
  const Badge whole = badge_of(scenario, result);
  result.findings.clear();
  CHECK(run_outcome(scenario, result)[Cost::failed] == 48);
  CHECK(badge_of(scenario, result).light == whole.light);
}

// As the window and the page run it.
tl::expected<Scenario, Diagnostics> changed(const std::string& name, const LoadOptions& options) {
  ScenarioText source = read_scenario_text(name).value();
  source.text = view::withOriginalSetAside(source, options);
  return load_scenario_text(source, options);
}

std::vector<Lit> all_lights(const std::string& name) {
  const Scenario first = test::loaded(name);
  std::vector<Lit> all;
  for (const Variant& variant : first.variants.empty() ? std::vector<Variant>(1) : first.variants) {
    all.push_back(lit(test::loaded(name, {variant.id, {}})));
    for (const Knob& knob : first.knobs)
      for (const std::string& value : knob.values.empty() ? std::vector{knob.low, knob.high} : knob.values)
        // A knob need not fit every variant.
        if (const auto turned = changed(name, {variant.id, {{knob.path, value}}})) all.push_back(lit(*turned));
  }
  return all;
}

void check_lights(const std::string& name) {
  INFO(name);
  const std::vector<Lit> all = all_lights(name);
  for (const Lit& one : all) {
    const auto worse = std::ranges::find_if(all, [&](const Lit& other) {
      // A run that misses a goal which the other meets is not the better one.
      const auto is_no_higher = [&](Cost cost) { return one.outcome.level(cost) <= other.outcome.level(cost); };
      return std::ranges::includes(other.missed, one.missed) && std::ranges::all_of(kCosts, is_no_higher) &&
             one.light > other.light;
    });
    INFO(one.text);
    CHECK((worse == all.end() ? "" : worse->text) == std::string());
  }
}

TEST_CASE("a better outcome never gets a worse light", "[.lights]") {
  for (const LibraryEntry& entry : library_entries())
    if (entry.name.find(test::test_part()) != std::string::npos) check_lights(entry.name);
}

TEST_CASE("the retry storm is red, and both of its cures are green (long)") {
  const auto light_of = [](const LoadOptions& options) {
    return lit(changed("ambassador/retry-storm", options).value()).light;
  };
  CHECK(light_of({"no-budget", {}}) == Light::red);
  CHECK(light_of({"budget", {}}) == Light::green);
  CHECK(light_of({"no-budget", {{"system.ambassador.calls.backend.retry.max_attempts", "1"}}}) == Light::green);
}

}  // namespace
}  // namespace orrery
