#include "teaching/exercise/grade.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/text/ascii.h"
#include "parts/kit/program_binding.h"
#include "run/checks.h"
#include "run/launch.h"
#include "run/run.h"
#include "study/fuzz/shrink.h"
#include "teaching/challenge/stage.h"
#include "teaching/exercise/stage_runs.h"
#include "teaching/exercise/wrong_request.h"

namespace orrery::exercise {

namespace {

constexpr std::size_t kShrinkBudget = 30;
constexpr double kRunCpuSeconds = 30;

// A shrunk scenario has other requests than its stage.
std::optional<RequestName> request_named_by(const fuzz::Shrunk& example) {
  const auto scenario = load_scenario_text(example.scenario);
  if (!scenario) return std::nullopt;
  RunRequest request;
  request.seed = example.seed;
  request.detail = RunDetail::verdict;
  const auto result = launch([&] { return run_naming_requests(*scenario, request); });
  return result ? request_named_in(failure_reason(*result, false)) : std::nullopt;
}

class ProgramRunner final : public StageRunner {
 public:
  ProgramRunner(const Grade& graded, const Sandbox& sandbox) : graded_(graded), sandbox_(sandbox) {}

  Processes processes() const override { return Processes::one_each; }

  // Runs start in their order, and each inherits the programs that are bound at that time.
  RunBody body_of(const StageRun& run) override {
    if (run.position == 0) bound_ = bind_stage(run.stage, graded_.unpacked, sandbox_);
    return [this, run]() -> tl::expected<RunResult, std::string> {
      if (!bound_) return tl::unexpected(fmt::format("orrery grade: {}\n", bound_.error()));
      RunRequest request;
      request.seed = run.seed;
      request.replays_programs = run.position == 0;
      request.detail = RunDetail::verdict;
      return run_naming_requests(run.stage.scenario, request);
    };
  }

  tl::expected<StageGrade, std::string> judge(const StageRun& run,
                                              const tl::expected<RunResult, RunError>& result) const override {
    if (result && challenge::earns_points(*result)) return StageGrade{&run.stage};
    if (!result && result.error().kind == RunError::Kind::input) return tl::unexpected(result.error().text);
    StageGrade one{&run.stage, Verdict::undecided};
    // A stage's hints are about what it adds to the earlier ones, so they would mislead about a bug that those found.
    const bool gives_hints = std::ranges::count(graded_.stages, Verdict::failed, &StageGrade::verdict) == 0;
    one.reason = result ? failure_reason(*result, gives_hints) : result.error().text;
    // A run that is undecided for lack of answers is the same on every machine, so it fails.
    if (const auto failure = result ? result->program_failure : std::nullopt;
        result && !(failure && failure->is_undecided())) {
      one.verdict = Verdict::failed;
      one.example = fuzz::Shrunk{.scenario = run.stage.text, .seed = run.seed};
      one.request = request_named_in(one.reason);
      // Each further run of an endless loop would cost seconds.
      one.can_shrink = !passes(verdict_of(*result)) && (!failure || failure->kind != "endless-loop");
    }
    // Without a sandbox, tracebacks name the copy.
    const std::string temporary = sandbox_.folder();
    for (std::size_t at = one.reason.find(temporary); at != std::string::npos; at = one.reason.find(temporary))
      one.reason.replace(at, temporary.size(), kSubmissionFolder);
    return one;
  }

 private:
  const Grade& graded_;
  const Sandbox& sandbox_;
  tl::expected<void, std::string> bound_;  // for the latest stage that has started
};

std::string violation_reason(const InvariantFinding& invariant) {
  const InvariantFinding::Breach& first = invariant.breaches.front();
  const std::string who = first.text.starts_with(first.node) ? "" : first.node + ": ";
  return fmt::format("{} is violated at {}: {}{}\nThe rule: {}\n", invariant.name, to_text(first.time), who, first.text,
                     invariant.claim);
}

std::string expectation_reason(const Check& check, bool is_restated, bool gives_hints) {
  const std::size_t hint = std::min(check.figure.find("Hint: "), check.figure.size());
  std::string reason;
  if (!is_restated)
    reason = fmt::format("{}: {}\n", check.name, ascii::trimmed(std::string_view(check.figure).substr(0, hint)));
  return gives_hints && hint < check.figure.size() ? reason + check.figure.substr(hint) + "\n" : reason;
}

std::string harm_reason(const Check& check, const RunResult& result) {
  const RunHarm& harm =
      *std::ranges::find(result.harms, check.name, [](const RunHarm& one) { return one.name.text(); });
  if (!is_damage(harm.name.harm)) return fmt::format("Outage ({}): {}\n", check.name, check.figure);
  std::string reason = fmt::format("Damage ({}): {}\n", check.name, check.figure);
  if (!harm.example.empty())
    reason += fmt::format("The first case: {}\n", harm.example);
  else if (harm.record != RecordId{})
    reason += fmt::format("The first case was at {}\n", to_text(harm.time));
  return reason + "The rule: No write or effect may be lost, repeated, half done, wrong or stale\n";
}

// Whether the check is an expectation that failed because the invariant was violated.
bool reports_violation(const Check& check, std::string_view invariant) {
  return check.subject == Check::Subject::expectation && check.figure.starts_with("violated") &&
         (check.name + check.figure).find(invariant) != std::string::npos;
}

}  // namespace

std::string failure_reason(const RunResult& result, bool gives_hints) {
  if (const auto& failure = result.program_failure)
    return fmt::format("{} ({} at {}, {})\n{}", failure->summary, failure->node, to_text(failure->time),
                       failure->handling, failure->details);
  const Verdict verdict = verdict_of(result);
  if (passes(verdict)) return challenge::earns_points(result) ? "" : challenge::kNothingChecked;
  // What could not be decided matters only if nothing failed.
  std::vector<Check> checks = checks_of(result);
  std::erase_if(checks, [&](const Check& check) { return check.verdict != verdict; });
  // Violations come first. One that restates damage takes the place of that only if the stage asks for it.
  std::string reason;
  bool has_told_damage = false;
  for (const Check& check : checks) {
    if (check.subject != Check::Subject::invariant || verdict != Verdict::failed) continue;
    const InvariantFinding& invariant = *std::ranges::find(result.invariants, check.name, &InvariantFinding::name);
    const auto asks = [&](const Check& other) { return reports_violation(other, check.name); };
    if (invariant.breaches.empty() || (invariant.restates_harm && std::ranges::none_of(checks, asks))) continue;
    reason += violation_reason(invariant);
    has_told_damage = has_told_damage || invariant.restates_harm;
  }
  const bool has_violation = !reason.empty();
  for (const Check& check : checks) {
    if (check.subject == Check::Subject::expectation)
      reason += expectation_reason(check, has_violation && check.figure.starts_with("violated"), gives_hints);
    else if (check.subject == Check::Subject::harm)
      reason += has_told_damage ? "" : harm_reason(check, result);
    else if (verdict == Verdict::undecided && !check.is_detail)
      reason += fmt::format("{}: {}\n", check.name, check.figure);
  }
  return reason.empty() ? objection_of(result) : reason;
}

std::int64_t Grade::points() const {
  std::int64_t sum = 0;
  for (const StageGrade& one : stages) sum += one.points();
  return sum;
}

std::int64_t Grade::points_max() const {
  std::int64_t sum = 0;
  for (const StageGrade& one : stages) sum += one.stage->points;
  return sum;
}

Verdict Grade::verdict() const {
  for (const Verdict worst : {Verdict::undecided, Verdict::failed})
    if (std::ranges::count(stages, worst, &StageGrade::verdict) > 0) return worst;
  return Verdict::held;
}

bool Grade::is_packaging_problem() const { return std::ranges::any_of(stages, &StageGrade::is_packaging_problem); }

tl::expected<Grade, std::string> grade(const Exercise& exercise, const Submission& submission, const Sandbox& sandbox,
                                       const GradeSettings& settings) {
  ORRERY_CHECK(exercise.challenge == nullptr, "a programming exercise");
  Grade graded{submission, unpack(exercise, submission, sandbox.folder())};
  ProgramRunner runner(graded, sandbox);
  return grade_stages(exercise, runner, settings, graded).map([&] { return std::move(graded); });
}

tl::expected<void, std::string> bind_stage(const Stage& stage, const Unpacked& unpacked, const Sandbox& sandbox) {
  const auto wrap = [&sandbox](const CommandLine& command) { return sandbox.wrap(command); };
  std::vector<ProgramBinding> bindings;
  bindings.reserve(stage.parts.size());
  for (const Part& part : stage.parts) {
    const std::string& program = unpacked.programs.at(part.file);
    if (program.ends_with(".py") && !python_interpreter()) return tl::unexpected(python_interpreter().error());
    bindings.push_back({part.group, sandbox.folder() / program, wrap, true, kRunCpuSeconds});
  }
  return bind_programs(std::move(bindings));
}

void shrink_failure(StageGrade& failed, const Unpacked& unpacked, const Sandbox& sandbox,
                    const GradeSettings& settings) {
  if (!failed.example || !bind_stage(*failed.stage, unpacked, sandbox)) return;
  fuzz::ShrinkOptions options;
  options.seed = failed.example->seed;
  options.jobs = settings.jobs;
  options.runs = kShrinkBudget;
  options.goes_on = [&](std::size_t) { return !settings.is_cancelled(); };
  if (auto shrunk = fuzz::shrink(failed.example->scenario, {}, options).value_or(std::nullopt)) {
    failed.request = request_named_by(*shrunk);
    failed.example = std::move(shrunk);
  }
  failed.can_shrink = false;
}

}  // namespace orrery::exercise
