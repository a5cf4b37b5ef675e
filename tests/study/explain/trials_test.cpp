#include <catch2/catch.hpp>

#include "scenario/loader.h"
#include "study/trials/relatives.h"
#include "study/trials/trial.h"

namespace orrery::trials {
namespace {

using namespace literals;

Scenario with_faults(const std::string& faults, const Overrides& overrides = {}) {
  const ScenarioText text{R"(orrery: 1
title: Trials
run_for: 60s
system:
  user: { kind: client, arrivals: constant rate=30/s, calls: { api: { timeout: 1s } } }
  api: { kind: service, count: 3 }
faults: [)" + faults + "]\n",
                          "trials.yaml", "trials", ""};
  auto scenario = ParsedScenario(text).load({"", overrides});
  INFO((scenario ? "" : scenario.error().str()));
  REQUIRE(scenario);
  return *std::move(scenario);
}

// The options must also load.
std::string options_for(const std::string& faults, const Relative& relative) {
  const Scenario scenario = with_faults(faults);
  const Setup setup = setup_of(relative, scenario, scenario, 1);
  const Overrides all = followed_by(setup.overrides, length_overrides(scenario, setup.timing));
  with_faults(faults, all);
  return option_of(all);
}

TEST_CASE("the scenario itself is the relative without changes") {
  CHECK(options_for("{ id: a, at: 1s..9s, crash: api-1, for: 2s }, { at: a.end + 1s, pause: api }", {}).empty());
}

TEST_CASE("a relative stops soon after the time in which the user's run has recovered") {
  const Timing timing{10_s, 1_s, 100_s};
  RunFinding harm{.kind = Harm::failed_requests, .source = RunFinding::Source::requests, .amount = 50, .total = 100};
  CHECK(!recovery_of({&harm, 1}, timing));
  harm.episodes = {{Instant::at(10_s), Instant::at(20_s)}};
  CHECK(recovery_of({&harm, 1}, timing) == 9_s);
  harm.is_ongoing = true;
  CHECK(!recovery_of({&harm, 1}, timing));
  harm.basis = RunFinding::Basis::background;
  CHECK(recovery_of({&harm, 1}, timing) == 0_s);

  CHECK(until_recovery(timing, 9_s).aftermath == 36_s);
  CHECK(until_recovery(timing, 0_s).aftermath == 25_s);
  CHECK(until_recovery({10_s, 8_s, 100_s}, 0_s).aftermath == 25_s);
  CHECK(end_of_patience({10_s, 8_s, 20_s}) == Instant::at(34_s));
  CHECK(end_of_patience({10_s, 0_s, 20_s}) == Instant::at(15_s));
  CHECK(until_recovery(timing, 60_s).aftermath == 100_s);
}

TEST_CASE("a longer fault keeps the order of the faults and the aftermath") {
  CHECK(options_for("{ id: a, during: 10s..12s, pause: api }, { id: b, at: 30s, kill: api-1 }", {.length = 4}) ==
        "--set faults.a.during=10s..18s --set faults.b.at=36s --set run_for=66s");
  CHECK(options_for("{ id: a, at: 10s, crash: api-1, for: 4s }, { id: b, at: a + 1s, crash: api-2, for: 1s }",
                    {.length = 2}) ==
        "--set faults.a.for=8s --set faults.b.at=12s --set faults.b.for=2s --set run_for=64s");
}

TEST_CASE("faults that keep their starts can overlap") {
  const std::string faults = "{ id: a, at: 10s, crash: api-1, for: 4s }, { id: b, at: 20s, crash: api-2, for: 1s }";
  CHECK(script_of(with_faults(faults), 1).can_overlap);
  CHECK(options_for(faults, {.length = 4, .overlaps = true}) ==
        "--set faults.a.for=16s --set faults.b.for=4s --set run_for=65s");
}

TEST_CASE("a fault that a heal ends has a length too") {
  CHECK(options_for("{ at: 10s, pause: api }, { id: b, at: 12s, heal: api }", {.length = 4}) ==
        "--set faults.b.at=18s --set run_for=66s");
  CHECK(script_of(with_faults("{ at: 10s, pause: api }"), 1).periods.empty());
  CHECK(script_of(with_faults("{ at: 10s, pause: api, for: 1h }"), 1).periods.empty());
}

TEST_CASE("another instance keeps the faults apart") {
  CHECK(options_for("{ id: a, at: 1s, crash: api-3 }, { id: b, at: 2s, partition: api-1 <-> api-2 }",
                    {.instance_offset = 1}) == "--set faults.a.crash=api-1 --set 'faults.b.partition=api-2 <-> api-3'");
}

TEST_CASE("a design with more instances loses the same ones, and the first is among them") {
  const std::string fault = "{ id: a, at: 1s, crash: api-2 }";
  const Scenario three = with_faults(fault), five = with_faults(fault, {{"system.api.count", "5"}});
  CHECK(instance_offsets(five, five) == std::vector{1, 4});
  CHECK(instance_offsets(five, three) == std::vector{1, 2});
  CHECK(option_of(setup_of({.instance_offset = 2}, five, three, 1).overrides) == "--set faults.a.crash=api-1");
}

TEST_CASE("a relative can come later, meet more load, or be a slowdown") {
  const std::string fault = "{ id: a, at: 10s, kill: api, for: 2s }";
  CHECK(options_for(fault, {.shift = 5_s, .load = 2}) ==
        "--set system.user.arrivals.rate=60/s --set faults.a.at=15s --set run_for=65s");
  CHECK(options_for(fault, {.is_slowdown = true}) == "--set 'faults.a={ at: 10s, slow: api, factor: 5, for: 2s }'");
  CHECK(options_for("{ id: a, at: 1s, slow: api, factor: 5 }", {.strength = 4}) == "--set faults.a.factor=20");
  CHECK(relative_text({.length = 4, .load = 2}, with_faults(fault), 1) == "with a kill of 8 s at 60/s");
}

TEST_CASE("a longer run does not reach a fault that lies beyond the user's run") {
  CHECK(options_for("{ id: a, at: 50s, kill: api, for: 5s }, { id: b, at: 70s, kill: api }", {.length = 4}) ==
        "--set faults.a.for=20s --set run_for=75s --set faults.b.enabled=false");
}

TEST_CASE("the load goes on until the system has recovered, or clearly will not") {
  const Scenario scenario = with_faults("");
  const auto aftermath = [&](Duration now, Outlook outlook, std::uint64_t records = 1000) {
    return prolonged(scenario, {10_s, 2_s, now}, outlook, records).value_or(Timing()).aftermath;
  };
  CHECK(aftermath(2_s, {}) == Duration());
  CHECK(aftermath(0_s, {.has_harm = true}) == 4_s);
  CHECK(aftermath(2_s, {.has_harm = true, .has_growing_queue = true}, 10'000'000) == 8_s);
  CHECK(aftermath(8_s, {.has_harm = true, .has_growing_queue = true}) == Duration());
  CHECK(aftermath(8_s, {.has_harm = true}) == 32_s);
  CHECK(aftermath(8_s, {.has_harm = true}, 10'000'000) == Duration());
  CHECK(aftermath(8_s, {.has_harm = true, .has_growing_queue = true, .has_open_requests = true}) == 32_s);
  CHECK(aftermath(3600_s, {.has_harm = true}) == Duration());
}

TEST_CASE("unfinished work gets a step without load, which tells its whole wait and its damage") {
  const Scenario scenario = with_faults("");
  CHECK_FALSE(drained(scenario, {10_s, 2_s, 48_s}, {.has_harm = true}));
  const Timing idle = drained(scenario, {10_s, 2_s, 48_s}, {.has_unfinished_work = true}).value_or(Timing());
  CHECK(idle.drain >= 120_s);
  CHECK_THAT(option_of(length_overrides(scenario, idle)), Catch::Contains("at: 60s, stop: user"));

  const RunFinding wait{.kind = Harm::backlog, .subject = "worker", .evidence = "unfinished_age", .amount = 50};
  RunFinding so_far = wait, whole = wait;
  so_far.is_ongoing = true;
  whole.amount = 170;
  const RunFinding loss{.kind = Harm::lost_data, .subject = "jobs", .evidence = "data_lost", .amount = 3};
  const std::vector<RunFinding> merged = with_drain({so_far}, std::vector{whole, loss});
  REQUIRE(merged.size() == 2);
  CHECK(merged[0].amount == 170);
  CHECK(merged[0].is_ongoing);
  CHECK(merged[1].amount == 3);
}

}  // namespace
}  // namespace orrery::trials
