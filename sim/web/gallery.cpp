// The data of the start screen. The site's build stores it in the page, which then needs no engine to show it.
#include "editing/template_texts.h"
#include "export/page/tables.h"
#include "export/page/theme_style.h"
#include "fuzz/catalog.h"
#include "input/installation.h"
#include "presentation/patterns/emblems.h"
#include "presentation/thumbnail.h"
#include "reference/search.h"
#include "reference/shelves.h"
#include "scenario/document/text_file.h"
#include "text/json.h"
#include "web/handlers.h"

namespace orrery::web {
namespace {

Json picture_json(const picture::Diagram& diagram, page::ShapeTable& shapes) {
  return {{"width", diagram.width}, {"height", diagram.height}, {"shapes", shapes.add(diagram.shapes)}};
}

}  // namespace

Json on_gallery(const Json& request) {
  Json gallery{{"template", gui::kService},
               {"version", program_version()},
               {"mostBytes", kTextFileBytesMost},
               {"searchRuns", fuzz::kDefaultRuns}};
  for (const reference::Entry* entry : reference::scenarios_in_teaching_order())
    gallery["scenarios"].push_back({{"name", entry->name}, {"title", entry->summary}, {"question", entry->question}});
  for (const reference::Shelf& shelf : reference::shelves())
    gallery["shelves"].push_back({{"name", shelf.name}, {"title", shelf.title}, {"about", shelf.about}});
  page::ShapeTable shapes;
  for (const auto& [name, question, picture] : picture::emblems())
    gallery["patterns"].push_back({{"name", name}, {"question", question}, {"picture", picture_json(picture, shapes)}});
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
