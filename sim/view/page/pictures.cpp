#include "view/page/pictures.h"

#include <algorithm>

#include "view/charts/metric_charts.h"
#include "view/charts/ticks.h"
#include "view/page/sampling.h"

namespace orrery::page {

namespace {

// A source aggregates to its viewport, so lanes are stored for a phone and for a laptop.
constexpr double kLaneWidths[] = {360, 900};
constexpr double kDetailsWidth = 760, kLanesHeight = 300;

// The budget grows with the run, whose events take about ten bytes each.
Sampling sampling_of(const Source& source, std::vector<Instant> changes, std::size_t most) {
  constexpr std::size_t kLeastBytes = 120'000;
  Sampling sampling{source.begin, source.end, std::move(changes)};
  sampling.narrated.reserve(source.notes.size());
  for (const run_file::Note& note : source.notes) sampling.narrated.push_back(note.time);
  sampling.most = most;
  sampling.bytes = kLeastBytes + static_cast<std::size_t>(std::min(source.count(), source.run.most_events));
  return sampling;
}

// A track whose values end in a list of shapes, each stored as edits of the previous one.
class ShapeTrack {
 public:
  // Returns the bytes that it added.
  std::size_t set(Instant time, Json head, Indices list) {
    if (head == head_ && list == list_) return 0;
    head_ = head;
    head.push_back(delta_json(list_, list));
    list_ = std::move(list);
    times_.push_back(time.nanoseconds());
    values_.push_back(std::move(head));
    return script_text(values_.back()).size() + std::to_string(times_.back()).size();
  }
  Json json() const { return {{"at", times_}, {"values", values_}}; }

 private:
  Json head_;
  Indices list_;
  std::vector<std::int64_t> times_;
  std::vector<Json> values_;
};

// Members that have their default are left out.
Json lane_json(const picture::Lane& lane, ShapeTable& shapes) {
  Json json{{"label", shapes.add_string(lane.label)}, {"height", lane.height}};
  for (const picture::LegendEntry& entry : lane.legend)
    json["legend"].push_back({shapes.add_string(entry.text), colour_json(entry.colour), entry.is_hatched});
  if (lane.is_heading) json["heading"] = true;
  return json;
}

// A panel does not say when it changes. It does so with events other than traffic, and captions may count time.
std::vector<Instant> panel_changes(const Source& source) {
  constexpr std::int64_t kTicks = 100;
  std::vector<Instant> changes;
  changes.reserve(kTicks);
  for (std::int64_t tick = 1; tick < kTicks; ++tick)
    changes.push_back(source.begin + (source.end - source.begin) / kTicks * tick);
  if (source.is_long()) return changes;
  for_each_event(source.run, [&](const run_file::Event& event) {
    if (!is_traffic(event.record.kind)) changes.push_back(event.record.time);
  });
  return changes;
}

}  // namespace

Json panel_json(picture::PanelSource& panel, const PanelLayout& layout, const Sampling& sampling,
                const FrameAt& frame_at, ShapeTable& shapes) {
  Json widths = Json::array();
  std::vector<Track> captions;
  for (const auto& [pixels, laid_out] : layout.widths) {
    Json lanes = Json::array();
    for (const picture::Lane& lane : laid_out) {
      lanes.push_back(lane_json(lane, shapes));
      lanes.back()["shapes"] = shapes.add(lane.shapes, ShapeTable::Axis::seconds);
    }
    captions.resize(lanes.size());
    widths.push_back({{"pixels", pixels}, {"lanes", std::move(lanes)}});
  }
  ShapeTrack moments;
  take_samples(sampling, [&](Instant time) {
    constexpr std::size_t kCaptionBytes = 16;
    const std::size_t before = shapes.bytes();
    std::size_t added = 0;
    std::vector<std::string> texts = panel.captions(time);
    texts.resize(captions.size());
    for (std::size_t lane = 0; lane < captions.size(); ++lane)
      if (captions[lane].set(time.nanoseconds(), shapes.add_string(texts[lane]))) added += kCaptionBytes;
    picture::Viewport viewport = layout.viewport;
    viewport.seen = time;
    const picture::PanelMoment moment = panel.at(frame_at(time), viewport);
    Json headlines = Json::array(), details = Json::array();
    for (const picture::Headline& headline : moment.headlines)
      headlines.push_back({shapes.add_string(headline.text), headline.is_alert});
    Indices list;
    for (const picture::Lane& lane : moment.details) {
      const Indices own = shapes.add(lane.shapes);
      list.insert(list.end(), own.begin(), own.end());
      details.push_back(lane_json(lane, shapes));
      details.back()["count"] = own.size();
    }
    added += moments.set(time, Json::array({headlines, details}), std::move(list));
    return added + shapes.bytes() - before;
  });
  Json json{{"widths", std::move(widths)},
            {"captions", Json::array()},
            {"detailsWidth", layout.viewport.pixels},
            {"tickSteps", tick_steps(layout.viewport.to - layout.viewport.from)},
            {"moments", moments.json()}};
  for (const Track& track : captions) json["captions"].push_back(track.json());
  return json;
}

Json diagram_frames_json(picture::DiagramSource& diagram, const Sampling& sampling, const FrameAt& frame_at,
                         ShapeTable& shapes) {
  ShapeTrack track;
  take_samples(sampling, [&](Instant time) {
    const std::size_t before = shapes.bytes();
    const picture::Diagram shown = diagram.at(frame_at(time));
    Json head = Json::array({shown.width, shown.height, shapes.add_string(shown.summary)});
    const std::size_t added = track.set(time, std::move(head), shapes.add(shown.shapes));
    return added + shapes.bytes() - before;
  });
  return track.json();
}

std::vector<double> tick_steps(Duration length) {
  std::vector<double> steps{1000};
  while (steps.back() < static_cast<double>(length.nanoseconds()))
    steps.push_back(charts::round_step(1.5 * steps.back()));
  return steps;
}

Json diagrams_json(const Source& source, ShapeTable& shapes) {
  constexpr std::size_t kMostSamples = 1'500;
  Json all = Json::array();
  run_file::FrameReader frames(source.file);
  const FrameAt frame_at = std::bind_front(&run_file::FrameReader::at, &frames);
  for (const auto& offered : picture::diagrams_of(source.file)) {
    offered.source->refresh();
    const Sampling sampling = sampling_of(source, offered.source->changes(), kMostSamples);
    all.push_back({{"id", offered.id},
                   {"title", offered.title},
                   {"frames", diagram_frames_json(*offered.source, sampling, frame_at, shapes)}});
  }
  return all;
}

Json panels_json(const Source& source, ShapeTable& shapes) {
  constexpr std::size_t kEventsPerRead = 20'000, kMostSamples = 800;
  Json all = Json::array();
  run_file::FrameReader frames(source.file);
  const FrameAt frame_at = std::bind_front(&run_file::FrameReader::at, &frames);
  const Sampling sampling = sampling_of(source, panel_changes(source), kMostSamples);
  const Instant end = std::max(source.end, source.begin + Duration::microseconds(1));
  auto panels = picture::panels_of(source.file);
  // The charts measure all events again, which is slow for a long run, and would reveal the rest of a partial one.
  if (!source.is_long() && source.run.last == source.file.last())
    panels.push_back(charts::charts_panel(source.file, [](double /*share*/) { return true; }));
  for (const auto& offered : panels) {
    while (offered.source->read(kEventsPerRead)) continue;
    PanelLayout layout{{source.begin, end, kDetailsWidth, kLanesHeight}};
    layout.widths.reserve(std::size(kLaneWidths));
    for (const double pixels : kLaneWidths)
      layout.widths.emplace_back(pixels, offered.source->lanes({source.begin, end, pixels, kLanesHeight}));
    all.push_back(panel_json(*offered.source, layout, sampling, frame_at, shapes));
    all.back().update({{"id", offered.id}, {"title", offered.title}});
  }
  return all;
}

}  // namespace orrery::page
