#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <map>
#include <thread>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/batch_text.h"
#include "cli/commands.h"
#include "cli/option_values.h"
#include "experiment/batch.h"
#include "experiment/experiment_file.h"
#include "experiment/plan.h"
#include "experiment/report.h"
#include "experiment/slurm.h"
#include "experiment/summary.h"
#include "run/metrics.h"
#include "scenario/loader.h"

namespace orrery::cli {

namespace {

using experiment::BrokenRun;
using experiment::Experiment;
using experiment::Progress;
using experiment::Summary;
using experiment::Trial;
using Clock = std::chrono::steady_clock;

// One line that is overwritten, on a terminal; otherwise a line every half minute, for a log that someone waits for.
class ProgressLine {
 public:
  ~ProgressLine() { clear(); }
  void tell(const Progress& progress) {
    const auto now = Clock::now();
    const auto pause = is_terminal_ ? std::chrono::milliseconds(100) : std::chrono::seconds(30);
    if (now - told_ < pause || progress.total == 0) return;
    told_ = now;
    const std::string text = text_of(progress, std::chrono::duration<double>(now - began_).count());
    clear();
    complain_text(is_terminal_ ? text : text + "\n");
    is_shown_ = is_terminal_;
  }
  void clear() {
    if (is_shown_) complain_text("\r\033[K");
    is_shown_ = false;
  }

 private:
  static std::string text_of(const Progress& progress, double seconds) {
    std::string text = fmt::format("{} of {} runs", progress.done, progress.total);
    if (progress.done > 0 && seconds > 0) {
      const double rate = static_cast<double>(progress.done) / seconds;
      const auto left = static_cast<std::int64_t>(static_cast<double>(progress.total - progress.done) / rate) + 1;
      text += fmt::format(", {:.{}f} per second, {} left", rate, rate < 10 ? 1 : 0,
                          left < 120 ? fmt::format("{} s", left) : fmt::format("{} min", (left + 59) / 60));
    }
    if (progress.broken > 0) text += fmt::format(", {} aborted", progress.broken);
    return text;
  }

  const bool is_terminal_ = ::isatty(STDERR_FILENO) == 1;
  const Clock::time_point began_ = Clock::now();
  Clock::time_point told_ = began_;
  bool is_shown_ = false;
};

ExitCode code_of(const Experiment& experiment, const Summary& summary) {
  ExitCode code = ExitCode::held;
  for (const BrokenRun& one : summary.broken)
    code = worse(code, one.run.outcome == Trial::Outcome::died ? ExitCode::bug : ExitCode::undecided);
  for (const experiment::Compared& one : experiment::compare(experiment, summary))
    if (!one.holds() && one.published->because.empty()) code = worse(code, ExitCode::failed);
  return code;
}

// Of an experiment file, and what the command line adds to it or says otherwise.
tl::expected<experiment::Question, std::string> question_of(const BatchOptions& options) {
  experiment::Question question;
  if (const std::string file = experiment::find_experiment(options.experiment); !file.empty()) {
    auto read = experiment::read_experiment(file);
    if (!read) return read;
    question = *std::move(read);
  } else {
    question.scenario = options.experiment;
    question.seeds = {1, 100};
  }
  if (!options.variant.empty()) question.variant = options.variant;
  if (!options.baseline.empty() || !options.vary.empty()) question.baseline = options.baseline;
  if (!options.every.empty()) question.every = options.every;
  if (!options.measures.empty()) question.measures = options.measures;
  if (!options.seeds.empty()) question.seeds = *experiment::read_seeds(options.seeds);
  // What was published is for the levels that the file has.
  if (!options.measures.empty() || !options.vary.empty()) question.published.clear();
  if (!options.vary.empty()) question.vary.clear();
  for (const std::string& one : options.set) {
    auto change = parse_override(one);
    if (!change) return tl::unexpected(change.error().str());
    question.set.push_back(*std::move(change));
  }
  for (const std::string& one : options.vary) {
    auto factor = experiment::read_factor(one);
    if (!factor) return tl::unexpected(fmt::format("orrery batch: --vary: {}\n", factor.error()));
    question.vary.push_back(*std::move(factor));
  }
  return question;
}

// What asks the same again, wherever it is run.
std::string arguments_text(const BatchOptions& options) {
  std::string text = "batch " + experiment::shell_word(options.experiment);
  const auto add = [&](const char* option, const std::string& value) {
    if (!value.empty()) text += fmt::format(" {} {}", option, experiment::shell_word(value));
  };
  add("--variant", options.variant);
  for (const std::string& one : options.set) add("--set", one);
  for (const std::string& one : options.vary) add("--vary", one);
  for (const std::string& one : options.measures) add("--measure", one);
  add("--every", options.every);
  add("--baseline", options.baseline);
  add("--seeds", options.seeds);
  return text;
}

// What other machines have finished. The error is one line; empty where there is none.
std::string merge(const BatchOptions& options, const Experiment& experiment, experiment::Store& store) try {
  for (const std::string& folder : options.merge) store.merge(folder, experiment);
  return {};
} catch (const SqliteError& error) {
  return error.what();
}

using Json = nlohmann::ordered_json;

Json head_json(const Experiment& experiment) {
  Json head{{"levels", Json::array()}, {"measures", Json::array()}};
  head["runs"] = experiment.levels.size() * experiment.seeds.count();
  for (const experiment::Level& level : experiment.levels) head["levels"].push_back(level.name);
  for (const experiment::Measure& measure : experiment.measures)
    head["measures"].push_back({{"name", measure.name}, {"unit", base_unit_text(measure.unit)}});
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
  return json;
}

// What earlier batches have finished is told like the rest.
void print_kept(const Experiment& experiment, const experiment::Store& store) {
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
        continue;  // it is run again, for a measure that it lacks
      Trial trial{level, run.seed, run.outcome, run.why, run.fingerprint, 0, {}};
      for (const auto& of_measure : figures) {
        if (!experiment::has_ended(run.outcome)) break;
        const auto figure = of_measure.find(run.seed);
        trial.figures.push_back(figure == of_measure.end() ? std::nullopt : std::optional(figure->second));
      }
      print_line(trial_json(experiment, trial));
    }
  }
}

// The seeds that were needed. The error is one line.
tl::expected<experiment::Seeds, std::string> run_all(const BatchOptions& options, const std::filesystem::path& folder,
                                                     const Experiment& experiment, experiment::Store& store) {
  ProgressLine line;
  experiment::Execution execution;
  execution.jobs = options.jobs == 0 ? std::max(1u, std::thread::hardware_concurrency()) : options.jobs;
  // What takes more would take the machine with it.
  execution.limits.memory = ::sysconf(_SC_PHYS_PAGES) / 4 * 3 * ::sysconf(_SC_PAGESIZE);
  if (!options.part.empty()) execution.part = *read_part(options.part);
  if (!options.launcher.empty())
    execution.gather = [&](const experiment::Seeds& seeds) {
      BatchOptions round = options;
      round.seeds = experiment::seeds_text(seeds);
      constexpr unsigned kTasks = 16;
      return experiment::run_on_slurm({options.jobs == 0 ? kTasks : options.jobs, folder, arguments_text(round),
                                       [](const std::string& text) { complain(text, "batch"); }},
                                      experiment, store, seeds);
    };
  execution.tell = [&](const Progress& progress, const Trial* last) {
    if (options.json && last != nullptr) print_line(trial_json(experiment, *last));
    if (!options.json) line.tell(progress);
    return true;
  };
  return experiment::run_batch(experiment, store, execution).map([](const auto& seeds) { return seeds.value(); });
}

}  // namespace

ExitCode batch(const BatchOptions& options) {
  auto question = question_of(options);
  auto experiment = question ? experiment::plan(*question) : tl::unexpected(question.error());
  if (!experiment) {
    complain_text(experiment.error());
    return ExitCode::bad_input;
  }
  const std::filesystem::path folder =
      options.out.empty() ? std::filesystem::path("results") / experiment->name : std::filesystem::path(options.out);
  auto store = experiment::Store::open(folder, *experiment);
  if (!store) return refuse("batch", store.error());
  const Paint paint(wants_color(options.color));
  if (options.json)
    print_line(head_json(*experiment));
  else if (!options.quiet)
    print(batch_heading(*experiment, paint) + "\n");
  std::fflush(stdout);
  if (options.json) print_kept(*experiment, *store);

  // What is precise enough takes all parts to tell.
  if (!options.part.empty()) experiment->precision.reset();
  if (const std::string error = merge(options, *experiment, *store); !error.empty()) return refuse("batch", error);
  for (const std::string& note : experiment->notes) complain("note: " + note, "batch");
  for (const std::string& note : store->notes()) complain("note: " + note, "batch");
  const auto seeds = run_all(options, folder, *experiment, *store);
  if (!seeds) return refuse("batch", seeds.error());
  experiment->seeds = *seeds;
  if (options.json) return ExitCode::held;
  if (!options.part.empty()) {
    print(fmt::format("Part {} is in {}. To combine the parts, run the same command with --merge instead of --part\n",
                      options.part, folder.string()));
    return ExitCode::held;
  }
  const Summary summary = experiment::summarise(*experiment, *store);
  const auto written =
      experiment::write_report(folder, *experiment, summary, *store, "orrery " + arguments_text(options));
  print(batch_text(*experiment, summary, folder, options.quiet, paint));
  return written ? code_of(*experiment, summary) : refuse("batch", written.error());
}

ExitCode rerun(const RerunOptions& options) {
  const auto recorded = experiment::find_recorded(options.results, options.level, options.run.seed);
  if (!recorded) return refuse("rerun", recorded.error());
  RunOptions run = options.run;
  run.scenario = recorded->scenario;
  run.text = recorded->text;
  run.variant = recorded->variant;
  for (const auto& [path, value] : recorded->settings) run.set.push_back(fmt::format("{}={}", path, value));
  run.fingerprint = recorded->run.fingerprint;
  run.recorded_by = recorded->version;
  return cli::run(run);
}

}  // namespace orrery::cli
