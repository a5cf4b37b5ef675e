// The folder of one submission to Slurm. Its tasks read nothing outside it:
//
//   runs.orrery-job   the program's version and the runs to do, one "level seed" a line
//   results.sqlite    the experiment with its scenarios and input files, without runs
//   task.sh           the script
//   N.log, N/         the log and the results of task N
#pragma once

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/batch.h"

namespace orrery::experiment {

// Errors are one line.
class SlurmJob {
 public:
  // In the first numbered folder under `work` that does not exist.
  static tl::expected<SlurmJob, std::string> create(const std::filesystem::path& work, const Experiment& experiment,
                                                    const std::vector<PendingRun>& runs);
  static std::vector<SlurmJob> find_all(const std::filesystem::path& work);

  tl::expected<void, std::string> write_script(std::size_t tasks) const;
  const std::filesystem::path& folder() const { return folder_; }
  std::filesystem::path script() const { return folder_ / "task.sh"; }
  // The folders of the tasks that have stored results.
  std::vector<std::filesystem::path> parts() const;
  // "PATH: its last line" of a log that is not empty; empty if there is none.
  std::string last_log_line() const;
  // Removes the files listed above, and the folders that this leaves empty.
  void remove() const;

 private:
  explicit SlurmJob(std::filesystem::path folder) : folder_(std::move(folder)) {}

  std::filesystem::path folder_;
};

// Whether the argument of `orrery batch` is the list of runs of a SlurmJob.
bool is_slurm_job(const std::string& argument);
// Does execution.part of the listed runs, and stores them in `out`.
tl::expected<void, std::string> run_slurm_task(const std::filesystem::path& list, const std::filesystem::path& out,
                                               const Execution& execution);

}  // namespace orrery::experiment
