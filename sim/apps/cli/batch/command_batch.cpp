#include "apps/cli/batch/command_batch.h"

#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/batch/batch_interruption.h"
#include "apps/cli/batch/batch_merge.h"
#include "apps/cli/batch/batch_question.h"
#include "apps/cli/batch/batch_text.h"
#include "apps/cli/common/progress_line.h"
#include "apps/cli/gate/batch_gate.h"
#include "base/output/interrupt.h"
#include "run/launch.h"
#include "run/metrics.h"
#include "study/experiment/analysis/answer_tables.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/batch.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/program_inputs.h"
#include "study/experiment/report/report.h"
#include "study/experiment/report/report_files.h"
#include "study/experiment/search.h"
#include "study/experiment/slurm/slurm.h"
#include "study/experiment/slurm/slurm_job.h"
#include "study/experiment/storage/results_folder.h"
#include "study/experiment/tuning/tuner.h"
#include "study/experiment/tuning/tuning_tables.h"

namespace orrery::cli {

namespace {

using experiment::Experiment;
using experiment::Progress;
using experiment::Summary;
using experiment::Trial;

std::string progress_text(const Progress& progress, double seconds) {
  std::string text = fmt::format("{} of {} runs", progress.done, progress.total);
  if (progress.done > 0 && seconds > 0) {
    const double rate = static_cast<double>(progress.done) / seconds;
    text += fmt::format(", {:.{}f} per second, {}", rate, rate < 10 ? 1 : 0,
                        time_left_text(progress.total - progress.done, rate));
  }
  if (progress.broken > 0) text += fmt::format(", {} aborted", progress.broken);
  return text;
}

using Json = nlohmann::ordered_json;

Json head_json(const Experiment& experiment) {
  Json head{{"levels", Json::array()}, {"measures", Json::array()}};
  head["scalar_measures"] = experiment.scalar_measures();
  head["runs"] = experiment.levels.size() * experiment.seeds.count();
  for (const experiment::Level& level : experiment.levels) head["levels"].push_back(level.name);
  for (const experiment::Measure& measure : experiment.measures)
    head["measures"].push_back({{"name", measure.name},
                                {"unit", base_unit_text(measure.unit)},
                                {"measure", measure.text},
                                {"label", measure.label()}});
  if (std::ranges::any_of(experiment.levels, [](const auto& level) { return level.scenario.warm_up > Duration(); }))
    for (const experiment::Level& level : experiment.levels)
      head["warm_up_ns"].push_back(level.scenario.warm_up.nanoseconds());
  if (!experiment.is_tuned()) return head;
  // The search has yet to choose the levels.
  head["levels"].clear();
  head.erase("warm_up_ns");
  head["runs"] = experiment.tuning.budget;
  for (const auto& objective : experiment.tuning.objectives) head["objectives"].push_back(objective_json(objective));
  return head;
}

// JSON knows no infinity: what never came says so.
Json trial_json(const Experiment& experiment, const Trial& trial) {
  Json figures = Json::array();
  for (const std::optional<double>& figure : trial.figures)
    figures.push_back(!figure ? Json(nullptr) : std::isinf(*figure) ? Json(kNever) : Json(*figure));
  Json json{{"level", experiment.levels[trial.level].name}, {"seed", trial.seed}, {"figures", std::move(figures)}};
  json["outcome"] = experiment::outcome_text(trial.outcome);
  if (!trial.why.empty()) json["why"] = trial.why;
  if (experiment.is_tuned()) json["phase"] = experiment.tuning.has_searched() ? "confirmation" : "search";
  return json;
}

// Scripts read each line after the first as a run, so the last run's line carries the answer tables.
class RunLines {
 public:
  explicit RunLines(const Experiment& experiment) : experiment_(experiment) {}

  void add(const Trial& trial) {
    flush();
    held_ = trial_json(experiment_, trial);
    const bool may_be_last = ++count_ >= experiment_.levels.size() * experiment_.seeds.count() || experiment_.precision;
    const bool has_tables = experiment_.is_tuned() || experiment::factorial::is_factorial(experiment_);
    if (experiment_.target.empty() && !(may_be_last && has_tables)) flush();
  }
  void add_answer(const Json& tables) {
    if (!held_.is_null()) held_["answer"] = tables;
  }
  void flush() {
    if (!held_.is_null()) print_line(std::exchange(held_, nullptr));
  }

 private:
  const Experiment& experiment_;
  Json held_;
  std::uint64_t count_ = 0;
};

// What earlier batches have finished is told like the rest.
void print_kept(const Experiment& experiment, const experiment::Store& store, RunLines& lines) {
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const std::vector<bool> finished = store.finished(level, experiment.seeds);
    std::vector<std::map<std::uint64_t, double>> figures;
    for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure) {
      auto& of_measure = figures.emplace_back();
      for (const experiment::SeedFigure& one : store.figures(level, measure, experiment.seeds))
        of_measure.emplace(one.seed, one.figure);
    }
    for (const experiment::KeptRun& run : store.runs(level, experiment.seeds)) {
      if (!finished[experiment.seeds.position_of(run.seed).value_or(0)])
        continue;  // it is run again, as it was aborted or lacks a measure
      Trial trial{level, run.seed, run.outcome, run.why, run.fingerprint, 0, {}};
      for (const auto& of_measure : figures) {
        if (!experiment::has_ended(run.outcome)) break;
        const auto figure = of_measure.find(run.seed);
        trial.figures.push_back(figure == of_measure.end() ? std::nullopt : std::optional(figure->second));
      }
      lines.add(trial);
    }
  }
}

experiment::Execution local_execution(const BatchOptions& options) {
  experiment::Execution execution;
  execution.jobs = options.jobs == 0 ? available_processors() : options.jobs;
  // What takes more would take the machine with it.
  execution.limits.memory = ::sysconf(_SC_PHYS_PAGES) / 4 * 3 * ::sysconf(_SC_PAGESIZE);
  execution.part = experiment::read_part(options.part).value_or(experiment::Part{});
  execution.tell = [](const Progress&, const Trial*) { return true; };
  return execution;
}

// The arguments must outlive the result.
experiment::Execution launched_execution(const BatchOptions& options, const std::filesystem::path& folder,
                                         const Experiment& experiment, experiment::Store& store) {
  experiment::Execution execution = local_execution(options);
  if (!options.launcher.empty())
    execution.gather = [&](const experiment::Seeds& seeds) {
      constexpr unsigned kTasks = 16;
      return experiment::run_on_slurm({options.jobs == 0 ? kTasks : options.jobs, folder,
                                       [](const std::string& text) { complain(text, "batch"); }, options.cpus_per_task},
                                      experiment, store, seeds);
    };
  return execution;
}

// Runs what the store lacks and, unless this is a part, reports. The exit code does not depend on the output format.
ExitCode run_and_report(const BatchOptions& options, const std::filesystem::path& folder, Experiment& experiment,
                        experiment::Store& store, const Paint& paint) {
  RunLines runs(experiment);
  if (options.json) print_kept(experiment, store, runs);
  ProgressLine line;
  experiment::Execution execution = launched_execution(options, folder, experiment, store);
  execution.tell = [&](const Progress& progress, const Trial* last) {
    if (options.json && last != nullptr) runs.add(*last);
    if (!options.json && progress.total > 0)
      line.tell([&](double seconds) { return progress_text(progress, seconds); });
    return true;
  };
  ExitCode code = ExitCode::held;
  std::string text =
      fmt::format("Part {} is in {}. To combine the parts, run the same command with --merge instead of --part\n",
                  options.part, folder.string());
  tl::expected<void, std::string> written;
  if (options.part.empty())
    execution.finish = [&](const experiment::Seeds& seeds) {
      experiment.seeds = seeds;
      const Summary summary = experiment::summarise(experiment, store);
      written = experiment::write_report(folder, experiment, summary, store, "orrery " + arguments_text(options));
      const Json answers = experiment::answer_tables(experiment, summary);
      if (written) store.mark_reported(experiment, answers);
      runs.add_answer(answers);
      text = batch_text(experiment, summary, folder, options.quiet, paint);
      if (!written) return;
      const GateResult gate = conclude_gate(options, experiment, summary, store);
      code = gate.code;
      text += gate.text;
    };
  const auto ended = experiment::run_batch(experiment, store, execution);
  runs.flush();
  line.clear();
  if (!ended && output::is_interrupted() && options.part.empty()) report_interrupted_batch(options, experiment, store);
  if (!ended) return refuse("batch", ended.error());
  if (!written) return refuse("batch", written.error() + "; the runs are saved");
  if (!options.json) print(text);
  return code;
}

std::filesystem::path folder_of(const BatchOptions& options, const Experiment& experiment) {
  return options.out.empty() ? experiment::default_folder(experiment, experiment::subject_of(options.experiment))
                             : std::filesystem::path(options.out);
}

tl::expected<experiment::Store, std::string> open_store(const BatchOptions& options, const Experiment& experiment) {
  const std::filesystem::path folder = folder_of(options, experiment);
  if (const auto checked = check_gate(options, experiment, folder); !checked) return tl::unexpected(checked.error());
  if (options.part.empty())
    if (const auto checked = experiment::check_report_folder(folder); !checked) return tl::unexpected(checked.error());
  return experiment::Store::open(folder, experiment,
                                 {experiment::subject_of(options.experiment), "orrery " + arguments_text(options),
                                  local_execution(options).part.count});
}

using Round = std::pair<Experiment, Summary>;

// One round of a search, which then becomes `last`. Its runs stay in the store.
tl::expected<Summary, std::string> run_round(const BatchOptions& options, Experiment& experiment,
                                             std::optional<Round>& last) try {
  if (const auto bound = experiment::add_program_inputs(experiment); !bound) return tl::unexpected(bound.error());
  auto store = open_store(options, experiment);
  ProgressLine line;
  Summary summary;
  experiment::Execution execution = local_execution(options);
  execution.tell = [&](const Progress& progress, const Trial*) {
    if (!options.json && progress.total > 0)
      line.tell([&](double seconds) {
        return fmt::format("searching, {} levels so far: {}", experiment.levels.size(),
                           progress_text(progress, seconds));
      });
    return true;
  };
  execution.finish = [&](const experiment::Seeds& seeds) {
    experiment.seeds = seeds;
    summary = experiment::summarise(experiment, *store);
  };
  const auto ended = store ? experiment::run_batch(experiment, *store, execution) : tl::unexpected(store.error());
  line.clear();
  if (ended) return last.emplace(experiment, std::move(summary)).second;
  if (output::is_interrupted() && last)
    report_interrupted_search(options, last->first, last->second);
  else if (output::is_interrupted() && store)
    report_interrupted_batch(options, experiment, *store);
  return tl::unexpected(fmt::format("orrery batch: {}\n", ended.error()));
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("orrery batch: {}\n", error.what()));
}

tl::expected<experiment::Question, std::string> search(const BatchOptions& options, experiment::Question question) {
  if (question.find.empty() || !question.objectives.empty()) return question;
  if (!options.part.empty() || !options.merge.empty() || !options.launcher.empty())
    return tl::unexpected(
        std::string("orrery batch: a search runs on this machine: remove --part, --merge and --launcher\n"));
  const output::DeferredSignals signals;
  std::optional<Round> last;
  return experiment::search_levels(std::move(question),
                                   [&](Experiment& round) { return run_round(options, round, last); });
}

void print_heading(const BatchOptions& options, const Experiment& experiment, const experiment::Store& store) {
  if (options.json)
    print_line(head_json(experiment));
  else if (!options.quiet)
    print(batch_heading(experiment, Paint(wants_color(options.color))) + "\n");
  std::fflush(stdout);
  for (const std::string& note : experiment.notes) complain("note: " + note, "batch");
  for (const std::string& note : store.notes()) complain("note: " + note, "batch");
}

// `done` is the number of runs in earlier waves. The error is one line.
tl::expected<experiment::Store, std::string> run_wave(const BatchOptions& options, const Experiment& wave,
                                                      std::size_t done, ProgressLine& line) {
  auto store = open_store(options, wave);
  if (!store) return store;
  if (done == 0) print_heading(options, wave, *store);
  const std::filesystem::path folder = folder_of(options, wave);
  experiment::Execution execution = launched_execution(options, folder, wave, *store);
  RunLines runs(wave);
  if (options.json) print_kept(wave, *store, runs);
  execution.tell = [&](const Progress& progress, const Trial* last) {
    if (options.json && last != nullptr) runs.add(*last);
    if (!options.json && options.launcher.empty())
      line.tell([&](double) {
        return fmt::format("searching: {} of {} runs", done + progress.kept + progress.done, wave.tuning.budget);
      });
    return true;
  };
  // A finished wave must not collect the Slurm job that a later wave has left behind.
  if (!experiment::missing_runs(wave, *store, wave.seeds).empty())
    if (const auto ended = experiment::run_batch(wave, *store, execution); !ended && !output::is_interrupted())
      return tl::unexpected(ended.error());
  runs.flush();
  return store;
}

// With an objective, this runs the search and returns the confirmation of its finalists.
tl::expected<Experiment, std::string> plan_or_tune(const BatchOptions& options,
                                                   const experiment::Question& question) try {
  if (question.objectives.empty()) return experiment::plan(question);
  const output::DeferredSignals signals;
  ProgressLine line;
  std::size_t done = 0;
  const auto run = [&](Experiment& wave) {
    return experiment::add_program_inputs(wave).and_then([&] {
      return run_wave(options, wave, std::exchange(done, done + wave.levels.size() * wave.seeds.count()), line)
          .map_error([](const std::string& error) { return fmt::format("orrery batch: {}\n", error); });
    });
  };
  experiment::Standings standings;
  auto confirmation = experiment::tune(question, run, standings);
  line.clear();
  if (!confirmation && output::is_interrupted() && standings.has_begun()) report_interrupted_tuning(options, standings);
  return confirmation;
} catch (const SqliteError& error) {
  return tl::unexpected(fmt::format("orrery batch: {}\n", error.what()));
}

ExitCode run_experiment(const BatchOptions& options, Experiment& experiment) try {
  // What is precise enough takes all parts to tell.
  if (!options.part.empty()) experiment.precision.reset();
  const std::filesystem::path folder = folder_of(options, experiment);
  auto store = open_store(options, experiment);
  if (!store) return refuse("batch", store.error());
  const Paint paint(wants_color(options.color));
  if (!experiment.is_tuned()) print_heading(options, experiment, *store);
  merge_parts(options, experiment, *store);
  return run_and_report(options, folder, experiment, *store, paint);
} catch (const SqliteError& error) {
  return refuse("batch", error.what());
}

ExitCode run_array_task(const BatchOptions& options) {
  if (options.out.empty() || options.part.empty())
    return refuse("batch", "this file belongs to a Slurm job; to resume it, repeat the command that submitted it");
  const auto done = experiment::run_slurm_task(options.experiment, options.out, local_execution(options));
  return done ? ExitCode::held : refuse("batch", done.error());
}

}  // namespace

void withdraw_batch_report(const Command& command, const Words& surplus) {
  if (command.has("--part")) return;
  std::filesystem::path folder = command.first_given("--out");
  // The value of an unknown option can take the scenario's place.
  Words subjects = surplus;
  subjects.insert(subjects.begin(), command.first_given("what"));
  for (const std::string& subject : subjects)
    if (folder.empty() && !subject.empty()) folder = experiment::reported_folder(subject);
  if (folder.empty()) return;
  const auto withdrawn = experiment::withdraw_report_page(folder).and_then([&](bool had_report) {
    return had_report ? experiment::withdraw_report_data(folder) : tl::expected<void, std::string>();
  });
  if (!withdrawn) complain(withdrawn.error(), "batch");
}

ExitCode batch(const BatchOptions& given) {
  if (experiment::is_slurm_job(given.experiment)) return run_array_task(given);
  BatchOptions options = given;
  // The report tells whose the default folder is, so the folder is chosen before the report goes.
  if (options.out.empty()) options.out = experiment::reported_folder(options.experiment).string();
  const auto had_report =
      options.out.empty() || !options.part.empty() ? false : experiment::withdraw_report_page(options.out);
  if (!had_report) return refuse("batch", had_report.error());
  auto question = question_of(options);
  if (question) question = search(options, *question);
  auto experiment = question ? plan_or_tune(options, *question) : tl::unexpected(question.error());
  const auto bound = experiment ? experiment::add_program_inputs(*experiment) : tl::unexpected(experiment.error());
  // Only now is it known whether a table of the earlier report is an input, which must stay.
  if (*had_report)
    if (const auto withdrawn = experiment::withdraw_report_data(options.out); !withdrawn)
      complain(withdrawn.error(), "batch");
  if (!bound) {
    complain_text(bound.error());
    std::fflush(stdout);
    output::raise_deferred_signal();
    return ExitCode::bad_input;
  }
  complain_text(level_warnings(*experiment));
  const output::DeferredSignals signals;
  const ExitCode code = run_experiment(options, *experiment);
  std::fflush(stdout);
  output::raise_deferred_signal();
  return code;
}

}  // namespace orrery::cli
