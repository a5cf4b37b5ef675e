#include "exercise/grade.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "exercise/wrong_request.h"
#include "fuzz/shrink.h"
#include "kit/program_binding.h"
#include "run/launch.h"
#include "run/run.h"
#include "text/ascii.h"
#include "text/safe_text.h"

namespace orrery::exercise {

namespace {

constexpr std::size_t kShrinkBudget = 30;
constexpr double kRunCpuSeconds = 30;

// Why a program of the stage is missing; empty if none is.
std::string packaging_problem(const Stage& stage, const Unpacked& unpacked) {
  for (const Part& part : stage.parts)
    if (unpacked.problems.contains(part.file)) return unpacked.problems.at(part.file);
  return {};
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

// Adds the stages of an exercise to a grade, in their order.
class StageRuns {
 public:
  StageRuns(Grade& graded, const Sandbox& sandbox, const GradeSettings& settings)
      : graded_(graded), sandbox_(sandbox), settings_(settings) {}

  // Adds at least the first of these stages, and stops after one that does not hold. Their seeds share the jobs, so no
  // processor waits for the last run of a stage.
  tl::expected<void, std::string> grade_from(std::span<const Stage> stages) {
    stages_ = stages;
    std::size_t count = 0;
    for (const Stage& stage : stages) {
      if (!packaging_problem(stage, graded_.unpacked).empty()) break;
      count += seed_count(stage);
    }
    if (count == 0)
      add({&stages.front(), Verdict::undecided, true, {}, false, packaging_problem(stages.front(), graded_.unpacked)});
    launch_all(
        count, settings_.jobs, [this](std::size_t number) { return body_of(run_at(number)); },
        [this](std::size_t number, const auto& result) { return judge(run_at(number), result); }, Telling::in_order,
        settings_.is_cancelled);
    if (!error_.empty()) return tl::unexpected(error_);
    return {};
  }

 private:
  struct Run {
    const Stage& stage;
    std::size_t position;  // among the stage's seeds
    std::uint64_t seed;
    bool is_private;
  };

  std::size_t seed_count(const Stage& stage) const {
    return stage.seeds.count() + (settings_.private_seeds ? settings_.private_seeds->count() : 0);
  }

  Run run_at(std::size_t number) const {
    auto stage = stages_.begin();
    for (; number >= seed_count(*stage); ++stage) number -= seed_count(*stage);
    if (const auto& secret = settings_.private_seeds; secret && number >= stage->seeds.count())
      return {*stage, number, (*secret)[number - stage->seeds.count()], true};
    return {*stage, number, stage->seeds[number], false};
  }

  // Runs start in their order, and each inherits the programs that are bound at that time.
  RunBody body_of(const Run& run) {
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

  // False at the first seed that does not hold, which has the stage itself as its example.
  bool judge(const Run& run, const tl::expected<RunResult, RunError>& result) {
    if (settings_.is_cancelled()) return false;
    if (result && verdict_of(*result) == Verdict::held) {
      if (run.position + 1 == seed_count(run.stage)) add({&run.stage});
      return true;
    }
    if (!result && result.error().kind == RunError::Kind::input) {
      error_ = result.error().text;
      return false;
    }
    StageGrade one{&run.stage, Verdict::undecided, false, run.seed, run.is_private};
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
      one.can_shrink = !failure || failure->kind != "endless-loop";
    }
    add(std::move(one));
    return false;
  }

  void add(StageGrade one) {
    // Without a sandbox, tracebacks name the copy.
    const std::string temporary = sandbox_.folder();
    for (std::size_t at = one.reason.find(temporary); at != std::string::npos; at = one.reason.find(temporary))
      one.reason.replace(at, temporary.size(), kSubmissionFolder);
    one.reason.erase(one.reason.find_last_not_of('\n') + 1);
    graded_.stages.push_back(std::move(one));
    if (settings_.on_stage) settings_.on_stage(graded_);
  }

  Grade& graded_;
  const Sandbox& sandbox_;
  const GradeSettings& settings_;
  std::span<const Stage> stages_;
  tl::expected<void, std::string> bound_;  // for the latest stage that has started
  std::string error_;
};

}  // namespace

std::string failure_reason(const RunResult& result, bool gives_hints) {
  if (const auto& failure = result.program_failure)
    return fmt::format("{} ({} at {}, {})\n{}", failure->summary, failure->node, to_text(failure->time),
                       failure->handling, failure->details);
  std::string reason;
  for (const InvariantFinding& invariant : result.invariants)
    if (!invariant.breaches.empty() && !invariant.breach_is_expected) {
      const InvariantFinding::Breach& first = invariant.breaches.front();
      const std::string who = first.text.starts_with(first.node) ? "" : first.node + ": ";
      reason += fmt::format("{} is violated at {}: {}{}\nThe rule: {}\n", invariant.name, to_text(first.time), who,
                            first.text, invariant.claim);
    }
  // What could not be decided matters only if nothing failed.
  const bool has_violation = !reason.empty();
  for (const ExpectationFinding& found : result.expectations) {
    if (found.finding.verdict != verdict_of(result)) continue;
    const std::string& figure = found.finding.figure;
    const std::size_t hint = std::min(figure.find("Hint: "), figure.size());
    if (!has_violation || !figure.starts_with("violated"))
      reason += fmt::format("{}: {}\n", found.claim, ascii::trimmed(std::string_view(figure).substr(0, hint)));
    if (gives_hints && hint < figure.size()) reason += figure.substr(hint) + "\n";
  }
  return reason.empty() ? "an invariant could not be checked on what the submission did" : reason;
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
  Grade graded{submission, unpack(exercise, submission, sandbox.folder())};
  if (!graded.unpacked.machine_error.empty())
    return tl::unexpected(fmt::format("orrery grade: {}\n", single_line(graded.unpacked.machine_error)));
  if (settings.restore && settings.restore(graded)) return graded;
  StageRuns runs(graded, sandbox, settings);
  while (graded.stages.size() < exercise.stages.size() && !settings.is_cancelled())
    if (const auto ran = runs.grade_from(std::span(exercise.stages).subspan(graded.stages.size())); !ran)
      return tl::unexpected(ran.error());
  return graded;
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
