// Runs the missing runs of a batch as a Slurm job array, on a file system that all machines see.
//
// Each submission has a numbered folder under RESULTS/orrery-slurm (slurm_job.h), which is removed once it is merged.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/storage/store.h"

namespace orrery::experiment {

struct SlurmArray {
  std::size_t tasks = 1;                         // at most
  std::filesystem::path folder;                  // of the results
  std::function<void(const std::string&)> tell;  // what is submitted, in one line
  unsigned cpus_per_task = 0;                    // 0: the default of the partition
};

// Brings in the runs of the seeds that the store lacks. The runs of a task that is lost, with its machine or to a time
// limit, are submitted again. Partition, account and limits are what Slurm's own variables say (SBATCH_PARTITION ...).
// Blocks until all runs are there, or submitting brings no more of them; the error is one line. SIGINT and SIGTERM
// cancel the job and make it fail; the caller then ends with raise_deferred_signal() (base/output/interrupt.h).
tl::expected<void, std::string> run_on_slurm(const SlurmArray& array, const Experiment& experiment, Store& store,
                                             const Seeds& seeds);

}  // namespace orrery::experiment
