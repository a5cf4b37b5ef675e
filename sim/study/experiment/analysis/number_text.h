// Results as text, with as many digits as their confidence interval supports.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "parts/kit/metric.h"
#include "study/experiment/analysis/statistics.h"

namespace orrery::experiment {

// A display unit: a value in base units divided by `divisor` is a number of `symbol`.
struct DisplayUnit {
  double divisor = 1;
  std::string_view symbol = {};  // "ms", "%", "/s"; empty for counts and ratios
};
// The unit that keeps values of this magnitude short.
DisplayUnit display_unit(MetricUnit unit, double magnitude);

// Rounds to the second significant digit of the interval's half-width, or to three significant digits if there is no
// interval. A value that is the same at every seed gets up to five.
// Adds digits where a value would otherwise read as 0 or as 100%.
class NumberFormat {
 public:
  NumberFormat(MetricUnit unit, const Estimate& estimate);

  bool has_interval() const { return has_interval_; }
  std::string value(double value) const;  // "171.3 ms", "99.962%", "never"
  // "+79.1 ms"; for percentages "-39.6 points".
  std::string difference(double value) const;
  // The magnitude of a difference in a sentence: "39.6 percentage points".
  std::string distance(double value) const;

 private:
  std::string number(double value, int decimals) const;

  MetricUnit unit_;
  DisplayUnit display_;
  bool has_interval_ = false;  // with a width above 0
  bool is_exact_ = false;      // the interval has no width
  int decimals_ = 0;
};

std::string estimate_text(MetricUnit unit, const Estimate& estimate);
// "166.2 ms to 176.4 ms"; "-" if there is no interval. `is_difference` adds signs.
std::string interval_text(MetricUnit unit, const Estimate& estimate, bool is_difference = false);
// A value without an interval: "171 ms", "3.27", "99.96%"; with `is_signed` a difference: "+79.1 ms".
std::string mean_text(MetricUnit unit, double mean, bool is_signed = false);

}  // namespace orrery::experiment
