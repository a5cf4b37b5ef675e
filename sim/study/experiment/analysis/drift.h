// Detects measures that have not reached a steady state. Each run measures both halves of a measure's period. Runs are
// independent, so a t interval of their differences is valid however strongly the samples within a run are correlated.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "run/result.h"
#include "study/experiment/analysis/statistics.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

struct Summary;

// Of one level.
struct Steadiness {
  struct Drift {
    std::size_t measure = 0;
    double change = 0;  // second half minus first half, in the measure's base unit
    Interval interval = {};
  };
  Duration warm_up = {};
  std::vector<Drift> drifts = {};
};

// The level's sentence, followed by the figures that add_drift() reads.
Sentence with_halves(const Experiment& experiment, std::size_t level, std::uint64_t seed);
// Adds the run's warm-up and the change of each measure to its diagnoses.
void add_drift(Trial& trial, const Experiment& experiment, const RunResult& result);

// `summary` must have its figures.
Steadiness steadiness_of(const Experiment& experiment, const Summary& summary, std::size_t level,
                         std::span<const Diagnosis> diagnoses);
// Appends sentences about the warm-up and the drifting measures, if there are any.
std::string with_steadiness(std::string text, const Experiment& experiment, std::span<const Steadiness> levels);

}  // namespace orrery::experiment
