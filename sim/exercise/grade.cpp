#include "exercise/grade.h"

#include <algorithm>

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

// Stops at the first seed that does not hold, with the stage itself as the example.
tl::expected<StageGrade, std::string> run_stage(const Stage& stage, const GradeSettings& settings, bool gives_hints) {
  const std::uint64_t public_count = stage.seeds.count();
  const auto& secret = settings.private_seeds;
  const auto seed_at = [&](std::size_t i) {
    return i >= public_count && secret ? (*secret)[i - public_count] : stage.seeds[i];
  };
  StageGrade graded{&stage};
  std::string error;
  const auto body_of = [&](std::size_t i) -> RunBody {
    return [&, i] {
      RunRequest request;
      request.seed = seed_at(i);
      request.replays_programs = i == 0;
      request.detail = RunDetail::verdict;
      return run_naming_requests(stage.scenario, request);
    };
  };
  const auto tell = [&](std::size_t i, tl::expected<RunResult, RunError> result) {
    if (result && verdict_of(*result) == Verdict::held) return true;
    graded.seed = seed_at(i);
    graded.is_private = i >= public_count;
    if (!result) {
      if (result.error().kind == RunError::Kind::input) error = result.error().text;
      graded.verdict = Verdict::undecided;
      graded.reason = result.error().text;
      return false;
    }
    // A run that is undecided for lack of answers is the same on every machine, so it fails.
    const auto& failure = result->program_failure;
    graded.verdict = failure && failure->is_undecided() ? Verdict::undecided : Verdict::failed;
    graded.reason = failure_reason(*result, gives_hints);
    if (graded.verdict == Verdict::failed) graded.example = fuzz::Shrunk{.scenario = stage.text, .seed = seed_at(i)};
    // Each further run of an endless loop would cost seconds.
    graded.can_shrink = graded.example && (!failure || failure->kind != "endless-loop");
    return false;
  };
  launch_all(public_count + (secret ? secret->count() : 0), settings.jobs, body_of, tell, Telling::in_order,
             settings.is_cancelled);
  if (!error.empty()) return tl::unexpected(error);
  return graded;
}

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
  for (const Stage& stage : exercise.stages) {
    StageGrade one{&stage, Verdict::undecided, true, {}, false, packaging_problem(stage, graded.unpacked)};
    if (one.reason.empty()) {
      if (const auto bound = bind_stage(stage, graded.unpacked, sandbox); !bound)
        return tl::unexpected(fmt::format("orrery grade: {}\n", bound.error()));
      // A stage's hints are about what it adds to the earlier ones, so they would mislead about a bug that those found.
      const bool gives_hints = std::ranges::count(graded.stages, Verdict::failed, &StageGrade::verdict) == 0;
      auto ran = run_stage(stage, settings, gives_hints);
      if (settings.is_cancelled()) break;
      if (!ran) return tl::unexpected(ran.error());
      one = *std::move(ran);
    }
    // Without a sandbox, tracebacks name the copy.
    const std::string temporary = sandbox.folder();
    for (std::size_t at = one.reason.find(temporary); at != std::string::npos; at = one.reason.find(temporary))
      one.reason.replace(at, temporary.size(), kSubmissionFolder);
    one.reason.erase(one.reason.find_last_not_of('\n') + 1);
    graded.stages.push_back(std::move(one));
    if (settings.on_stage) settings.on_stage(graded);
  }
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
  if (auto shrunk = fuzz::shrink(failed.example->scenario, {}, options).value_or(std::nullopt))
    failed.example = std::move(shrunk);
  failed.can_shrink = false;
}

}  // namespace orrery::exercise
