#include "apps/cli/gate/file_runs.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/run/seed_runs.h"
#include "base/input/input_report.h"
#include "base/text/safe_text.h"
#include "run/badge.h"
#include "run/comparisons.h"
#include "run/report_end.h"

namespace orrery::cli {

std::string outcome_line(ExitCode code, const std::string& file, const Paint& paint, bool is_unchecked) {
  const Verdict color = code == ExitCode::held        ? (is_unchecked ? Verdict::unchecked : Verdict::held)
                        : code == ExitCode::undecided ? Verdict::undecided
                                                      : Verdict::failed;
  return fmt::format("{}  {}", paint.verdict(color, padded(outcome_word(code, is_unchecked), 9)), single_line(file));
}

FileRuns::FileRuns(const RunPlan& plan)
    : plan_(plan),
      seeds_(
          experiment::read_seeds(plan.options.seeds).value_or(experiment::Seeds{plan.options.seed, plan.options.seed})),
      outline_(outline_of(plan.scenarios)),
      checks_(plan) {}

RunBody FileRuns::body(std::size_t number) const {
  return [this, number] {
    const std::size_t variants = plan_.scenarios.size();
    RunRequest request = plan_.request;
    request.seed = seeds_[number / variants];
    request.outline = &outline_;
    request.replays_programs = number < variants;
    if (!plan_.options.json) request.detail = RunDetail::outline;
    auto result = run_scenario(plan_.scenarios[number % variants], request);
    if (result && !plan_.options.seeds.empty())
      std::erase_if(result->story, [](const StoryLine& line) { return !line.is_warning; });
    return result;
  };
}

void FileRuns::take(std::size_t number, const tl::expected<RunResult, RunError>& result) {
  const std::size_t variants = plan_.scenarios.size(), variant = number % variants;
  const std::uint64_t seed = seeds_[number / variants];
  ++done_;
  checks_.on_run(variant, seed, result);
  if (result) {
    if (plan_.options.json && !plan_.options.seeds.empty()) print_line(judged_json(plan_.scenarios[variant], *result));
    keep_warnings(*result);
    names_.add(*result);
    has_damage_ = has_damage_ || orrery::has_damage(*result);
    harms_.add(variants > 1 ? result->variant : "", *result);
    of_seed_.push_back(*result);
  } else if (plan_.options.json) {
    print_error(plan_.scenarios[variant], seed, result.error());
  }
  if (variant + 1 < variants) return;
  if (of_seed_.size() == variants) finish_seed(seed);
  of_seed_.clear();
}

void FileRuns::finish_seed(std::uint64_t seed) {
  const auto comparisons =
      of_seed_.size() > 1 ? find_comparisons(plan_.scenarios, of_seed_) : std::vector<ExpectationFinding>();
  checks_.on_comparisons(seed, comparisons);
  if (!plan_.options.json) return;
  if (plan_.options.seeds.empty())
    print_line(results_json(plan_, outline_, of_seed_, comparisons));
  else
    print_comparisons(plan_.scenarios.front(), seed, comparisons);
}

void FileRuns::keep_warnings(const RunResult& result) {
  if (expects_nothing(result))
    warnings_.insert(result.variant.empty() ? "no expectations set" : "no expectations set for " + result.variant);
  warnings_.insert(result.unmodelled.begin(), result.unmodelled.end());
  for (const Check& check : checks_of(result))
    if (check.subject == Check::Subject::fault && passes(check.verdict))
      warnings_.insert(check.name + ": " + check.figure);
  for (const ProgramUse& program : result.programs) warnings_.insert(program.warnings.begin(), program.warnings.end());
  for (const StoryLine& line : result.story)
    if (line.is_warning) warnings_.emplace(kIdleCommand);
}

std::string FileRuns::problems_text(const std::vector<CheckSuite>& suites) const {
  constexpr std::size_t kShown = 5;
  std::string text, replay;
  std::size_t problems = 0;
  for (std::size_t i = 0; i < suites.size(); ++i) {
    const std::string variant = i < plan_.scenarios.size() ? plan_.scenarios[i].variant : "";
    for (const GateCheck& check : suites[i].checks) {
      if (check.code == ExitCode::held || ++problems > kShown) continue;
      const std::string line = fmt::format("{}{}: {}", outline_.faults.claim(check.name),
                                           variant.empty() ? "" : ", " + variant, check.headline());
      text += fmt::format("  {}\n", hanging(line, 4, page()));
      if (replay.empty()) replay = fmt::format("  reproduce: {}\n", check.replay);
    }
  }
  if (problems > kShown) text += fmt::format("  and {} more\n", problems - kShown);
  if (const std::string line = names_.accept_line(); !line.empty()) text += fmt::format("  to tolerate it: {}\n", line);
  return text + replay;
}

std::string FileRuns::text(const Paint& paint) const {
  const std::vector<CheckSuite> all = suites();
  std::string below = problems_text(all);
  for (const std::string& phrase : harms_.phrases())
    below += fmt::format("  {}\n", hanging("finding: " + phrase, 4, page()));
  for (const std::string& warning : warnings_)
    below += fmt::format("  {}\n", hanging("warning: " + warning, 4, page()));
  below += checks_.measures().text();
  const bool is_partial = done_ < count();
  if (plan_.options.quiet && below.empty() && !is_partial) return {};
  const ExitCode code = worse(worst_code(all), is_partial ? ExitCode::undecided : ExitCode::held);
  const std::string runs = (is_partial ? fmt::format("{} of ", done_) : "") + counted_noun(count(), "run");
  // As in a single run, harm is never green.
  const Paint tone = code == ExitCode::held && !names_.accepted_clause().empty() ? Paint() : paint;
  return fmt::format("{}  {}\n{}", outcome_line(code, plan_.options.scenario, tone, is_unchecked()),
                     tone.faint("(" + runs + names_.accepted_clause() + ")"), below);
}

}  // namespace orrery::cli
