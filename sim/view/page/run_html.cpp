// Puts the data of page/ into the player of player/. player/types.js describes that data.
#include "view/page/run_html.h"

#include "view/page/events.h"
#include "view/page/pace.h"
#include "view/page/pictures.h"
#include "view/page/player_page.h"
#include "view/page/run_frame.h"
#include "view/page/story.h"
#include "view/page/theme_style.h"

namespace orrery {

void write_page(std::span<const ExportedRun> runs, const TextOutput& out) {
  constexpr std::string_view kDataPlace = "<!--DATA-->";
  const std::string player = page::themed(kPlayerPage);
  const std::size_t place = player.find(kDataPlace);
  out(player.substr(0, place));
  std::vector<page::Source> sources;
  sources.reserve(runs.size());
  for (const ExportedRun& run : runs) sources.emplace_back(run);
  const auto claims = page::claims_of(sources);
  page::ShapeTable shapes;
  page::Json all = page::Json::array();
  for (const page::Source& source : sources) {
    page::Json json = page::story_json(source, sources);
    out("<script type=\"text/plain\" class=\"events\">");
    json.update(page::write_events(source, out));
    out("</script>\n");
    const page::Pace pace(source);
    json["pace"] = pace.json();
    json["scene"] = page::run_scene_json(source, pace, shapes);
    json["timeline"] = page::timeline_json(source, claims[all.size()], shapes);
    json["diagrams"] = page::diagrams_json(source, shapes);
    json["panels"] = page::panels_json(source, shapes);
    all.push_back(std::move(json));
  }
  out("<script type=\"application/json\" id=\"data\">{\"runs\":");
  out(page::script_text(all));
  out("," + shapes.members_text() + "}</script>");
  out(player.substr(place + kDataPlace.size()));
}

void write_html(const ExportedRun& run, const TextOutput& out) { write_page({&run, 1}, out); }

}  // namespace orrery
