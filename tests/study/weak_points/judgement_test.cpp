#include "study/weak_points/judgement.h"

#include <catch2/catch.hpp>

namespace orrery::weak_points {
namespace {

const Timing kTiming{Duration::seconds(1), Duration::seconds(2), Duration::seconds(2)};

Observation with_harm(Cost cost, double total, std::vector<RunFinding> findings = {}) {
  Observation run;
  run.outcome.requests = 500;
  run.outcome[cost] = total;
  for (const RunFinding& one : findings)
    if (cost_of(one) == cost)
      run.outcome.parts.push_back(
          {cost, one.subject, one.evidence, one.amount, cost == Cost::behind ? MetricUnit::rate : MetricUnit::count});
  run.findings = std::move(findings);
  run.tallies[{"user", "get"}] = {.total = 400, .sent = 200, .wait_seconds = 2, .longest_seconds = 0.1};
  return run;
}

TEST_CASE("a busy period that also occurs without the fault is no slowdown") {
  const Observation baseline = with_harm(Cost::late, 0);
  Observation run = with_harm(Cost::late, 30);
  CHECK(effect_between(baseline, run, kTiming).is_harmless());

  run.tallies.begin()->second.wait_seconds = 4;
  CHECK(effect_between(baseline, run, kTiming).costs.at(0).cost == Cost::late);
  CHECK(effect_between(baseline, run, kTiming).may_be_chance());
  CHECK(effect_between(baseline, run, kTiming, {Cost::late}).operations.empty());

  run.tallies.begin()->second.wait_seconds = 20;
  CHECK_FALSE(effect_between(baseline, run, kTiming).may_be_chance());
}

TEST_CASE("background errors do not turn waiting requests into failures") {
  const auto background = [](double failed) {
    Observation run = with_harm(Cost::failed, failed);
    run.outcome.parts = {{Cost::failed, "user", "", failed, MetricUnit::count, true}};
    return run;
  };
  const Observation baseline = background(3);
  Observation run = background(5);
  Tally& tally = run.tallies.begin()->second;
  tally.wait_seconds = 200;
  tally.failed = tally.total_failed = 80;
  CHECK(effect_between(baseline, run, kTiming).costs.at(0).cost == Cost::late);

  run.outcome.parts[0].amount = 3;
  run.outcome.parts.push_back({Cost::failed, "user", "probe", 2});
  CHECK(effect_between(baseline, run, kTiming).costs.at(0).cost == Cost::failed);
}

TEST_CASE("latency that rises anyway is no lack of recovery") {
  const RunFinding rising{.kind = Harm::high_latency,
                          .source = RunFinding::Source::requests,
                          .subject = "user",
                          .evidence = "latency",
                          .amount = 90,
                          .is_ongoing = true,
                          .faults = {"probe"}};
  Observation run = with_harm(Cost::failed, 1, {rising});
  CHECK(effect_between(with_harm(Cost::failed, 0), run, kTiming).recovery);
  run.tallies.begin()->second.wait_seconds = 20;
  CHECK_FALSE(effect_between(with_harm(Cost::failed, 0), run, kTiming).recovery);
}

TEST_CASE("a group that is always behind can fall further behind") {
  const auto behind = [](double growth) {
    return with_harm(Cost::behind, 1,
                     {{.kind = Harm::backlog, .subject = "sink", .evidence = "queue_growth", .amount = growth}});
  };
  CHECK(effect_between(behind(10), behind(12), kTiming).is_harmless());
  CHECK(effect_between(behind(10), behind(90), kTiming).costs.at(0).cost == Cost::behind);
}

TEST_CASE("usual damage does not hide a new kind") {
  const RunFinding usual{
      .kind = Harm::violation, .source = RunFinding::Source::invariant, .evidence = "one", .amount = 900};
  const RunFinding added{
      .kind = Harm::violation, .source = RunFinding::Source::invariant, .evidence = "other", .amount = 1};
  const Observation baseline = with_harm(Cost::damaged, 900, {usual});
  CHECK(effect_between(baseline, baseline, kTiming).is_harmless());
  CHECK(effect_between(baseline, with_harm(Cost::damaged, 901, {usual, added}), kTiming).costs.at(0).cost ==
        Cost::damaged);
}

}  // namespace
}  // namespace orrery::weak_points
