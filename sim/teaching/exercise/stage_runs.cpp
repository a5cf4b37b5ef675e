#include "teaching/exercise/stage_runs.h"

#include <span>
#include <utility>

#include <fmt/format.h>

#include "base/text/safe_text.h"

namespace orrery::exercise {

namespace {

// Adds the stages of an exercise to a grade, in their order.
class StageRuns {
 public:
  StageRuns(Grade& graded, StageRunner& runner, const GradeSettings& settings)
      : graded_(graded), runner_(runner), settings_(settings) {}

  // Adds at least the first of these stages, and stops after one that does not hold. Their seeds share the jobs, so no
  // processor waits for the last run of a stage.
  tl::expected<void, std::string> grade_from(std::span<const Stage> stages) {
    stages_ = stages;
    std::size_t count = 0;
    for (const Stage& stage : stages) {
      const auto refused = refusal(stage);
      if (refused && count == 0) add(*refused);
      if (refused) break;
      count += seed_count(stage);
    }
    launch_all(
        count, settings_.jobs, [this](std::size_t number) { return runner_.body_of(run_at(number)); },
        [this](std::size_t number, const auto& result) { return judge(run_at(number), result); }, Telling::in_order,
        settings_.is_cancelled, runner_.processes());
    if (!error_.empty()) return tl::unexpected(error_);
    if (auto failed = std::exchange(failed_, std::nullopt)) {
      runner_.explain(*failed);
      add(*std::move(failed));
    }
    return {};
  }

 private:
  std::optional<StageGrade> refusal(const Stage& stage) const {
    for (const Part& part : stage.parts)
      if (const auto& problems = graded_.unpacked.problems; problems.contains(part.file))
        return StageGrade{&stage, Verdict::undecided, true, {}, false, problems.at(part.file)};
    return runner_.refusal(stage);
  }

  std::size_t seed_count(const Stage& stage) const {
    return stage.seeds.count() + (settings_.private_seeds ? settings_.private_seeds->count() : 0);
  }

  StageRun run_at(std::size_t number) const {
    auto stage = stages_.begin();
    for (; number >= seed_count(*stage); ++stage) number -= seed_count(*stage);
    if (const auto& secret = settings_.private_seeds; secret && number >= stage->seeds.count())
      return {*stage, number, (*secret)[number - stage->seeds.count()], true};
    return {*stage, number, stage->seeds[number], false};
  }

  // False at the first seed that does not hold.
  bool judge(const StageRun& run, const tl::expected<RunResult, RunError>& result) {
    if (settings_.is_cancelled()) return false;
    auto one = runner_.judge(run, result);
    if (!one) {
      error_ = one.error();
      return false;
    }
    if (one->verdict == Verdict::held) {
      if (run.position == 0) first_ = *one;
      if (run.position + 1 == seed_count(run.stage)) add(first_);
      return true;
    }
    one->seed = run.seed;
    one->is_private = run.is_private;
    failed_ = *std::move(one);
    return false;
  }

  void add(StageGrade one) {
    one.reason.erase(one.reason.find_last_not_of('\n') + 1);
    if (one.verdict != Verdict::held) one.summary = one.reason.substr(0, one.reason.find('\n'));
    graded_.stages.push_back(std::move(one));
    if (settings_.on_stage) settings_.on_stage(graded_);
  }

  Grade& graded_;
  StageRunner& runner_;
  const GradeSettings& settings_;
  std::span<const Stage> stages_;
  StageGrade first_;  // of the current stage's first seed
  std::optional<StageGrade> failed_;
  std::string error_;
};

}  // namespace

tl::expected<void, std::string> grade_stages(const Exercise& exercise, StageRunner& runner,
                                             const GradeSettings& settings, Grade& graded) {
  if (!graded.unpacked.machine_error.empty())
    return tl::unexpected(fmt::format("orrery grade: {}\n", single_line(graded.unpacked.machine_error)));
  if (settings.restore && settings.restore(graded)) return {};
  StageRuns runs(graded, runner, settings);
  while (graded.stages.size() < exercise.stages.size() && !settings.is_cancelled())
    if (auto ran = runs.grade_from(std::span(exercise.stages).subspan(graded.stages.size())); !ran) return ran;
  return {};
}

}  // namespace orrery::exercise
