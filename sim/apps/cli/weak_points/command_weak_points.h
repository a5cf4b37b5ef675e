// The declaration of `orrery weak-points`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct WeakPointsOptions {
  std::string scenario, as, variant;
  Words set;
  std::optional<std::uint64_t> seed;  // empty: the scenario's
  unsigned jobs = 0;                  // 0: one per processor
  std::string junit;                  // a file; empty: none
  bool check = false, all = false, quiet = false, json = false, progress = false;
  ColorChoice color = ColorChoice::automatic;

  bool is_gate() const { return check || !junit.empty(); }
};

// Unless it is a gate, it exits with 0 whatever it finds.
[[gnu::weak]] ExitCode weak_points_command(const WeakPointsOptions& options);

inline constexpr const char* kWeakPointsExamples = R"(Examples:
  orrery weak-points composed/online-boutique
  orrery weak-points my-design.yaml --all
  orrery weak-points my-design.yaml --check --junit weak-points.xml

The scenario needs no faults or expectations. Ctrl-C prints what was found.

Exit codes with --check: 0 every weak point is accepted, 1 one is not, 2 bad input, 3 Orrery crashed, 4 a fault could
not be judged, or the search was interrupted.)";

inline Command declare_weak_points(WeakPointsOptions& options) {
  Command command{.name = "weak-points",
                  .group = kRunning,
                  .about = "Try crashes, hangs and overload on every group",
                  .footer = kWeakPointsExamples,
                  .progress = {true, &options.progress,
                               "Write the report so far to standard error as JSON Lines, several times a second"}};
  add_scenario(command, options.scenario, options.as);
  add_one_seed(command, [&options](std::uint64_t seed) { options.seed = seed; }, kSeedHelp);
  add_set(command, options.set);
  add_variant(command, options.variant, "Variant to examine (default: the first)");
  add_jobs(command, options.jobs);
  command.flag("--check", options.check, "Fail for a weak point that the scenario's `accept` does not list");
  add_junit(command, options.junit, "Write the result of --check to this file as JUnit XML; implies --check");
  command.flag("--all", options.all, "Print the whole matrix, and each fault's operations, recovery and command");
  command.flag("--json", options.json, "Print the whole report as JSON");
  command.flag("-q,--quiet", options.quiet, "Print only the weak points and the summary").excludes("--all");
  add_color(command, options.color);
  add_programs(command);
  command.check = [&options](const Command&) { return check_as(options.scenario, options.as); };
  return command;
}

}  // namespace orrery::cli
