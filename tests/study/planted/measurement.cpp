#include "study/planted/measurement.h"

#include <sys/resource.h>

#include <algorithm>
#include <limits>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "run/launch.h"
#include "run/run.h"
#include "study/fuzz/search.h"
#include "support/locations.h"

namespace orrery::planted {

namespace {

// Of this process and of its finished children, which are the runs.
double cpu_seconds() {
  double seconds = 0;
  for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
      seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return seconds;
}

// A node that trips one of its own assertions is not counted: users' designs have none.
std::optional<fuzz::FailureGroup> finding_of(const Bug& bug, const fuzz::Report& report) {
  for (const fuzz::FailureGroup& group : report.variants.front().failures)
    if (bug.invariant.empty() ? group.failure.kind != fuzz::Failure::Kind::crash : group.failure.name == bug.invariant)
      return group;
  return std::nullopt;
}

std::string describe(const fuzz::Failure& failure, std::string_view where) {
  return fmt::format("{} {}: {}", fuzz::headline(failure), where, failure.text);
}

// The first finding of the unmodified nodes in these runs. Bugs share scenarios, so passed seeds are not run again.
tl::expected<std::string, std::string> search_without_bug(const Bug& bug, const ScenarioText& text,
                                                          std::uint64_t first_seed, std::uint64_t runs) {
  static std::map<std::pair<std::string, std::uint64_t>, std::uint64_t> passed_runs;
  std::uint64_t& passed = passed_runs[{text.path, first_seed}];
  if (passed >= runs) return std::string();
  const auto search = fuzz::Search::open(
      text, {}, {.runs = runs - passed, .first_seed = first_seed + passed, .stops_at_first = bug.unpromised.empty()});
  if (!search) return tl::unexpected(search.error());
  fuzz::Report report = search->empty_report();
  search->run(report);
  for (const fuzz::FailureGroup& group : report.variants.front().failures)
    if (bug.unpromised.empty() || group.failure.name != bug.unpromised)
      return describe(group.failure, fmt::format("at seed {}", group.first_seed));
  passed = runs;
  return std::string();
}

// The shrunk scenario must fail because of the bug, and not because of what the shrinker has removed.
tl::expected<std::string, std::string> run_without_bug(const fuzz::Shrunk& example) {
  const auto scenario = load_scenario_text(example.scenario);
  if (!scenario) return tl::unexpected(scenario.error().str());
  const auto outcome =
      launch([&] { return run_scenario(*scenario, {.seed = example.seed, .until = {}, .sinks = {}}); });
  if (!outcome) return tl::unexpected(outcome.error().text + "\n");
  // A scenario file states recovery as an expectation.
  for (const fuzz::Failure& failure : fuzz::failures_of(outcome))
    if (failure.name == example.failure.name || failure.kind == fuzz::Failure::Kind::expectation)
      return describe(failure, "in the shrunk scenario");
  return std::string();
}

}  // namespace

tl::expected<Measurement, std::string> measure(const Bug& bug, const Budget& budget) {
  const auto text =
      read_scenario_text(fmt::format("{}/tests/study/planted/scenarios/{}.yaml", test::kSourceFolder, bug.scenario));
  if (!text) return tl::unexpected(text.error().str());

  const double began = cpu_seconds();
  const auto goes_on = [&](const fuzz::Report& so_far) {
    return !finding_of(bug, so_far) && (budget.runs || cpu_seconds() - began < budget.seconds);
  };
  const auto search = fuzz::Search::open(*text, {},
                                         {.runs = budget.runs.value_or(std::numeric_limits<std::int32_t>::max()),
                                          .first_seed = budget.first_seed,
                                          .shrink_runs = budget.shrink_runs,
                                          .prepare = planter(bug),
                                          .goes_on = goes_on});
  if (!search) return tl::unexpected(search.error());
  fuzz::Report report = search->empty_report();
  search->run(report);
  Measurement measured{.runs = report.runs(), .search_seconds = cpu_seconds() - began};

  if (auto finding = finding_of(bug, report)) {
    search->find_example(0, *finding);
    if (!finding->example) return tl::unexpected(fmt::format("seed {} fails only once\n", finding->first_seed));
    measured.example = std::move(finding->example);
    measured.shrink_seconds = cpu_seconds() - began - measured.search_seconds;
  }

  auto alarm = search_without_bug(bug, *text, budget.first_seed, measured.runs);
  if (alarm && alarm->empty() && measured.example) alarm = run_without_bug(*measured.example);
  if (!alarm) return tl::unexpected(alarm.error());
  measured.false_alarm = *std::move(alarm);
  return measured;
}

}  // namespace orrery::planted
