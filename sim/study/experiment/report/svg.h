// Drawing primitives that the charts share.
#pragma once

#include <cmath>
#include <optional>
#include <string>
#include <string_view>

#include "study/experiment/analysis/number_text.h"

namespace orrery::experiment::svg {

inline constexpr std::string_view kInk = "#1F2430", kQuiet = "#6B7280", kHairline = "#E3E5E8", kPanel = "#FFFFFF";
inline constexpr double kWidth = 720, kLeft = 62, kTop = 16, kBottom = 46;

// Okabe and Ito's colours, with brown for their vermilion, which would read as failure. Each has its own dashes, so
// that colour is never the only cue.
struct Stroke {
  std::string color;
  std::string_view dashes = {};
};
inline constexpr std::size_t kStrokeCount = 7;
// More than kStrokeCount lines get colours from light to dark.
Stroke stroke_of(std::size_t i, std::size_t count = kStrokeCount);
// A colour from light (0) to dark (1).
std::string ramp_color(double share);

// An estimate, in pixels.
double text_width(std::string_view text);
// With an ellipsis in the middle if the text is wider.
std::string fitted(std::string_view text, double width);

std::string text_at(double x, double y, std::string_view text, std::string_view anchor = "start",
                    std::string_view fill = kInk);
std::string vertical_text(double x, double y, std::string_view text);
std::string line(double x1, double y1, double x2, double y2, std::string_view color, double width,
                 std::string_view dashes = {});
std::string curve(std::string_view path, const Stroke& stroke);
std::string dot(double x, double y, std::string_view color, bool is_hollow);
std::string diamond(double x, double y, std::string_view color, std::string_view fill = kPanel);
std::string document(double height, const std::string& title, const std::string& body);
// Marks with a class for style sheets and scripts. Nothing if there are no marks.
std::string group(std::string_view name, const std::string& marks, std::string_view tooltip = {});

// Maps values to page coordinates.
class Axis {
 public:
  Axis(double low, double high, double from, double to, bool is_logarithmic = false)
      : low_(low), high_(high), from_(from), to_(to), is_logarithmic_(is_logarithmic) {}

  double at(double value) const;
  double low() const { return low_; }
  double high() const { return high_; }

 private:
  double low_, high_, from_, to_;
  bool is_logarithmic_;
};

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

}  // namespace orrery::experiment::svg
