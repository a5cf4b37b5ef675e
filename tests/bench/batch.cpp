#include "bench/batch.h"

#include <sys/resource.h>

#include <filesystem>
#include <string>

#include <fmt/format.h>

#include "base/core/check.h"
#include "bench/side_by_side.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/batch.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/report/report.h"
#include "study/experiment/storage/store.h"
#include "support/temporary_folder.h"

namespace orrery::bench {

namespace {

namespace fs = std::filesystem;
using namespace experiment;

Experiment elections(std::uint64_t seeds) {
  Question question;
  question.scenario = "leader-election/first-election";
  question.set = {{"run_for", "1s"}};
  question.measures = {"p50 election_time of server"};
  question.seeds = {1, seeds};
  question.is_judged = false;
  auto experiment = plan(question);
  ORRERY_CHECK(experiment.has_value(), "an experiment to be measured");
  return *std::move(experiment);
}

Store store_in(const fs::path& folder, const Experiment& experiment) {
  auto store = Store::open(folder, experiment);
  ORRERY_CHECK(store.has_value(), "a store for results");
  return *std::move(store);
}

// Seconds a run.
double batch(const Experiment& experiment, unsigned jobs) {
  const test::TemporaryFolder folder;
  Store store = store_in(folder.path(), experiment);
  const double seconds = seconds_of([&] {
    const auto ended = run_batch(experiment, store, {jobs, {}, [](const Progress&, const Trial*) { return true; }});
    ORRERY_CHECK(ended && *ended, "a batch that ends");
  });
  return seconds / static_cast<double>(experiment.seeds.count());
}

void keep(const Experiment& experiment, const fs::path& folder, SeedRange seeds) {
  Store store = store_in(folder, experiment);
  Trial trial;
  trial.records = 1000;
  for (trial.seed = seeds.first; trial.seed <= seeds.last; ++trial.seed) {
    const std::uint64_t drawn = trial.seed * 0x9e3779b97f4a7c15;
    trial.fingerprint = fmt::format("{:016x}{:016x}", drawn, ~drawn);
    trial.figures = {static_cast<double>(drawn >> 32)};
    store.add(trial);
  }
  store.conclude();
}

}  // namespace

BatchCosts batch_costs(std::uint64_t seeds) {
  const Experiment experiment = elections(seeds);
  BatchCosts costs;
  constexpr std::uint64_t kTimed = 50;
  for (std::uint64_t seed = 1; seed <= kTimed; ++seed)
    costs.run += in_child([&] { return seconds_of([&] { trial_body(experiment, 0, seed, {})(); }); }) / double{kTimed};
  costs.by_one = batch(experiment, 1);
  costs.by_two = batch(experiment, 2);
  return costs;
}

MillionRuns million_runs() {
  constexpr std::uint64_t kRuns = 1'000'000, kParts = 10;
  const Experiment experiment = elections(kRuns);
  const test::TemporaryFolder folder;
  MillionRuns costs;
  const auto part = [&](std::uint64_t i) { return folder.path() / fmt::format("{}", i); };
  costs.keeping = seconds_of([&] {
    for (std::uint64_t i = 0; i < kParts; ++i)
      keep(experiment, part(i), {i * kRuns / kParts + 1, (i + 1) * kRuns / kParts});
  });
  const fs::path whole = folder.path() / "whole";
  costs.merging = seconds_of([&] {
    Store store = store_in(whole, experiment);
    for (std::uint64_t i = 0; i < kParts; ++i) store.merge(part(i), experiment);
    store.conclude();
  });
  const auto summary = [&] {
    const Store store = store_in(whole, experiment);
    const auto written = write_report(whole, experiment, summarise(experiment, store), store, "");
    ORRERY_CHECK(written.has_value(), "a report");
  };
  costs.summarising = in_child([&] { return seconds_of(summary); });
  costs.bytes = in_child([&] {
    summary();
    rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    return static_cast<double>(used.ru_maxrss) * 1024;
  });
  return costs;
}

}  // namespace orrery::bench
