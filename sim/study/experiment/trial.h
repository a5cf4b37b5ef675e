// One run of an experiment, in a process of its own.
#pragma once

#include <cstdint>
#include <vector>

#include "run/launch.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// What a run may take before it is ended; 0: as much as there is.
struct Limits {
  std::int64_t processor_seconds = 600;
  std::int64_t memory = 0;  // bytes
};
// To this process.
void apply_limits(const Limits& limits);

// The run of a level at a seed, for launch() and launch_all(). The experiment must outlive it.
RunBody trial_body(const Experiment& experiment, std::size_t level, std::uint64_t seed, const Limits& limits);
// What became of it.
Trial trial_of(const Experiment& experiment, std::size_t level, std::uint64_t seed,
               const tl::expected<RunResult, RunError>& result);

}  // namespace orrery::experiment
