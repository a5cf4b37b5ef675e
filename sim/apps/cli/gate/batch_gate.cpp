#include "apps/cli/gate/batch_gate.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/gate/checks.h"
#include "run/report_end.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/program_inputs.h"
#include "study/experiment/tuning/tuning_text.h"

namespace orrery::cli {

namespace {

ExitCode attainment_code(experiment::Attainment attainment) {
  if (attainment == experiment::Attainment::undecided) return ExitCode::undecided;
  return attainment >= experiment::Attainment::met ? ExitCode::held : ExitCode::failed;
}

// A check that is not required is reported, but does not fail the batch.
GateCheck required_if(bool is_required, GateCheck check) {
  if (is_required || check.code == ExitCode::held) return check;
  return {check.name, ExitCode::held, fmt::format("{}, but not required: {}", outcome_word(check.code), check.message),
          true};
}

ExitCode trial_code(const experiment::KeptRun& run) {
  return run.outcome == experiment::Trial::Outcome::died ? ExitCode::bug
                                                         : exit_code(experiment::outcome_verdict(run.outcome));
}

bool is_incomplete(const experiment::KeptRun& run) {
  return !experiment::has_ended(run.outcome) || experiment::is_program_failure(run.why);
}

// The worst result of the runs that `counts` selects.
GateCheck runs_check(const char* name, const std::vector<experiment::KeptRun>& runs,
                     bool (*counts)(const experiment::KeptRun&)) {
  GateCheck check{name};
  for (const experiment::KeptRun& run : runs) {
    if (!counts(run) || worse(check.code, trial_code(run)) == check.code) continue;
    check.code = trial_code(run);
    check.message = fmt::format("not in {} of {} runs; at seed {}: {}", std::ranges::count_if(runs, counts),
                                runs.size(), run.seed, run.why);
  }
  return check;
}

std::string attained_text(const experiment::Condition& condition, MetricUnit unit,
                          const experiment::LevelFigures& figures, experiment::Attainment attainment) {
  if (figures.finite < figures.total() || figures.finite == 0)
    return fmt::format("{} of {} runs have no finite value", figures.total() - figures.finite, figures.total());
  const double mean = figures.finite_mean.value;
  std::string text = "the mean is " + experiment::mean_text(unit, mean);
  if (attainment == experiment::Attainment::met || attainment == experiment::Attainment::missed)
    text += " (within noise of the bound)";
  if (const std::string_view omitted = experiment::omitted_requests(condition, figures);
      attainment < experiment::Attainment::met && !omitted.empty())
    text += fmt::format(", but the bound also counts {}", omitted);
  return text;
}

std::string with_accept_line(const std::string& message, const HarmNames& harms) {
  const std::string line = harms.accept_line();
  return line.empty() ? message : fmt::format("{}\nto tolerate it: {}", message, line);
}

// The runs of some levels.
struct LevelRuns {
  std::vector<experiment::KeptRun> runs = {};
  HarmNames harms = {};

  // It is skipped if no run checked anything.
  GateCheck verdict_check(const char* name) const {
    GateCheck check =
        runs_check(name, runs, [](const experiment::KeptRun& run) { return trial_code(run) != ExitCode::held; });
    Verdict verdict = Verdict::unchecked;
    for (const experiment::KeptRun& run : runs) verdict = combined(verdict, experiment::outcome_verdict(run.outcome));
    check.is_skipped = verdict == Verdict::unchecked;
    check.message = passes(verdict) ? fmt::format("{}{}", verdict_text(verdict), harms.accepted_clause())
                                    : with_accept_line(check.message, harms);
    return check;
  }
};

class BatchChecks {
 public:
  BatchChecks(const BatchOptions& options, const experiment::Experiment& experiment, const experiment::Summary& summary,
              const experiment::Store& store)
      : options_(options), experiment_(experiment), summary_(summary), store_(store) {}

  std::vector<CheckSuite> suites() const {
    std::vector<CheckSuite> suites;
    if (is_search()) suites.push_back(search_suite());
    for (std::size_t level = 0; level < experiment_.levels.size() && !is_search(); ++level) {
      const LevelRuns own = runs_of({level});
      suites.push_back(
          suite_of(options_.experiment + " " + experiment_.levels[level].label(), own, own, level_target(level)));
    }
    suites.push_back({options_.experiment + " published values", published()});
    return suites;
  }

  // Why a batch with a required target does not pass, or else what it has not judged.
  std::string objection() const {
    const LevelRuns counted = runs_of(counted_levels());
    const GateCheck verdict = counted.verdict_check(kRunsPass);
    std::string text;
    if (const std::string miss = miss_text(); !miss.empty())
      text = fmt::format("The target is required, but {}.\n", miss);
    else if (verdict.code != ExitCode::held)
      text = wrapped(fmt::format("The target is met, but the runs {}must also pass: {}.",
                                 is_search() ? "of the answer " : "", verdict.headline()),
                     page().width, "");
    else if (has_comparisons())
      return "A batch does not judge comparisons between variants; `orrery run --seeds` does.\n";
    // Other batches have printed the line with their runs.
    return is_search() && !text.empty() ? text + accept_text(counted.harms, Paint(false), Page()) : text;
  }

 private:
  static constexpr const char* kRunsPass = "the runs pass";

  bool is_search() const { return experiment_.is_tuned() || !experiment_.find.empty(); }

  bool has_comparisons() const {
    return std::ranges::any_of(experiment_.levels, [](const experiment::Level& level) {
      return std::ranges::any_of(level.scenario.expectations, [](const Expectation& one) { return !one.than.empty(); });
    });
  }

  std::vector<std::size_t> all_levels() const {
    std::vector<std::size_t> levels(experiment_.levels.size());
    std::iota(levels.begin(), levels.end(), 0);
    return levels;
  }

  // The levels of a design, from the one at which --find starts.
  static std::vector<std::size_t> in_search_order(const experiment::TargetLimit& limit) {
    std::vector<std::size_t> levels = limit.levels;
    if (!limit.is_largest) std::ranges::reverse(levels);
    return levels;
  }

  // Of a search, only those that its answer recommends, or the closest one if it has none.
  std::vector<std::size_t> counted_levels() const {
    if (!is_search()) return all_levels();
    std::vector<std::size_t> levels;
    for (const experiment::Finalist& one : summary_.tuning.finalists)
      if (one.is_best() || levels.empty()) levels.push_back(one.level);
    if (experiment_.is_tuned()) return levels;
    for (const experiment::TargetLimit& limit : experiment::limits_of(experiment_, summary_)) {
      const std::vector<std::size_t> own = in_search_order(limit);
      const auto missed = std::ranges::find_if(own, [&](std::size_t level) { return !meets_target(level); });
      levels.insert(levels.end(), own.begin(), std::max(missed, own.begin() + 1));
    }
    return levels;
  }

  bool meets_target(std::size_t level) const {
    return experiment::attainment_of(experiment_, summary_, level) >= experiment::Attainment::met;
  }

  LevelRuns runs_of(const std::vector<std::size_t>& levels) const {
    LevelRuns all;
    for (const std::size_t level : levels) {
      for (experiment::KeptRun& run : store_.runs(level, experiment_.seeds)) {
        if (levels.size() > 1 || is_search()) run.why += fmt::format(" (level {})", experiment_.levels[level].label());
        all.runs.push_back(std::move(run));
      }
      experiment::add_stored_harms(all.harms, experiment_.levels[level], store_.diagnoses(level, experiment_.seeds));
    }
    return all;
  }

  // Empty if the target is met.
  std::string miss_text() const {
    if (is_search()) {
      const std::vector<GateCheck> checks = search_target();
      const auto missed =
          std::ranges::count_if(checks, [](const GateCheck& one) { return one.code != ExitCode::held; });
      if (missed == 0) return {};
      return "the search has no answer that meets it" +
             (checks.size() > 1 ? fmt::format(" for {} of {} designs", missed, checks.size()) : "");
    }
    const auto missed = std::ranges::count_if(all_levels(), [&](std::size_t level) { return !meets_target(level); });
    if (missed == 0) return {};
    return experiment_.levels.size() == 1
               ? "it is not met"
               : fmt::format("it is not met at {} of {} levels", missed, experiment_.levels.size());
  }

  // A search chooses its levels, so they share one suite, whose name then stays the same from build to build.
  CheckSuite search_suite() const {
    const std::vector<std::size_t> counted = counted_levels();
    std::vector<std::size_t> others = all_levels();
    std::erase_if(others, [&](std::size_t level) { return std::ranges::count(counted, level) > 0; });
    CheckSuite suite = suite_of(options_.experiment, runs_of(all_levels()), runs_of(counted), search_target());
    suite.checks.push_back(required_if(false, runs_of(others).verdict_check("the runs of the other levels pass")));
    return suite;
  }

  CheckSuite suite_of(const std::string& name, const LevelRuns& all, const LevelRuns& counted,
                      const std::vector<GateCheck>& target) const {
    CheckSuite suite{name, {runs_check("the runs complete", all.runs, is_incomplete)}};
    suite.checks.push_back(required_if(options_.requires_target, counted.verdict_check(kRunsPass)));
    for (const GateCheck& check : target) suite.checks.push_back(required_if(options_.requires_target, check));
    return suite;
  }

  std::vector<GateCheck> level_target(std::size_t level) const {
    std::vector<GateCheck> checks;
    for (const experiment::Condition& condition : experiment_.target) {
      const experiment::LevelFigures& figures = summary_.figures[condition.measure][level];
      const experiment::Attainment attainment = experiment::attainment_of_condition(condition, summary_, level);
      const MetricUnit unit = experiment_.measures[condition.measure].unit;
      checks.push_back({"target: " + experiment::condition_text(experiment_, condition), attainment_code(attainment),
                        condition.is_of_invariants() ? experiment::invariants_result_text(condition, summary_, level)
                                                     : attained_text(condition, unit, figures, attainment)});
    }
    if (const experiment::LevelDamage& damage = summary_.damage[level]; damage.runs > 0 && !checks.empty())
      checks.push_back({"target: no unaccepted damage", ExitCode::failed,
                        fmt::format("{} in {} of {} runs", damage.text(), damage.runs, experiment_.seeds.count())});
    return checks;
  }

  std::vector<GateCheck> search_target() const {
    if (experiment_.target.empty()) return {};
    if (experiment_.is_tuned())
      return {{"target", summary_.tuning.has_answer() ? ExitCode::held : ExitCode::failed,
               experiment::tuning_conclusion(experiment_, summary_)}};
    // A design has an answer exactly if the level that --find starts from meets the target.
    std::vector<GateCheck> checks;
    const std::string answer = experiment::target_text(experiment_, summary_);
    for (const experiment::TargetLimit& limit : experiment::limits_of(experiment_, summary_))
      checks.push_back(
          {limit.others.empty() ? "target" : "target with " + limit.others,
           attainment_code(experiment::attainment_of(experiment_, summary_, in_search_order(limit).front())), answer});
    return checks;
  }

  std::vector<GateCheck> published() const {
    std::vector<GateCheck> checks;
    for (const experiment::Compared& one : experiment::compare(experiment_, summary_)) {
      const experiment::ComparedText text = experiment::compared_text(experiment_, one);
      const std::string& because = one.published->because;
      checks.push_back(required_if(
          because.empty(),
          {fmt::format("{}: {}", text.level, text.statistic), one.holds() ? ExitCode::held : ExitCode::failed,
           fmt::format("simulated {}, published {}\n{}", text.simulated, text.published, because)}));
    }
    return checks;
  }

  const BatchOptions& options_;
  const experiment::Experiment& experiment_;
  const experiment::Summary& summary_;
  const experiment::Store& store_;
};

}  // namespace

tl::expected<void, std::string> check_gate(const BatchOptions& options, const experiment::Experiment& experiment,
                                           const std::filesystem::path& folder) {
  if (options.requires_target && experiment.target.empty())
    return tl::unexpected(std::string("--require-target needs --target, or a target in the experiment file"));
  if (options.junit.empty() || options.junit == kStandardOutput) return {};
  const std::filesystem::path report = resolved_path(options.junit), results = resolved_path(folder) / "";
  if (report / "" == results || (report.parent_path() / "" == results && report.extension() != ".xml"))
    return tl::unexpected(
        fmt::format("--junit {} could replace the results: choose a name that ends in .xml", options.junit));
  // The batch creates its own folder, and those above it.
  if (std::error_code ignored; results.string().starts_with((report.parent_path() / "").string()) &&
                               !std::filesystem::exists(report.parent_path(), ignored))
    return {};
  return check_output("--junit", options.junit);
}

GateResult conclude_gate(const BatchOptions& options, const experiment::Experiment& experiment,
                         const experiment::Summary& summary, const experiment::Store& store) {
  const BatchChecks checks(options, experiment, summary, store);
  const std::vector<CheckSuite> suites = checks.suites();
  return {worse(worst_code(suites), write_junit("batch", options.junit, suites)),
          options.requires_target ? checks.objection() : ""};
}

void write_partial_junit(const BatchOptions& options, const experiment::BatchHarms& harms) {
  CheckSuite suite{options.experiment};
  if (const std::string damage = harms.damage_text(); !damage.empty())
    suite.checks.push_back(required_if(
        options.requires_target && options.find.empty() && options.minimise.empty() && options.maximise.empty(),
        {"no unaccepted damage", ExitCode::failed, with_accept_line(damage, harms.names())}));
  write_junit("batch", options.junit, {suite});
}

}  // namespace orrery::cli
