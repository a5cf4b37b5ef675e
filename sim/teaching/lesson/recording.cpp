#include "teaching/lesson/recording.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "run/launch.h"
#include "run/run.h"
#include "run/run_file/writer.h"
#include "view/comparison/changed_example.h"
#include "view/requests/history_chart.h"

namespace orrery::lesson {

namespace {

// All events of all runs are held in memory.
constexpr std::uint64_t kEventsMax = 2'000'000;

struct LoadedRun {
  Scenario scenario;
  Outline outline;  // its sentence has the scenario's own figures, and then the lesson's
  std::size_t own_figures = 0;
};

void report_load(Reporter& reporter, Place place, const Diagnostics& errors) {
  for (const Diagnostic& error : errors) {
    const std::string where = error.line > 0              ? fmt::format("{}:{}", error.file, error.line)
                              : error.source_line.empty() ? error.file
                                                          : error.source_line;
    reporter.error(place, fmt::format("{}: {}", where, error.text), error.note);
  }
}

std::optional<std::vector<Expectation>> read_metrics(ParsedScenario& parsed, const LoadOptions& options,
                                                     const RunPlan& plan, Reporter& reporter) {
  if (plan.metrics.empty()) return std::vector<Expectation>{};
  std::vector<std::string> gaps;
  gaps.reserve(plan.metrics.size());
  for (const auto& [gap, place] : plan.metrics) gaps.push_back(gap);
  parsed.ask_for(gaps);
  const auto all = parsed.load(options);
  const auto is_of_gap = [](const Diagnostic& warning) { return warning.file == "--measure"; };
  if (all && std::ranges::none_of(all->warnings, is_of_gap)) return all->result.figures;
  for (const auto& [gap, place] : plan.metrics) {
    parsed.ask_for({gap});
    const auto alone = parsed.load(options);
    if (!alone) {
      reporter.error(place, fmt::format("{{{}}}: {}", gap, alone.error().front().text), alone.error().front().note);
      continue;
    }
    for (const Diagnostic& warning : alone->warnings)
      if (is_of_gap(warning)) reporter.warning(place, fmt::format("{{{}}}: {}", gap, warning.text), warning.note);
  }
  return all ? std::optional(all->result.figures) : std::nullopt;
}

std::optional<LoadedRun> load_run(const RunPlan& plan, const std::string& directory, Reporter& reporter) {
  const std::filesystem::path beside = std::filesystem::path(directory) / plan.scenario;
  std::error_code error;
  const bool is_file = std::filesystem::is_regular_file(beside, error);
  auto source = read_scenario_text(is_file ? beside.lexically_normal().string() : plan.scenario);
  if (!source) {
    report_load(reporter, plan.place, source.error());
    return std::nullopt;
  }
  source->text = view::withOriginalSetAside(*source, plan.options);
  ParsedScenario parsed(*source);
  auto scenario = parsed.load(plan.options);
  if (!scenario) {
    report_load(reporter, plan.place, scenario.error());
    return std::nullopt;
  }
  if (plan.options.variant.empty() && !scenario->variants.empty()) {
    std::vector<std::string_view> ids;
    ids.reserve(scenario->variants.size());
    for (const Variant& variant : scenario->variants) ids.push_back(variant.id);
    reporter.error(plan.place, fmt::format("this run needs a variant: {}", one_of(ids)));
    return std::nullopt;
  }
  // Overrides make the reader check only the chosen variant, whose groups the metrics name.
  LoadOptions options = plan.options;
  options.overrides.emplace_back("run_for", duration_text(scenario->run_for));
  const auto metrics = read_metrics(parsed, options, plan, reporter);
  if (!metrics) return std::nullopt;
  LoadedRun run{*std::move(scenario), {}, 0};
  run.outline = outline_of({&run.scenario, 1});
  std::vector<Expectation>& figures = run.outline.sentence.figures;
  run.own_figures = figures.size();
  figures.insert(figures.end(), metrics->begin(), metrics->end());
  return run;
}

tl::expected<RunResult, std::string> record_one(const LoadedRun& run, std::uint64_t seed, const std::string& path) {
  auto writer = run_file::Writer::create(path, run.scenario, seed);
  if (!writer) return tl::unexpected(writer.error());
  RunRequest request;
  request.seed = seed;
  request.outline = &run.outline;
  request.sinks.push_back(writer->get());
  auto result = run_scenario(run.scenario, request);
  if (!result) return result;
  RunResult stored = *result;
  stored.told.resize(run.own_figures);
  if ((*writer)->has_cut_run() || !(*writer)->conclude(stored)) return tl::unexpected((*writer)->error());
  return result;
}

tl::expected<std::unique_ptr<RecordedRun>, std::string> open_recorded(const std::string& path, const RunPlan& plan,
                                                                      const RunResult& result) {
  if (result.records > kEventsMax)
    return tl::unexpected(fmt::format("it has {} events, and a lesson allows {}", result.records, kEventsMax));
  auto file = run_file::RunFile::open(path);
  if (!file) return tl::unexpected(file.error());
  auto run = std::make_unique<RecordedRun>(*std::move(file));
  std::size_t position = result.told.size() - plan.metrics.size();
  for (const auto& [gap, place] : plan.metrics) run->metrics[gap] = result.told.at(position++);
  return run;
}

}  // namespace

RecordedRun::RecordedRun(run_file::RunFile opened)
    : file(std::move(opened)),
      events(file.events(RecordId{1}, number(file.last()))),
      operations(file.operations(RecordId{1}, next(file.last()))),
      diagrams(requests::lesson_diagrams_of(file)),
      panels(picture::panels_of(file)) {
  for (std::size_t i = 0; i < operations.size(); ++i) {
    operation_of[operations[i].invoked] = i;
    if (const auto& ended = operations[i].ended) operation_of[*ended] = i;
  }
}

std::string run_file_name(std::size_t run) { return fmt::format("run-{}.orrery", run + 1); }

std::vector<std::unique_ptr<RecordedRun>> record_runs(const std::vector<RunPlan>& plans, const std::string& directory,
                                                      const std::string& folder, Reporter& reporter) {
  std::vector<LoadedRun> loaded;
  for (const RunPlan& plan : plans)
    if (auto run = load_run(plan, directory, reporter)) loaded.push_back(*std::move(run));
  if (loaded.size() != plans.size()) return {};

  const auto path_of = [&](std::size_t i) { return (std::filesystem::path(folder) / run_file_name(i)).string(); };
  const auto report = [&](std::size_t i, const std::string& why) {
    reporter.error(plans[i].place, fmt::format("this run fails: {}", why.substr(0, why.find_last_not_of('\n') + 1)));
  };
  // The files are opened afterwards: an SQLite connection must not cross a fork.
  std::vector<RunResult> results;
  launch_all(
      plans.size(), available_processors(),
      [&](std::size_t i) -> RunBody { return [&, i] { return record_one(loaded[i], plans[i].seed, path_of(i)); }; },
      [&](std::size_t i, tl::expected<RunResult, RunError> result) {
        result ? results.push_back(*std::move(result)) : report(i, result.error().text);
        return true;
      });
  if (results.size() != plans.size()) return {};

  std::vector<std::unique_ptr<RecordedRun>> runs;
  for (std::size_t i = 0; i < plans.size(); ++i) {
    auto run = open_recorded(path_of(i), plans[i], results[i]);
    run ? runs.push_back(*std::move(run)) : report(i, run.error());
  }
  return runs;
}

}  // namespace orrery::lesson
