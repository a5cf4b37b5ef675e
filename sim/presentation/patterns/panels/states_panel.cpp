// A ribbon for each field of a node that takes words, with the counts of the node's story events below it.
#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "presentation/patterns/panels/outage_spans.h"
#include "presentation/patterns/panels/panel_kinds.h"
#include "presentation/story_events.h"
#include "run_file/event_text.h"
#include "run_file/looks.h"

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
    for (gui::Ribbons& ribbons : ribbons_) ribbons.update();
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
    constexpr Band kRibbon{3, 18}, kBars{23, 14};
    constexpr Colour kLayers[] = {{Ink::serving}, {Ink::in_charge}, {Ink::undecided}, {Ink::refusing}, {Ink::down}};
    const Axis axis(viewport, file_);
    bar_ = Duration::nanoseconds(std::max<std::int64_t>(1, static_cast<std::int64_t>(6e9 * axis.pixel())));
    std::vector<std::vector<Column>> counts;
    counts.reserve(rows_.size());
    double most = 0;
    for (const Row& row : rows_)
      for (const Column& column : counts.emplace_back(event_counts(row, axis)))
        most = std::max(most, std::accumulate(column.values.begin(), column.values.end(), 0.0));
    std::vector<Lane> all;
    all.reserve(rows_.size());
    for (const Row& row : rows_) {
      Lane& lane = all.emplace_back(node_lane(file_, row.node, 40));
      std::string field(fields_[row.field].text());
      std::ranges::replace(field, '_', ' ');
      lane.legend = {{field}};
      for (const gui::RibbonPiece& piece : gui::piecesBetween(pieces_of(row), axis.from(), axis.to())) {
        const std::string word(file_.name(NameId{static_cast<std::uint32_t>(piece.value)}));
        if (Shape* shape = axis.add_state(lane, piece.from, piece.to, kRibbon, piece.standing, word)) {
          shape->tip = describe(row, piece);
          shape->event = piece.event;
        }
      }
      add_outages(lane, axis, outages_.of(row.node), kRibbon);
      add_stack(lane, counts[all.size() - 1], kLayers, kBars, most);
    }
    return all;
  }

  std::vector<std::string> captions(Instant /*time*/) override { return {}; }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const Row& row : rows_) {
      const gui::RibbonPiece* piece = gui::pieceAt(pieces_of(row), frame.time);
      text += fmt::format("{}: {}\n", file_.node_name(row.node), piece == nullptr ? "down" : describe(row, *piece));
    }
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= rows_.size() || !rows_[lane].has_events) return {};
    const std::vector<gui::StoryEvent>& events = events_.of(rows_[lane].node);
    const Instant bar = Instant::at(bar_ * (time.since_start() / bar_));
    const auto first = std::ranges::lower_bound(events, bar, {}, &gui::StoryEvent::time);
    if (first == events.end() || first->time - bar >= bar_) return {};
    const auto event = file_.event(first->event);
    if (!event) return {};
    const run_file::EventText told = teller_.tell(*event);
    return {fmt::format("{}  {} {}", gui::instantText(first->time), told.who, told.text), first->event};
  }

 private:
  struct Row {
    NodeId node = kNoNode;
    std::size_t field = 0;
    bool has_events = false;  // events name no field, so they are in the node's first row
  };

  // An event has the colour of the state that it leads to.
  static std::size_t layer_of(Tone tone) {
    switch (tone) {
      case Tone::in_charge: return 1;
      case Tone::undecided: return 2;
      case Tone::failing:
      case Tone::fault: return 3;
      case Tone::down:
      case Tone::paused: return 4;
      default: return 0;
    }
  }

  std::vector<Column> event_counts(const Row& row, const Axis& axis) const {
    std::vector<Column> columns;
    if (!row.has_events) return columns;
    for (const gui::StoryEvent& event : events_.of(row.node)) {
      if (!axis.meets(event.time, event.time)) continue;
      const auto bar = static_cast<std::size_t>(event.time.since_start() / bar_);
      const Instant from = Instant::at(bar_ * static_cast<std::int64_t>(bar));
      if (columns.empty() || columns.back().first != bar)
        columns.push_back({bar, bar + 1, axis.x(from), axis.x(from + bar_)});
      ++columns.back().values[layer_of(event.declared->tone)];
    }
    return columns;
  }

  const std::vector<gui::RibbonPiece>& pieces_of(const Row& row) const { return ribbons_[row.field].of(row.node); }

  std::string describe(const Row& row, const gui::RibbonPiece& piece) const {
    return fmt::format("{} since {}", run_file::caption_of(file_.info(), fields_[row.field], piece.value),
                       gui::instantText(piece.from));
  }

  const run_file::RunFile& file_;
  std::vector<Field> fields_;
  std::vector<gui::Ribbons> ribbons_;  // by field
  gui::Outages outages_;
  gui::StoryEvents events_;
  run_file::EventTeller teller_;
  std::vector<Row> rows_;
  Duration bar_ = Duration::seconds(1);  // the width of a bar in the latest lanes
};

}  // namespace

PanelKind states_panel() { return {"states", "States", StatesPanel::applies, make_source<StatesPanel>}; }

}  // namespace orrery::picture::panels
