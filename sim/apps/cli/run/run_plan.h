// The steps of `orrery run`, for the options that orrery-tools adds: several scenarios, --measure and --junit.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

#include "apps/cli/run/command_run.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"

namespace orrery::cli {

struct RunPlan {
  RunOptions options;  // with the seed that is used
  ScenarioText text = {};
  std::vector<Scenario> scenarios = {};  // one for each variant, or one if there are none
  RunRequest request = {};
};

// Receives results by seed, and within a seed by variant.
class RunObserver {
 public:
  virtual ~RunObserver() = default;
  virtual void on_run(std::size_t variant, std::uint64_t seed, const tl::expected<RunResult, RunError>& result) = 0;
  virtual void on_comparisons(std::uint64_t seed, const std::vector<ExpectationFinding>& comparisons) = 0;
};

// Loads the scenario and prints its warnings. The error is the text to show, with its final newline.
tl::expected<RunPlan, std::string> plan_run(const RunOptions& options);
// Makes the runs and prints their results. After SIGINT or SIGTERM it prints those so far, and the caller must call
// output::raise_deferred_signal().
ExitCode run_plan(const RunPlan& plan, RunObserver* observer = nullptr);

// Whether its variants should run one at a time, unless the user asks for more.
bool may_need_much_memory(const RunPlan& plan);
// An empty `variant` repeats all variants.
std::string replay_command(const RunOptions& options, const std::string& variant, std::uint64_t seed);
// The document of --json, from a result for each variant.
nlohmann::ordered_json results_json(const RunPlan& plan, const Outline& outline, const std::vector<RunResult>& results,
                                    const std::vector<ExpectationFinding>& comparisons);

}  // namespace orrery::cli
