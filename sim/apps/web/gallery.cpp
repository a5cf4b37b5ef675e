// The data of the start screen. The site's build stores it in the page, which then needs no engine to show it.
#include "apps/web/handlers.h"
#include "base/input/installation.h"
#include "base/text/json.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/template_texts.h"
#include "scenario/library.h"
#include "scenario/reference/shelves.h"
#include "screens/start_screen.h"
#include "screens/words.h"
#include "study/experiment/catalog.h"
#include "view/page/tables.h"
#include "view/page/theme_style.h"
#include "view/patterns/emblems.h"
#include "view/recorded_batches.h"
#include "view/thumbnail.h"

namespace orrery::web {
namespace {

Json picture_json(const picture::Diagram& diagram, page::ShapeTable& shapes) {
  return {{"width", diagram.width}, {"height", diagram.height}, {"shapes", shapes.add(diagram.shapes)}};
}

Json batch_json(const scene::RecordedBatch& batch, page::ShapeTable& shapes) {
  Json json{{"name", batch.name},
            {"outcome", batch.outcome},
            {"rows", batch.table},
            {"picture", picture_json(scene::batch_picture(batch), shapes)}};
  const std::string path = library_directory() + "/" + batch.name + std::string(experiment::kFileEnding);
  const YamlNode file = parse_map(read_text_file(path).value_or("")).value_or(YamlNode());
  for (const char* key : {"title", "story", "scenario", "source"}) json[key] = text_at(file, key);
  return json;
}

Json start_shelf_json(const screens::StartShelf& shelf) {
  constexpr std::array kTypes{"pattern", "scenario", "batch", "shelf", "term"};
  constexpr std::array kOwn{"", "course", "challenges", "itemsOfPattern"};
  Json sections = Json::array();
  for (const screens::StartSection& section : shelf.sections) {
    Json cards = Json::array();
    for (const auto& [type, name, title, about, action] : section.cards)
      cards.push_back({{"type", kTypes.at(static_cast<std::size_t>(type))},
                       {"name", name},
                       {"title", title},
                       {"about", about},
                       {"action", action}});
    sections.push_back({{"heading", section.heading},
                        {"text", section.text},
                        {"cards", std::move(cards)},
                        {"own", kOwn.at(static_cast<std::size_t>(section.own))}});
  }
  return {{"name", shelf.name}, {"sections", std::move(sections)}};
}

}  // namespace

Json on_gallery(const Json& request) {
  Json gallery{{"template", editing::kEmptySystem}, {"version", program_version()}, {"mostBytes", kTextFileBytesMost}};
  for (const reference::Entry* entry : reference::scenarios_in_teaching_order())
    gallery["scenarios"].push_back(entry->name);
  for (const screens::StartShelf& shelf : screens::start_shelves(false))
    gallery["shelves"].push_back(start_shelf_json(shelf));
  for (const screens::Word& word : screens::kWords) gallery["words"][std::string(word.id)] = word.text;
  page::ShapeTable shapes;
  for (const picture::Emblem& emblem : picture::emblems())
    gallery["patterns"].push_back({{"name", emblem.pattern}, {"picture", picture_json(emblem.picture, shapes)}});
  gallery["batches"] = Json::array();
  for (const scene::RecordedBatch& batch : scene::recorded_batches())
    gallery["batches"].push_back(batch_json(batch, shapes));
  const Json words = gallery["words"];
  Json data = parse_json("{\"runs\":[]," + shapes.members_text() + "}");
  data["gallery"] = std::move(gallery);
  return {{"data", page::script_text(data)},
          {"words", words},
          {"style", page::themed(request.at("style").get<std::string>())}};
}

Json on_search(const Json& request) {
  return start_shelf_json(screens::search_shelf(request.at("query").get<std::string>(), request.at("among")));
}

Json on_thumbnail(const Json& request) {
  const picture::Diagram diagram = scene::thumbnail_of(request.at("trace"), [] {
    report_progress(1);
    return true;
  });
  page::ShapeTable shapes;
  const Json stored = picture_json(diagram, shapes);
  return {{"picture", stored}, {"tables", "{" + shapes.members_text() + "}"}};
}

}  // namespace orrery::web
