#include "study/experiment/batch.h"

#include <algorithm>
#include <cmath>
#include <csignal>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/output/interrupt.h"
#include "run/launch.h"
#include "study/experiment/analysis/statistics.h"
#include "study/experiment/program_inputs.h"

namespace orrery::experiment {

namespace {

std::vector<std::vector<bool>> finished_runs(const Experiment& experiment, const Store& store, const Seeds& seeds) {
  std::vector<std::vector<bool>> finished;
  finished.reserve(experiment.levels.size());
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    finished.push_back(store.finished(level, seeds));
  return finished;
}

// Whether the system ended the run for reasons that need not be the run's own: for want of memory that others took, or
// together with the whole batch.
bool is_worth_another_try(const Trial& trial, const tl::expected<RunResult, RunError>& result) {
  return !result && trial.outcome == Trial::Outcome::stopped && result.error().signal != SIGXCPU;
}

// Tables are read once, when the level loads; every run reads the platform file, its profiles and programs again.
std::string changed_input_error(const Level& level, bool is_platform_only) {
  for (const InputFile& input : level.inputs) {
    const bool is_of_platform = !input.platform.empty() || input.path == level.scenario.platform.file;
    if ((is_of_platform || !is_platform_only) && input.has_changed())
      return fmt::format("{} changed during the batch", input.path.string());
  }
  return changed_program_error(level.inputs);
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

  // Whether all tasks were done. `runs` counts them and those that are stored already.
  bool run(const std::vector<PendingRun>& tasks, std::size_t runs) {
    progress_.total = progress_.done + tasks.size();
    progress_.kept = runs - progress_.total;
    if (!execution_.tell(progress_, nullptr)) return false;
    std::vector<PendingRun> again;
    carry_out(tasks, execution_.jobs, &again);
    // One at a time: what is ended now has itself to blame.
    if (progress_.done + again.size() == progress_.total) carry_out(again, 1, nullptr);
    return progress_.done == progress_.total;
  }

  // Empty if the batch has not failed.
  std::string error() const {
    if (error_.empty() && !output::is_interrupted()) return {};
    // The progress covers only one wave of a search.
    const std::string saved = experiment_.is_tuned() ? "completed" : std::to_string(progress_.kept + progress_.done);
    return fmt::format("{}; {} runs are saved; repeat the command to resume", error_.empty() ? "interrupted" : error_,
                       saved);
  }

 private:
  // `again` takes the runs that are worth another try.
  void carry_out(const std::vector<PendingRun>& tasks, unsigned jobs, std::vector<PendingRun>* again) {
    const auto body_of = [&](std::size_t number) {
      return trial_body(experiment_, tasks[number].level, tasks[number].seed, execution_.limits);
    };
    const auto keep = [&](std::size_t number, const tl::expected<RunResult, RunError>& result) {
      const Trial trial = trial_of(experiment_, tasks[number].level, tasks[number].seed, result);
      error_ = changed_input_error(experiment_.levels[trial.level], true);
      if (!error_.empty()) return false;
      if (again != nullptr && is_worth_another_try(trial, result)) {
        again->push_back(tasks[number]);
        return true;
      }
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
    launch_all(tasks.size(), jobs, body_of, keep, Telling::at_once, output::is_interrupted,
               again != nullptr ? Processes::shared : Processes::one_each);
  }

  const Experiment& experiment_;
  Store& store_;
  const Execution& execution_;
  Progress progress_;
  std::string error_;
};

tl::unexpected<std::string> storage_failure(const SqliteError& error) {
  return tl::unexpected(fmt::format("{}; completed runs are saved; repeat the command to resume", error.what()));
}

}  // namespace

std::vector<PendingRun> missing_runs(const Experiment& experiment, const Store& store, const Seeds& seeds) {
  const std::vector<std::vector<bool>> finished = finished_runs(experiment, store, seeds);
  std::vector<PendingRun> missing;
  for (std::uint64_t i = 0; i < seeds.count(); ++i)
    for (std::uint32_t level = 0; level < finished.size(); ++level)
      if (!finished[level][i]) missing.push_back({level, seeds[i]});
  return missing;
}

std::size_t part_of(const Experiment& experiment, const PendingRun& run, std::size_t parts) {
  return (experiment.seeds.position_of(run.seed).value_or(0) * experiment.levels.size() + run.level) % parts;
}

tl::expected<std::optional<Seeds>, std::string> run_batch(const Experiment& experiment, Store& store,
                                                          const Execution& execution) try {
  for (const Level& level : experiment.levels)
    if (const std::string error = changed_input_error(level, false); !error.empty())
      return tl::unexpected(error + "; repeat the command");
  constexpr std::uint64_t kFirstLook = 32;  // seeds after which the precision is looked at, and then twice as many ...
  const Part part = execution.part;
  Batch batch(experiment, store, execution);
  Seeds seeds = experiment.seeds;
  if (experiment.precision) seeds = experiment.seeds.prefix(kFirstLook);
  for (;;) {
    if (execution.gather)
      if (auto gathered = execution.gather(seeds); !gathered) return tl::unexpected(gathered.error());
    std::vector<PendingRun> tasks = missing_runs(experiment, store, seeds);
    std::erase_if(tasks, [&](const PendingRun& run) { return part_of(experiment, run, part.count) != part.number; });
    const std::size_t runs = experiment.levels.size() * seeds.count();
    if (!batch.run(tasks, (runs + part.count - 1 - part.number) / part.count)) {
      if (batch.error().empty()) return std::nullopt;
      return tl::unexpected(batch.error());
    }
    if (seeds.count() == experiment.seeds.count() || is_precise(experiment, store, seeds)) break;
    seeds = experiment.seeds.prefix(2 * seeds.count());
  }
  if (execution.finish) execution.finish(seeds);
  store.conclude();
  return seeds;
} catch (const SqliteError& error) {
  return storage_failure(error);
}

tl::expected<void, std::string> run_listed(const Experiment& experiment, Store& store, const Execution& execution,
                                           const std::vector<PendingRun>& runs) try {
  const std::vector<std::vector<bool>> finished = finished_runs(experiment, store, experiment.seeds);
  std::vector<PendingRun> tasks = runs;
  std::erase_if(tasks, [&](const PendingRun& run) {
    return finished[run.level][experiment.seeds.position_of(run.seed).value_or(0)];
  });
  Batch batch(experiment, store, execution);
  if (!batch.run(tasks, runs.size())) return tl::unexpected(batch.error());
  store.conclude();
  return {};
} catch (const SqliteError& error) {
  return storage_failure(error);
}

}  // namespace orrery::experiment
