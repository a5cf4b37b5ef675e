// Rows of labelled bars on a time axis: the picture of one request, or of the history of one key.
#pragma once

#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "view/picture.h"

namespace orrery::requests {

// A point of an ordinal axis, at `share` of the way from an instant to the next one.
struct Dot {
  Instant after;
  double share = 0.5;
};

struct Bar {
  Instant from, to;  // equal for an event. On an ordinal axis, Instant::max() is the right edge
  std::string text;  // its last clauses are omitted where they do not fit
  picture::Ink ink = picture::Ink::serving;
  RecordId event = {};       // selected by a click
  std::string details = {};  // for the tooltip
  bool needs_text = false;   // it moves to a line of its own rather than lose its text
  bool is_dashed = false;
  std::optional<Dot> dot = {};
};

struct Row {
  std::string label;
  int depth = 0;
  std::vector<Bar> bars = {};  // in the order in which they begin
  double weight = 0;           // if the rows do not fit, the lightest are hidden first
};

struct Chart {
  std::string title;      // the front end shows it beside its buttons
  std::string note = {};  // sentences above the rows
  std::vector<Row> rows = {};
  Instant origin = {};               // a linear axis counts from it
  std::optional<Instant> mark = {};  // a dashed line
  std::string mark_text = {};
  std::optional<RecordId> harm = {};  // an event that matters more than the response
  bool is_ordinal = false;            // the bars' ends are evenly spaced, so that their order is always visible
};

// In pixels.
struct ChartRoom {
  double width = 800;
  double height = std::numeric_limits<double>::infinity();  // the diagram is only as high as it needs
  double top = 0;                                           // left free for a title
  double line_height = 24;
  std::optional<Instant> now = {};  // the playhead
};

picture::Diagram draw_chart(const Chart& chart, const ChartRoom& room);
// The title, the note and every row, one on each line.
std::string chart_text(const Chart& chart);

}  // namespace orrery::requests
