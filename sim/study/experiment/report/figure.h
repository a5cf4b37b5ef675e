// The frame of a chart: its legend, and a grid of panels that share both axes.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "study/experiment/report/encoding.h"
#include "study/experiment/report/scale.h"

namespace orrery::experiment {

// Maps values in base units to the page.
struct PanelAxes {
  charts::Axis x, y;
};

struct Figure {
  std::string title;
  Scale x, y;
  Encoding encoding;
};
// `draw` returns the marks of one series.
using SeriesPainter = std::function<charts::Shapes(const EncodedSeries&, const PanelAxes&)>;
charts::Diagram draw_figure(const Figure& figure, const SeriesPainter& draw);

inline constexpr double kCurveWidth = 1.8;

// A staircase that has the height `start` before its first step. The steps ascend in x. It is cut at the panel's sides.
std::vector<charts::Point> step_path(double start, std::span<const charts::Point> steps, const PanelAxes& axes);

}  // namespace orrery::experiment
