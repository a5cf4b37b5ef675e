// The declaration of `orrery shrink`.
#pragma once

#include "apps/cli/dispatch/candidates.h"
#include "apps/cli/dispatch/shared_options.h"
#include "apps/cli/fuzz/command_fuzz.h"

namespace orrery::cli {

struct ShrinkOptions : FailureOptions {
  std::string invariant;           // empty: the run's first failure
  bool uses_scenario_seed = true;  // instead of `seed`
};

[[gnu::weak]] ExitCode shrink_run(const ShrinkOptions& options);

inline constexpr const char* kShrinkExamples = R"(Examples:
  orrery run my-design.yaml --seeds 1..300            tells which seeds fail
  orrery shrink my-design.yaml --seed 17

Exit codes: 0 the run passes, 1 it fails, 2 bad input, 3 Orrery crashed, 4 it is undecided.)";

inline Command declare_shrink(ShrinkOptions& options) {
  Command command{.name = "shrink",
                  .group = kRunning,
                  .about = "Reduce a failing run to a small scenario file",
                  .footer = kShrinkExamples};
  add_failure_input(command, options);
  const auto take_seed = [&options](std::uint64_t seed) {
    options.seed = seed;
    options.uses_scenario_seed = false;
  };
  add_one_seed(command, take_seed, "Seed of the failing run (default: the scenario's, or 1)");
  command
      .option("--invariant", "NAME", options.invariant,
              "Keep the violation of this invariant (default: the run's first failure)")
      .completes(invariant_candidates);
  add_jobs(command, options.jobs);
  add_failure_output(command, options);
  command.check = [&options](const Command&) { return check_as(options.scenario, options.as); };
  return command;
}

}  // namespace orrery::cli
