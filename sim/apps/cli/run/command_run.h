// The declaration of `orrery run`.
#pragma once

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/dispatch/shared_options.h"
#include "base/core/value_text.h"

namespace orrery::cli {

struct RunOptions {
  std::string scenario;  // a name, a file, or `-`: what comes on standard input
  std::string as;        // of `-`: the file or scenario that it stands for; empty: none
  std::uint64_t seed = 1;
  std::string variant;           // empty: all of them, one after the other
  std::vector<std::string> set;  // "path=value"
  std::string until;             // a duration; empty: the scenario's own end
  std::string seeds;             // "1..300": a run of each, told as a table; empty: one run, of `seed`
  std::string trace;             // a run file to write; empty: none
  bool is_packed = false;        // of that file
  unsigned jobs = 0;             // runs at a time; 0: as many as there are processors
  bool json = false;
  bool quiet = false;
  bool metrics = false;  // every figure and invariant, in place of the short end
  bool verbose = false;
  ColorChoice color = ColorChoice::automatic;
  // Of a run that is repeated: the scenario's text as it was then, without any of its variants where `variant` is
  // empty, and the fingerprint. Empty: none is.
  std::string text, fingerprint;
  std::string recorded_by;          // the version of Orrery that recorded that run
  bool uses_scenario_seed = false;  // instead of `seed`
  bool narration = false;           // the whole narration of every variant
  std::vector<std::string> more_scenarios = {};
  std::vector<std::string> measures = {};  // as those of a batch
  std::string junit = {};                  // a report to write; empty: none

  // Whether the command needs run_gate() instead of run().
  bool needs_gate() const { return !more_scenarios.empty() || !measures.empty() || !junit.empty(); }
};

ExitCode run(const RunOptions& options);
// With several scenarios, --measure or --junit.
[[gnu::weak]] ExitCode run_gate(const RunOptions& options);

inline ExitCode run_command(const RunOptions& options) {
  return options.needs_gate() ? run_gate(options) : run(options);
}

inline constexpr const char* kRunExamples =
    "Examples:\n"
    "  orrery run leader-election/leader-crash\n"
    "  orrery run leader-election/leader-crash --set system.server.count=7\n"
    "  orrery run ./mine.yaml --until 2s --verbose\n"
    "  orrery run ./mine.yaml --seeds 1..300\n"
    "  orrery run designs/*.yaml --junit report.xml\n"
    "  orrery run - --as ./mine.yaml < draft.yaml\n"
    "  orrery run leader-election/leader-crash --json | jq .verdict\n"
    "\n"
    "A run that was changed with --set or --until, or in which a check did not hold, ends with figures instead of the "
    "scenario's result sentence.\n"
    "\n"
    "--metrics covers the run after its warm_up, if any; an expectation can have its own time window. \"Exercised 9 "
    "times\" counts the occasions on which an invariant could have been violated.";

inline std::string check_run(const Command& command, const RunOptions& options) {
  if (options.more_scenarios.empty()) return check_as(options.scenario, options.as);
  for (const char* option : {"--trace", "--verbose", "--narration", "--metrics", "--as"})
    if (command.has(option))
      return fmt::format("{} needs a single scenario, but {} is a second one", option,
                         in_quotes(options.more_scenarios.front()));
  if (options.scenario == "-" || std::ranges::count(options.more_scenarios, "-") > 0)
    return "- (standard input) cannot be combined with other scenarios";
  return {};
}

inline Command declare_run(RunOptions& options) {
  Command command{.name = "run",
                  .group = kRunning,
                  .about = "Run a scenario and print its story and results",
                  .footer = kRunExamples,
                  .progress = {.is_shown = true},
                  .synonyms = {"simulate"},
                  .hints = {kRunsHint}};
  // The gate reports a file of the wrong kind with the results of the others.
  const auto kinds = [&options](const std::string&) {
    return options.needs_gate() ? FileKinds() : FileKinds{FileKind::scenario};
  };
  add_scenario(command, options.scenario, options.as).reads_kinds_of(kinds);
  command.argument("more", options.more_scenarios, "More scenarios; each then gets a short summary")
      .reads_kinds_of(kinds);
  options.uses_scenario_seed = true;
  const auto take_seed = [&options](std::uint64_t seed) {
    options.seed = seed;
    options.uses_scenario_seed = false;
  };
  add_seed(command, take_seed, kSeedHelp);
  add_set(command, options.set).repeated();
  add_seeds(command, "--seeds", options.seeds, "Run many seeds, such as 1..300 or 1,5,9, and report which ones fail")
      .excludes("--verbose", "a sweep prints results only")
      .excludes("--trace", "a run file holds one run");
  add_jobs(command, options.jobs, "Maximum number of parallel runs (default: one per processor)");
  add_variant(command, options.variant, "Run only this variant (default: all variants, side by side)");
  command.option("--until", "TIME", options.until, "End the run at this time, such as 2.5s");
  add_trace(command, options.trace, options.is_packed);
  command
      .option("--measure", "FIGURE", options.measures,
              "Also report this metric, such as 'p95 latency of client during 3s..10s as delay'; may be repeated")
      .repeated();
  add_junit(command, options.junit, "Write each expectation and invariant to this JUnit XML file");
  command.flag("--json", options.json, "Print the result as JSON; with --seeds or several scenarios, JSON Lines")
      .excludes("--verbose", "the JSON result has no event log");
  command.flag("-q,--quiet", options.quiet, "Print only the verdict, the fingerprint and the checks that did not hold")
      .excludes("--verbose");
  command.flag("--metrics", options.metrics, "Print the main metrics and all invariants; with --quiet, omit the story");
  Option& narration = command.flag("--narration", options.narration, "Print the whole narration of every variant");
  for (const char* silent : {"--quiet", "--json", "--seeds"})
    narration.excludes(silent, "the latter prints no narration");
  command.flag("-v,--verbose", options.verbose, "Print every message, timer and state change");
  add_color(command, options.color);
  add_programs(command).repeated();
  command.check = [&options](const Command& parsed) { return check_run(parsed, options); };
  command.needs_tools = [&options] { return options.needs_gate(); };
  return command;
}

}  // namespace orrery::cli
