// A ribbon of states for each circuit breaker, with the node's failed, successful and rejected calls below it.
#include <algorithm>

#include <fmt/format.h>

#include "presentation/patterns/circuit_breaker/breaker_history.h"
#include "presentation/patterns/panels/lane_parts.h"
#include "presentation/patterns/panels/panel_kinds.h"
#include "presentation/timeline_axis.h"
#include "services/calls/call_events.h"

namespace orrery::picture::panels {

namespace {

class BreakerPanel final : public PanelSource {
 public:
  explicit BreakerPanel(const run_file::RunFile& file) : file_(file), history_(file) {}

  static bool applies(const run_file::RunFile& file) {
    return !file.events_of(RecordKind::state, calls::kBreaker.name.id(), RecordId{1}, 1).empty();
  }

  bool read(std::size_t events) override { return history_.readOn(events); }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double height =
        std::clamp(viewport.height / std::max(1.0, static_cast<double>(history_.lanes().size())), 88.0, 150.0);
    std::vector<Lane> all;
    for (const gui::BreakerLane& breaker : history_.lanes()) {
      // Rejections name no breaker, so calls are counted by node.
      const bool has_counts = all.empty() || all.back().subject.node != breaker.node;
      Lane& lane = all.emplace_back(node_lane(file_, breaker.node, has_counts ? height : 50));
      lane.caption_y = 39;
      lane.legend = {{breaker.on.empty() ? "on all targets" : fmt::format("on {}", breaker.on)}};
      for (const gui::BreakerPiece& piece : breaker.pieces) {
        const Standing standing = calls::kBreakerStates[static_cast<std::size_t>(piece.state)].standing;
        const std::string word(breaker_state_text(piece.state));
        if (Shape* shape = axis.add_state(lane, piece.from, piece.to, {6, 22}, standing, word)) {
          shape->tip = describe(piece);
          shape->event = event_or_none(piece.event);
        }
      }
      if (has_counts) add_counts(lane, axis, history_.counts(breaker.node));
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    all.reserve(history_.lanes().size());
    for (const gui::BreakerLane& breaker : history_.lanes()) all.push_back(state_at(breaker, time));
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& /*viewport*/) override {
    if (!history_.lanes().empty()) return {};
    return {.headlines = {{"No breaker has opened yet"}}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const gui::BreakerLane& breaker : history_.lanes())
      text += fmt::format("{}{}{}: {}\n", file_.node_name(breaker.node), breaker.on.empty() ? "" : " on ", breaker.on,
                          state_at(breaker, frame.time));
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= history_.lanes().size()) return {};
    const gui::BreakerLane& breaker = history_.lanes()[lane];
    const std::vector<gui::CallCounts>& counts = history_.counts(breaker.node);
    const gui::BreakerPiece* piece = piece_at(breaker, time);
    if (piece == nullptr || counts.empty()) return {state_at(breaker, time)};
    const auto bucket = static_cast<std::size_t>(time.since_start() / history_.bucket());
    const gui::CallCounts& here = counts[std::min(bucket, counts.size() - 1)];
    return {fmt::format("{}\nin {}: {} succeeded, {} failed, {} rejected", describe(*piece), to_text(history_.bucket()),
                        here.heard - here.failed, here.failed, here.refused),
            event_or_none(piece->event)};
  }

 private:
  static const gui::BreakerPiece* piece_at(const gui::BreakerLane& breaker, Instant time) {
    const auto piece = std::ranges::upper_bound(breaker.pieces, time, {}, &gui::BreakerPiece::to);
    return piece != breaker.pieces.end() && piece->from <= time ? &*piece : nullptr;
  }

  static std::string describe(const gui::BreakerPiece& piece) {
    std::string text = fmt::format("{} since {}", breaker_state_text(piece.state), gui::instantText(piece.from));
    if (piece.calls > 0)
      text += fmt::format(": {} of {} calls failed, {} were slow", piece.failed, piece.calls, piece.slow);
    return piece.why.empty() ? text : text + "; " + piece.why;
  }

  static std::string state_at(const gui::BreakerLane& breaker, Instant time) {
    const gui::BreakerPiece* piece = piece_at(breaker, time);
    return piece == nullptr ? "down" : describe(*piece);
  }

  void add_counts(Lane& lane, const Axis& axis, const std::vector<gui::CallCounts>& counts) const {
    constexpr Colour kLayers[] = {{Ink::refusing}, {Ink::good}, {Ink::down}};
    lane.legend.insert(lane.legend.end(),
                       {{"rejected", kLayers[2]}, {"succeeded", kLayers[1]}, {"failed", kLayers[0]}});
    std::vector<Column> columns = axis.columns(history_.bucket(), counts.size(), 2);
    for (Column& column : columns)
      for (std::size_t i = column.first; i < column.end; ++i) {
        column.values[0] += counts[i].failed;
        column.values[1] += counts[i].heard - counts[i].failed;
        column.values[2] += counts[i].refused;
      }
    add_stack(lane, columns, kLayers, {50, lane.height - 56});
  }

  const run_file::RunFile& file_;
  gui::BreakerHistory history_;
};

}  // namespace

PanelKind breaker_panel() { return {"breaker", "Breakers", BreakerPanel::applies, make_source<BreakerPanel>}; }

}  // namespace orrery::picture::panels
