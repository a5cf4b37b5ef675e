// The pictures of the open run. They have the exported page's format, with one sample at the time and size requested.
#include <algorithm>
#include <filesystem>
#include <memory>

#include <fmt/format.h>

#include "apps/web/comparison.h"
#include "apps/web/open_run.h"
#include "apps/web/spots.h"
#include "view/charts/metric_charts.h"
#include "view/claim/framing.h"
#include "view/claim/sampler.h"
#include "view/opening_time.h"
#include "view/page/events.h"
#include "view/page/pictures.h"
#include "view/page/run_frame.h"
#include "view/page/story.h"
#include "view/requests/history_chart.h"
#include "view/scene/layout.h"

// The page carries the layout from the Worker of one run to that of the next.
namespace orrery::view {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Vec2, x, y)
}
namespace orrery::scene {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BlockForm, nodes, unfolding, columns, card, card_min, gap, height_wanted, lane,
                                   footer_height, dot_pitch, has_heading, reserves_dots, is_by_zone)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Layout, size, scale, gap, structure, focus, forms, centres)
}  // namespace orrery::scene

namespace orrery::web {
namespace {

bool report_measuring(double /*share*/) {
  report_progress(1);
  return true;
}

struct Stage {
  explicit Stage(const std::string& path) : run(path) {
    panels.push_back(charts::charts_panel(run.file, report_measuring));
  }

  OpenRun run;
  std::vector<picture::Offered<picture::DiagramSource>> diagrams = picture::diagrams_of(run.file);
  std::vector<picture::Offered<picture::PanelSource>> panels = picture::panels_of(run.file);  // the last is "Charts"
  std::vector<scene::Claim> claims;  // of this run, then of the other variants
  std::unique_ptr<OpenRun> compared;
  std::vector<scene::Claim> compared_claims;
  std::unique_ptr<charts::MetricCharts> compared_charts;  // of both runs; set exactly if `compared` is

  // What the page has received. Each frame sends only what is new.
  page::ShapeTable shapes;
  Json sent_panel;
  std::size_t sent_lanes = 0, sent_bytes = 0;
};

std::unique_ptr<Stage> open_stage;

Stage& stage() {
  if (!open_stage) throw std::runtime_error("no run is open");
  return *open_stage;
}

page::Json constant(page::Json value) {
  page::Track track;
  track.set(0, std::move(value));
  return track.json();
}

page::Json scene_json(OpenRun& run, const run_file::Frame& frame, const Json& request) {
  page::ShapeTable& shapes = stage().shapes;
  const scene::View view{request.at("width"), request.at("height"), request.at("groups")};
  const scene::Content content = run.scene.reader().at(frame);
  scene::Overlay overlay{.names_messages = request.at("namesMessages"), .names_all = request.at("isSlow")};
  if (run.followed != nullptr && request.value("follows", false)) {
    overlay.hops = run.followed->trace().hops;
    overlay.hops.resize(run.followed->trace().hopsBegun(frame.event, frame.time));
  }
  const picture::Diagram drawn = run.scene.draw(content, frame.time, view, overlay);
  const page::Indices indices = shapes.add(drawn.shapes);
  page::Json subjects = page::Json::array();
  for (std::size_t i = 0; i < indices.size(); ++i)
    if (const picture::Subject& one = drawn.shapes[i].subject; !one.type.empty())
      subjects.push_back(
          {{"shape", indices[i]}, {"type", one.type}, {"name", one.name}, {"node", one.node}, {"peer", one.peer}});
  const page::Json layout{{"width", drawn.width},
                          {"height", drawn.height},
                          {"frames", page::Json::array({indices})},
                          {"outlines", page::node_outlines(run.scene, view, shapes)}};
  // A stack has no places to keep, so it reports those on a laptop.
  const scene::View laptop;
  const Json areas = view.height > 0 ? areas_json(run.scene.areas(view), {drawn.width, drawn.height})
                                     : areas_json(run.scene.areas(laptop), {laptop.width, laptop.height});
  page::Track summaries;
  summaries.set(frame.time.nanoseconds(), shapes.add_string(drawn.summary));
  return {
      {"at", page::Json::array({frame.time.nanoseconds()})},
      {"views", page::Json::array({layout})},
      {"headlines", constant(shapes.add_string(scene::headline_of(run.scene.reader(), content)))},
      {"summaries", summaries.json()},
      {"areas", page::Json(areas)},
      {"spots", page::Json(spots_json(drawn, [&](NodeId node) { return run.file.info().nodes[index(node)].group; }))},
      {"subjects", std::move(subjects)}};
}

page::Json chart_json(const requests::Chart& chart, const Json& size, Instant time) {
  requests::ChartRoom room{.width = size.at("width"), .now = time};
  room.height = size.value("height", room.height);
  const picture::Diagram drawn = requests::draw_chart(chart, room);
  return {{"width", drawn.width},
          {"height", drawn.height},
          {"summary", drawn.summary},
          {"shapes", stage().shapes.add(drawn.shapes)}};
}

// The lanes cover the whole run, so they are sent only when the panel or its size changes.
page::Json live_panel_json(picture::PanelSource& panel, const Json& request, Instant time,
                           const page::FrameAt& frame_at) {
  constexpr std::size_t kEventsPerRead = 20'000;
  Stage& shown = stage();
  while (panel.read(kEventsPerRead)) report_progress(1);
  picture::Viewport viewport{shown.run.source.begin, shown.run.source.end, request.at("width"),
                             request.contains("compares") ? 120.0 : 300.0};
  page::PanelLayout layout{viewport};
  viewport.pixels *= request.at("zoom").get<double>();
  const bool is_new = std::exchange(shown.sent_panel, request) != request;
  layout.widths.emplace_back(viewport.pixels,
                             is_new ? panel.lanes(viewport) : std::vector<picture::Lane>(shown.sent_lanes));
  shown.sent_lanes = layout.widths.front().second.size();
  page::Json json = page::panel_json(panel, layout, {time, time}, frame_at, shown.shapes);
  if (!is_new) json.erase("widths");
  return json;
}

// Adds the claim of a run file, measured like the first in the list.
void add_claim(std::vector<scene::Claim>& claims, const run_file::RunFile& file, const Json& request) {
  const Json given = request.value("precedent", Json::object());
  const scene::Precedent precedent{given.value("metric", ""), given.value("statistic", ""), given.value("group", ""),
                                   given.value("showsHarm", false)};
  const auto goes_on = [] {
    report_progress(1);
    return true;
  };
  auto claim = scene::measure_claim(file, claims.empty() ? nullptr : claims.data(), goes_on, precedent);
  if (!claim) return;
  claim->name = request.value("name", claim->name);
  claims.push_back(*std::move(claim));
}

}  // namespace

const run_file::Frame& OpenRun::frame_at(const Json& request) {
  const Instant time = std::clamp(Instant::nanoseconds(request.at("at")), source.begin, source.end);
  const RecordId event = request.value("count", file.last());
  if (event >= file.last_until(time)) return frames.at(time);
  stepped = frames.after(event);
  stepped.time = time;
  return stepped;
}

OpenRun& shown_run() { return stage().run; }

const scene::Claim* shown_claim() { return stage().claims.empty() ? nullptr : stage().claims.data(); }

Json on_open(const Json& request) {
  open_stage = std::make_unique<Stage>(request.at("trace"));
  shown_run().scene.keep(std::make_shared<scene::Layout>(
      request.contains("layout") ? nlohmann::json(request["layout"]).get<scene::Layout>() : scene::Layout()));
  if (request.value("diagram", "") == requests::kHistoryDiagram)
    stage().diagrams = requests::lesson_diagrams_of(shown_run().file);
  add_claim(stage().claims, shown_run().file, request);
  page::Source& source = shown_run().source;
  // The beginning of a run gets the time axis of the whole one, which is about to replace it.
  source.is_part_of_long_run = request.value("isBeginning", false);
  if (source.is_part_of_long_run && source.scenario) source.end = Instant::at(source.scenario->run_for);
  page::Json run = page::story_json(source, {&source, 1});
  if (source.end > shown_run().file.reached()) run["reached"] = shown_run().file.reached().nanoseconds();
  run["pace"] = page::Pace(source).json();
  run["opening"] = scene::opening_time(shown_run().file, source.marks).nanoseconds();
  run["diagrams"] = run["panels"] = page::Json::array();
  for (const auto& one : stage().diagrams) run["diagrams"].push_back({{"id", one.id}, {"title", one.title}});
  for (const auto& one : stage().panels) run["panels"].push_back({{"id", one.id}, {"title", one.title}});
  std::string events;
  run.update(page::write_events(source, [&](std::string_view text) {
    events += text;
    report_progress(1);
  }));
  const scene::Precedent legacy = shown_claim() != nullptr ? shown_claim()->legacy : scene::Precedent();
  return {{"run", Json(run)},
          {"events", std::move(events)},
          {"precedent",
           {{"metric", legacy.metric},
            {"statistic", legacy.statistic},
            {"group", legacy.group},
            {"showsHarm", legacy.shows_harm}}}};
}

Json on_frame(const Json& request) {
  constexpr std::size_t kMostTableBytes = 20'000'000;
  Stage& shown = stage();
  if (shown.sent_bytes > kMostTableBytes) {
    shown.shapes = {};
    shown.sent_panel = nullptr;
    shown.sent_bytes = 0;
  }
  const run_file::Frame& frame = shown.run.frame_at(request);
  const page::FrameAt frame_at = [&](Instant) -> const run_file::Frame& { return frame; };
  page::Json json{{"isFirst", shown.sent_bytes == 0}, {"scene", scene_json(shown.run, frame, request.at("scene"))}};
  if (shown.sent_bytes == 0) json["layout"] = nlohmann::json(*shown.run.scene.kept());
  const bool compares = shown.compared && request.contains("compared");
  if (compares)
    json["compared"] =
        scene_json(*shown.compared, shown.compared->frame_at({{"at", request.at("at")}}), request.at("compared"));
  std::vector<Instant> times{frame.time};
  if (!request.at("isCovered")) times.push_back(shown.run.source.end);
  json["timeline"] = page::timeline_json(shown.run.source, compares ? shown.compared_claims : shown.claims, times,
                                         {request.at("timeline").get<double>()}, shown.shapes);
  for (const auto& diagram : shown.diagrams) {
    if (diagram.id != request.value("diagram", "")) continue;
    diagram.source->refresh();
    json["diagram"] = page::diagram_frames_json(*diagram.source, {frame.time, frame.time}, frame_at, shown.shapes);
  }
  for (const auto& panel : shown.panels) {
    if (!request.contains("panel") || request["panel"].at("id") != panel.id) continue;
    const bool has_both = compares && &panel == &shown.panels.back();
    Json asked = request["panel"];
    if (has_both) asked["compares"] = true;
    json["panel"] = live_panel_json(has_both ? *shown.compared_charts : *panel.source, asked, frame.time, frame_at);
  }
  if (shown.run.followed != nullptr && request.contains("chart"))
    json["chart"] = chart_json(shown.run.followed->chart(), request["chart"], frame.time);
  shown.sent_bytes += shown.shapes.bytes();
  json["tables"] = "{" + shown.shapes.take_members_text() + "}";
  return json;
}

Json on_rival(const Json& request) {
  if (const auto file = run_file::RunFile::open(request.at("trace")); file && !stage().claims.empty())
    add_claim(stage().claims, *file, request);
  std::filesystem::remove(request.at("trace").get<std::string>());
  return Json::object();
}

Json on_compare(const Json& request) {
  Stage& shown = stage();
  if (shown.compared) std::filesystem::remove(shown.compared->file.path());
  shown.compared = std::make_unique<OpenRun>(request.at("trace"));
  shown.compared_charts =
      std::make_unique<charts::MetricCharts>(shown.run.file, shown.compared->file.path(), report_measuring);
  shown.sent_panel = nullptr;
  if (!shown.claims.empty()) {
    shown.compared_claims = {shown.claims.front()};
    shown.compared_claims.front().name = request.value("shownName", "This run");
    add_claim(shown.compared_claims, shown.compared->file, request);
  }
  return comparison_json(request, shown.run.file.path());
}

}  // namespace orrery::web
