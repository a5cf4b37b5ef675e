// A ribbon of states for each circuit breaker, with the node's failed, successful and rejected calls below it.
#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "view/patterns/circuit_breaker/breaker_model.h"
#include "view/patterns/panels/outage_spans.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class BreakerPanel final : public PanelSource {
 public:
  explicit BreakerPanel(const run_file::RunFile& file) : file_(file), model_(file), outages_(file) {}

  static bool applies(const run_file::RunFile& file) {
    return !file.events_of(RecordKind::state, calls::kBreaker.name.id(), RecordId{1}, 1).empty();
  }

  bool read(std::size_t events) override {
    const bool has_more = model_.readOn(events);
    outages_.update();
    breakers_ = model_.lanes();
    for (std::uint32_t i = 0; i < file_.info().nodes.size(); ++i)
      if (const NodeId node{i};
          !model_.counts(node).empty() && std::ranges::count(breakers_, node, &view::BreakerLane::node) == 0)
        breakers_.push_back(always_closed(node));
    return has_more;
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double height =
        std::clamp(viewport.height / std::max(1.0, static_cast<double>(breakers_.size())), 88.0, 240.0);
    std::vector<Lane> all;
    for (const view::BreakerLane& breaker : breakers_) {
      // Rejections name no breaker, so calls are counted by node.
      const bool has_counts = all.empty() || all.back().subject.node != breaker.node;
      Lane& lane = all.emplace_back(node_lane(file_, breaker.node, has_counts ? height : 50));
      lane.caption_y = 39;
      lane.legend = {{breaker.on.empty() ? "on its targets" : fmt::format("on {}", breaker.on)}};
      for (const BreakerPeriod& piece : breaker.periods) {
        const Standing standing = calls::kBreakerStates[static_cast<std::size_t>(piece.state)].standing;
        const std::string word(breaker_state_text(piece.state));
        if (Shape* shape = axis.add_state(lane, piece.from(), piece.to, kStates, standing, word)) {
          shape->tip = describe(piece);
          shape->event = event_or_none(piece.began.id);
        }
      }
      add_outages(lane, axis, outages_.of(breaker.node), kStates);
      if (has_counts) add_counts(lane, axis, model_.counts(breaker.node));
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    all.reserve(breakers_.size());
    for (const view::BreakerLane& breaker : breakers_) all.push_back(state_at(breaker, time));
    return all;
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const view::BreakerLane& breaker : breakers_)
      text += fmt::format("{}{}{}: {}\n", file_.node_name(breaker.node), breaker.on.empty() ? "" : " on ", breaker.on,
                          state_at(breaker, frame.time));
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= breakers_.size()) return {};
    const view::BreakerLane& breaker = breakers_[lane];
    const std::vector<view::CallCounts>& counts = model_.counts(breaker.node);
    const BreakerPeriod* piece = piece_at(breaker, time);
    if (piece == nullptr || counts.empty()) return {state_at(breaker, time)};
    const auto bucket = static_cast<std::size_t>(time.since_start() / model_.bucket());
    const view::CallCounts& here = counts[std::min(bucket, counts.size() - 1)];
    return {fmt::format("{}\nin {}: {} succeeded, {} failed, {} rejected", describe(*piece), to_text(model_.bucket()),
                        here.heard - here.failed, here.failed, here.refused),
            event_or_none(piece->began.id)};
  }

 private:
  static constexpr Band kStates{6, 22};

  // The model has lanes only for breakers that changed their state.
  view::BreakerLane always_closed(NodeId node) const {
    view::BreakerLane lane{node, {}, {BreakerPeriod()}};
    for (const view::Outage& outage : outages_.of(node)) {
      if (outage.kind == view::Outage::Kind::paused) continue;
      lane.periods.back().to = outage.from;
      if (outage.to != Instant::max()) lane.periods.emplace_back().began.time = outage.to;
    }
    return lane;
  }

  static const BreakerPeriod* piece_at(const view::BreakerLane& breaker, Instant time) {
    const auto piece = std::ranges::upper_bound(breaker.periods, time, {}, &BreakerPeriod::to);
    return piece != breaker.periods.end() && piece->from() <= time ? &*piece : nullptr;
  }

  static std::string describe(const BreakerPeriod& piece) {
    std::string text(breaker_state_text(piece.state));
    text += piece.from() == Instant::start() ? " since the start" : " since " + view::instantText(piece.from());
    // The counts of a half-open breaker date from before it opened.
    if (const auto window = piece.began.as<calls::BreakerTransition>();
        piece.cause == BreakerPeriod::Cause::rule && piece.state != BreakerState::half_open && window.calls > 0) {
      text += fmt::format(": {} of {} calls failed", window.failed, window.calls);
      if (const std::int64_t slow = window.slow_count(); slow > 0) text += fmt::format(", {} were slow", slow);
    }
    return piece.why.empty() ? text : text + "; " + piece.why;
  }

  static std::string state_at(const view::BreakerLane& breaker, Instant time) {
    const BreakerPeriod* piece = piece_at(breaker, time);
    return piece == nullptr ? "down" : describe(*piece);
  }

  void add_counts(Lane& lane, const Axis& axis, const std::vector<view::CallCounts>& counts) const {
    constexpr Colour kLayers[] = {{Ink::refusing}, {Ink::good}, {Ink::down}};
    lane.legend.insert(lane.legend.end(),
                       {{"rejected", kLayers[2]}, {"succeeded", kLayers[1]}, {"failed", kLayers[0]}});
    std::vector<Column> columns = axis.bars(model_.bucket(), counts.size());
    double full = 2;  // single calls do not fill the lane
    for (Column& column : columns) {
      for (std::size_t i = column.first; i < column.end; ++i) {
        column.values[0] += counts[i].failed;
        column.values[1] += counts[i].heard - counts[i].failed;
        column.values[2] += counts[i].refused;
      }
      full = std::max(full, column.values[0] + column.values[1] + column.values[2]);
    }
    add_stack(lane, columns, kLayers, {50, lane.height - 56}, full);
  }

  const run_file::RunFile& file_;
  view::BreakerModel model_;
  view::Outages outages_;
  std::vector<view::BreakerLane> breakers_;
};

}  // namespace

PanelKind breaker_panel() { return {"breaker", "Breakers", BreakerPanel::applies, make_source<BreakerPanel>}; }

}  // namespace orrery::picture::panels
