#include "apps/cli/fuzz/command_fuzz.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <limits>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apps/cli/common/loading.h"
#include "apps/cli/fuzz/command_shrink.h"
#include "apps/cli/fuzz/fuzz_output.h"
#include "base/core/value_text.h"
#include "base/output/digest.h"
#include "base/output/interrupt.h"
#include "parts/kit/program_binding.h"
#include "run/invariants.h"
#include "run/launch.h"
#include "run/programs.h"
#include "run/run.h"
#include "scenario/migration/old_names.h"
#include "study/experiment/inputs.h"
#include "study/experiment/report/report.h"
#include "study/experiment/storage/stored_levels.h"
#include "study/fuzz/parts.h"

namespace orrery::cli {

namespace {

// The scenario, validated.
struct FuzzInput {
  ScenarioText text;
  LoadOptions load;
  std::vector<Scenario> variants;
  std::string digest;  // of the text and the files that it names
};

// The error is the text to show.
tl::expected<FuzzInput, std::string> read_fuzz_input(const FailureOptions& options) {
  auto text = read_text(options.scenario, options.as);
  if (!text) return tl::unexpected(text.error());
  experiment::InputRecorder recorder;
  auto variants = load_each(*text, options.variant, options.set);
  if (!variants) return tl::unexpected(variants.error());
  for (const Scenario& scenario : *variants)
    if (std::string error = find_platform_error(scenario); !error.empty()) return tl::unexpected(std::move(error));
  if (std::string error = binding_error(*variants); !error.empty()) return tl::unexpected(std::move(error));
  std::string content = text->text;
  for (const BoundProgram& program : bound_programs()) content += program.digest;
  for (const experiment::InputFile& file : recorder.take().value_or(std::vector<experiment::InputFile>()))
    content += file.digest;
  const LoadOptions load{options.variant, variants->front().overrides};
  return FuzzInput{*std::move(text), load, *std::move(variants), output::digest_of(content)};
}

unsigned local_jobs(const FuzzOptions& options) {
  return options.jobs == 0 || !options.launcher.empty() ? available_processors() : options.jobs;
}

// The options on which the runs depend, for a shell.
std::string search_arguments(const FuzzOptions& options) {
  std::string text = fmt::format("--seed {}", options.seed);
  text += options.time ? " --for " + duration_text(*options.time)
                       : fmt::format(" --runs {}", options.runs.value_or(fuzz::kDefaultRuns));
  if (!options.variant.empty()) text += " --variant " + experiment::shell_word(options.variant);
  for (const std::string& change : options.set) text += fmt::format(" --set {}", experiment::shell_word(change));
  if (!options.kinds.empty()) text += fmt::format(" --kinds {}", fmt::join(options.kinds, ","));
  if (options.destructive) text += " --destructive";
  if (options.drop_faults) text += " --drop-faults";
  if (options.expectations) text += " --expectations";
  return text + binding_options();
}

class FuzzCommand {
 public:
  FuzzCommand(const FuzzOptions& options, const FuzzInput& input)
      : options_(options), input_(input), output_("fuzz", options, input.text) {}

  ExitCode run() {
    if (const auto checked = output_.check_destinations(); !checked) return refuse("fuzz", checked.error());
    const auto search = fuzz::Search::open(input_.text, input_.load, search_options());
    if (!search) return output::is_interrupted() ? output_.conclude({}) : refuse_text(search.error());
    const fuzz::PartFiles files(
        *search, output::digest_of(experiment::program_identity() + input_.digest + search_arguments(options_)));
    if (const auto part = experiment::read_part(options_.part)) return run_part(*search, files, *part);
    if (!options_.json && !options_.quiet) {
      print(Paint(wants_color(options_.color)).bold(input_.variants.front().title) + "\n\n");
      std::fflush(stdout);
    }
    auto report = gather(*search, files);
    if (!report) return refuse("fuzz", report.error());
    for (std::size_t i = 0; i < report->variants.size(); ++i)
      for (fuzz::FailureGroup& group : report->variants[i].failures) {
        search->find_example(i, group);
        output_.save(report->variants[i], group);
      }
    return output_.conclude(*report);
  }

 private:
  using Clock = std::chrono::steady_clock;

  fuzz::SearchOptions search_options() {
    fuzz::SearchOptions search;
    search.runs =
        options_.time ? std::numeric_limits<std::uint64_t>::max() : options_.runs.value_or(fuzz::kDefaultRuns);
    search.first_seed = options_.seed;
    search.jobs = local_jobs(options_);
    search.kinds = options_.kinds;
    search.destructive = options_.destructive;
    search.drops_faults = options_.drop_faults;
    search.checks_expectations = options_.expectations;
    search.stops_at_first = options_.first;
    search.shrink_runs = options_.shrink_runs.value_or(fuzz::kShrinkRuns);
    const std::uint64_t parts = experiment::read_part(options_.part).value_or(experiment::Part()).count;
    const std::uint64_t total = options_.time ? 0 : (search.runs + parts - 1) / parts * input_.variants.size();
    search.goes_on = [this, total](const fuzz::Report& report) {
      output_.show_search(report, total);
      // Every variant gets a run.
      const bool is_late = options_.time && report.runs() >= input_.variants.size() &&
                           Clock::now() - began_ >= std::chrono::nanoseconds(options_.time->nanoseconds());
      return !output::is_interrupted() && !is_late;
    };
    search.shrinks_on = [this](const fuzz::Failure& failure, std::size_t runs) {
      output_.show_shrinking(failure, runs);
      return !output::is_interrupted();
    };
    return search;
  }

  ExitCode run_part(const fuzz::Search& search, const fuzz::PartFiles& files, const experiment::Part& part) {
    auto stored = files.read(options_.out, part.number, part.count);
    if (!stored) return refuse("fuzz", stored.error());
    if (!stored->is_complete) search.run(stored->report, part.number, part.count);
    stored->is_complete = stored->is_complete || !output::is_interrupted();
    output_.clear_progress();
    if (const auto written = files.write(options_.out, *stored); !written) return refuse("fuzz", written.error());
    if (!options_.quiet)
      print(fmt::format("Part {} is in {}. To combine the parts, run the same command with --merge instead of --part\n",
                        options_.part, options_.out));
    return ExitCode::held;
  }

  tl::expected<fuzz::Report, std::string> gather(const fuzz::Search& search, const fuzz::PartFiles& files) const {
    constexpr std::uint64_t kTasks = 16;
    tl::expected<std::vector<fuzz::PartReport>, std::string> parts =
        std::vector{fuzz::PartReport{0, 1, false, search.empty_report()}};
    if (!options_.merge.empty()) parts = files.read_all(options_.merge);
    if (!options_.launcher.empty())
      parts = fuzz::run_parts_on_slurm(
          {std::min<std::uint64_t>(options_.jobs == 0 ? kTasks : options_.jobs, search.options().runs), options_.out,
           fmt::format("{} {}", experiment::shell_word(input_.text.path), search_arguments(options_)),
           [](const std::string& text) { complain(text, "fuzz"); }, options_.cpus_per_task},
          files);
    if (!parts) return tl::unexpected(parts.error());
    fuzz::Report report = search.empty_report();
    for (fuzz::PartReport& part : *parts) {
      // What a merge lacks runs here, unless the parts had a time limit.
      if (!part.is_complete && !output::is_interrupted() && (options_.merge.empty() || !options_.time))
        search.run(part.report, part.number, part.count);
      for (std::size_t i = 0; i < report.variants.size(); ++i) report.variants[i].add(part.report.variants[i]);
    }
    return report;
  }

  const FuzzOptions& options_;
  const FuzzInput& input_;
  FuzzOutput output_;
  const Clock::time_point began_ = Clock::now();
};

// Empty if some variant has the invariant.
std::string check_invariant(const std::string& name, const std::vector<Scenario>& variants) {
  std::vector<std::string> names;
  for (const Scenario& scenario : variants)
    for (const InvariantFinding& invariant : Invariants(scenario).findings())
      if (std::ranges::count(names, invariant.name) == 0) names.push_back(invariant.name);
  if (name.empty() || std::ranges::count(names, name) > 0) return {};
  if (const std::string note = migration::renaming_note(name); !note.empty()) return "--invariant: " + note;
  return fmt::format("--invariant: this system has no invariant {}{}", in_quotes(name),
                     suggestion(name, {names.begin(), names.end()}));
}

ExitCode shrink_variants(ShrinkOptions options, const FuzzInput& input) {
  if (options.uses_scenario_seed) options.seed = input.variants.front().seed;
  FuzzOutput output("shrink", options, input.text);
  const std::string& invariant = options.invariant;
  if (const std::string wrong = check_invariant(invariant, input.variants); !wrong.empty())
    return refuse("shrink", wrong);
  if (const auto checked = output.check_destinations(); !checked) return refuse("shrink", checked.error());
  fuzz::Failure chosen;
  fuzz::ShrinkOptions how{options.seed, options.shrink_runs.value_or(fuzz::kShrinkRuns),
                          options.jobs == 0 ? available_processors() : options.jobs};
  how.reduces_script = true;
  how.choose = [&](const fuzz::Failure& failure) {
    if (!invariant.empty() && failure.name != invariant) return false;
    if (chosen.name.empty()) chosen = failure;
    return true;
  };
  how.goes_on = [&](std::size_t runs) {
    output.show_shrinking(chosen, runs);
    return !output::is_interrupted();
  };
  fuzz::Report report;
  std::map<std::string, Finding> originals;
  how.on_original = [&](const RunResult& result) {
    report.variants.back().note_harms(result, true);
    originals[result.variant] = {verdict_of(result), objection_of(result)};
  };
  for (const Scenario& scenario : input.variants) {
    chosen = {};
    fuzz::VariantReport& variant = report.variants.emplace_back(
        fuzz::VariantReport{.variant = scenario.variant, .runs = 1, .listed = scenario.accepted});
    const auto shrunk = fuzz::shrink(input.text, {scenario.variant, input.load.overrides}, how);
    if (!shrunk && !output::is_interrupted()) {
      output.clear_progress();
      complain_text(shrunk.error());
      return ExitCode::bad_input;
    }
    if (shrunk && shrunk->has_value())
      output.save(variant, variant.failures.emplace_back(fuzz::FailureGroup{chosen, 1, options.seed, {}, *shrunk}));
    if (output::is_interrupted()) break;
  }
  return output.conclude(report, std::move(originals));
}

// After Ctrl-C a finding still decides the exit code. Without one, the command ends by the signal.
template <class Work>
ExitCode with_input(const FailureOptions& options, const Work& work) {
  const auto input = read_fuzz_input(options);
  if (!input) {
    complain_text(input.error());
    return ExitCode::bad_input;
  }
  // With --progress, standard error holds JSON Lines.
  if (!options.progress) complain_text(input->variants.front().warnings.str());
  const output::DeferredSignals signals;
  const ExitCode code = work(*input);
  std::fflush(stdout);
  if (code == ExitCode::held || code == ExitCode::undecided) output::raise_deferred_signal();
  return code;
}

}  // namespace

ExitCode fuzz_scenario(const FuzzOptions& options) {
  return with_input(options, [&](const FuzzInput& input) { return FuzzCommand(options, input).run(); });
}

ExitCode shrink_run(const ShrinkOptions& options) {
  return with_input(options, [&](const FuzzInput& input) { return shrink_variants(options, input); });
}

}  // namespace orrery::cli
