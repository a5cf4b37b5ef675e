// Exercises: their stages, their grades at the public seeds, and the runs of a student's programs.
#include <algorithm>

#include <fmt/format.h>

#include "apps/web/handlers.h"
#include "apps/web/open_run.h"
#include "base/core/value_text.h"
#include "base/output/digest.h"
#include "parts/kit/program_binding.h"
#include "run/programs.h"
#include "run/result.h"
#include "run/story.h"
#include "teaching/exercise/grade_report.h"

namespace orrery::web {
namespace {

exercise::Exercise exercise_of(const Json& request) {
  const std::string name = request.at("exercise");
  if (std::ranges::count(exercise::shipped_exercises(), name) == 0)
    throw std::runtime_error(fmt::format("This site has no exercise {}.", in_quotes(name)));
  return required(exercise::read_exercise(name));
}

Json page_grade(const exercise::Grade& graded) { return with_text_seeds(exercise::grade_json(graded)); }

Json first_violation_time(const RunResult& result) {
  for (const InvariantFinding& invariant : result.invariants)
    if (!invariant.breaches.empty() && !invariant.breach_is_expected)
      return invariant.breaches.front().time.nanoseconds();
  return nullptr;
}

}  // namespace

Json with_text_seeds(Json grade) {
  for (Json& stage : grade.at("stages"))
    if (Json& seed = stage.at("seed"); !seed.is_null()) seed = std::to_string(seed.get<std::uint64_t>());
  return grade;
}

Json on_exercise(const Json& request) {
  const exercise::Exercise read = exercise_of(request);
  Json skeletons = Json::object(), stages = Json::array();
  for (const exercise::Part& part : read.parts)
    skeletons[part.file] = output::file_content(read.folder / part.skeleton).value_or("");
  for (const exercise::Stage& stage : read.stages)
    stages.push_back({{"id", stage.id},
                      {"title", stage.title},
                      {"points", stage.points},
                      {"file", stage.file.string()},
                      {"seed", std::to_string(stage.seeds[0])}});
  return {{"name", read.name},
          {"title", read.title},
          {"folder", (read.folder / "").string()},
          {"reference", output::file_content(python_library().parent_path() / "python-api.md").value_or("")},
          {"skeletons", std::move(skeletons)},
          {"stages", std::move(stages)}};
}

Json on_grade(const Json& request) {
  const exercise::Exercise read = exercise_of(request);
  exercise::GradeSettings settings;
  settings.on_stage = [](const exercise::Grade& graded) { report_progress(page_grade(graded)); };
  return page_grade(required(exercise::grade(read, {}, required(exercise::Sandbox::create(false)), settings)));
}

Json on_bind(const Json& request) {
  const exercise::Exercise read = exercise_of(request);
  const std::vector<std::string> groups = program_groups(scenario_of(request));
  const std::filesystem::path folder = required(exercise::Sandbox::create(false)).folder();
  std::vector<ProgramBinding> bindings;
  for (const exercise::Part& part : read.parts)
    if (std::ranges::count(groups, part.group) > 0)
      bindings.push_back({.group = part.group, .path = folder / part.file, .process_per_life = true});
  if (const auto bound = bind_programs(std::move(bindings)); !bound) throw std::runtime_error(bound.error());
  return Json::object();
}

// `result` is that of the open run.
Json on_program(const Json& request) {
  const RunResult result = required(result_from_json(request.at("result")));
  Json prints = Json::array();
  for (const run_file::Note& note : shown_run().source.notes)
    if (note.text.starts_with(kPrinted))
      prints.push_back(
          {{"time", note.time.nanoseconds()}, {"node", note.who}, {"text", note.text.substr(kPrinted.size())}});
  return {{"reason", exercise::failure_reason(result, false)},
          {"at", first_violation_time(result)},
          {"warnings", program_warnings_text(result)},
          {"prints", std::move(prints)}};
}

}  // namespace orrery::web
