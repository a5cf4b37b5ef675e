// Goals, demonstrations and the counts of an outcome.
#include "run/goals.h"

#include <fmt/format.h>

#include "run/badge.h"
#include "run/outcome/finished.h"

namespace orrery {
namespace {

tl::expected<Scenario, Diagnostics> two_clients(const std::string& rest) {
  const std::string system = R"(orrery: 1
title: Two clients
run_for: 10s
system:
  hasty: { kind: client, arrivals: constant rate=10/s, calls: { web: { timeout: 50ms } } }
  patient: { kind: client, arrivals: constant rate=10/s, calls: { web: { timeout: 1h } } }
  web: { kind: service, count: 2, workers: 3, service_time: 1ms }
)";
  return load_scenario_text(scenario_text_as(system + rest, "two-clients.yaml"), {});
}

TEST_CASE("a bound is a goal if it only asks for a good value, unless the file says otherwise") {
  const auto is_goal_text = [](std::string_view text) {
    return is_goal(two_clients(fmt::format("expect: [{{ {} }}]", text)).value().expectations.at(0));
  };
  CHECK(is_goal_text("metric: success_rate, of: hasty, at_least: 99%"));
  CHECK(is_goal_text("metric: success_rate, of: hasty, is: 100%"));
  CHECK(is_goal_text("metric: latency, stat: p99, of: hasty, at_most: 1s"));
  CHECK(is_goal_text("metric: retries, of: hasty, is: 0"));
  CHECK(is_goal_text("metric: operations, of: hasty, at_least: 5, goal: true"));
  CHECK_FALSE(is_goal_text("metric: success_rate, of: hasty, at_most: 40%"));
  CHECK_FALSE(is_goal_text("metric: success_rate, of: hasty, at_least: 20%, at_most: 40%"));
  CHECK_FALSE(is_goal_text("metric: retries, of: hasty, is: 4"));
  CHECK_FALSE(is_goal_text("metric: operations, of: hasty, at_least: 5"));
  CHECK_FALSE(is_goal_text("metric: success_rate, of: hasty, at_least: 99%, goal: false"));
  CHECK_FALSE(two_clients("expect: [{ invariants: all, goal: false }]"));
}

TEST_CASE("failures are accepted only as far as every client's goal for the whole run allows") {
  const auto accepted = [](const std::string& second) {
    return accepted_failures(
        two_clients("expect: [{ metric: success_rate, of: hasty, at_least: 50% }" + second + "]").value());
  };
  CHECK(accepted("") == 0);
  CHECK(accepted(", { metric: success_rate, of: patient, at_least: 75% }") == 0.25);
  CHECK(accepted(", { metric: success_rate, of: patient, at_least: 75%, during: 0s..1s }") == 0);
}

TEST_CASE("an outcome counts the failed and the unanswered requests of all clients") {
  const auto [scenario, result] = test::finished(two_clients("faults: [{ at: 5s, pause: web }]").value());
  const RunOutcome outcome = run_outcome(scenario, result);
  // Each client sends 50 requests after the pause. The last one can be too young to count.
  CHECK(std::abs(outcome[Cost::failed] - 100) <= 2);
  CHECK(std::abs(outcome.requests - 200) <= 2);
  CHECK(outcome[Cost::damaged] == 0);
  CHECK(outcome.capacity == 6);
}

TEST_CASE("the badge follows the verdict, and says why") {
  const auto check = [](const std::string& more, Verdict verdict, Light light) {
    const auto [scenario, result] = test::finished(two_clients(more).value());
    const Badge badge = badge_of(scenario, result);
    INFO(more);
    CHECK(verdict_of(result) == verdict);
    CHECK(badge.light == light);
    return badge.text;
  };
  const std::string outage = "faults: [{ during: 2s..4s, outage: web }]";
  CHECK(check("", Verdict::unchecked, Light::green) == "✓ No request failed");
  CHECK(check("expect: [success_rate of hasty <= 40%]", Verdict::failed, Light::red) == "✗ 1 expectation missed");
  CHECK(check(outage, Verdict::failed, Light::red) == "✗ Does not pass: 40 requests failed");
  CHECK(check(outage + "\naccept: [failed requests]", Verdict::held, Light::red) ==
        "⚠ 40 requests failed; passes, with accepted failed requests at hasty and failed requests at patient");
  CHECK(check("faults: [{ id: late, at: 20s, crash: web }]", Verdict::undecided, Light::amber) ==
        "⚠ Undecided: the fault 'late' was not tested");
}

}  // namespace
}  // namespace orrery
