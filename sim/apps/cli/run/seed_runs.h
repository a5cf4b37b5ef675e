// One scenario at many seeds: a run of each in a process of its own, and what became of all of them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "apps/cli/run/run_plan.h"
#include "run/run.h"
#include "study/experiment/seeds.h"

namespace orrery::cli {

struct SeedRuns {
  experiment::Seeds seeds;
  unsigned jobs = 0;                // runs at a time; 0: as many as there are processors
  std::vector<Scenario> scenarios;  // one a variant; where there are none, one
  RunRequest request;               // but for the seed
  const Outline& outline;           // what the end tells of the medians of all runs
  bool json = false;                // a line for each run instead of the tables
  bool metrics = false;             // every expectation of every variant in a table of its own, however many there are
  bool quiet = false;               // only what did not hold everywhere, and the verdict
  // The command that runs one of them again.
  std::function<std::string(const Scenario& scenario, std::uint64_t seed)> replay;
  RunObserver* observer = nullptr;
};

// Summarises the warnings of a story.
inline constexpr std::string_view kIdleCommand = "an admin command was postponed or had no effect";

// The JSON line of an aborted run, and that of one seed's comparisons if there are any.
void print_error(const Scenario& scenario, std::uint64_t seed, const RunError& error);
void print_comparisons(const Scenario& scenario, std::uint64_t seed,
                       const std::vector<ExpectationFinding>& comparisons);

// Says that the results are partial. With JSON it goes to standard error.
void tell_interruption(std::uint64_t done, std::uint64_t total, bool is_json);

// Prints what came of the runs, how often each expectation held and at which seeds it did not, and how to see those
// again. As JSON it is JSON Lines: as soon as it is there the result of each run, by seed and variant, and after the
// variants of a seed what holds between them; of a run that broke off its error. The exit code is the worst of all
// runs; what is printed does not depend on the jobs. After a deferred signal, it prints the runs so far.
ExitCode run_seeds(const SeedRuns& runs, const Paint& paint);

}  // namespace orrery::cli
