#include "experiment/batch.h"

#include <algorithm>
#include <cmath>
#include <csignal>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "experiment/statistics.h"
#include "run/launch.h"

namespace orrery::experiment {

namespace {

struct Task {
  std::uint32_t level;
  std::uint64_t seed;
};

// Seed by seed, so that levels can be compared early: each run that the store lacks, with the part that it belongs to.
template <class Take>
void for_each_missing(const Experiment& experiment, const Store& store, const Seeds& seeds, std::size_t parts,
                      const Take& take) {
  std::vector<std::vector<bool>> finished;
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    finished.push_back(store.finished(level, seeds));
  for (std::uint64_t i = 0; i < seeds.count(); ++i)
    for (std::uint32_t level = 0; level < finished.size(); ++level)
      if (!finished[level][i]) take(Task{level, seeds[i]}, (i * finished.size() + level) % parts);
}

// Whether the system ended the run for reasons that need not be the run's own: for want of memory that others took, or
// together with the whole batch.
bool is_worth_another_try(const tl::expected<RunResult, RunError>& result) {
  return !result && result.error().kind == RunError::Kind::stopped && result.error().signal != SIGXCPU;
}

bool is_precise(const Experiment& experiment, const Store& store, const Seeds& seeds) {
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    std::vector<double> sample;
    for (const SeedFigure& one : store.figures(level, 0, seeds)) sample.push_back(one.figure);
    if (sample.empty()) return false;
    const Estimate mean = mean_of(sample);
    if (!mean.interval || mean.interval->high - mean.value > *experiment.precision * std::fabs(mean.value))
      return false;
  }
  return true;
}

class Batch {
 public:
  Batch(const Experiment& experiment, Store& store, const Execution& execution)
      : experiment_(experiment), store_(store), execution_(execution) {}

  // Whether all runs of the seeds are there.
  bool run(const Seeds& seeds) {
    const auto [part, count] = execution_.part;
    std::vector<Task> tasks;
    for_each_missing(experiment_, store_, seeds, count, [&, own = part](const Task& task, std::size_t its) {
      if (its == own) tasks.push_back(task);
    });
    progress_.total = progress_.done + tasks.size();
    const std::size_t runs = experiment_.levels.size() * seeds.count();
    progress_.kept = (runs + count - 1 - part) / count - progress_.total;
    if (!execution_.tell(progress_, nullptr)) return false;
    std::vector<Task> again;
    carry_out(tasks, execution_.jobs, &again);
    // One at a time: what is ended now has itself to blame.
    if (progress_.done + again.size() == progress_.total) carry_out(again, 1, nullptr);
    return progress_.done == progress_.total;
  }

  const Progress& progress() const { return progress_; }
  const std::string& error() const { return error_; }

 private:
  // `again` takes the runs that are worth another try.
  void carry_out(const std::vector<Task>& tasks, unsigned jobs, std::vector<Task>* again) {
    const auto body_of = [&](std::size_t number) {
      return trial_body(experiment_, tasks[number].level, tasks[number].seed, execution_.limits);
    };
    const auto keep = [&](std::size_t number, const tl::expected<RunResult, RunError>& result) {
      if (again != nullptr && is_worth_another_try(result)) {
        again->push_back(tasks[number]);
        return true;
      }
      const Trial trial = trial_of(experiment_, tasks[number].level, tasks[number].seed, result);
      try {
        store_.add(trial);
      } catch (const SqliteError& full) {
        error_ = full.what();
        return false;
      }
      ++progress_.done;
      if (!has_ended(trial.outcome)) ++progress_.broken;
      return execution_.tell(progress_, &trial);
    };
    launch_all(tasks.size(), jobs, body_of, keep, Telling::at_once);
  }

  const Experiment& experiment_;
  Store& store_;
  const Execution& execution_;
  Progress progress_;
  std::string error_;
};

}  // namespace

std::vector<std::uint64_t> missing_by_part(const Experiment& experiment, const Store& store, const Seeds& seeds,
                                           std::size_t parts) {
  std::vector<std::uint64_t> missing(parts);
  for_each_missing(experiment, store, seeds, parts, [&](const Task&, std::size_t part) { ++missing[part]; });
  return missing;
}

tl::expected<std::optional<Seeds>, std::string> run_batch(const Experiment& experiment, Store& store,
                                                          const Execution& execution) try {
  constexpr std::uint64_t kFirstLook = 32;  // seeds after which the precision is looked at, and then twice as many ...
  Batch batch(experiment, store, execution);
  Seeds seeds = experiment.seeds;
  if (experiment.precision) seeds = experiment.seeds.prefix(kFirstLook);
  for (;;) {
    if (execution.gather)
      if (auto gathered = execution.gather(seeds); !gathered) return tl::unexpected(gathered.error());
    if (!batch.run(seeds)) {
      if (batch.error().empty()) return std::nullopt;
      return tl::unexpected(fmt::format("{}; {} runs are saved; repeat the command to resume", batch.error(),
                                        batch.progress().kept + batch.progress().done));
    }
    if (seeds.count() == experiment.seeds.count() || is_precise(experiment, store, seeds)) break;
    seeds = experiment.seeds.prefix(2 * seeds.count());
  }
  store.conclude();
  return seeds;
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("{}; completed runs are saved; repeat the command to resume", error.what()));
}

}  // namespace orrery::experiment
