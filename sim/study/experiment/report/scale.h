// The range, unit and ticks of a chart's axis, whatever its place on the page.
#pragma once

#include <string>
#include <vector>

#include "study/experiment/report/svg.h"

namespace orrery::experiment::svg {

struct Tick {
  double value = 0;
  std::string text;
};

struct Scale {
  std::string title;
  Extent bounds;  // in base units
  bool is_logarithmic = false;
  DisplayUnit unit = {};
  bool is_share = false;                     // each tick is written as a percentage
  std::vector<std::string> categories = {};  // the names of the values 0, 1, 2 and so on
  std::vector<double> preferred_ticks = {};  // ascending; used if all their labels fit

  Axis axis(double from, double to) const { return {bounds.low, bounds.high, from, to, is_logarithmic}; }
  // `length` is the room in pixels.
  std::string label(double length) const;
  std::vector<Tick> horizontal_ticks(double length) const;
  std::vector<Tick> vertical_ticks(double length) const;
};

// Logarithmic if the values span decades. It also covers `intervals`, but on a logarithmic axis only near the values.
// `values` is not empty.
Scale value_scale(std::string title, MetricUnit unit, const Extent& values, const Extent& intervals = {});
// `values` are positive.
Scale logarithmic_scale(std::string title, MetricUnit unit, const Extent& values);
// From `low` to 100%; logarithmic if `low` is above 0.
Scale share_scale(std::string title, double low = 0);

}  // namespace orrery::experiment::svg
