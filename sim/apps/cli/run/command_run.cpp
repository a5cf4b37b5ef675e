#include "apps/cli/run/command_run.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/loading.h"
#include "apps/cli/common/progress_line.h"
#include "apps/cli/run/run_mark.h"
#include "apps/cli/run/run_plan.h"
#include "apps/cli/run/seed_runs.h"
#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "base/output/interrupt.h"
#include "base/text/shell_word.h"
#include "parts/kit/program_binding.h"
#include "run/badge.h"
#include "run/comparisons.h"
#include "run/launch.h"
#include "run/narrator.h"
#include "run/programs.h"
#include "run/report.h"
#include "run/report_end.h"
#include "run/run.h"
#include "run/run_file/versions.h"
#include "run/run_file/writer.h"

namespace orrery::cli {

namespace {

// "expected a duration such as 150ms, found '5'" -> "--until needs a duration such as 150ms, found '5'"
std::string in_our_words(std::string_view option, std::string_view error) {
  constexpr std::string_view kExpected = "expected ";
  if (error.starts_with(kExpected)) error.remove_prefix(kExpected.size());
  return fmt::format("{} needs {}", option, error);
}

// An end that is later than the scenario's has no effect, and whoever asks for it should know. True where it is.
bool note_late_end(const RunPlan& plan) {
  Duration latest;
  for (const Scenario& scenario : plan.scenarios) latest = std::max(latest, scenario.run_for);
  if (!plan.request.until || *plan.request.until <= Instant::at(latest)) return false;
  complain(fmt::format("note: --until {} changes nothing, the run ends at {} (--set run_for={} makes it longer)",
                       exact_text(plan.request.until->since_start()), exact_text(latest),
                       duration_text(plan.request.until->since_start())),
           "run");
  return true;
}

std::string variant_title(const Scenario& scenario) {
  for (const Variant& variant : scenario.variants)
    if (variant.id == scenario.variant)
      return variant.title.empty() ? variant.id : fmt::format("{}: {}", variant.id, variant.title);
  return scenario.variant;
}

// What makes the run another than the scenario's own: ", system.server.count=7, until 2s".
std::string changes_text(const RunOptions& options) {
  std::string text;
  for (const std::string& change : options.set) text += ", " + change;
  if (!options.until.empty()) text += ", until " + options.until;
  return text;
}

std::string seeds_text(const RunOptions& options) {
  const auto seeds = experiment::read_seeds(options.seeds).value_or(experiment::Seeds(options.seed, options.seed));
  return seeds.count() == 1 ? fmt::format("seed {}", seeds[0]) : fmt::format("seeds {}", options.seeds);
}

// Prose is wrapped in a pipe too. With --quiet and --verbose, a pipe gets one line for each item, for grep.
Page run_page(const RunOptions& options) {
  return {page().width, page().breaks || !(options.quiet || options.verbose)};
}

// The title and the identity of the run, on one line if they fit.
std::string title_text(const Scenario& scenario, const RunOptions& options, const Paint& paint) {
  const std::string& title = scenario.title.empty() ? scenario.name : scenario.title;
  const std::string run = fmt::format("{}, {}{}", scenario.name, seeds_text(options), changes_text(options));
  const auto [width, breaks] = run_page(options);
  if (!breaks || title.size() + 2 + run.size() <= width)
    return fmt::format("{}  {}\n", paint.bold(title), paint.faint(run));
  return paint.bold(wrapped(title, width, "")) + paint.faint(wrapped(run, width, ""));
}

std::string heading_text(const Scenario& scenario, bool is_first, const RunOptions& options, const Paint& paint) {
  std::string text;
  if (is_first) {
    text += title_text(scenario, options, paint);
    if (!options.quiet) text += wrapped(scenario.story, page().width, "  ");
  }
  if (!scenario.variant.empty()) text += fmt::format("\n{}\n", paint.bold("Variant " + variant_title(scenario)));
  return text;
}

class OnStart final : public Sink {
 public:
  explicit OnStart(std::function<void()> action) : action_(std::move(action)) {}
  void on_start(const RunInfo&) override { action_(); }
  void on_batch(const RecordBatch&) override {}

 private:
  std::function<void()> action_;
};

// Where the run of one variant is kept, of several of them: "out-variant.orrery".
std::string trace_path(const RunOptions& options, const Scenario& scenario, bool several) {
  if (options.trace.empty() || !several) return options.trace;
  const std::filesystem::path whole(options.trace);
  std::filesystem::path path = whole;
  path.replace_filename(whole.stem().string() + "-" + scenario.variant + whole.extension().string());
  return path.string();
}

bool is_silent(const RunOptions& options) { return options.json || (options.quiet && !options.metrics); }

// In a child process. The variant whose output `is_next` narrates while it runs, and a later one in its turn.
tl::expected<RunResult, std::string> run_variant(const Scenario& scenario, RunRequest request,
                                                 const RunOptions& options, bool is_next, std::size_t variant_count,
                                                 const Paint& paint) {
  constexpr std::size_t kRowsOfAll = 40, kFrameRows = 4, kRowsLeast = 5;
  const bool is_abridged = variant_count > 1 && !options.narration && !options.verbose;
  const std::string trace = trace_path(options, scenario, variant_count > 1);
  const auto form = options.is_packed ? run_file::EventForm::packed : run_file::EventForm::rows;
  SimulatedShare share;
  request.sinks.push_back(&share);
  if (is_silent(options)) return run_file::run_traced(scenario, request, trace, form);

  std::vector<RunResult> earlier;
  bool has_started = false;
  const auto write = [](std::string_view text) {
    print(text);
    std::fflush(stdout);
  };
  Narrator narrator(options.verbose ? Weight::detail : Weight::story, paint, run_page(options), write,
                    options.narration ? 0 : Narrator::kLineLimit);
  narrator.defer([&] {
    earlier = await_turn();
    if (!has_started) return;  // a platform that SimGrid refuses leaves standard output empty
    print(heading_text(scenario, earlier.empty(), options, paint) + (options.quiet || is_abridged ? "" : "\n"));
    if (is_abridged)
      narrator.abridge(std::max(kRowsOfAll / variant_count, kRowsLeast + kFrameRows) - kFrameRows, earlier);
  });
  OnStart start([&] {
    has_started = true;
    if (is_next) narrator.resume();
  });
  request.sinks.push_back(&start);
  if (!options.quiet) {
    request.sinks.push_back(&narrator);
    request.story = narrator.shared_story();
  }
  auto result = run_file::run_traced(scenario, request, trace, form);
  narrator.resume();
  return result;
}

// How many variants run at a time. An error kills the later ones, so they must not write files or start programs.
unsigned variant_jobs(const RunPlan& plan) {
  const unsigned jobs = plan.options.jobs;
  if (plan.scenarios.size() > 1 && plan.options.trace.empty() && bound_programs().empty())
    return jobs != 0 ? jobs : may_need_much_memory(plan) ? 1 : available_processors();
  if (jobs > 1)
    complain("note: only one job is used; more need --seeds, several scenarios, or several variants without --trace "
             "and --node",
             "run");
  return 1;
}

std::string quoted_argument(const std::string& text) {
  const std::string word = shell_word(text);
  return word == text ? "'" + text + "'" : word;
}

std::string scenario_arguments(const RunOptions& options, const std::string& variant, std::uint64_t seed) {
  std::string command = shell_word(options.scenario) + binding_options();
  if (!options.as.empty()) command += " --as " + quoted_argument(options.as);
  command += fmt::format(" --seed {}", seed);
  if (!variant.empty()) command += " --variant " + variant;
  for (const std::string& change : options.set) command += " --set " + quoted_argument(change);
  return command;
}

std::string result_text(const RunOptions& options, const RunPlan& plan, Outline outline,
                        std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons,
                        const Paint& paint) {
  std::string text = findings_block(results, false, paint, run_page(options));
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (std::ranges::none_of(results[i].findings, is_notable)) continue;
    if (plan.scenarios[i].result.texts.empty()) outline.sentence = {};
    if (options.text.empty())  // a rerun has no scenario file to name
      text += fmt::format("Causes       orrery explain {}\n",
                          scenario_arguments(options, plan.scenarios[i].variant, options.seed));
    break;
  }
  return text + end_text(outline, results, comparisons, paint, run_page(options));
}

ExitCode report_error(const RunError& error, const RunOptions& options, const Scenario& scenario) {
  switch (error.kind) {
    case RunError::Kind::input: complain_text(error.text); return ExitCode::bad_input;
    case RunError::Kind::output_closed:
      // Whoever read the story has had enough of it: end as any program does whose output is closed.
      std::signal(SIGPIPE, SIG_DFL);
      std::raise(SIGPIPE);
      return ExitCode::bad_input;
    case RunError::Kind::stopped: complain(error.text); return ExitCode::bad_input;
    case RunError::Kind::died:
      complain(error.text);
      complain(fmt::format("this is a bug in Orrery; to reproduce it: {}",
                           replay_command(options, scenario.variant, options.seed)));
      return ExitCode::bug;
  }
  return ExitCode::bug;
}

// On standard error, like other diagnostics, so that it also accompanies --json.
void report_programs(const RunResult& result, const RunOptions& options, const Scenario& scenario) {
  if (result.programs.empty()) return;
  std::fflush(stdout);
  complain_text(program_warnings_text(result));
  if (!result.program_failure) return;
  complain_text("\n" + program_failure_text(result));
  if (options.text.empty())  // a rerun has no scenario file to name
    complain_text(fmt::format("\nTo see it again: {}\n", replay_command(options, scenario.variant, options.seed)));
}

// The verdicts of the variants that have finished, and how far the others came.
void report_interruption(const RunPlan& plan, std::span<const RunResult> results, std::span<const RunMark> marks,
                         const Paint& paint) {
  std::string text;
  for (std::size_t i = 0; i < marks.size(); ++i) {
    const Scenario& scenario = plan.scenarios[i];
    const std::string name = scenario.variant.empty() ? "the run" : "variant " + scenario.variant;
    if (i < results.size())
      text += fmt::format("{}\n{}", paint.bold("Finished " + name),
                          short_end_text(results.subspan(i, 1), {}, paint, run_page(plan.options)));
    else
      text += fmt::format("Interrupted  {}\n", hanging(name + " " + marks[i].text(scenario.run_for), 13, page()));
  }
  plan.options.json ? complain_text(text) : print(text);
}

ExitCode run_every_seed(const RunOptions& options, const RunPlan& plan, const Paint& paint, RunObserver* observer) {
  const Scenario& scenario = plan.scenarios.front();
  const experiment::Seeds seeds = experiment::read_seeds(options.seeds).value_or(experiment::Seeds());
  if (!options.json && (!options.quiet || options.metrics)) print(title_text(scenario, options, paint) + "\n");
  const auto replay = [&options](const Scenario& one, std::uint64_t seed) {
    return replay_command(options, one.variant, seed);
  };
  const Outline outline = outline_of(plan.scenarios);
  return run_seeds({seeds, options.jobs, plan.scenarios, plan.request, outline, options.json, options.metrics,
                    options.quiet, replay, observer},
                   paint);
}

nlohmann::ordered_json comparisons_json(const std::vector<ExpectationFinding>& comparisons) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const ExpectationFinding& found : comparisons) list.push_back(to_json(found));
  return list;
}

bool reproduces_stored_run(const RunPlan& plan, const RunResult& result) {
  const RunOptions& options = plan.options;
  if (result.fingerprint == options.fingerprint) return true;
  if (options.recorded_by == program_version() ||
      run_file::former_fingerprint(plan.scenarios.front(), plan.request) != options.fingerprint)
    return false;
  complain(fmt::format("note: this is the stored run. Orrery {} had other names for its events, and so recorded the "
                       "fingerprint {}",
                       in_quotes(options.recorded_by), options.fingerprint),
           "rerun");
  return true;
}

}  // namespace

tl::expected<RunPlan, std::string> plan_run(const RunOptions& options) {
  const auto refusal = [](const std::string& phrase) { return tl::unexpected("orrery run: " + phrase + "\n"); };
  RunPlan plan{options};
  plan.request.replays_programs = true;
  if (!options.until.empty()) {
    const auto until = read_duration(options.until);
    if (!until) return refusal(in_our_words("--until", until.error().text));
    if (*until < Duration())
      return refusal(fmt::format("--until needs a simulated time such as 2.5s, found {}", in_quotes(options.until)));
    plan.request.until = Instant::at(*until);
  }
  const auto text =
      options.text.empty() ? read_text(options.scenario, options.as) : scenario_text_as(options.text, options.scenario);
  if (!text) return tl::unexpected(text.error());
  auto scenarios = options.text.empty() || !options.variant.empty()
                       ? load_each(*text, options.variant, options.set)
                       : load(*text, {}, options.set).map([](const Scenario& one) { return std::vector{one}; });
  if (!scenarios) return tl::unexpected(scenarios.error());
  complain_text(scenarios->front().warnings.str());
  if (const std::string error = binding_error(*scenarios); !error.empty()) return tl::unexpected(error);
  if (const auto seeds = experiment::read_seeds(options.seeds))
    if (const auto allowed = experiment::check_total_runs(scenarios->size(), seeds->count()); !allowed)
      return refusal(allowed.error());
  plan.text = *text;
  plan.scenarios = *std::move(scenarios);
  if (options.uses_scenario_seed) plan.options.seed = plan.scenarios.front().seed;
  plan.request.seed = plan.options.seed;
  if (note_late_end(plan)) plan.options.until.clear();
  return plan;
}

bool may_need_much_memory(const RunPlan& plan) {
  static constexpr Duration kLongRun = Duration::seconds(900);
  return std::ranges::any_of(plan.scenarios, [](const Scenario& one) { return one.run_for > kLongRun; });
}

std::string replay_command(const RunOptions& options, const std::string& variant, std::uint64_t seed) {
  return "orrery run " + scenario_arguments(options, variant, seed) +
         (options.until.empty() ? "" : " --until " + shell_word(options.until));
}

nlohmann::ordered_json results_json(const RunPlan& plan, const Outline& outline, const std::vector<RunResult>& results,
                                    const std::vector<ExpectationFinding>& comparisons) {
  const RunOptions& options = plan.options;
  nlohmann::ordered_json runs = nlohmann::ordered_json::array();
  for (const RunResult& result : results)
    runs.push_back(judged_json(*std::ranges::find(plan.scenarios, result.variant, &Scenario::variant), result));
  nlohmann::ordered_json json{
      {"scenario", plan.scenarios.front().name},
      {"seed", options.seed},
      {"verdict", verdict_text(verdict_of(results, comparisons))},
      {"result", sentence_text(outline.sentence, results, all_held(comparisons), outline.faults)},
      {"runs", std::move(runs)},
      {"comparisons", comparisons_json(comparisons)}};
  if (const std::string line = HarmNames(results).accept_line(); !line.empty()) json["accept_line"] = line;
  return json;
}

ExitCode run(const RunOptions& options) {
  const auto plan = plan_run(options);
  const ExitCode code = plan ? run_plan(*plan) : refuse_text(plan.error());
  std::fflush(stdout);
  output::raise_deferred_signal();
  return code;
}

ExitCode run_plan(const RunPlan& plan, RunObserver* observer) {
  const RunOptions& options = plan.options;
  const Paint paint(!options.json && wants_color(options.color));
  const output::DeferredSignals signals;
  if (!options.seeds.empty()) return run_every_seed(options, plan, paint, observer);
  const std::size_t count = plan.scenarios.size();
  const bool several = count > 1;

  const Outline outline = outline_of(plan.scenarios);
  RunRequest request = plan.request;
  request.outline = &outline;
  if (!options.json && !options.metrics && options.trace.empty())
    request.detail = options.quiet ? RunDetail::verdict : RunDetail::findings;
  ExitCode code = ExitCode::held;
  std::vector<RunResult> results;
  std::string run_files;
  std::vector<RunMark> marks(count);
  const auto body_of = [&](std::size_t number) -> RunBody {
    return [&, number] {
      RunRequest marked = request;
      marked.sinks.push_back(&marks[number]);
      return run_variant(plan.scenarios[number], marked, options, number == results.size(), count, paint);
    };
  };
  const auto take_result = [&](std::size_t number, tl::expected<RunResult, RunError> result) {
    const Scenario& scenario = plan.scenarios[number];
    if (observer != nullptr) observer->on_run(number, options.seed, result);
    if (!result) {
      code = report_error(result.error(), options, scenario);
      return false;
    }
    report_programs(*result, options, scenario);
    if (!options.json) *result = outline.faults.reworded(*std::move(result));
    if (!options.json && options.metrics) print(report_text(*result, paint, run_page(options)));
    code = worse(code, exit_code(verdict_of(*result)));
    if (!result->run_file_error.empty())
      code = worse(code, ExitCode::bad_input);
    else if (!options.trace.empty())
      run_files += fmt::format("Run file     {}\n", trace_path(options, scenario, several));
    results.push_back(*std::move(result));
    return true;
  };
  launch_all(count, variant_jobs(plan), body_of, take_result,
             is_silent(options) ? Telling::in_order : Telling::in_turns, output::is_interrupted);
  if (results.size() < count && output::is_interrupted()) report_interruption(plan, results, marks, paint);
  if (results.size() < count) return code;
  std::vector<ExpectationFinding> comparisons =
      several ? find_comparisons(plan.scenarios, results) : std::vector<ExpectationFinding>();
  if (observer != nullptr) observer->on_comparisons(options.seed, comparisons);
  for (ExpectationFinding& found : comparisons) {
    code = worse(code, exit_code(found.finding.verdict));
    if (!options.json) found.claim = outline.faults.claim(found.claim);
  }
  const bool is_reproduced = options.fingerprint.empty() || reproduces_stored_run(plan, results.front());
  if (options.json) {
    nlohmann::ordered_json json = results_json(plan, outline, results, comparisons);
    if (!options.fingerprint.empty()) json["reproduced"] = is_reproduced;
    print_json(json);
  } else if (options.metrics) {
    print((several ? comparison_text(results, comparisons, paint, run_page(options)) : "") + run_files);
  } else if (options.quiet ||
             std::ranges::any_of(results, [](const RunResult& one) { return one.program_failure.has_value(); })) {
    print(short_end_text(results, comparisons, paint, run_page(options)) + run_files);
  } else {
    print(result_text(options, plan, outline, results, comparisons, paint) + run_files);
  }
  for (const RunResult& result : results)
    if (!result.run_file_error.empty()) complain(result.run_file_error, "run");
  if (is_reproduced) return code;
  complain(run_file::not_reproduced_text(options.recorded_by, options.fingerprint), "rerun");
  return worse(code, ExitCode::failed);
}

}  // namespace orrery::cli
