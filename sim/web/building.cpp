// Building by mouse: the tiles, the parts of the document, and the edits of both. The document need not be valid.
#include <algorithm>

#include <fmt/format.h>

#include "builder/placements.h"
#include "builder/system_sketch.h"
#include "builder/tiles.h"
#include "export/page/tables.h"
#include "web/forms.h"
#include "web/spots.h"

namespace orrery::web {
namespace {

using PartType = gui::ScenarioPart::Type;

gui::SystemBuilder builder_of(const Json& request) { return {text_of(request), request.value("variant", "")}; }

std::string_view type_of_part(const gui::ScenarioPart& part) {
  constexpr std::string_view kNames[] = {"scenario", "group", "link", "fault", "expectation"};
  return kNames[static_cast<std::size_t>(part.type)];
}

std::string id_of_part(const gui::ScenarioPart& part) {
  return fmt::format("{}/{}", type_of_part(part), part.type == PartType::link ? part.link.path() : part.name);
}

gui::ScenarioPart requested_part(const gui::SystemBuilder& system, const Json& request) {
  for (const gui::ScenarioPart& part : gui::partsOf(system.root()))
    if (id_of_part(part) == request.at("part").get<std::string>()) return part;
  throw std::runtime_error("The scenario no longer has this part.");
}

// Those of a `tile`, or of a connection `from` a group.
std::vector<gui::PatternChoice> find_placements(const gui::SystemBuilder& system, const Json& request) {
  if (request.contains("from")) return required(gui::connectionsFrom(system, request.at("from")));
  const gui::Tile* tile = gui::findTile(request.at("tile").get<std::string>());
  if (tile == nullptr) throw std::runtime_error("There is no such tile.");
  return required(gui::placementsOf(system, tile->block, Instant::nanoseconds(request.at("at"))));
}

// Each place costs several validations, so the edit reuses those that were just highlighted.
const std::vector<gui::PatternChoice>& requested_placements(const gui::SystemBuilder& system, const Json& request) {
  static Json known;
  static std::vector<gui::PatternChoice> choices;
  Json key;
  for (const char* name : {"scenario", "text", "variant", "tile", "from", "at"})
    key[name] = request.value(name, Json());
  if (key != known) choices = find_placements(system, request);
  known = std::move(key);
  return choices;
}

Json build_placement(const gui::SystemBuilder& system, const Json& request) {
  const std::vector<gui::PatternChoice>& choices = requested_placements(system, request);
  const gui::PatternChoice& choice = choices.at(request.at("choice"));
  const EditedText edited = choice.apply(system);
  if (!edited) throw std::runtime_error(fmt::format("It does not fit here: {}.", edited.error()));
  Json json{{"text", with_cards_kept(request, *edited)}, {"note", choice.note}};
  if (choice.begins) json["at"] = choice.begins->nanoseconds();
  return json;
}

Json build_setting(const gui::SystemBuilder& system, Json request) {
  gui::ScenarioPart part = requested_part(system, request);
  const gui::SettingChange change = change_of(gui::formOf(system.root(), part).fields, request);
  const std::string edited = required(system.withSetting(part, change));
  if (part.type == PartType::group && change.path == gui::kNameField) {
    Json& cards = request["cards"];
    if (cards.contains(part.name)) cards[change.yaml] = Json(cards[part.name]);
    part.name = change.yaml;
  }
  return {{"text", with_cards_kept(request, edited)}, {"part", id_of_part(part)}};
}

Json build_removal(const gui::SystemBuilder& system, const Json& request) {
  const gui::ScenarioPart part = requested_part(system, request);
  const std::string edited = required(gui::withPartTakenOut(system, part));
  const bool took_more = gui::partsOf(system.with(edited).root()).size() + 1 < gui::partsOf(system.root()).size();
  return {{"text", with_cards_kept(request, edited)},
          {"part", ""},
          {"note", fmt::format("Removed “{}”{}.", gui::formOf(system.root(), part).title,
                               took_more ? " and the parts that needed it" : "")}};
}

}  // namespace

Json on_tiles(const Json& /*request*/) {
  Json shelves = Json::array();
  for (const gui::TileShelf& shelf : gui::tileShelves()) {
    Json tiles = Json::array();
    for (const gui::Tile& tile : shelf.tiles)
      tiles.push_back({{"id", tile.id}, {"name", tile.block.label}, {"help", tile.purpose}, {"tip", tile.block.help}});
    shelves.push_back({{"heading", shelf.heading}, {"title", shelf.title}, {"tiles", std::move(tiles)}});
  }
  return {{"shelves", std::move(shelves)}};
}

Json on_parts(const Json& request) {
  const gui::SystemBuilder system = builder_of(request);
  Json parts = Json::array();
  for (const gui::ScenarioPart& part : gui::partsOf(system.root())) {
    const bool is_group = part.type == PartType::group, is_link = part.type == PartType::link;
    Json json{{"id", id_of_part(part)},
              {"type", type_of_part(part)},
              {"title", is_group  ? part.name
                        : is_link ? part.link.text()
                                  : gui::formOf(system.root(), part).title},
              {"spot", {{"group", is_group ? part.name : part.link.from}, {"target", part.link.target()}}},
              {"canConnect", is_group && system.canConnect(part.name)}};
    if (id_of_part(part) == request.value("part", ""))
      json["fields"] = fields_json(gui::formOf(system.root(), part).fields);
    parts.push_back(std::move(json));
  }
  return {{"parts", std::move(parts)}, {"canRun", system.errors().empty()}};
}

Json on_sketch(const Json& request) {
  const gui::SystemBuilder system = builder_of(request);
  const std::vector<std::string> groups = system.groups();
  const scene::View view{request.at("width"), request.at("height")};
  const picture::Diagram drawn = gui::sketchOf(system, view);
  page::ShapeTable shapes;
  return {{"advice", gui::adviceFor(system, "Open Scenario")},
          {"width", std::max(drawn.width, view.width)},
          {"height", std::max(drawn.height, view.height)},
          {"summary", groups.empty() ? "An empty stage" : drawn.summary},
          {"spots", spots_json(drawn, [&](NodeId node) { return groups.at(index(node)); })},
          {"shapes", shapes.add(drawn.shapes)},
          {"tables", "{" + shapes.members_text() + "}"}};
}

Json on_placements(const Json& request) {
  Json choices = Json::array();
  const gui::SystemBuilder system = builder_of(request);
  for (const gui::PatternChoice& choice : requested_placements(system, request))
    choices.push_back({{"spot", {{"group", choice.group}, {"target", choice.target}}},
                       {"text", choice.text},
                       {"whyAlone", choice.whyAlone}});
  return {{"choices", std::move(choices)}};
}

Json on_build(const Json& request) {
  const gui::SystemBuilder system = builder_of(request);
  const std::string edit = request.at("edit");
  if (edit == "place") return build_placement(system, request);
  if (edit == "set") return build_setting(system, request);
  if (edit == "remove") return build_removal(system, request);
  if (edit == "arrange") return {{"text", required(without_yaml_key(system.text(), {"show", "places"}))}};
  if (edit != "duplicate") throw std::runtime_error("There is no such edit.");
  const std::string group = requested_part(system, request).name;
  return {{"text", with_cards_kept(request, required(gui::withDuplicate(system, group)))},
          {"part", id_of_part({PartType::group, system.freeName(group)})}};
}

}  // namespace orrery::web
