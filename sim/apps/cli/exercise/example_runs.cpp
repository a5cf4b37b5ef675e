#include "apps/cli/exercise/example_runs.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/inspect/run_queries.h"
#include "base/output/digest.h"
#include "base/output/temporary.h"
#include "parts/program/hidden_text.h"
#include "run/launch.h"
#include "run/run_file/writer.h"
#include "teaching/challenge/stage.h"
#include "teaching/exercise/grade_record.h"
#include "teaching/exercise/revision.h"
#include "view/page/run_html.h"

namespace orrery::cli {

namespace {

// Keeps a page at a few megabytes. It still plays the whole run.
constexpr std::int64_t kExampleEventsMax = 50'000;

std::string first_error_line(const std::string& text) { return text.substr(0, text.find('\n')); }

// The names in these are not the student's own.
std::string authors_text(const exercise::Exercise& task) {
  std::string text = output::file_content(task.folder / exercise::kTaskFile).value_or("");
  for (const exercise::Part& part : task.parts)
    text += "\n" + output::file_content(task.folder / part.skeleton).value_or("");
  for (const exercise::Stage& stage : task.stages) text += "\n" + stage.written;
  return text;
}

tl::expected<std::string, std::string> example_page(const std::string& trace) {
  const auto file = run_file::RunFile::open(trace);
  if (!file) return tl::unexpected(file.error());
  std::string page;
  const ExitCode code = reading("grade", trace, [&] {
    write_html({*file, RecordId{1}, file->last(), kExampleEventsMax}, [&](std::string_view text) { page += text; });
    return ExitCode::held;
  });
  if (code != ExitCode::held) return tl::unexpected(std::string("its run file cannot be read"));
  return page;
}

}  // namespace

void ExampleRuns::add(const exercise::Grade& graded, const exercise::GradeRow& revision) {
  for (const exercise::StageGrade& one : graded.stages)
    if (one.example)
      examples_.try_emplace(
          exercise::run_id(graded, one, revision),
          Example{graded.submission, exercise::submission_digest(graded.unpacked), one.stage, *one.example});
}

tl::expected<ScenarioText, std::string> ExampleRuns::prepare(const Example& example) const {
  const exercise::Unpacked unpacked =
      exercise::unpack(task_, example.submission, sandbox_ != nullptr ? sandbox_->folder() : "");
  if (exercise::submission_digest(unpacked) != example.digest)
    return tl::unexpected(std::string("its files have changed since they were graded"));
  if (const auto& rules = task_.challenge) {
    const auto stage = std::ranges::find(rules->stages, example.stage->id, &challenge::Stage::id);
    return challenge::stage_text(*rules, *stage, exercise::anonymous_design(*rules, unpacked));
  }
  return exercise::bind_stage(*example.stage, unpacked, *sandbox_).map([&] { return example.run.scenario; });
}

tl::expected<std::string, std::string> ExampleRuns::page_of(const std::string& id, class_report::Form form) const {
  const Example& example = examples_.at(id);
  const auto failure = [&](const std::string& why) {
    return tl::unexpected(fmt::format("the run of {} in the stage {} has no page: {}", example.submission.name,
                                      example.stage->id, first_error_line(why)));
  };
  const auto text = prepare(example);
  if (!text) return failure(text.error());
  const auto scenario = load_scenario_text(*text);
  if (!scenario) return failure(scenario.error().str());
  output::ScratchFolder scratch;
  const auto trace = scratch.file("example.orrery");
  if (!trace) return failure(trace.error());
  RunRequest request;
  request.seed = example.run.seed;
  const auto result = launch([&] {
    if (form == class_report::Form::anonymous) program::hide_program_text(authors_text(task_));
    return run_file::run_traced(*scenario, request, *trace, run_file::EventForm::packed);
  });
  if (!result) return failure(result.error().text);
  if (!result->run_file_error.empty()) return failure(result->run_file_error);
  if (challenge::earns_points(*result)) return failure("it passed when it was repeated");
  const auto page = example_page(*trace);
  return page ? page : failure(page.error());
}

}  // namespace orrery::cli
