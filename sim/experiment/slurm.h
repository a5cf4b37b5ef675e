// Many machines: Slurm runs the parts of a batch as the tasks of a job array. Each writes into a folder of its own, on
// a file system that all machines see, until the parts are put together.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>

#include <tl/expected.hpp>

#include "experiment/experiment.h"
#include "experiment/store.h"

namespace orrery::experiment {

struct SlurmArray {
  std::size_t tasks = 1;
  std::filesystem::path folder;                  // of the results; those of the parts lie below it
  std::string arguments;                         // of the program, for a shell, without --part and --out
  std::function<void(const std::string&)> tell;  // what is submitted, in one line
};

// Brings in the runs of the seeds that the store lacks. A task that is lost, with its machine or to a time limit, is
// submitted again: it goes on where it was. Partition, account and limits are what Slurm's own variables say
// (SBATCH_PARTITION ...). Blocks until all runs are there, or submitting brings no more of them; the error is one line.
tl::expected<void, std::string> run_on_slurm(const SlurmArray& array, const Experiment& experiment, Store& store,
                                             const Seeds& seeds);

}  // namespace orrery::experiment
