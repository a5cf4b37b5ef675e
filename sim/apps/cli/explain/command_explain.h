// The declaration of `orrery explain`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct ExplainOptions {
  std::string scenario, as, variant;
  Words set;
  std::optional<std::uint64_t> seed;   // empty: the scenario's
  unsigned jobs = 0;                   // 0: one per processor
  std::optional<std::uint64_t> runs;   // the limit
  std::optional<std::uint64_t> apply;  // the number of a remedy, from 1
  std::string output, svg;
  bool causes_only = false, limits = false, all = false, quiet = false, json = false, progress = false;
  ColorChoice color = ColorChoice::automatic;
};

// Exits with 0 whatever it finds.
[[gnu::weak]] ExitCode explain_command(const ExplainOptions& options);

inline constexpr const char* kExplainExamples = R"(Examples:
  orrery explain ambassador/slow-replica
  orrery explain my-design.yaml --seed 17 --runs 500 --all
  orrery explain ambassador/retry-storm --limits --svg limits.svg
  orrery explain my-design.yaml --apply 1 -o repaired.yaml)";

inline Command declare_explain(ExplainOptions& options) {
  constexpr std::uint64_t kRemediesMax = 3;
  Command command{.name = "explain",
                  .group = kRunning,
                  .about = "Find the causes of what went wrong, and remedies, by rerunning",
                  .footer = kExplainExamples,
                  .progress = {.is_shown = true, .writes_own_lines = &options.progress},
                  .synonyms = {"fix", "repair"}};
  add_scenario(command, options.scenario, options.as);
  add_one_seed(command, [&options](std::uint64_t seed) { options.seed = seed; }, kSeedHelp);
  add_set(command, options.set);
  add_variant(command, options.variant, "Variant to explain (default: the first in which something goes wrong)");
  command.option("--runs", "N", store_count([&options](std::uint64_t runs) { options.runs = runs; }, 1),
                 "Maximum number of runs of the search (default 200)");
  add_jobs(command, options.jobs);
  command.flag("--causes-only", options.causes_only, "Find only the causes, which takes far fewer runs");
  command.flag("--all", options.all, "Print every finding, the lessons and the changes that did not help");
  command
      .option("--apply", "N",
              store_count([&options](std::uint64_t number) { options.apply = number; }, 1, kRemediesMax),
              "Write the scenario with remedy N, and print the difference")
      .excludes("--causes-only", "the latter seeks no remedies")
      .completes([](const Words&) { return Words{"1", "2", "3"}; });
  command.option("-o,--output,--out", "FILE", options.output, "File for the scenario that --apply writes")
      .writes(Writes::new_file);
  command.flag("--limits", options.limits,
               "Print a map of the load against the fault's length, for the design and each remedy");
  command.option("--svg", "FILE", options.svg, "Write the map of --limits as a picture").writes(Writes::picture);
  command.flag("--json", options.json, "Print the explanation as JSON");
  command.flag("-q,--quiet", options.quiet, "Print only the remedies and the summary")
      .excludes("--all")
      .excludes("--limits")
      .excludes("--causes-only", "the latter seeks no remedies");
  add_color(command, options.color);
  add_programs(command);
  command.check = [&options](const Command&) -> std::string {
    if (!options.svg.empty() && !options.limits) return "--svg needs --limits, which makes the map";
    if (!options.apply && !options.output.empty()) return "-o needs --apply N, the number of the remedy to write";
    if (options.apply && options.output.empty()) return "--apply needs -o FILE, the file for the repaired scenario";
    return check_as(options.scenario, options.as);
  };
  return command;
}

}  // namespace orrery::cli
