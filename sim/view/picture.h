// Pictures as data. A pattern describes each picture once; the window and the exported page only render its shapes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "run/run_file/frame.h"

namespace orrery::picture {

// Renderers map each role to a colour of the light or dark theme.
enum class Ink : std::uint8_t {
  none,
  text,
  quiet,
  hairline,
  surface,
  serving,
  in_charge,
  undecided,
  refusing,
  down,
  slow,
  term,   // a cycle of hues for terms, epochs and series, selected by Colour::index
  owner,  // the colour of a shard or consumer, selected by Colour::index
  good,
  ground,  // behind all surfaces
};

struct Colour {
  Ink ink = Ink::none;
  std::int64_t index = 0;
  double opacity = 1;
  bool operator==(const Colour&) const = default;
};

// In a diagram, both are pixels at scale 1. In a lane, x is simulated seconds and y is pixels from the lane's top.
struct Point {
  double x = 0, y = 0;
  bool operator==(const Point&) const = default;
};

enum class Form : std::uint8_t {
  cell,    // a rectangle between two points, with corner radius `size`; in a lane, a span of time
  series,  // a line through the points; with a fill, a closed area
  arc,     // around one point at radius `size`, from `from_turn` to `to_turn`; stroked only
  marker,  // `symbol` at one point, with radius `size`
  label,   // `text` at one point, centred vertically
};
enum class Symbol : std::uint8_t { disc, square, diamond, triangle, cross };
enum class Align : std::uint8_t { centre, left, right };

// What a shape or lane stands for, so that the window can offer the admin commands that concern it.
struct Subject {
  std::string type = {};  // "route", "chunk", "shard", "consumer-group", "projection"; empty: only the node
  std::string name = {};  // the route's or group's name, or a key of the chunk, as an admin command takes it
  NodeId node = kNoNode;  // selected by a click
  NodeId peer = kNoNode;  // of the type "link": its other end
  bool operator==(const Subject&) const = default;
};

// The shape moves from its points to its points plus `by`.
struct Motion {
  enum class Outside : std::uint8_t { rests, vanishes, repeats };  // before `from` and after `to`
  Instant from, to;
  Point by;
  std::vector<Point> via = {};  // offsets on the way; all steps take equally long
  Outside outside = Outside::rests;
  bool operator==(const Motion&) const = default;
};

// How far a shape has moved at the time; nothing if it is not visible then.
std::optional<Point> offset_at(const Motion& motion, Instant time);

struct Shape {
  Form form = Form::cell;
  std::vector<Point> points = {};
  Colour fill = {};
  Colour stroke = {};
  double stroke_width = 1;  // in pixels, like `size`
  bool is_dashed = false;
  bool has_arrow = false;  // of a series: at its last point
  double size = 0;
  double from_turn = 0, to_turn = 1;  // clockwise from the top; a full circle is 1
  Symbol symbol = Symbol::disc;

  // Of a label, or inside a cell or marker. A cell elides it to its visible width.
  std::string text = {};
  Colour text_colour = {Ink::text};
  double text_size = 12;
  bool is_bold = false;
  Align align = Align::centre;

  std::string tip = {};
  std::optional<RecordId> event = {};  // selected by a click
  Subject subject = {};
  std::optional<Motion> motion = {};  // in diagrams only
  bool is_hatched = false;            // of a cell: its fill is drawn as diagonal lines
  // Of a left-aligned label: the offsets in its text at which it changes to bold and back.
  std::vector<std::size_t> weight_changes = {};
  bool operator==(const Shape&) const = default;
};

// A pattern's state at one moment. The renderer scales it uniformly to fit. Later shapes are drawn on top.
struct Diagram {
  double width = 0, height = 0;
  std::vector<Shape> shapes = {};
  std::string summary = {};  // the same content in sentences, for screen readers and tests
};

// Sources refer to the run file, which must outlive them, and may throw SqliteError.
class DiagramSource {
 public:
  virtual ~DiagramSource() = default;
  // Reads the events appended since the last call.
  virtual void refresh() = 0;
  // Shows no later state than the frame's. Called for every frame in any order, so its cost does not grow with the run.
  virtual Diagram at(const run_file::Frame& frame) = 0;
  // The instants at which `at` changes other than by Motion, in ascending order. The page samples these.
  virtual std::vector<Instant> changes() const = 0;
};

struct LegendEntry {
  std::string text;
  Colour colour = {};  // Ink::none: a line of text without a swatch
  bool is_hatched = false;
};

// A row of a panel. Its shapes are clipped to it. Texts are drawn on top of all shapes: a label is moved into view, and
// a cell's text is omitted where it does not fit.
struct Lane {
  std::string label = {};  // in the gutter, above the legend
  double height = 24;
  std::vector<LegendEntry> legend = {};  // 13 pixels each; those that do not fit are omitted
  std::vector<Shape> shapes = {};
  Subject subject = {};
  double caption_y = 9;     // the centre of its caption
  bool is_heading = false;  // it starts a section: a bold label below a rule
};

// The interval that a panel shows. A source aggregates whatever is narrower than a pixel.
struct Viewport {
  Instant from, to;
  double pixels = 1000;
  double height = 200;            // the room for all lanes, which a panel may fill or exceed
  Instant seen = Instant::max();  // texts reveal nothing later than this
};

struct Headline {
  std::string text;
  bool is_alert = false;
};

// The part of a panel that shows one moment.
struct PanelMoment {
  std::vector<Headline> headlines = {};  // above the time axis
  std::vector<Lane> details = {};        // below the lanes; x is in pixels, from 0 to Viewport::pixels
  std::vector<RecordId> marked = {};     // shapes with these events are outlined
};

// The tooltip and the event of a point in a lane where no shape has either.
struct Probe {
  std::string tip = {};
  std::optional<RecordId> event = {};
};

// A command that a panel offers in its menu, by key, or as a button.
struct PanelAction {
  struct Effect {
    std::optional<RecordId> select = {};
    std::optional<RecordId> seek = {};  // also clears the selection
  };
  std::string label;
  std::function<Effect(std::int64_t number)> run;
  char key = 0;             // an upper-case letter
  std::string button = {};  // the text of its button; actions with the same text share a drop-down menu
  std::optional<bool> is_checked = {};
  std::string prompt = {};  // asks for `number` first
  std::int64_t number = 0;  // the initial answer
};

// A pattern's history along the time axis. Refers to the run file, which must outlive it, and may throw SqliteError.
class PanelSource {
 public:
  virtual ~PanelSource() = default;
  // Reads at most so many further events. True if there are more.
  virtual bool read(std::size_t events) = 0;
  virtual std::vector<Lane> lanes(const Viewport& viewport) = 0;
  // One text for each of the latest `lanes`, shown beside the playhead; empty or missing: none.
  virtual std::vector<std::string> captions(Instant time) = 0;
  virtual PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& /*viewport*/) { return {}; }
  // The same content in sentences, for screen readers and tests.
  virtual std::string summary(const run_file::Frame& frame) = 0;

  // The rest serves interaction; a static page can ignore it.
  virtual Probe probe(std::size_t /*lane*/, Instant /*time*/) { return {}; }
  virtual void select(std::optional<RecordId> /*event*/, std::optional<NodeId> /*node*/) {}
  // The interval to zoom to for the selection, as of the latest `lanes`.
  virtual std::optional<std::pair<Instant, Instant>> focus() const { return {}; }
  // Each is valid until the next call of `read`, `at`, `select` or of an action.
  virtual std::vector<PanelAction> actions(const run_file::Frame& /*frame*/) { return {}; }
  // Scrolls a list in the details. False if there is none.
  virtual bool scroll(int /*rows*/) { return false; }
};

struct PanelKind {
  std::string_view id, title;
  bool (*applies)(const run_file::RunFile& file);
  std::unique_ptr<PanelSource> (*make)(const run_file::RunFile& file);
};
std::span<const PanelKind> panel_kinds();

template <class Source>
struct Offered {
  std::string id;     // for `show.picture`: "sharding"
  std::string title;  // of its tab
  std::unique_ptr<Source> source;
};

// The pictures that apply to a run. Their tables are patterns/diagrams.cpp and patterns/panels.cpp.
std::vector<Offered<DiagramSource>> diagrams_of(const run_file::RunFile& file);
std::vector<Offered<PanelSource>> panels_of(const run_file::RunFile& file);

}  // namespace orrery::picture
