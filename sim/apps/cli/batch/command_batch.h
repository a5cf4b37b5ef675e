// The declaration of `orrery batch`.
#pragma once

#include "apps/cli/dispatch/candidates.h"
#include "apps/cli/dispatch/other_programs.h"
#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct BatchOptions {
  std::string experiment;  // a scenario or an experiment, by its name or file
  std::string variant;
  std::vector<std::string> set;       // "path=value", at every level
  std::vector<std::string> vary;      // "path=value,value"
  std::vector<std::string> measures;  // "p99 latency of client"; empty: the scenario's own
  std::string seeds;                  // "1..300"; empty: those of the experiment, or 1..100
  std::string out;                    // the folder of the results; empty: results/NAME
  unsigned jobs = 0;                  // runs at a time, or tasks of the launcher; 0: as many as there are processors
  std::string launcher;               // slurm; empty: this machine
  bool quiet = false;                 // the answers alone
  bool json = false;                  // each run as soon as it is over, and nothing else
  std::string part;                   // "2/8": that part alone; empty: all
  std::vector<std::string> merge;     // folders with the results of parts
  ColorChoice color = ColorChoice::automatic;
  std::string baseline = {};                 // the level to compare with; empty: the experiment's, or the first
  std::string every = {};                    // window length for measures over time
  unsigned cpus_per_task = 0;                // of the launcher; 0: its default
  std::vector<std::string> target = {};      // "{ metric: success_rate, at_least: 99% }"
  std::string find = {};                     // largest or smallest; empty: every level is run
  std::string as = {};                       // the file that the scenario stands for; empty: its own
  std::vector<std::string> histograms = {};  // "latency of client"
  std::vector<std::string> minimise = {}, maximise = {};  // objectives
  std::string budget = {};                                // runs; empty: the experiment's, or the default
  std::string junit = {};                                 // a report to write; empty: none
  bool requires_target = false;
};

// Runs every level of an experiment at every seed that its results lack, and writes the report.
[[gnu::weak]] ExitCode batch(const BatchOptions& options);
[[gnu::weak]] void withdraw_batch_report(const Command& command, const Words& surplus);

inline constexpr const char* kBatchExamples =
    "Examples:\n"
    "  orrery batch leader-election/leader-crash --vary system.server.election_timeout=75ms..150ms,150ms..300ms\n"
    "  orrery batch circuit-breaker/cascade --seeds 1..1000\n"
    "  orrery batch circuit-breaker/cascade --measure 'success_rate of browser' --every 1s\n"
    "  orrery batch circuit-breaker/first-trip --vary 'system.caller.calls.database.breaker.wait_open=500ms to 2s by "
    "500ms' --baseline 1s\n"
    "\n"
    "A level is one combination of the varied values. All levels use the same seeds, so differences are paired. "
    "Finished runs are stored: repeating the command resumes the batch, and more seeds or levels extend it.";

// The options that say what the batch is to find out.
inline void add_batch_question(Command& command, BatchOptions& options) {
  command
      .option("--vary", "PATH=VALUE,...", options.vary,
              "Values to compare, such as system.server.count=3,5,7, system.server.count=3..9 or "
              "'system.server.count=3 to 9 by 2'; repeat it for all combinations (default: the scenario's variants). "
              "'PATH as NAME (UNIT)=VALUE,...' labels the factor in text and charts")
      .completes(setting_candidates);
  // The plan remarks on a single seed, because an experiment file can have one too.
  add_any_seeds(command, options.seeds,
                "Seeds for every level, such as 1..300 or 1,5,9 (default: the experiment's, or 1..100). With an "
                "objective, they confirm the finalists, as far as the budget allows")
      .note = nullptr;
  command.option("--measure", "FIGURE", options.measures,
                 "Metric to record, such as 'p99 latency of client during 3s..10s as delay', where delay is its report "
                 "label; may be repeated (default: the metrics in the scenario's result)");
  command.option("--histogram", "METRIC", options.histograms,
                 "Keep each run's distribution of a metric, such as 'latency of client', and plot its CDF and tail; "
                 "may be repeated");
  command.option("--target", "CONDITION", options.target,
                 "Condition that a level must meet, written like an expectation: 'p99 latency of client <= 200ms' or "
                 "'{ invariants: all }'; may be repeated");
  command.choice(
      "--find", "largest|smallest", options.find, {"largest", "smallest"},
      "Search the numeric --vary with the most values for the largest or smallest that meets the target, instead of "
      "running them all. Each combination of the other factors gets its own limit");
  command.flag("--require-target", options.requires_target,
               "Fail unless every level, or the answer of a search, meets the target and all its runs pass");
  add_junit(command, options.junit, "Write the target and the other checks to this JUnit XML file");
  command.option(
      "--minimise,--minimize", "MEASURE", options.minimise,
      "Search the combinations of --vary for the lowest value that meets the target: of a measure, a varied setting, "
      "or a cost such as 'system.web.count + 3 * system.db.count'. Two objectives give a Pareto front");
  command.option("--maximise,--maximize", "MEASURE", options.maximise, "Like --minimise, but for the highest value");
  command.option("--budget", "RUNS", options.budget, "The most runs that an objective may use (default 500)");
  command.option("--every", "DURATION", options.every, "Also plot each measure over time, in windows of this length");
  command.option("--baseline", "LEVEL", options.baseline, "Level to compare the others with (default: the first)");
}

inline Command declare_batch(BatchOptions& options) {
  Command command{.name = "batch",
                  .group = kRunning,
                  .about = "Compare values of a setting over many seeds",
                  .footer = kBatchExamples,
                  .progress = {.is_shown = true},
                  .synonyms = {"compare", "tune", "report", "experiment", "optimise", "optimize"},
                  .hints = {kRunsHint, {"", "to compare scenarios, add --vary scenario=a.yaml,b.yaml"}}};
  command.argument("what", options.experiment, "A scenario or an experiment: its name (see `orrery list`) or its file")
      .required()
      .reads({FileKind::scenario, FileKind::experiment});
  add_batch_question(command, options);
  add_set(command, options.set, "Change a value of the scenario at every level; may be repeated");
  add_variant(command, options.variant, "Run only this variant of the scenario");
  command.option("--as", "FILE", options.as,
                 "File name to assume for the scenario; relative paths are resolved from it");
  add_cluster(command, {options.jobs, options.cpus_per_task, options.launcher, options.part, options.merge},
              "slurm: run the batch as a job array, merge the results and resubmit lost runs",
              "Merge the results of parts from this folder; may be repeated");
  command
      .flag("--json", options.json,
            "Print JSON Lines: first the levels and measures, then each run as it finishes; the last has the answer to "
            "any target")
      .excludes("--launcher", "a launcher does not report single runs");
  command.flag("-q,--quiet", options.quiet, "Print only the conclusions and failures");
  command.option("-o,--out,--output", "DIR", options.out, "Results folder (default results/NAME)")
      .writes(Writes::folder);
  add_color(command, options.color);
  add_programs(command);
  command.withdraw_report = withdrawal_in_tools(withdraw_batch_report);
  command.check = [&options](const Command&) {
    const bool judges_part = !options.part.empty() && (options.requires_target || !options.junit.empty());
    return judges_part ? "a part is not judged: give --require-target and --junit with --merge" : "";
  };
  return command;
}

}  // namespace orrery::cli
