// The frame of a chart: its legend, and a grid of panels that share both axes.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "study/experiment/report/encoding.h"
#include "study/experiment/report/scale.h"

namespace orrery::experiment::svg {

// Maps values in base units to the page.
struct PanelAxes {
  Axis x, y;
};

struct Figure {
  std::string title;
  Scale x, y;
  Encoding encoding;
};
// The whole SVG document. `draw` returns the marks of one series.
using SeriesPainter = std::function<std::string(const EncodedSeries&, const PanelAxes&)>;
std::string draw_figure(const Figure& figure, const SeriesPainter& draw);

struct PlotPoint {
  double x = 0, y = 0;
};
// A staircase that has the height `start` before its first step. The steps ascend in x. It is cut at the panel's sides.
std::string step_path(double start, std::span<const PlotPoint> steps, const PanelAxes& axes);

}  // namespace orrery::experiment::svg
