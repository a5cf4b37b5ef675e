// Carries out an experiment: runs what its store does not hold yet, several at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"
#include "study/experiment/trial.h"

namespace orrery::experiment {

struct Progress {
  std::size_t kept = 0;    // runs that earlier batches had finished
  std::size_t done = 0;    // of this one
  std::size_t total = 0;   // to be done by this one
  std::size_t broken = 0;  // of this one: runs that did not come to their end
};

struct PendingRun {
  std::uint32_t level = 0;
  std::uint64_t seed = 0;
};

struct Execution {
  unsigned jobs = 1;
  Limits limits;
  // After each run, which is then `last`, and before the first; false: no more.
  std::function<bool(const Progress& progress, const Trial* last)> tell;
  Part part = {};
  // Brings runs of these seeds into the store that other machines carry out: what is missing afterwards is run here.
  // The error is one line.
  std::function<tl::expected<void, std::string>(const Seeds& seeds)> gather = {};
  // Called with the seeds that were needed once all runs are stored, before the store is concluded.
  std::function<void(const Seeds& seeds)> finish = {};
};

// The runs that the store lacks, seed by seed, so that levels can be compared early.
std::vector<PendingRun> missing_runs(const Experiment& experiment, const Store& store, const Seeds& seeds);
std::size_t part_of(const Experiment& experiment, const PendingRun& run, std::size_t parts);

// The seeds that were needed: all, or as many as give the precision that is asked for. Nothing where it was told to
// stop. The store is concluded then. The error is one line; whatever was finished is kept in any case.
tl::expected<std::optional<Seeds>, std::string> run_batch(const Experiment& experiment, Store& store,
                                                          const Execution& execution);

// Carries out those of the runs that the store lacks, and concludes it. The error is one line.
tl::expected<void, std::string> run_listed(const Experiment& experiment, Store& store, const Execution& execution,
                                           const std::vector<PendingRun>& runs);

}  // namespace orrery::experiment
