// What a batch reports after Ctrl-C or SIGTERM. Each function prints the partial result and writes the JUnit report.
#pragma once

#include "apps/cli/batch/command_batch.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/tuning/standings.h"

namespace orrery::cli {

// The figures cover the seeds that every level has finished, so that levels stay comparable. The harms cover all runs.
void report_interrupted_batch(const BatchOptions& options, const experiment::Experiment& experiment,
                              const experiment::Store& store);
// Of --find. `round` is the last one that has finished.
void report_interrupted_search(const BatchOptions& options, const experiment::Experiment& round,
                               const experiment::Summary& summary);
void report_interrupted_tuning(const BatchOptions& options, const experiment::Standings& standings);

}  // namespace orrery::cli
