// Connects the optimiser to scenarios. Each of its requests becomes a small experiment, called a wave.
//
// The search keeps no state on disk. It resumes by starting again, and finds its earlier runs in the store.
#pragma once

#include <functional>
#include <string>

#include <tl/expected.hpp>

#include "study/experiment/planning/plan.h"
#include "study/experiment/storage/store.h"
#include "study/experiment/tuning/standings.h"

namespace orrery::experiment {

// Returns a store that holds all runs of the wave, or after an interruption those so far. The error is the text to
// show.
using WaveRunner = std::function<tl::expected<Store, std::string>(Experiment& wave)>;

// Searches, and returns the experiment that confirms the finalists. The error is the text to show.
// Every wave is added to `standings`.
tl::expected<Experiment, std::string> tune(Question question, const WaveRunner& run, Standings& standings);

}  // namespace orrery::experiment
