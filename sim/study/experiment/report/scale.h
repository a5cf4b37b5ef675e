// The range, unit and labels of a chart's axis, whatever its place on the page.
#pragma once

#include <cmath>
#include <optional>
#include <string>
#include <vector>

#include "study/experiment/analysis/number_text.h"
#include "view/charts/ticks.h"

namespace orrery::experiment {

// The range of the finite values seen so far.
struct Extent {
  double low = INFINITY, high = -INFINITY;

  void add(double value);
  void add(const std::optional<Interval>& interval);
  bool is_empty() const { return low > high; }
  // A logarithmic axis suits the values better than a linear one.
  bool spans_decades(MetricUnit unit) const { return low > 0 && high > (unit == MetricUnit::percent ? 100 : 20) * low; }
  bool has_width() const { return high - low > 1e-12 * std::fabs(high); }
  // With a margin at both ends; from 0 if that costs little, and not above 100%.
  Extent padded(MetricUnit unit) const;
  // For comparing means: so wide that a negligible difference takes at most a tenth of it.
  Extent in_proportion(MetricUnit unit) const;
};

struct Scale {
  std::string title;
  Extent bounds;  // in base units
  bool is_logarithmic = false;
  DisplayUnit unit = {};
  bool is_share = false;                     // each tick is written as a percentage
  std::vector<std::string> categories = {};  // the names of the values 0, 1, 2 and so on
  std::vector<double> preferred_ticks = {};  // ascending; used if all their labels fit

  charts::Axis axis(double from, double to) const { return {bounds.low, bounds.high, from, to, is_logarithmic}; }
  // `length` is the room in pixels.
  std::string label(double length) const;
  std::vector<charts::Tick> ticks(const charts::Axis& axis) const;
};

// Logarithmic if the values span decades. It also covers `intervals`, but on a logarithmic axis only near the values.
// `values` is not empty.
Scale value_scale(std::string title, MetricUnit unit, const Extent& values, const Extent& intervals = {});
// `values` are positive.
Scale logarithmic_scale(std::string title, MetricUnit unit, const Extent& values);
// From `low` to 100%; logarithmic if `low` is above 0.
Scale share_scale(std::string title, double low = 0);

}  // namespace orrery::experiment
