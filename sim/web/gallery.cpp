// The data of the start screen. The site's build stores it in the page, which then needs no engine to show it.
#include "editing/template_texts.h"
#include "experiment/catalog.h"
#include "export/page/tables.h"
#include "export/page/theme_style.h"
#include "input/installation.h"
#include "presentation/patterns/emblems.h"
#include "presentation/recorded_batches.h"
#include "presentation/thumbnail.h"
#include "reference/search.h"
#include "reference/shelves.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/library.h"
#include "text/json.h"
#include "web/handlers.h"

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

}  // namespace

Json on_gallery(const Json& request) {
  Json gallery{{"template", gui::kEmptySystem}, {"version", program_version()}, {"mostBytes", kTextFileBytesMost}};
  for (const reference::Entry* entry : reference::scenarios_in_teaching_order())
    gallery["scenarios"].push_back({{"name", entry->name}, {"title", entry->summary}, {"question", entry->question}});
  for (const reference::Shelf& shelf : reference::shelves())
    gallery["shelves"].push_back({{"name", shelf.name}, {"title", shelf.title}, {"about", shelf.about}});
  page::ShapeTable shapes;
  for (const auto& [name, question, picture] : picture::emblems())
    gallery["patterns"].push_back({{"name", name}, {"question", question}, {"picture", picture_json(picture, shapes)}});
  gallery["batches"] = Json::array();
  for (const scene::RecordedBatch& batch : scene::recorded_batches())
    gallery["batches"].push_back(batch_json(batch, shapes));
  Json data = parse_json("{\"runs\":[]," + shapes.members_text() + "}");
  data["gallery"] = std::move(gallery);
  return {{"data", page::script_text(data)}, {"style", page::themed(request.at("style").get<std::string>())}};
}

Json on_search(const Json& request) {
  const auto found = reference::search_scenarios(request.at("query").get<std::string>());
  Json names = Json::array(), terms = Json::array();
  for (const reference::Entry* hit : found.hits) names.push_back(hit->name);
  for (const reference::Entry* term : found.terms) terms.push_back({{"name", term->name}, {"about", term->summary}});
  return {{"heading", found.heading}, {"definitions", found.definitions}, {"names", names}, {"terms", terms}};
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
