// Which levels meet an experiment's target, where the limit lies, and what qualifies the figures under overload.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "experiment/analysis/summary.h"

namespace orrery::experiment {

// The means decide. A result is sure if their 95% intervals agree with it.
enum class Attainment : std::uint8_t { surely_missed, missed, met, surely_met };
Attainment attainment_of(const Experiment& experiment, const Summary& summary, std::size_t level);

// The answer to the target, in sentences; empty without one.
std::string target_text(const Experiment& experiment, const Summary& summary);
// Each level's result and bottleneck; empty without a target.
TextTable target_table(const Experiment& experiment, const Summary& summary);

// These are empty if there is nothing to say.
std::string caveats_text(const Experiment& experiment, const Summary& summary);
std::string left_out_text(const Experiment& experiment, const Summary& summary, std::size_t measure);

}  // namespace orrery::experiment
