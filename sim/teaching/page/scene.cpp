#include "teaching/page/scene.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <set>

#include "run/run_file/cut_copy.h"
#include "run/tone_text.h"
#include "teaching/lesson/highlight.h"
#include "view/followed.h"
#include "view/requests/history_chart.h"

namespace orrery::page {

namespace {

constexpr std::size_t kMostSceneNotes = 20;

Instant start_of(const lesson::Scene& scene) { return Instant::nanoseconds(scene.from_ns); }
Instant stop_of(const lesson::Scene& scene) { return Instant::nanoseconds(scene.time_ns); }

// Evenly spaced, strictly between the two.
std::vector<Instant> instants_between(Instant from, Instant to, std::size_t count) {
  std::vector<Instant> instants;
  instants.reserve(count);
  const Duration step = (to - from) / static_cast<std::int64_t>(count + 1);
  for (std::size_t i = 1; i <= count && step > Duration(); ++i)
    instants.push_back(from + step * static_cast<std::int64_t>(i));
  return instants;
}

// The messages that lead to the stop and to the last narrated events.
std::vector<view::FollowedMessage> messages_to_follow(const scene::ContentReader& reader, const lesson::Scene& scene,
                                                      const std::vector<run_file::Note>& notes) {
  if (scene.from_ns >= scene.time_ns || scene.event == 0) return {};
  std::set<RecordId> moments{RecordId{scene.event}};
  for (const run_file::Note& note : notes) moments.insert(note.event);
  view::EventBlocks blocks(reader.file());
  view::Hidden hidden;
  if (const Scenario* scenario = reader.scenario())
    hidden.insert(scenario->show.hide.begin(), scenario->show.hide.end());
  std::vector<view::FollowedMessage> messages;
  for (const RecordId moment : moments)
    for (const view::FollowedMessage& message : view::followedAround(blocks, moment, Duration(), hidden).messages)
      if (message.arrives > start_of(scene) && message.sent < stop_of(scene)) messages.push_back(message);
  std::ranges::sort(messages, {}, &view::FollowedMessage::ends);
  messages.erase(std::ranges::unique(messages, {}, &view::FollowedMessage::ends).begin(), messages.end());
  constexpr std::ptrdiff_t kMost = 60;
  if (std::ssize(messages) > kMost) messages.erase(messages.begin(), messages.end() - kMost);
  return messages;
}

std::size_t estimated_bytes(const std::vector<picture::Lane>& lanes) {
  constexpr std::size_t kShapeBytes = 20, kPointBytes = 14;
  std::size_t bytes = 0;
  for (const picture::Lane& lane : lanes)
    for (const picture::Shape& shape : lane.shapes) bytes += kShapeBytes + kPointBytes * shape.points.size();
  return bytes;
}

// The page has no use for what a click would select. Tooltips are left out for their size.
std::vector<picture::Lane> plain_lanes(picture::PanelSource& panel, const picture::Viewport& viewport) {
  std::vector<picture::Lane> lanes = panel.lanes(viewport);
  for (picture::Lane& lane : lanes)
    for (picture::Shape& shape : lane.shapes) {
      shape.tip.clear();
      shape.event.reset();
      shape.subject = {};
    }
  return lanes;
}

}  // namespace

SceneWriter::SceneWriter(const run_file::RunFile& file, ShapeTable& shapes)
    : file_(file),
      shapes_(shapes),
      frames_(file),
      stop_(frames_.after(RecordId{})),
      diagrams_(requests::lesson_diagrams_of(file)) {}

const run_file::Frame& SceneWriter::frame_at(const lesson::Scene& scene, Instant time) {
  if (time < stop_of(scene) && file_.last_until(time) <= RecordId{scene.event}) return frames_.at(time);
  stop_ = frames_.after(RecordId{scene.event});
  stop_.time = std::min(time, stop_of(scene));
  return stop_;
}

// The picture at the stop has the step's highlight, and keeps the messages that have just arrived.
void SceneWriter::add_stop(const lesson::Scene& scene, const std::vector<scene::View>& views, Json& json) {
  const Instant stop = stop_of(scene);
  std::vector<scene::Flight> arrived;
  if (stop > Instant::start()) arrived = cards_->reader().at(frame_at(scene, stop - Duration::nanoseconds(1))).flights;
  std::erase_if(arrived, [&](const scene::Flight& flight) { return flight.ends > RecordId{scene.event}; });
  scene::Content content = cards_->reader().at(frame_at(scene, stop));
  content.flights.insert(content.flights.begin(), arrived.begin(), arrived.end());
  scene::Overlay overlay{.names_all = true};
  lesson::Highlight highlight = scene.highlight;
  if (const auto event = file_.event(RecordId{highlight.event}); event && event->record.node != kNoNode) {
    const Record& marked = event->record;
    if (view::isMessage(marked.kind))
      overlay.hops = {{.ends = marked.id,
                       .from = marked.peer,
                       .to = marked.node,
                       .sent = marked.as<records::Traffic>().began,
                       .arrives = marked.time,
                       .hasFailed = marked.kind == RecordKind::dropped}};
    else
      highlight.nodes.emplace_back(file_.node_name(marked.node));
  }
  for (std::size_t view = 0; view < views.size(); ++view) {
    picture::Diagram drawn = cards_->draw(content, stop, views[view], overlay);
    std::ranges::move(lesson::outlines(drawn, highlight, file_.info()), std::back_inserter(drawn.shapes));
    json["views"][view]["stop"] = shapes_.add(drawn.shapes);
  }
}

Json SceneWriter::stage(const SceneOrder& order, const std::vector<run_file::Note>& notes, std::size_t bytes) {
  constexpr double kHeight = 410, kHeightAbovePanel = 280, kPlaybackMs = 4'000;
  const lesson::Scene& scene = order.scene;
  if (!cards_) cards_ = std::make_unique<scene::Scene>(file_);
  if (cards_->kept() != order.layout) cards_->keep(order.layout);
  SceneSampling sampling{start_of(scene), stop_of(scene), {kPhoneView, {kHalfSlideWidth, kHalfSlideHeight}}};
  if (order.width > kHalfSlideWidth)
    sampling.views.push_back({order.width, scene.panel.empty() ? kHeight : kHeightAbovePanel});
  sampling.bytes = bytes;
  sampling.watched = [&](Instant time) {
    return kPlaybackMs * (time - sampling.begin).seconds() / std::max(1e-9, (sampling.end - sampling.begin).seconds());
  };
  for (const view::FollowedMessage& message : messages_to_follow(cards_->reader(), scene, notes))
    sampling.slow.insert(sampling.slow.begin(), {message.sent, message.arrives - message.sent});
  Json json = scene_frames_json(*cards_, sampling, std::bind_front(&SceneWriter::frame_at, this, scene), shapes_);
  add_stop(scene, sampling.views, json);
  json["followed"] = Json::array();
  for (const view::TimeSpan& span : sampling.slow)
    json["followed"].push_back({span.from.nanoseconds(), span.to().nanoseconds()});
  return json;
}

Json SceneWriter::diagram(picture::DiagramSource& source, const lesson::Scene& scene, std::size_t bytes) {
  constexpr std::size_t kFrameBytes = 300, kMostFrames = 200;
  source.refresh();
  Sampling sampling{start_of(scene), stop_of(scene), source.changes()};
  sampling.most = std::clamp<std::size_t>(bytes / kFrameBytes, 1, kMostFrames);
  sampling.bytes = bytes;
  const FrameAt at = std::bind_front(&SceneWriter::frame_at, this, scene);
  return {{"frames", diagram_frames_json(source, sampling, at, shapes_)},
          {"outlines", shapes_.add(lesson::outlines(source.at(at(stop_of(scene))), scene.highlight, file_.info()))}};
}

// A panel lays out and colours the past by what follows, so it gets a copy of the run that ends at the stop. It is laid
// out for a phone and, if the budget allows, for a laptop.
tl::expected<Json, std::string> SceneWriter::panel(const picture::PanelKind& kind, const lesson::Scene& scene,
                                                   std::size_t bytes) {
  constexpr std::size_t kEventsPerRead = 20'000, kMomentBytes = 2'000, kMostMoments = 30;
  constexpr double kWidths[] = {350, 640}, kCoarsestLanes = 40, kHeight = 150;
  const Instant from = start_of(scene), until = stop_of(scene);
  const Instant end = std::max(until, Instant::start() + Duration::microseconds(1));
  std::optional<run_file::RunFile> past;
  if (RecordId{scene.event} < file_.last()) {
    auto copy = run_file::cut_copy(file_, RecordId{scene.event}, until, file_.path() + ".cut");
    if (!copy) return tl::unexpected(copy.error());
    past = *std::move(copy);
  }
  const std::unique_ptr<picture::PanelSource> made = kind.make(past ? *past : file_);
  picture::PanelSource& source = *made;
  while (source.read(kEventsPerRead)) continue;
  Sampling sampling{from, until, instants_between(from, until, std::min(bytes / kMomentBytes, kMostMoments))};
  sampling.most = kMostMoments;
  sampling.bytes = bytes / 4;
  const auto is_marked = [&](const picture::Lane& lane) {
    return std::ranges::count(scene.highlight.labels, lane.label) +
               std::ranges::count(scene.highlight.nodes, lane.label) >
           0;
  };
  Json sizes = Json::array();
  for (const double width : kWidths) {
    picture::Viewport viewport{Instant::start(), end, width, kHeight, until};
    PanelLayout layout{viewport};
    std::vector<picture::Lane> lanes = plain_lanes(source, viewport);
    if (!sizes.empty() && estimated_bytes(lanes) > bytes / 2) break;
    while (estimated_bytes(lanes) > bytes && viewport.pixels / 2 > kCoarsestLanes) {
      viewport.pixels /= 2;
      lanes = plain_lanes(source, viewport);
    }
    layout.widths.emplace_back(width, lanes);
    Json json = panel_json(source, layout, sampling, std::bind_front(&SceneWriter::frame_at, this, scene), shapes_);
    for (std::size_t lane = 0; lane < lanes.size(); ++lane)
      if (is_marked(lanes[lane])) json["widths"][0]["lanes"][lane]["marked"] = true;
    sizes.push_back(std::move(json));
  }
  return sizes;
}

tl::expected<Json, std::string> SceneWriter::write(const SceneOrder& order) {
  const lesson::Scene& scene = order.scene;
  const RecordId stop{scene.event};
  const RecordId before = scene.from_ns < scene.time_ns ? std::min(file_.last_until(start_of(scene)), stop) : stop;
  std::vector<run_file::Note> notes;
  if (before < stop) notes = file_.notes(next(before), stop);
  if (notes.size() > kMostSceneNotes) notes.erase(notes.begin(), notes.end() - kMostSceneNotes);

  Json json{{"from", scene.from_ns},
            {"to", scene.time_ns},
            {"summary", scene.summary},
            {"figures", Json::array()},
            {"notes", Json::array()}};
  for (const lesson::Figure& figure : scene.figures)
    json["figures"].push_back(Json::array({figure.label, figure.value}));
  if (!order.is_question)
    for (const run_file::Note& note : notes)
      json["notes"].push_back(
          {{"time", note.time.nanoseconds()}, {"who", note.who}, {"tone", tone_text(note.tone)}, {"text", note.text}});
  const std::size_t bytes = scene.panel.empty() ? order.bytes : order.bytes / 2;
  if (const auto drawn = std::ranges::find(diagrams_, scene.diagram, &picture::Offered<picture::DiagramSource>::id);
      drawn != diagrams_.end())
    json["diagram"] = diagram(*drawn->source, scene, bytes);
  else
    json["stage"] = stage(order, notes, bytes);
  for (const picture::PanelKind& kind : picture::panel_kinds()) {
    if (kind.id != scene.panel) continue;
    auto sizes = panel(kind, scene, bytes);
    if (!sizes) return sizes;
    json["panel"] = *std::move(sizes);
  }
  return json;
}

}  // namespace orrery::page
