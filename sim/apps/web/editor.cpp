// The editor of scenarios and designs, and the task of a challenge. Each request has the present text, and at most one
// event. The scenario need not be valid.
#include <algorithm>
#include <memory>

#include "apps/web/handlers.h"
#include "apps/web/spots.h"
#include "base/text/json.h"
#include "screens/editable_design.h"
#include "screens/editable_scenario.h"
#include "screens/editor.h"
#include "screens/task.h"
#include "study/builder/system_sketch.h"
#include "view/page/tables.h"

namespace orrery::web {
namespace {

struct OpenEditor {
  Json document, text;  // what identifies them in a request
  // Only of a challenge. The editor refers to both.
  std::optional<challenge::Challenge> task = {};
  challenge::Design design = {};
  bool can_run = true;
  screens::Editor editor = {};
};

OpenEditor& editor_for(const Json& request) {
  static std::unique_ptr<OpenEditor> open;
  if (open == nullptr || open->document != request.at("document")) {
    open = std::make_unique<OpenEditor>(OpenEditor{request.at("document"), {}});
    if (request.contains("challenge")) open->task = challenge_of(request);
  }
  Json text{request.at("text"), request.at("variant")};
  if (text == open->text) return *open;
  if (open->task) {
    open->design = challenge::design_of(*open->task, request.at("text"));
    open->editor.show(screens::editable_design(*open->task, open->design));
  } else {
    builder::SystemBuilder system(text_of(request), request.at("variant"));
    open->can_run = system.errors().empty();
    open->editor.show(screens::editable_scenario(std::move(system)));
  }
  open->text = std::move(text);
  return *open;
}

screens::Spot spot_of(const Json& spot) { return {spot.at("group"), spot.at("target")}; }

Json spot_list_json(const std::vector<screens::Spot>& spots) {
  Json all = Json::array();
  for (const screens::Spot& spot : spots) all.push_back({{"group", spot.group}, {"target", spot.target}});
  return all;
}

// The page gives each area as its centre and its size.
builder::CardAreas card_areas_of(const Json& cards) {
  builder::CardAreas areas;
  for (const auto& card : cards.items()) {
    const auto [x, y, width, height] = card.value().get<std::array<double, 4>>();
    areas[card.key()] = {x - width / 2, y - height / 2, width, height};
  }
  return areas;
}

void tell_editor(screens::Editor& editor, const Json& request) {
  editor.set_stage(card_areas_of(request.at("cards")), Instant::nanoseconds(request.at("now")));
  if (request.contains("act")) editor.act(request["act"].get<std::string>());
  if (request.contains("enter"))
    editor.enter(request["enter"].get<std::string>(), request.at("value"), request.at("insists"));
  if (request.contains("pickUp")) editor.pick_up(request["pickUp"].get<std::string>());
  if (request.contains("pickUpConnection")) editor.pick_up_connection(request["pickUpConnection"]);
  if (request.contains("drop"))
    editor.drop({spot_of(request["drop"])}, view::Vec2{request.at("at").at(0), request.at("at").at(1)});
  if (request.contains("select")) editor.select(spot_of(request["select"]));
  if (request.contains("open")) editor.open(request["open"]);
  if (request.contains("cancel")) editor.cancel();
}

// `work` has the members of TaskWork, as page/challenge.js names them.
screens::TaskWork task_work_of(const Json& request, const challenge::Challenge& task) {
  constexpr std::array<std::string_view, 5> kChecks{"none", "running", "current", "edited", "stagesChanged"};
  const Json& work = request.at("work");
  const auto check = std::ranges::find(kChecks, work.at("check").get<std::string>());
  const auto stage = std::ranges::find(task.stages, request.at("stage").get<std::string>(), &challenge::Stage::id);
  screens::TaskWork described{.check = static_cast<screens::TaskWork::Check>(check - kChecks.begin()),
                              .grade = dump_json(work.at("grade")),
                              .watched = static_cast<std::size_t>(stage - task.stages.begin()),
                              .hints_shown = work.at("hints"),
                              .next = work.at("next"),
                              .next_type = work.at("nextType"),
                              .is_stored = work.at("isStored")};
  if (const Json best = work.value("best", Json()); !best.is_null())
    described.best = {best.at("text"), best.at("points"), best.at("price"), best.at("isCurrent")};
  return described;
}

Json task_json(const Json& request, const challenge::Challenge& task, OpenEditor& open) {
  constexpr std::array kWishes{"check",       "stopCheck", "showHint", "watch",
                               "restoreBest", "saveBest",  "goOn",     "listChallenges"};
  const screens::TaskWork work = task_work_of(request, task);
  screens::Task presenter(task, open.design, work);
  Json json{{"view", screens::to_json(presenter.view(open.editor.form()))},
            {"stageLine", screens::stage_line(task, work.watched, std::stoull(request.at("seed").get<std::string>()))},
            {"resultId", presenter.result_id()},
            {"hintId", presenter.hint_id()}};
  if (const auto wish = presenter.act(request.value("act", "")))
    json["wish"] = {{"type", kWishes.at(static_cast<std::size_t>(wish->type))},
                    {"stage", task.stages.at(wish->stage).id},
                    {"seed", std::to_string(wish->seed)}};
  return json;
}

}  // namespace

Json on_editor(const Json& request) {
  OpenEditor& open = editor_for(request);
  screens::Editor& editor = open.editor;
  tell_editor(editor, request);
  Json items = Json::array();
  for (const screens::Item& item : editor.document()->items())
    items.push_back({{"id", item.id},
                     {"heading", item.heading},
                     {"title", item.title},
                     {"spots", spot_list_json(item.spots)},
                     {"canConnect", item.can_connect},
                     {"isOpen", &item == editor.open_item()}});
  Json json{{"view", screens::to_json(open.task ? editor.palette() : editor.view())},
            {"items", std::move(items)},
            {"marks", spot_list_json(editor.marks())},
            {"isPlacing", editor.is_placing()},
            {"canRun", open.can_run}};
  if (open.task) json["task"] = task_json(request, *open.task, open);
  if (const std::optional<screens::TextChange> change = editor.take_change()) {
    json["change"] = {{"text", change->text}};
    if (change->fault_begins) json["change"]["at"] = change->fault_begins->nanoseconds();
  }
  return json;
}

Json on_sketch(const Json& request) {
  const builder::SystemBuilder system{text_of(request), request.value("variant", "")};
  const std::vector<std::string> groups = system.groups();
  const scene::View view{request.at("width"), request.at("height")};
  const picture::Diagram drawn = builder::sketchOf(system, view);
  page::ShapeTable shapes;
  return {{"advice", builder::adviceFor(system)},
          {"width", std::max(drawn.width, view.width)},
          {"height", std::max(drawn.height, view.height)},
          {"summary", groups.empty() ? "An empty stage" : drawn.summary},
          {"spots", spots_json(drawn, [&](NodeId node) { return groups.at(index(node)); })},
          {"shapes", shapes.add(drawn.shapes)},
          {"tables", "{" + shapes.members_text() + "}"}};
}

}  // namespace orrery::web
