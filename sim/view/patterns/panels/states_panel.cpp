// A ribbon for each field of a node that takes words, with a dot for each of the node's story events.
#include <algorithm>

#include <fmt/format.h>

#include "run/run_file/event_text.h"
#include "run/run_file/instances.h"
#include "run/run_file/looks.h"
#include "view/patterns/panels/outage_spans.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/story_events.h"
#include "view/theme.h"

namespace orrery::picture::panels {

namespace {

class StatesPanel final : public PanelSource {
 public:
  explicit StatesPanel(const run_file::RunFile& file)
      : file_(file), fields_(run_file::fields_with_words(file.info())), outages_(file), events_(file), teller_(file) {
    ribbons_.reserve(fields_.size());
    for (const Field& field : fields_) ribbons_.emplace_back(file, field.id());
  }

  static bool applies(const run_file::RunFile& file) {
    return std::ranges::any_of(run_file::fields_with_words(file.info()), [&](const Field& field) {
      return !file.events_of(RecordKind::state, field.id(), RecordId{1}, 1).empty();
    });
  }

  bool read(std::size_t /*events*/) override {
    for (view::Ribbons& ribbons : ribbons_) ribbons.update();
    outages_.update();
    events_.update();
    rows_.clear();
    for (std::uint32_t node = 0; node < file_.info().nodes.size(); ++node)
      for (std::size_t field = 0; field < fields_.size(); ++field)
        if (!ribbons_[field].of(NodeId{node}).empty())
          rows_.push_back({NodeId{node}, field, rows_.empty() || rows_.back().node != NodeId{node}});
    return false;
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    has_captions_ = kCaptionedHeight * static_cast<double>(rows_.size()) <= viewport.height;
    std::vector<Lane> all;
    all.reserve(rows_.size());
    for (const Row& row : rows_) {
      Lane& lane = all.emplace_back(node_lane(file_, row.node, has_captions_ ? kCaptionedHeight : 35));
      lane.caption_y = kRibbon.bottom() + 12;
      std::string field(fields_[row.field].text());
      std::ranges::replace(field, '_', ' ');
      lane.legend = {{field}};
      for (const view::RibbonPiece& piece : view::piecesBetween(pieces_of(row), axis.from(), axis.to())) {
        const std::string word(file_.name(NameId{static_cast<std::uint32_t>(piece.value)}));
        if (Shape* shape = axis.add_state(lane, piece.from, piece.to, kRibbon, piece.standing, word)) {
          shape->tip = describe(row, piece);
          shape->event = piece.event;
        }
      }
      add_outages(lane, axis, outages_.of(row.node), kRibbon);
      if (row.has_events) add_events(lane, axis, row.node);
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const Row& row : std::span(rows_).first(has_captions_ ? rows_.size() : 0)) all.push_back(state_at(row, time));
    return all;
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const Row& row : rows_) text += fmt::format("{}: {}\n", file_.node_name(row.node), state_at(row, frame.time));
    return text;
  }

 private:
  struct Row {
    NodeId node = kNoNode;
    std::size_t field = 0;
    bool has_events = false;  // events name no field, so they are in the node's first row
  };

  static constexpr Band kRibbon{6, 23};
  static constexpr double kCaptionedHeight = 56;

  // A dot that would cover the previous one is omitted.
  void add_events(Lane& lane, const Axis& axis, NodeId node) {
    double free = 0;
    for (const view::StoryEvent& event : events_.of(node)) {
      const double x = axis.x(event.time);
      if (!axis.meets(event.time, event.time) || x < free) continue;
      free = x + 10 * axis.pixel();
      Shape& dot =
          lane.shapes.emplace_back(marker_at({x, kRibbon.middle()}, Symbol::disc, 4, {ink_of(event.declared->tone)}));
      dot.stroke = {Ink::text};
      dot.event = event.event;
      if (const auto stored = file_.event(event.event))
        dot.tip = fmt::format("{}: {}", view::instantText(event.time), teller_.tell(*stored).text);
    }
  }

  const std::vector<view::RibbonPiece>& pieces_of(const Row& row) const { return ribbons_[row.field].of(row.node); }

  std::string describe(const Row& row, const view::RibbonPiece& piece) const {
    return fmt::format("{} since {}", run_file::caption_of(file_.info(), fields_[row.field], piece.value),
                       view::instantText(piece.from));
  }

  std::string state_at(const Row& row, Instant time) const {
    const view::RibbonPiece* piece = view::pieceAt(pieces_of(row), time);
    if (piece != nullptr) return describe(row, *piece);
    return std::string(run_file::absence_text(file_, row.node, file_.last_until(time)));
  }

  const run_file::RunFile& file_;
  std::vector<Field> fields_;
  std::vector<view::Ribbons> ribbons_;  // by field
  view::Outages outages_;
  view::StoryEvents events_;
  run_file::EventTeller teller_;
  std::vector<Row> rows_;
  bool has_captions_ = false;  // the latest lanes have room for them
};

}  // namespace

PanelKind states_panel() { return {"states", "States", StatesPanel::applies, make_source<StatesPanel>}; }

}  // namespace orrery::picture::panels
