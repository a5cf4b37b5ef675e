#include "export/page/stage.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "export/page/signs.h"
#include "export/page/spots.h"
#include "presentation/event_blocks.h"
#include "presentation/flows.h"

namespace orrery::page {

namespace {

constexpr std::size_t kMostDetailedSpots = 120;  // more are dots, without timers or recent requests

// Follows a run event by event. A short run is sampled after each event, a long one at intervals and at its marks.
class StageRecorder {
 public:
  StageRecorder(const Source& source, ShapeTable& shapes)
      : source_(source),
        shapes_(shapes),
        spots_(source),
        roles_(gui::rolesOf(source.file)),
        frames_(source.file),
        glyph_reader_(source.file, source.marks),
        served_(source.file),
        decorators_(gui::linkDecorators(source.file)),
        flows_(source.file, drawn_as(), source.hidden),
        tracks_(spots_.all().size()) {
    for (const auto& decorator : decorators_) decorator->refresh();
  }

  Json record() {
    constexpr std::int64_t kIntervals = 600;
    constexpr std::size_t kMostMarks = 2'000;
    const bool is_sampled = source_.is_long() || tracks_.size() > kMostDetailedSpots;
    const Duration interval = (source_.end - source_.begin) / kIntervals;
    std::set<RecordId> marked{source_.run.last};
    for (const gui::Mark& mark : source_.marks.all())
      if (mark.event >= source_.run.first && marked.size() < kMostMarks) marked.insert(mark.event);
    sample(source_.before_first());
    Instant due = source_.begin;
    // The last event before a pause shows what holds during it.
    std::optional<RecordId> pending;
    for_each_event(source_.run, [&](const run_file::Event& event) {
      if (pending && event.record.time > due) {
        sample(*pending);
        due = event.record.time + interval;
      }
      note_changes(event.record);
      pending = event.record.id;
      if (is_sampled && !marked.contains(event.record.id)) return;
      sample(event.record.id);
      pending.reset();
    });
    return json();
  }

  Json record_scene() {
    RecordId previous = source_.before_first();
    sample(previous);
    source_.for_each([&](const run_file::Event& event) {
      if (event.record.id != next(previous)) {
        for (SpotTracks& tracks : tracks_) tracks.may_have_changed = tracks.has_new_requests = true;
        links_may_have_changed_ = true;
      }
      previous = event.record.id;
      note_changes(event.record);
      sample(previous);
    });
    return json();
  }

 private:
  struct SpotTracks {
    Track glyphs, timers;
    gui::NodeGlyph glyph;
    std::optional<double> served;
    std::vector<gui::RequestEnd> requests;
    bool may_have_changed = true, has_new_requests = true;
  };

  std::vector<NodeId> drawn_as() const {
    std::vector<NodeId> nodes(source_.file.info().nodes.size(), kNoNode);
    for (std::uint32_t i = 0; i < nodes.size(); ++i)
      if (const auto spot = spots_.of(NodeId{i})) nodes[i] = spots_.all()[*spot].node;
    return nodes;
  }

  const RunInfo::NodeInfo& info_of(std::size_t spot) const {
    return source_.file.info().nodes[index(spots_.all()[spot].node)];
  }

  void note_changes(const Record& record) {
    if (record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended)
      for (SpotTracks& tracks : tracks_) tracks.may_have_changed = true;
    if (!is_traffic(record.kind)) links_may_have_changed_ = true;
    if (const auto pair = spots_.of(record.peer, record.node); pair && gui::isMessage(record.kind)) used_.insert(*pair);
    const auto spot = spots_.of(record.node);
    if (!spot) return;
    tracks_[*spot].may_have_changed = true;
    if (record.kind == RecordKind::ok || record.kind == RecordKind::failed || record.kind == RecordKind::info)
      tracks_[*spot].has_new_requests = true;
  }

  void sample(RecordId event) {
    const run_file::Frame& frame = frames_.after(event);
    const std::int64_t count = source_.count_after(event);
    const bool has_timers = !source_.is_long() && tracks_.size() <= kMostDetailedSpots;
    const auto timers = has_timers ? glyph_reader_.timers(frame) : std::vector<std::optional<gui::TimerArc>>();
    for (std::size_t spot = 0; spot < tracks_.size(); ++spot) {
      sample_glyph(spot, frame, count);
      const std::size_t node = index(spots_.all()[spot].node);
      if (node < timers.size() || count == 0)
        tracks_[spot].timers.set(count, node < timers.size() ? timer_json(timers[node], frame.time) : Json());
    }
    constexpr Duration kFlowStep = Duration::milliseconds(250);
    const std::int64_t flow_step = frame.time.since_start() / kFlowStep;
    if (flow_step != flow_step_) flows_now_ = flows_.at(frame.time);
    if (flow_step != flow_step_ || links_may_have_changed_) bands_.set(count, bands_json(frame));
    flow_step_ = flow_step;
    links_may_have_changed_ = false;
  }

  static Json timer_json(const std::optional<gui::TimerArc>& arc, Instant now) {
    if (!arc || arc->left <= 0) return {};
    const std::int64_t due = (now + arc->remaining).nanoseconds();
    return {due - std::llround(static_cast<double>(arc->remaining.nanoseconds()) / arc->left), due};
  }

  void sample_glyph(std::size_t spot, const run_file::Frame& frame, std::int64_t count) {
    SpotTracks& tracks = tracks_[spot];
    const auto [node, members] = spots_.all()[spot];
    // Ballots and a crowd's success rate also change with time and with the events of other nodes.
    if (!tracks.may_have_changed && tracks.glyph.ballots.empty() && members == 1) return;
    gui::NodeGlyph glyph = glyph_reader_.glyphOf(node, frame);
    std::optional<double> served = members > 1 ? served_.of(info_of(spot).group, frame) : std::nullopt;
    if (served) {
      served = std::round(*served * 100) / 100;
      glyph.caption = fmt::format("{:.0f}% served", *served * 100);
    }
    const bool reads_requests = tracks.has_new_requests && members == 1 && tracks_.size() <= kMostDetailedSpots;
    std::vector<gui::RequestEnd> requests =
        reads_requests ? gui::lastRequests(source_.file, node, frame.event) : tracks.requests;
    tracks.may_have_changed = tracks.has_new_requests = false;
    if (count > 0 && glyph == tracks.glyph && served == tracks.served && requests == tracks.requests) return;
    constexpr std::string_view kStandings[] = {"serving", "in-charge", "undecided", "refusing", "down"};
    const Json json{{"shapes", shapes_.add(node_shapes(glyph, roles_[index(node)], members > 1, served))},
                    {"requests", shapes_.add(request_shapes(requests))},
                    {"caption", glyph.caption},
                    {"standing", glyph.hasStarted ? kStandings[static_cast<std::size_t>(glyph.standing)] : "absent"}};
    const auto [known, is_new] = glyph_indices_.try_emplace(json, glyphs_.size());
    if (is_new) glyphs_.push_back(json);
    tracks.glyphs.set(count, known->second);
    tracks.glyph = std::move(glyph);
    tracks.served = served;
    tracks.requests = std::move(requests);
  }

  Json bands_json(const run_file::Frame& frame) {
    using picture::Ink;
    constexpr std::size_t kMostFlows = 200, kMostLabelled = 12;
    constexpr double kMoveShare = 0.3, kOpacity = 0.55;
    Json bands = Json::array();
    const auto add = [&](NodeId from, NodeId to, const picture::Shape& band, const std::string& label, bool is_flow) {
      const auto pair = spots_.of(from, to);
      if (!pair) return;
      used_.insert(*pair);
      bands.push_back({pair->first, pair->second, shapes_.add_style(band), label, is_flow});
    };
    std::vector<gui::Flow> flows = flows_now_;
    std::ranges::stable_sort(flows, std::greater(), &gui::Flow::rate);
    flows.resize(std::min(flows.size(), kMostFlows));
    for (const auto& [from, to, rate, failing] : flows) {
      const std::string label = flows.size() <= kMostLabelled ? fmt::format("{:.0f}/s", rate) : "";
      add(from, to, band_shape({Ink::serving, 0, kOpacity}, rate / flows_.fullScale()), label, true);
      if (failing > 0) add(from, to, band_shape({Ink::refusing}, failing / flows_.fullScale()), "", true);
    }
    for (const auto& decorator : decorators_) {
      // Flows show the same split as it is measured.
      for (std::size_t link = 0; flows.empty() && link < spots_.links().size(); ++link) {
        const NodeId from = spots_.all()[spots_.links()[link].first].node;
        const NodeId to = spots_.all()[spots_.links()[link].second].node;
        if (const auto way = decorator->between(from, to, frame.event); way && way->share > 0)
          add(from, to, band_shape({way->isNew ? Ink::serving : Ink::down, 0, kOpacity}, way->share), "", false);
      }
      for (const gui::DataMove& move : decorator->movesAt(frame.time))
        add(move.from, move.to, band_shape({Ink::owner, move.owner}, kMoveShare, true), "", false);
    }
    return bands;
  }

  Json faults_json() const {
    constexpr std::size_t kMostWalls = 400;
    Json faults = Json::array();
    for (const gui::FaultSpan& span : source_.marks.faults()) {
      if (span.ended == span.began || span.began > source_.run.last) continue;
      const auto side_of = [&](const std::vector<NodeId>& nodes) {
        std::set<std::size_t> side;
        for (const NodeId node : nodes)
          if (const auto spot = spots_.of(node); spot && span.cuts) side.insert(*spot);
        return side;
      };
      const std::set<std::size_t> near = side_of(span.fromSide), far = side_of(span.toSide);
      Json cuts = Json::array();
      for (const auto& [a, b] : spots_.links())
        if (cuts.size() < kMostWalls &&
            ((near.contains(a) && far.contains(b)) || (near.contains(b) && far.contains(a))))
          cuts.push_back({a, b});
      faults.push_back({{"from", source_.count_after(span.began)},
                        {"to", source_.count_after(span.ended.value_or(next(source_.run.last)))},
                        {"text", span.text},
                        {"cuts", std::move(cuts)}});
    }
    return faults;
  }

  Json json() {
    Json spots = Json::array(), spot_of = Json::array(), legend = Json::array();
    std::map<std::string, std::size_t> group_sizes;
    std::vector<gui::NodeRole> roles;
    roles.reserve(tracks_.size());
    for (std::size_t spot = 0; spot < tracks_.size(); ++spot) ++group_sizes[info_of(spot).group];
    for (std::size_t spot = 0; spot < tracks_.size(); ++spot) {
      const RunInfo::NodeInfo& info = info_of(spot);
      const auto [node, members] = spots_.all()[spot];
      const std::string number = group_sizes[info.group] > 1 ? info.name.substr(info.name.rfind('-') + 1) : "";
      roles.push_back(roles_[index(node)]);
      spots.push_back({{"name", members > 1 ? info.group : info.name},
                       {"group", info.group},
                       {"inscription", members > 1 ? std::to_string(members) : number},
                       {"node", index(node)},
                       {"glyphs", tracks_[spot].glyphs.json()},
                       {"timers", tracks_[spot].timers.json()}});
    }
    for (std::uint32_t i = 0; i < roles_.size(); ++i) {
      const auto spot = spots_.of(NodeId{i});
      spot_of.push_back(spot ? static_cast<std::int64_t>(*spot) : -1);
    }
    for (const Sign& sign : legend_of(source_.file, roles))
      legend.push_back({sign.text, shapes_.add(sign.shapes), sign.scale});
    return {{"radius", kNodeRadius},      {"requestsWidth", kRequestsWidth},
            {"spots", std::move(spots)},  {"spotOf", std::move(spot_of)},
            {"glyphs", glyphs_},          {"layouts", spots_.layouts_json(used_)},
            {"bands", bands_.json()},     {"faults", faults_json()},
            {"legend", std::move(legend)}};
  }

  const Source& source_;
  ShapeTable& shapes_;
  Spots spots_;
  std::vector<gui::NodeRole> roles_;  // by node
  run_file::FrameReader frames_;
  gui::GlyphReader glyph_reader_;
  gui::ServedReader served_;
  std::vector<std::unique_ptr<gui::LinkDecorator>> decorators_;
  gui::FlowReader flows_;

  std::vector<SpotTracks> tracks_;
  std::vector<Json> glyphs_;
  std::map<Json, std::size_t> glyph_indices_;
  Track bands_;
  std::vector<gui::Flow> flows_now_;
  std::int64_t flow_step_ = -1;
  bool links_may_have_changed_ = true;
  std::set<SpotPair> used_;  // by messages or bands
};

}  // namespace

Json stage_json(const Source& source, ShapeTable& shapes) {
  StageRecorder recorder(source, shapes);
  return source.is_scene ? recorder.record_scene() : recorder.record();
}

}  // namespace orrery::page
