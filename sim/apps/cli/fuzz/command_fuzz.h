// The declaration of `orrery fuzz`.
#pragma once

#include <fmt/format.h>

#include "apps/cli/dispatch/shared_options.h"
#include "base/core/value_text.h"
#include "study/experiment/seeds.h"
#include "study/fuzz/catalog.h"

namespace orrery::cli {

// What `fuzz` and `shrink` share.
struct FailureOptions {
  std::string scenario, as;
  std::string variant;  // empty: all
  Words set;
  std::uint64_t seed = 1;  // of the first run
  unsigned jobs = 0;       // 0: one per processor
  std::string out = "failures";
  std::string junit;  // a file; empty: none
  bool json = false, quiet = false, progress = false;
  ColorChoice color = ColorChoice::automatic;
  std::optional<std::uint64_t> shrink_runs;
};

struct FuzzOptions : FailureOptions {
  std::optional<std::uint64_t> runs;
  std::optional<Duration> time;
  Words kinds;
  bool first = false, destructive = false, drop_faults = false, expectations = false;
  std::string launcher, part;
  unsigned cpus_per_task = 0;  // of the launcher; 0: its default
  Words merge;
};

[[gnu::weak]] ExitCode fuzz_scenario(const FuzzOptions& options);

inline constexpr const char* kFuzzExamples = R"(Examples:
  orrery fuzz my-design.yaml --drop-faults --first
  orrery fuzz my-design.yaml --for 10min --junit fuzz.xml
  orrery fuzz my-design.yaml --kinds crash,partition --runs 5000 --launcher slurm

Faults come at random times and after events. Some last just less or more than a timeout or lease of the system.
A run fails by a violation or damage that the scenario does not accept, or if the system does not recover.
Expectations on metrics, events and states are ignored without --expectations.

Exit codes: 0 no failure, 1 a failure, 2 bad input, 3 Orrery crashed, 4 no evidence, as when no invariant was exercised.)";

inline void add_failure_input(Command& command, FailureOptions& options) {
  add_scenario(command, options.scenario, options.as);
  add_variant(command, options.variant, "Use only this variant (default: each variant)");
  add_set(command, options.set, "Change a value of the scenario first; may be repeated");
  add_programs(command);
}

inline void add_failure_output(Command& command, FailureOptions& options) {
  command.option("--shrink-runs", "N", store_count([&options](std::uint64_t runs) { options.shrink_runs = runs; }, 0),
                 fmt::format("Number of runs to spend on shrinking each failure (default {})", fuzz::kShrinkRuns));
  command.option("-o,--out,--output", "DIR", options.out, "Folder for the shrunk scenarios (default failures)")
      .writes(Writes::folder);
  command.flag("--json", options.json, "Print the result as one JSON document");
  add_junit(command, options.junit, "Also write the result to this file as JUnit XML");
  command.flag("-q,--quiet", options.quiet, "Print only the failures and the verdict");
  add_color(command, options.color);
  command.progress = {.is_shown = true, .writes_own_lines = &options.progress};
}

// The options that choose the runs of the search.
inline void add_fuzz_runs(Command& command, FuzzOptions& options) {
  command
      .option("--runs", "N", store_count([&options](std::uint64_t runs) { options.runs = runs; }, 1),
              fmt::format("Number of runs of each variant (default {})", fuzz::kDefaultRuns))
      .excludes("--for");
  const auto store_time = [&options](const std::string& text) {
    options.time = read_duration(text).value_or(Duration());
    return options.time > Duration() ? "" : "a duration such as 30s or 10min, found " + in_quotes(text);
  };
  command.option("--for", "TIME", store_time, "Search for this long instead, such as 30s or 10min");
  command.flag("--first", options.first, "End the search with the first run that fails");
  add_seed(command, [&options](std::uint64_t seed) { options.seed = seed; }, "Seed of the first run (default 1)");
  const auto store_seeds = [&options](const std::string& text) {
    const auto seeds = experiment::read_seeds(text);
    if (!seeds || (*seeds)[seeds->count() - 1] - (*seeds)[0] != seeds->count() - 1)
      return "one range of at most a million seeds, such as 1..300, found " + in_quotes(text);
    options.seed = (*seeds)[0];
    options.runs = seeds->count();
    return std::string();
  };
  command.option("--seeds", "A..B", store_seeds, "Run these seeds, such as 1..300, instead of --seed and --runs")
      .excludes("--runs")
      .excludes("--for")
      .note = single_seed_note;
}

inline Words fault_kind_candidates(const Words& line) {
  const std::string earlier = line.back().substr(0, line.back().rfind(',') + 1);
  Words kinds;
  for (const std::string_view kind : fuzz::fault_kind_names()) kinds.push_back(earlier + std::string(kind));
  return kinds;
}

inline std::string check_fuzz(const FuzzOptions& options) {
  const bool is_launched = !options.launcher.empty(), is_part = !options.part.empty(),
             is_merge = !options.merge.empty();
  if (is_merge && is_launched) return "--merge and --launcher contradict each other: give one of them";
  if (options.first && (is_part || is_merge || is_launched))
    return "--first needs a search in one piece, without --part, --merge or --launcher";
  if (is_part && (options.json || !options.junit.empty() || options.shrink_runs))
    return "a part neither reports nor shrinks: give --json, --junit and --shrink-runs with --merge";
  if (is_launched && options.scenario == "-")
    return "--launcher needs a scenario file that its tasks can read, not standard input";
  return check_as(options.scenario, options.as);
}

inline Command declare_fuzz(FuzzOptions& options) {
  Command command{.name = "fuzz",
                  .group = kRunning,
                  .about = "Search for failures under random faults, and shrink them",
                  .footer = kFuzzExamples};
  add_failure_input(command, options);
  add_fuzz_runs(command, options);
  command
      .option("--kinds", "KIND,...", options.kinds,
              "Draw only these faults and admin commands, such as crash,partition")
      .comma_separated()
      .completes(fault_kind_candidates);
  command.flag("--destructive", options.destructive, "Also lose disks, and give admin commands that lose data");
  command.flag("--drop-faults", options.drop_faults,
               "Remove the scenario's own faults and nemesis; its admin commands and late starts stay");
  command.flag("--expectations", options.expectations,
               "Also search for failures of the expectations on metrics, events and states");
  add_cluster(command, {options.jobs, options.cpus_per_task, options.launcher, options.part, options.merge},
              "slurm: search in a job array, and resubmit lost tasks",
              "Merge the parts in this folder and shrink their failures; may be repeated");
  add_failure_output(command, options);
  command.check = [&options](const Command&) { return check_fuzz(options); };
  return command;
}

}  // namespace orrery::cli
