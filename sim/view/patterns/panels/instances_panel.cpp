// For each supervised group: a chart of its wanted and ready instances, and a ribbon of phases for each node.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "parts/deployment/deployment_events.h"
#include "run/run_file/closing.h"
#include "view/deployments.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/record_feed.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

using run_file::InstancePhase;
using run_file::InstanceState;

std::vector<Name> instance_events() {
  std::vector<Name> events(std::begin(deployment::kPhaseEvents), std::end(deployment::kPhaseEvents));
  events.insert(events.end(), {deployment::kScaledUp, deployment::kScaledDown});
  return events;
}

Colour phase_fill(InstancePhase phase) {
  return {scene::phase_ink(phase), 0, phase == InstancePhase::pending || phase == InstancePhase::not_ready ? 0.2 : 0.4};
}

class InstancesPanel final : public PanelSource {
 public:
  explicit InstancesPanel(const run_file::RunFile& file)
      : file_(file), scenario_(run_file::scenario_of(file)), feed_(file, instance_events()) {}

  static bool applies(const run_file::RunFile& file) {
    return !file.events_of(RecordKind::event, deployment::kReady.id(), RecordId{1}, 1).empty();
  }

  bool read(std::size_t events) override {
    phases_.resize(file_.info().nodes.size());
    return feed_.read(events, [this](const run_file::Event& event) { follow(event.record); });
  }

  // The charts come first, because the ribbons of one group can fill the panel.
  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    std::vector<Lane> all;
    all.reserve(counts_.size() + phases_.size());
    for (const auto& [leader, counts] : counts_) all.push_back(chart(axis, leader, counts));
    for (const std::vector<InstanceState>& phases : phases_)
      if (phases.size() > 1 || (!phases.empty() && phases[0].phase != InstancePhase::vacant))
        all.push_back(ribbon(axis, phases));
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const auto& [leader, counts] : counts_) {
      const Count& count = *std::prev(std::upper_bound(counts.begin() + 1, counts.end(), time,
                                                       [](Instant at, const Count& one) { return at < one.from; }));
      all.push_back(fmt::format("{} ready, {} wanted", count.ready, count.wanted));
    }
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& viewport) override {
    using enum InstancePhase;
    std::vector<KeyEntry> key;
    for (const InstancePhase phase : {pending, starting, ready, not_ready, backing_off, terminating})
      key.push_back({{std::string(run_file::phase_text(phase)), phase_fill(phase)}});
    return {.details = {key_lane(key, viewport.pixels)}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    auto group = counts_.begin();
    for (const std::string& caption : captions(frame.time))
      text += fmt::format("{}: {}\n", group_of((group++)->first), caption);
    return text;
  }

 private:
  struct Count {
    Instant from;
    std::int64_t wanted = 0, ready = 0;
  };

  const std::string& group_of(NodeId node) const { return file_.info().nodes[index(node)].group; }

  void follow(const Record& record) {
    const auto instance = run_file::instance_at(file_, record.node, record.id);
    if (!instance || index(record.node) >= phases_.size()) return;
    std::vector<InstanceState>& phases = phases_[index(record.node)];
    const bool was_ready = !phases.empty() && phases.back().phase == InstancePhase::ready;
    if (instance->began.id == record.id) phases.push_back(*instance);

    NodeId first = record.node;
    while (index(first) > 0 && group_of(NodeId{index(first) - 1}) == group_of(first)) first = NodeId{index(first) - 1};
    if (scene::pod_leader_of(file_, scenario_ ? &*scenario_ : nullptr, first) != first) return;
    std::vector<Count>& counts = counts_[first];
    if (counts.empty() || counts.back().from < record.time)
      counts.push_back({record.time, 0, counts.empty() ? 0 : counts.back().ready});
    counts.back().wanted = scene::wanted_instances(file_, first, record.id);
    counts.back().ready += (instance->phase == InstancePhase::ready ? 1 : 0) - (was_ready ? 1 : 0);
  }

  Lane chart(const Axis& axis, NodeId leader, const std::vector<Count>& counts) const {
    constexpr Band kChart{20, 56};
    constexpr Colour kReadyFill{Ink::serving, 0, 0.45}, kWantedLine{Ink::text};
    std::int64_t most = 1;
    for (const Count& count : counts) most = std::max({most, count.wanted, count.ready});
    const auto steps = [&](std::int64_t Count::* value) {
      std::vector<Point> points;
      for (const Count& count : counts) {
        if (count.from > axis.to()) break;
        const double x = axis.x(count.from);
        const double y =
            kChart.bottom() - kChart.height * static_cast<double>(count.*value) / static_cast<double>(most);
        if (points.empty())
          points.push_back({x, y});
        else if (x - points.back().x < axis.pixel())
          points.back().y = y;
        else if (y != points.back().y)
          points.insert(points.end(), {{x, points.back().y}, {x, y}});
      }
      if (!points.empty()) points.push_back({axis.x(axis.to()), points.back().y});
      return points;
    };
    Shape ready{.form = Form::series, .points = steps(&Count::ready), .fill = kReadyFill};
    ready.points.insert(ready.points.end(),
                        {{axis.x(axis.to()), kChart.bottom()}, {axis.x(axis.from()), kChart.bottom()}});
    return {group_of(leader),
            kChart.bottom() + 4,
            {{"wanted", kWantedLine}, {"ready", kReadyFill}, {fmt::format("0 to {}", most)}},
            {ready, line_through(steps(&Count::wanted), kWantedLine, 1.5)}};
  }

  Lane ribbon(const Axis& axis, const std::vector<InstanceState>& phases) const {
    Lane lane = node_lane(file_, phases[0].began.node, 22);
    for (const InstanceState& state : phases) {
      if (state.phase == InstancePhase::vacant) continue;
      const Instant end = &state == &phases.back() ? Instant::max() : (&state + 1)->began.time;
      const bool is_updated = state.phase == InstancePhase::ready && state.revision > 1;
      const Colour revision = scene::revision_colour(state.revision);
      const Colour fill = is_updated ? Colour{revision.ink, revision.index, 0.5} : phase_fill(state.phase);
      Shape* shape = end > state.began.time ? axis.add_span(lane, state.began.time, end, {3, 17}, fill) : nullptr;
      if (shape == nullptr) continue;
      shape->text = run_file::phase_text(state.phase);
      if (is_updated) shape->text += fmt::format(", rev {}", state.revision);
      shape->tip = fmt::format("{} since {}", shape->text, view::instantText(state.began.time));
      shape->event = state.began.id;
    }
    return lane;
  }

  const run_file::RunFile& file_;
  const std::optional<Scenario> scenario_;
  RecordFeed feed_;
  std::vector<std::vector<InstanceState>> phases_;  // by node
  std::map<NodeId, std::vector<Count>> counts_;     // by the first node of each group that is no sidecar
};

}  // namespace

PanelKind instances_panel() { return {"instances", "Instances", InstancesPanel::applies, make_source<InstancesPanel>}; }

}  // namespace orrery::picture::panels
