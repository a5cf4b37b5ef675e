// Runs the parts of a search as a Slurm job array. The tasks read the scenario where the command found it.
#include <algorithm>
#include <chrono>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/installation.h"
#include "base/output/digest.h"
#include "base/output/interrupt.h"
#include "base/output/output_file.h"
#include "study/experiment/report/report.h"
#include "study/experiment/slurm/slurm_commands.h"
#include "study/fuzz/parts.h"

namespace orrery::fuzz {

namespace fs = std::filesystem;

namespace {

class SlurmParts {
 public:
  SlurmParts(const SlurmSearch& array, const PartFiles& files)
      : array_(array),
        files_(files),
        work_(fs::absolute(array.folder) / ("orrery-slurm-" + files.identity().substr(0, 12))),
        job_name_("orrery-" + output::digest_of(work_.string()).substr(0, 12)) {}

  tl::expected<std::vector<PartReport>, std::string> run() {
    constexpr int kTries = 3;  // submissions in a row that bring nothing
    await(experiment::queued_jobs(job_name_));
    // An interrupted search keeps its number of parts.
    std::vector<PartReport> parts = files_.read_all({work_.string()}).value_or(std::vector<PartReport>());
    std::size_t tasks = parts.empty() ? std::min(array_.tasks, experiment::max_array_tasks()) : parts.size();
    for (int tries = 0; !output::is_interrupted() && !is_complete(parts);) {
      if (tries == kTries) return tl::unexpected(failure_text());
      const experiment::Submitted submitted = submit(tasks);
      if (submitted.id.empty() && submitted.is_too_large() && tasks > 1 && parts.empty()) {
        array_.tell(fmt::format("note: Slurm refuses {} tasks; trying {}", tasks, tasks / 2));
        tasks /= 2;
        continue;
      }
      if (submitted.id.empty()) return tl::unexpected("could not submit the job to Slurm: " + submitted.error);
      await({submitted.id});
      const std::uint64_t before = runs_of(parts);
      parts.clear();
      for (std::size_t number = 0; number < tasks; ++number) {
        auto part = files_.read(work_, number, tasks);
        if (!part) return tl::unexpected(part.error());
        parts.push_back(*std::move(part));
      }
      tries = runs_of(parts) > before ? 0 : tries + 1;
    }
    if (is_complete(parts)) remove_files(tasks);
    return parts;
  }

 private:
  static bool is_complete(const std::vector<PartReport>& parts) {
    return !parts.empty() && std::ranges::all_of(parts, &PartReport::is_complete);
  }
  static std::uint64_t runs_of(const std::vector<PartReport>& parts) {
    std::uint64_t runs = 0;
    for (const PartReport& part : parts) runs += part.report.runs();
    return runs;
  }

  // A task whose part is complete ends at once.
  experiment::Submitted submit(std::size_t tasks) const {
    using experiment::shell_word;
    std::error_code ignored;
    const std::string script = fmt::format(
        "#!/bin/sh\nexec 2>>{0}/\"$SLURM_ARRAY_TASK_ID\".log\ncd {1} || exit\n"
        "exec {2} fuzz {3} --part \"$SLURM_ARRAY_TASK_ID/{4}\" --out {0} --jobs {5} --quiet\n",
        shell_word(work_), shell_word(fs::current_path(ignored)), shell_word(command_program()), array_.arguments,
        tasks, experiment::kTaskJobs);
    fs::create_directories(work_, ignored);
    if (const auto written = output::write_file(work_ / "task.sh", script); !written) return {{}, written.error()};
    return experiment::submit_array(
        {job_name_, work_ / "task.sh", tasks, array_.cpus_per_task}, [&](const std::string& id) {
          array_.tell(fmt::format("{} task{} submitted to Slurm as job {}", tasks, tasks == 1 ? "" : "s", id));
        });
  }

  void await(const std::vector<std::string>& jobs) const {
    if (jobs.empty()) return;
    if (!output::is_interrupted() && !experiment::queued_jobs(job_name_).empty())
      experiment::wait_for_queue(job_name_, std::nullopt);
    if (output::is_interrupted()) experiment::cancel_and_wait(job_name_, jobs, array_.tell);
  }

  std::string failure_text() const {
    std::string log = output::file_content(work_ / "1.log").value_or("");
    log.erase(log.find_last_not_of('\n') + 1);
    return fmt::format("parts are still missing after repeated submissions ({}); repeat the command to resume",
                       log.empty() ? fmt::format("check that all nodes see {} and the program", work_.string())
                                   : log.substr(log.rfind('\n') + 1));
  }

  void remove_files(std::size_t tasks) const {
    std::error_code ignored;
    for (std::size_t number = 0; number < tasks; ++number) {
      fs::remove(PartFiles::path(work_, number, tasks), ignored);
      fs::remove(work_ / fmt::format("{}.log", number + 1), ignored);
    }
    fs::remove(work_ / "task.sh", ignored);
    fs::remove(work_, ignored);
  }

  const SlurmSearch& array_;
  const PartFiles& files_;
  const fs::path work_;
  const std::string job_name_;
};

}  // namespace

tl::expected<std::vector<PartReport>, std::string> run_parts_on_slurm(const SlurmSearch& array,
                                                                      const PartFiles& files) {
  return SlurmParts(array, files).run();
}

}  // namespace orrery::fuzz
