// The medians and the harms of many runs.
#include <catch2/catch.hpp>

#include "run/harm_tally.h"
#include "run/quantile.h"
#include "run/seed_summary.h"

using namespace orrery;

namespace {

MetricFinding mean_latency_of_user(std::optional<double> figure) { return {"latency", "mean", "user", figure}; }

// Each phase has a name, its end in seconds and a figure.
RunResult run_with_phases(const std::vector<std::tuple<std::string, int, double>>& phases) {
  RunResult result;
  Instant begin = Instant::start();
  for (const auto& [name, end, figure] : phases) {
    result.topics.push_back({name, begin, Instant::at(Duration::seconds(end)), {mean_latency_of_user(figure)}});
    begin = result.topics.back().end;
  }
  return result;
}

RunFinding failures_of_user(double amount, bool is_minor) {
  return {.kind = Harm::failed_requests,
          .source = RunFinding::Source::requests,
          .subject = "user",
          .amount = amount,
          .is_minor = is_minor};
}

}  // namespace

TEST_CASE("the median of an even number of values is the lower one") {
  CHECK(nearest_rank(std::vector{1.0, 2.0, 3.0, 4.0}, 0.5) == 2);
  CHECK(nearest_rank(std::vector{1.0, 2.0, 3.0}, 0.5) == 2);
}

TEST_CASE("a figure's spread covers the seeds that have a value, whichever comes first") {
  SeedSummary summary;
  for (const std::optional<double> figure : {std::optional<double>(), {9}, {1}, {5}}) {
    RunResult result;
    result.told = {mean_latency_of_user(figure)};
    summary.add(result);
  }
  const SeedSpread spread = summary.told(0).value_or(SeedSpread());
  CHECK(std::tuple(spread.lowest, spread.median, spread.highest, spread.seeds) == std::tuple(1.0, 5.0, 9.0, 3u));
  CHECK(summary.medians({}).told.at(0).figure == 5);
}

TEST_CASE("the phases of seeds are matched by name, and keep their times only if all seeds agree") {
  SeedSummary summary;
  summary.add(run_with_phases({{"before", 2, 1}, {"a", 10, 30}}));
  summary.add(run_with_phases({{"before", 2, 3}, {"a", 4, 10}, {"a and b", 5, 70}, {"a", 10, 90}}));
  summary.add(run_with_phases({{"before", 2, 2}, {"a", 10, 20}}));
  std::vector<std::tuple<std::string, double, bool>> phases;
  for (const PhaseFinding& phase : summary.medians({}).topics)
    phases.emplace_back(phase.heading(), phase.metrics.at(0).figure.value_or(0), phase.begin < phase.end);
  CHECK(phases == decltype(phases){
                      {"before", 2, true}, {"a", 20, false}, {"a and b (1 seed)", 70, true}, {"a (1 seed)", 90, true}});
}

TEST_CASE("minor incidents count only beside a notable one") {
  RunResult result;
  result.findings = {failures_of_user(3, true)};
  CHECK(harms_of(result).empty());
  result.findings.push_back(failures_of_user(40, false));
  CHECK(harms_of(result).at(0).amount == 43);
}

TEST_CASE("a harm names its worst parts, and counts the runs of the others") {
  HarmTally tally;
  for (const char* part : {"a", "b", "c"}) tally.add_runs(part, 4);
  const auto add = [&](const char* part, std::uint64_t seed, double amount) {
    tally.add(part, seed, {std::string(HarmCount::kFailed), "user", amount});
  };
  add("a", 1, 1);
  add("b", 1, 20);
  add("b", 3, 50);
  add("c", 2, 7);
  CHECK(tally.phrases(2) == std::vector<std::string>{"up to 50 requests from user failed, in 2 of 4 runs (b; most at "
                                                     "seed 3); 7 in 1 of 4 runs (c); also in 1 other run"});
}

TEST_CASE("many harms of one kind do not hide another kind") {
  HarmTally tally;
  tally.add_runs("", 1);
  for (int i = 0; i < 30; ++i) tally.add("", 1, {"data_lost", "db" + std::to_string(i), 2});
  tally.add("", 1, {std::string(HarmCount::kFailed), "user", 1});
  const std::vector<std::string> phrases = tally.phrases();
  REQUIRE(phrases.size() == 12);
  CHECK(phrases[0] == "db0 lost 2 writes");
  CHECK(phrases[10] == "1 request from user failed");
  CHECK(phrases[11] == "20 more of the same kinds");
}
