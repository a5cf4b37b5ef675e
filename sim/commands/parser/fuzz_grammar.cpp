// The options of `orrery fuzz` and `orrery shrink`.
#include <fmt/format.h>

#include "commands/parser/command_grammar.h"
#include "commands/parser/tools.h"
#include "fuzz/catalog.h"

namespace orrery::cli {

namespace {

constexpr const char* kFuzzExamples = R"(Examples:
  orrery fuzz cqrs/write-and-publish --drop-faults    finds the dual write without being told where to crash
  orrery fuzz my-design.yaml --for 10min --junit fuzz.xml
  orrery fuzz my-design.yaml --kinds crash,partition --runs 5000 --launcher slurm

Faults come at random times and after events. Some last just less or more than a timeout or lease of the system.
Expectations on metrics, events and states are ignored without --expectations.

Exit codes: 0 no failure, 1 a failure, 2 bad input, 3 Orrery crashed, 4 no evidence, as when no invariant was exercised.)";

constexpr const char* kShrinkExamples = R"(Examples:
  orrery run my-design.yaml --seeds 1..300            tells which seeds fail
  orrery shrink my-design.yaml --seed 17

Exit codes: 0 the run does not fail, 1 it fails and was shrunk, 2 bad input, 3 Orrery crashed.)";

}  // namespace

void CommandGrammar::add_fuzz(const char* group) {
  FuzzOptions& options = asked_.fuzz;
  const auto add_command = [&](const char* name, const char* about, decltype(&Tools::fuzz) carry_out) -> CLI::App& {
    CLI::App& command = add(group, name, about, [this, carry_out] {
      asked_.fuzz.color = color();
      return (tools().*carry_out)(asked_.fuzz);
    });
    command
        .add_option("scenario", options.scenario,
                    "A scenario id (pattern/name, see `orrery list`), a file, or - for standard input")
        ->required();
    command
        .add_option("--as", options.as, "File name to assume for standard input; relative paths are resolved from it")
        ->type_name("FILE");
    command.add_option("--variant", options.variant, "Use only this variant (default: each variant)")->type_name("ID");
    command.add_option("--set", options.set, "Change a value of the scenario first; may be repeated")
        ->type_name("PATH=VALUE")
        ->expected(1)
        ->take_all();
    return command;
  };
  const auto add_output = [&](CLI::App& command) {
    command
        .add_option("--shrink-runs", options.shrink_runs_text,
                    fmt::format("Number of runs to spend on shrinking each failure (default {})", fuzz::kShrinkRuns))
        ->type_name("N");
    command.add_option("-o,--out,--output", options.out, "Folder for the shrunk scenarios (default failures)")
        ->type_name("DIR");
    command.add_flag("--json", options.json, "Print the result as one JSON document");
    command.add_option("--junit", options.junit, "Also write the result to this file as JUnit XML")->type_name("FILE");
    command.add_flag("-q,--quiet", options.quiet, "Print only the failures and the verdict");
    command.add_flag("--progress", options.progress,
                     "Write progress to standard error as JSON Lines, several times a second");
    command.add_option("--color", asked_.color_text, "Colour: auto (on a terminal), always or never")
        ->type_name("WHEN");
  };

  CLI::App& search = add_command("fuzz", "Search for failures under random faults, and shrink them", &Tools::fuzz);
  search
      .add_option("--runs", options.runs_text,
                  fmt::format("Number of runs of each variant (default {})", fuzz::kDefaultRuns))
      ->type_name("N");
  search.add_option("--for", options.time_text, "Search for this long instead, such as 30s or 10min")
      ->type_name("TIME");
  search.add_flag("--first", options.first, "End the search with the first run that fails");
  search.add_option("--seed", asked_.seed_text, "Seed of the first run (default 1)")->type_name("N");
  search.add_option("--seeds", asked_.run.seeds, "Run these seeds, such as 1..300, instead of --seed and --runs")
      ->type_name("A..B");
  search.add_option("--kinds", options.kinds, "Draw only these faults and admin commands, such as crash,partition")
      ->type_name("KIND,...")
      ->delimiter(',')
      ->expected(1)
      ->take_all();
  search.add_flag("--destructive", options.destructive, "Also lose disks, and give admin commands that lose data");
  search.add_flag("--drop-faults", options.drop_faults,
                  "Remove the scenario's own faults and nemesis; its admin commands and late starts stay");
  search.add_flag("--expectations", options.expectations,
                  "Also search for failures of the expectations on metrics, events and states");
  search
      .add_option(
          "--jobs", asked_.jobs_text,
          "Number of parallel runs (default: one per processor); with --launcher, number of array tasks (default 16)")
      ->type_name("N");
  search.add_option("--launcher", options.launcher, "slurm: search in a job array, and resubmit lost tasks")
      ->type_name("NAME");
  add_cpus_per_task(search);
  search.add_option("--part", options.part, "Run only part K of N, such as 2/8, into the folder given by --out")
      ->type_name("K/N");
  search
      .add_option("--merge", options.merge, "Merge the parts in this folder and shrink their failures; may be repeated")
      ->type_name("DIR")
      ->expected(1)
      ->take_all();
  add_output(search);
  search.footer(kFuzzExamples);

  CLI::App& shrink = add_command("shrink", "Reduce a failing run to a small scenario file", &Tools::shrink);
  shrink.add_option("--seed", asked_.seed_text, "Seed of the failing run (default: the scenario's, or 1)")
      ->type_name("N");
  shrink
      .add_option("--invariant", options.invariant,
                  "Keep the violation of this invariant (default: the run's first failure)")
      ->type_name("NAME");
  shrink.add_option("--jobs", asked_.jobs_text, "Number of parallel runs (default: one per processor)")->type_name("N");
  add_output(shrink);
  shrink.footer(kShrinkExamples);
}

}  // namespace orrery::cli
