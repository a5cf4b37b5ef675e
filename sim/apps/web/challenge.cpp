// Challenges. A request names its `challenge`, and its `text` is the student's design.
#include <algorithm>

#include <fmt/format.h>

#include "apps/web/handlers.h"
#include "base/core/value_text.h"
#include "teaching/challenge/screen.h"
#include "teaching/challenge/stage.h"
#include "teaching/exercise/grade_design.h"
#include "teaching/exercise/grade_report.h"

namespace orrery::web {
namespace {

std::string library_name_of(const Json& request) { return "challenges/" + request.at("challenge").get<std::string>(); }

// The design refers to the challenge, so neither may move.
struct OpenDesign {
  explicit OpenDesign(const Json& request)
      : task(challenge_of(request)), design(challenge::design_of(task, request.at("text"))) {}
  OpenDesign(const OpenDesign&) = delete;
  OpenDesign& operator=(const OpenDesign&) = delete;

  challenge::Challenge task;
  challenge::Design design;
};

template <class Item>
const Item& item_with_id(const std::vector<Item>& items, const std::string& id) {
  const auto found = std::ranges::find(items, id, &Item::id);
  if (found == items.end()) throw std::runtime_error(fmt::format("The challenge has no {}.", in_quotes(id)));
  return *found;
}

// A design above the budget still runs, so that problem is left out.
Json forbidden_json(const OpenDesign& open) {
  Json all = Json::array();
  for (const challenge::Problem& one : open.design.problems)
    if (one.line > 0 || open.design.price <= open.task.budget)
      all.push_back({{"severity", "error"}, {"line", one.line}, {"column", one.column}, {"message", one.text}});
  return all;
}

}  // namespace

challenge::Challenge challenge_of(const Json& request) {
  return required(challenge::read_challenge(library_name_of(request)));
}

ScenarioText stage_text_of(const Json& request) {
  const OpenDesign open(request);
  return challenge::stage_text(open.task, item_with_id(open.task.stages, request.at("stage")), open.design);
}

Json on_challenge(const Json& request) {
  const challenge::Challenge task = challenge_of(request);
  const challenge::Stage& opening = task.stages.at(challenge::opening_stage(task));
  return {{"name", request.at("challenge")},
          {"title", task.title},
          {"start", task.start},
          {"hints", task.hints.size()},
          {"opening", {{"stage", opening.id}, {"seed", std::to_string(opening.seeds[0])}}}};
}

Json on_check_design(const Json& request) {
  if (Json problems = forbidden_json(OpenDesign(request)); !problems.empty())
    return {{"problems", std::move(problems)}};
  Json checked = on_check(request);
  // The loader's lines are those of the stage's text, which the student does not see.
  if (checked.contains("outline")) checked["problems"] = Json::array();
  for (Json& problem : checked["problems"]) {
    problem["line"] = 0;
    problem["message"] = fmt::format("The design does not fit this stage: {}", problem["message"].get<std::string>());
  }
  return checked;
}

Json on_grade_design(const Json& request) {
  const exercise::Exercise read = required(exercise::read_exercise(library_name_of(request)));
  exercise::GradeSettings settings;
  settings.on_stage = [](const exercise::Grade& graded) {
    report_progress(with_text_seeds(exercise::grade_json(graded)));
  };
  const exercise::Grade graded = required(exercise::grade_design(read, request.at("text"), settings));
  Json json = with_text_seeds(exercise::grade_json(graded));
  challenge::Challenge task = challenge_of(request);
  task.minutes = 0;  // a tile shows them by itself
  json["pointsLine"] = challenge::points_line(task, graded.points());
  json["progressLine"] = challenge::progress_line(task, graded.points(), json.at("price"));
  return json;
}

}  // namespace orrery::web
