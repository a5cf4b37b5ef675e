// The declaration of `orrery rerun`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"
#include "apps/cli/run/command_run.h"

namespace orrery::cli {

struct RerunOptions {
  std::string results;  // the folder of an experiment's results
  std::string level;
  RunOptions run;  // the seed, and how it is told
};

// Repeats one run of a batch from what was stored with it.
[[gnu::weak]] ExitCode rerun(const RerunOptions& options);

inline Command declare_rerun(RerunOptions& options) {
  Command command{
      .name = "rerun", .group = kRunning, .about = "Reproduce one run of a batch", .progress = {.is_shown = true}};
  command.argument("results", options.results, "The folder of the results, such as results/leader-crash")
      .required()
      .reads({FileKind::results});
  add_one_seed(command, [&options](std::uint64_t seed) { options.run.seed = seed; }, "Seed of the run (default 1)");
  command.option("--level", "NAME", options.level,
                 "Level of the run, as named in the results table; optional if there is only one");
  add_trace(command, options.run.trace, options.run.is_packed);
  command.flag("--json", options.run.json, "Print the result as JSON");
  command.flag("-q,--quiet", options.run.quiet,
               "Print only the verdict, the fingerprint and the checks that did not hold");
  add_color(command, options.run.color);
  add_programs(command);
  return command;
}

}  // namespace orrery::cli
