#include "study/experiment/slurm/slurm.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/output/interrupt.h"
#include "study/experiment/slurm/slurm_commands.h"
#include "study/experiment/slurm/slurm_job.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

std::string count_text(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

class SlurmLauncher {
 public:
  SlurmLauncher(const SlurmArray& array, const Experiment& experiment, Store& store)
      : array_(array),
        experiment_(experiment),
        store_(store),
        work_(fs::weakly_canonical(fs::absolute(array.folder)) / "orrery-slurm"),
        job_name_("orrery-" + output::digest_of(work_.string()).substr(0, 12)),
        tasks_(array.tasks) {}

  tl::expected<void, std::string> run(const Seeds& seeds) {
    constexpr int kTries = 3;  // submissions in a row that bring nothing
    resume();
    std::size_t before = 0;
    for (int tries = 0;;) {
      const std::vector<PendingRun> missing = missing_runs(experiment_, store_, seeds);
      if (output::is_interrupted()) {
        remove_merged();
        return tl::unexpected(fmt::format("interrupted with {} missing; repeat the command to resume",
                                          count_text(missing.size(), "run")));
      }
      if (missing.empty()) break;
      tries = missing.size() == before ? tries + 1 : 0;
      if (tries == kTries) return tl::unexpected(failure_text(missing.size()));
      if (auto submitted = submit(missing, before > 0); !submitted) return submitted;
      before = missing.size();
    }
    remove_merged();
    return {};
  }

 private:
  // A batch that was killed leaves its job behind: wait for it, and take what it has done.
  void resume() {
    const std::vector<SlurmJob> earlier = SlurmJob::find_all(work_);
    if (earlier.empty()) return;
    if (const auto queued = queued_jobs(job_name_); !queued.empty()) {
      array_.tell(
          fmt::format("waiting for Slurm job {} of an earlier batch; Ctrl-C cancels it", fmt::join(queued, ", ")));
      wait_for_queue(job_name_, std::nullopt);
      if (output::is_interrupted()) cancel_and_wait(job_name_, queued, array_.tell);
    }
    std::uint64_t taken = 0;
    for (const SlurmJob& job : earlier) taken += merge(job, false);
    if (taken > 0) array_.tell(fmt::format("took {} from an earlier Slurm job", count_text(taken, "run")));
  }

  tl::expected<void, std::string> submit(const std::vector<PendingRun>& runs, bool is_repeated) {
    if (!std::exchange(knows_limit_, true)) {
      const std::size_t limit = max_array_tasks();
      if (std::min(tasks_, runs.size()) > limit)
        array_.tell(fmt::format("note: Slurm's MaxArraySize allows {} in an array", count_text(limit, "task")));
      tasks_ = std::min(tasks_, limit);
    }
    if (output::is_interrupted()) return {};
    const auto job = SlurmJob::create(work_, experiment_, runs);
    if (!job) return tl::unexpected(job.error());
    for (;;) {
      const std::size_t tasks = std::min(tasks_, runs.size());
      if (auto written = job->write_script(tasks); !written) return written;
      const Submitted submitted =
          submit_array({job_name_, job->script(), tasks, array_.cpus_per_task}, [&](const std::string& id) {
            array_.tell(fmt::format("{} in {} submitted {} as job {}", count_text(runs.size(), "run"),
                                    count_text(tasks, "task"), is_repeated ? "again" : "to Slurm", id));
          });
      if (!submitted.id.empty()) {
        // sbatch also returns when it loses contact with the controller.
        if (!output::is_interrupted() && !queued_jobs(job_name_).empty()) wait_for_queue(job_name_, std::nullopt);
        if (output::is_interrupted()) cancel_and_wait(job_name_, {submitted.id}, array_.tell);
        merge(*job, !output::is_interrupted());
        latest_ = *job;
        return {};
      }
      if (!submitted.is_too_large() || tasks == 1 || output::is_interrupted()) {
        job->remove();
        return tl::unexpected(fmt::format("could not submit the job to Slurm: {}", submitted.error));
      }
      tasks_ = tasks / 2;
      array_.tell(fmt::format("note: Slurm refuses {}; trying {}", count_text(tasks, "task"), tasks_));
    }
  }

  // The number of runs taken. A job with runs of another experiment stays, for the batch that they belong to.
  std::uint64_t merge(const SlurmJob& job, bool takes_aborted) {
    std::uint64_t taken = 0, unused = 0;
    for (const fs::path& part : job.parts()) {
      try {
        const Merged merged = store_.merge(part, experiment_, takes_aborted);
        taken += merged.taken;
        unused += merged.unusable;
      } catch (const SqliteError& error) {
        if (error.is_disk_full()) throw;
        array_.tell(fmt::format("note: {}; its runs are repeated", error.what()));
      }
    }
    if (unused == 0)
      merged_.push_back(job);
    else
      array_.tell(fmt::format("note: {} holds {} of another batch, which stay there", job.folder().string(),
                              count_text(unused, "run")));
    return taken;
  }

  void remove_merged() const {
    for (const SlurmJob& job : merged_) job.remove();
  }

  std::string failure_text(std::size_t missing) const {
    const std::string said = latest_ ? latest_->last_log_line() : std::string();
    const std::string hint =
        said.empty()
            ? fmt::format("the tasks logged nothing; check that all nodes see {} and the program", work_.string())
            : said;
    return fmt::format("{} still missing after repeated submissions ({}); repeat the command to resume",
                       count_text(missing, "run") + (missing == 1 ? " is" : " are"), hint);
  }

  const SlurmArray& array_;
  const Experiment& experiment_;
  Store& store_;
  const fs::path work_;
  const std::string job_name_;
  std::size_t tasks_;
  bool knows_limit_ = false;
  std::vector<SlurmJob> merged_;
  std::optional<SlurmJob> latest_;
};

}  // namespace

tl::expected<void, std::string> run_on_slurm(const SlurmArray& array, const Experiment& experiment, Store& store,
                                             const Seeds& seeds) {
  return SlurmLauncher(array, experiment, store).run(seeds);
}

}  // namespace orrery::experiment
