// The data of the start screen. The site's build stores it in the page, which then needs no engine to show it.
#include <algorithm>

#include "editing/template_texts.h"
#include "export/lesson/lesson_page.h"
#include "export/page/tables.h"
#include "export/page/theme_style.h"
#include "fuzz/catalog.h"
#include "input/installation.h"
#include "presentation/patterns/emblems.h"
#include "reference/catalog.h"
#include "reference/search.h"
#include "reference/starters.h"
#include "scenario/document/text_file.h"
#include "text/json.h"
#include "web/handlers.h"

namespace orrery::web {

Json on_gallery(const Json& request) {
  const std::vector<std::string_view> starters = reference::starters();
  std::vector<LibraryEntry> entries = library_entries();
  std::ranges::stable_sort(entries, {}, [&](const LibraryEntry& entry) {
    return reference::contains(starters, entry.name) ? 0 : entry.length;
  });
  Json gallery{{"template", gui::kService},
               {"version", program_version()},
               {"mostBytes", kTextFileBytesMost},
               {"searchRuns", fuzz::kDefaultRuns}};
  for (const LibraryEntry& entry : entries)
    gallery["scenarios"].push_back(
        {{"name", entry.name},
         {"title", entry.title},
         {"summary", entry.story.substr(0, std::min(entry.story.find(". "), entry.story.size()) + 1)}});
  for (const CoursePage& lesson : course_pages(lesson::shipped_lessons()))
    gallery["lessons"].push_back({{"pattern", lesson.entry.pattern}, {"file", lesson.file}});
  page::ShapeTable shapes;
  for (const auto& [name, question, picture] : picture::emblems()) {
    const Explanation& explanation = (*std::ranges::find(patterns(), name, &Pattern::name))->explanation;
    gallery["patterns"].push_back({{"name", name},
                                   {"title", explanation.title.substr(0, explanation.title.find(':'))},
                                   {"about", explanation.does},
                                   {"question", question},
                                   {"starter", explanation.first},
                                   {"width", picture.width},
                                   {"height", picture.height},
                                   {"shapes", shapes.add(picture.shapes)}});
  }
  Json data = parse_json("{\"runs\":[]," + shapes.members_text() + "}");
  data["gallery"] = std::move(gallery);
  return {{"data", page::script_text(data)}, {"style", page::themed(request.at("style").get<std::string>())}};
}

Json on_search(const Json& request) {
  const auto found =
      reference::search(request.at("query").get<std::string>(), reference::pointers_to(reference::library_scenarios()));
  Json names = Json::array();
  for (const reference::Entry* hit : found.hits) names.push_back(hit->name);
  return {{"names", std::move(names)}, {"corrected", found.corrected}};
}

}  // namespace orrery::web
