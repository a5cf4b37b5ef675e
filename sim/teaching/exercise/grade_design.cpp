#include "teaching/exercise/grade_design.h"

#include <algorithm>
#include <csignal>
#include <map>

#include <fmt/format.h>

#include "base/core/check.h"
#include "engine/simgrid_module.h"
#include "run/run.h"
#include "teaching/challenge/failure.h"
#include "teaching/challenge/stage.h"
#include "teaching/exercise/design_file.h"
#include "teaching/exercise/stage_runs.h"

namespace orrery::exercise {

namespace {

class EventLimit final : public Sink {
 public:
  void on_start(const RunInfo& info) override { stop_ = info.stop; }
  void on_batch(const RecordBatch& batch) override {
    count_ += batch.records.size();
    if (count_ > kDesignEventsMax) stop_();
  }

 private:
  std::function<void()> stop_;
  std::uint64_t count_ = 0;
};

tl::expected<RunResult, std::string> run_bounded(const Scenario& scenario, std::uint64_t seed, RunDetail detail) {
  limit_this_process();
  EventLimit limit;
  RunRequest request;
  request.seed = seed;
  request.detail = detail;
  request.sinks = {&limit};
  return run_scenario(scenario, request);
}

StageGrade failed_stage(const Stage& stage, std::string reason, std::string cause) {
  return {.stage = &stage, .verdict = Verdict::failed, .reason = std::move(reason), .cause = std::move(cause)};
}

// The error's location is in the stage's scenario, which the student does not have.
StageGrade unfit_stage(const Stage& stage, std::string_view error) {
  constexpr std::string_view kMark = ": error: ";
  error = error.substr(0, error.find('\n'));
  if (const std::size_t at = error.find(kMark); at != std::string_view::npos) error.remove_prefix(at + kMark.size());
  return failed_stage(stage, fmt::format("The design cannot run in this stage: {}", error),
                      "the design cannot run in this stage");
}

// `trial` has the stages of the design without its forbidden changes, if those were run.
StageGrade refused_stage(const Stage& stage, const challenge::Design& design, const std::vector<StageGrade>& trial) {
  StageGrade one = failed_stage(stage, "Not run, because the design is not allowed",
                                design.has_forbidden_change        ? "the design changes something that is fixed"
                                : design.problems.front().line > 0 ? "the design cannot be read"
                                                                   : "the design costs more than the budget");
  const auto tried = std::ranges::find(trial, &stage, &StageGrade::stage);
  if (tried == trial.end() || tried->verdict == Verdict::undecided) return one;
  one.reason = tried->verdict == Verdict::held ? "Would pass without the forbidden changes"
                                               : "Would also fail without the forbidden changes. " + tried->reason;
  one.why = tried->why;
  return one;
}

class DesignRunner final : public StageRunner {
 public:
  DesignRunner(const challenge::Challenge& challenge, const challenge::Design& design,
               std::vector<StageGrade> trial = {})
      : challenge_(challenge), design_(design), trial_(std::move(trial)) {}

  Processes processes() const override { return Processes::shared; }

  std::optional<StageGrade> refusal(const Stage& stage) const override {
    if (!design_.is_allowed()) return refused_stage(stage, design_, trial_);
    if (const auto& scenario = loaded(stage).scenario; !scenario) return unfit_stage(stage, scenario.error().str());
    return std::nullopt;
  }

  RunBody body_of(const StageRun& run) override {
    return [this, run] { return run_bounded(*loaded(run.stage).scenario, run.seed, RunDetail::verdict); };
  }

  tl::expected<StageGrade, std::string> judge(const StageRun& run,
                                              const tl::expected<RunResult, RunError>& result) const override {
    if (!result) return judge_error(run.stage, result.error());
    if (result->records > kDesignEventsMax)
      return failed_stage(run.stage,
                          fmt::format("The run was stopped after {} million events. Look for too many "
                                      "retries, or a very short timeout or interval",
                                      kDesignEventsMax / 1'000'000),
                          "the run had too many events");
    const Loaded& stage = loaded(run.stage);
    const std::string summary = challenge::summary_of(*stage.rules, design_, *stage.scenario, *result);
    if (challenge::earns_points(*result)) return StageGrade{.stage = &run.stage, .summary = summary};
    StageGrade one = failed_stage(run.stage, fmt::format("{}\n{}", summary, failure_reason(*result, false)), {});
    one.example = fuzz::Shrunk{.scenario = stage.text, .seed = run.seed};
    return one;
  }

  // Findings take time, so only the run that failed is repeated with them.
  void explain(StageGrade& failed) const override {
    if (!failed.example) return;
    const Loaded& stage = loaded(*failed.stage);
    const auto result = launch([&] { return run_bounded(*stage.scenario, failed.example->seed, RunDetail::findings); });
    failed.cause = "the cause is not known";
    if (!result || challenge::earns_points(*result)) return;
    challenge::Failure failure = challenge::failure_of(*stage.rules, design_, *stage.scenario, *result);
    failed.reason.insert(failed.reason.find('\n'), "\n" + failure.why);
    failed.why = std::move(failure.why);
    failed.cause = std::move(failure.cause);
  }

 private:
  struct Loaded {
    const challenge::Stage* rules;
    ScenarioText text;
    tl::expected<Scenario, Diagnostics> scenario;
  };

  // One student's design must not stop the grading of a class, and a broken machine must not cost points.
  static tl::expected<StageGrade, std::string> judge_error(const Stage& stage, const RunError& error) {
    if (error.signal == SIGXCPU) return unfit_stage(stage, error.text);
    if (error.kind != RunError::Kind::input)
      return StageGrade{.stage = &stage, .verdict = Verdict::undecided, .reason = error.text};
    if (!simgrid_module()) return tl::unexpected(fmt::format("orrery grade: {}\n", simgrid_module().error()));
    return unfit_stage(stage, error.text);
  }

  // A restored grade needs no scenario, so each is loaded on first use.
  const Loaded& loaded(const Stage& stage) const {
    if (const auto known = loaded_.find(stage.id); known != loaded_.end()) return known->second;
    const auto rules = std::ranges::find(challenge_.stages, stage.id, &challenge::Stage::id);
    ORRERY_CHECK(rules != challenge_.stages.end(), "a stage of the challenge");
    const ScenarioText text = challenge::stage_text(challenge_, *rules, design_);
    return loaded_.emplace(stage.id, Loaded{&*rules, text, load_scenario_text(text)}).first->second;
  }

  const challenge::Challenge& challenge_;
  const challenge::Design& design_;
  std::vector<StageGrade> trial_;
  mutable std::map<std::string, Loaded> loaded_;  // by the stage's id
};

DesignReport report_of(const challenge::Challenge& challenge, const challenge::Design& design,
                       const std::string& file) {
  DesignReport report{design.price, challenge.budget, design.problems, challenge::problems_text(design, file)};
  for (const challenge::Placed& placed : design.placed) report.parts.push_back(placed.part->name);
  report.notes = design.notes;
  return report;
}

// Students see the result, so only the public seeds are run.
tl::expected<Grade, std::string> try_without_forbidden(const Exercise& exercise, const challenge::Design& design,
                                                       const GradeSettings& settings, DesignReport& report) {
  Grade trial;
  if (!design.has_forbidden_change) return trial;
  if (design.price > report.budget) {
    report.without_forbidden = "Without its forbidden changes, the design would still exceed the budget.";
    return trial;
  }
  challenge::Design allowed = design;
  allowed.problems.clear();
  DesignRunner runner(*exercise.challenge, allowed);
  return grade_stages(exercise, runner, {.jobs = settings.jobs, .is_cancelled = settings.is_cancelled}, trial).map([&] {
    if (trial.verdict() != Verdict::undecided)
      report.without_forbidden =
          fmt::format("Without its forbidden changes, the design would earn {} of {} points{}.", trial.points(),
                      trial.points_max(), settings.private_seeds ? " at the public seeds" : "");
    return trial;
  });
}

tl::expected<Grade, std::string> grade_unpacked_design(const Exercise& exercise, Grade graded,
                                                       const GradeSettings& settings) {
  ORRERY_CHECK(exercise.challenge != nullptr, "the exercise to be a challenge");
  challenge::Design design;
  Grade trial;
  if (const auto& found = graded.unpacked.programs; !found.empty()) {
    const std::string& file = found.at(challenge::kDesignFile);
    design = challenge::design_of(*exercise.challenge, design_text(graded.unpacked.files.at(file)));
    DesignReport& report = graded.design.emplace(report_of(*exercise.challenge, design, file));
    auto tried = try_without_forbidden(exercise, design, settings, report);
    if (!tried) return tried;
    trial = *std::move(tried);
  }
  DesignRunner runner(*exercise.challenge, design, std::move(trial.stages));
  return grade_stages(exercise, runner, settings, graded).map([&] { return graded; });
}

}  // namespace

tl::expected<Grade, std::string> grade_design(const Exercise& exercise, const std::string& text,
                                              const GradeSettings& settings) {
  const std::string file = challenge::kDesignFile;
  return grade_unpacked_design(exercise, {{file, file}, {.files = {{file, text}}, .programs = {{file, file}}}},
                               settings);
}

tl::expected<Grade, std::string> grade_submitted_design(const Exercise& exercise, const Submission& submission,
                                                        const GradeSettings& settings) {
  return grade_unpacked_design(exercise, {submission, unpack(exercise, submission, {})}, settings);
}

}  // namespace orrery::exercise
