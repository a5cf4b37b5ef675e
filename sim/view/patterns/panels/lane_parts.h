// The parts that panels are built from. Each bounds its number of shapes and points by the viewport's width.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <vector>

#include "base/core/observed.h"
#include "view/picture.h"

namespace orrery::picture::panels {

inline double seconds_of(Instant time) { return time.since_start().seconds(); }
Colour colour_of(Standing standing);
// Nothing for the id 0, which models use for "since the start".
std::optional<RecordId> event_or_none(RecordId event);
// An estimate in pixels, since there is no font here.
double text_width(std::string_view text, double size = 11);

// A vertical part of a lane, in pixels.
struct Band {
  double top = 0, height = 0;
  double bottom() const { return top + height; }
  double middle() const { return top + height / 2; }
};

Shape cell_between(double left, double right, Band band, Colour fill);
Shape label_at(Point at, std::string text, Ink ink = Ink::text, Align align = Align::left);
Shape marker_at(Point at, Symbol symbol, double size, Colour fill);
Shape line_through(std::vector<Point> points, Colour stroke, double width = 1);

// Consecutive buckets of a history, drawn as one bar.
struct Column {
  std::size_t first = 0, end = 0;
  double from = 0, to = 0;            // in seconds
  std::array<double, 5> values = {};  // one for each layer
};

// A viewport, limited to the part of the run that is recorded.
class Axis {
 public:
  Axis(const Viewport& viewport, const run_file::RunFile& file);

  Instant from() const { return from_; }
  Instant to() const { return to_; }
  bool meets(Instant from, Instant to) const { return from_ <= to && from <= to_; }
  double x(Instant time) const;            // clamped to the axis
  double pixel() const { return pixel_; }  // its length in seconds
  double pixels_between(Instant from, Instant to) const { return (x(to) - x(from)) / pixel_; }

  // Adds a cell and returns it. Returns null if the interval is out of view, or so narrow that it was merged into an
  // adjacent cell of the same colour.
  Shape* add_span(Lane& lane, Instant from, Instant to, Band band, Colour fill, bool is_hatched = false) const;
  // The same for a state, which has its name and an outline as well as a colour.
  Shape* add_state(Lane& lane, Instant from, Instant to, Band band, Standing standing, std::string text) const;
  // Groups `count` buckets into columns at least `width` pixels wide. Panning does not change the groups.
  std::vector<Column> columns(Duration bucket, std::size_t count, double width = 3) const;
  // The same for a bar chart: a round number of buckets in each, so that periodic load gives even bars, and gaps
  // between.
  std::vector<Column> bars(Duration bucket, std::size_t count) const;

 private:
  Instant from_, to_;
  double pixel_;
};

// Stacks the columns' values from the bottom of the band, as one area for each layer. `full` fills the band; 0 stands
// for the largest sum. The colours of several layers must be opaque.
void add_stack(Lane& lane, std::span<const Column> columns, std::span<const Colour> layers, Band band, double full = 0);

struct KeyEntry {
  LegendEntry entry;
  Subject subject = {};
};
// A horizontal legend, for PanelMoment::details.
Lane key_lane(std::span<const KeyEntry> entries, double pixels);

// A lane labelled with the node's name.
Lane node_lane(const run_file::RunFile& file, NodeId node, double height);

// The last Record of each of a run's equal intervals, at which a panel samples its model.
class SamplePoints {
 public:
  static constexpr std::size_t kCount = 2000;

  explicit SamplePoints(Instant end)
      : interval_(std::max(Duration::nanoseconds(1), end.since_start() / std::int64_t{kCount})) {}

  void add(const Record& record) {
    ends_.resize(std::min(kCount, static_cast<std::size_t>(record.time.since_start() / interval_)) + 1, at(kCount));
    ends_.back() = record.id;
  }
  Duration interval() const { return interval_; }
  RecordId at(std::size_t n) const { return ends_.empty() ? RecordId{} : ends_[std::min(n, ends_.size() - 1)]; }
  RecordId before(std::size_t n) const { return n == 0 ? RecordId{} : at(n - 1); }

 private:
  Duration interval_;
  std::vector<RecordId> ends_;
};

}  // namespace orrery::picture::panels
