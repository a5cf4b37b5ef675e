// Slurm's command-line tools.
#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::experiment {

struct ArrayRequest {
  std::string name;
  std::filesystem::path script;  // absolute; task N logs to N.log beside it
  std::size_t tasks = 1;         // numbered from 1
  unsigned cpus_per_task = 0;    // 0: the default of the partition
};
// The --jobs of a task, for its script. Slurm sets the first variable only if --cpus-per-task was given. The second
// counts the processors that the task got, which are all of a node that is allocated whole.
inline constexpr std::string_view kTaskJobs = R"("${SLURM_CPUS_PER_TASK:-${SLURM_CPUS_ON_NODE:-1}}")";

struct Submitted {
  std::string id;     // empty if Slurm refused the job
  std::string error;  // one line
  // Whether fewer tasks may be accepted.
  bool is_too_large() const;
};
// Blocks until the job has ended or is_interrupted(). `accepted` gets the job id as soon as it is known.
Submitted submit_array(const ArrayRequest& request, const std::function<void(const std::string&)>& accepted);

// The ids of the pending and running arrays with this name; none if squeue fails.
std::vector<std::string> queued_jobs(const std::string& name);
bool cancel_jobs(const std::vector<std::string>& ids);
// Until no job has this name, or `patience` is over; without one, until is_interrupted().
void wait_for_queue(const std::string& name, std::optional<std::chrono::seconds> patience);
// Says what became of the jobs, and gives their tasks a moment to store their results.
void cancel_and_wait(const std::string& name, const std::vector<std::string>& ids,
                     const std::function<void(const std::string&)>& tell);
// From MaxArraySize and max_array_tasks; Slurm's default if scontrol does not tell.
std::size_t max_array_tasks();

}  // namespace orrery::experiment
