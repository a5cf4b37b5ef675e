#include "experiment/chart.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "experiment/summary.h"

namespace orrery::experiment {

namespace {

constexpr std::string_view kInk = "#1F2430", kQuiet = "#6B7280", kHairline = "#E3E5E8", kPanel = "#FFFFFF";

// Okabe and Ito's hues, the ones that can be read as lines on white first; each with dashes of its own.
struct Stroke {
  std::string_view color, dashes;
};
constexpr std::array<Stroke, 7> kStrokes{{{"#0072B2", ""},
                                          {"#D55E00", "7 3"},
                                          {"#009E73", "2 2.5"},
                                          {"#CC79A7", "9 3 2 3"},
                                          {"#E69F00", "12 4"},
                                          {"#56B4E9", "5 2 1 2 1 2"},
                                          {"#1F2430", "1 3"}}};
const Stroke& stroke_of(std::size_t i) { return kStrokes[i % kStrokes.size()]; }

constexpr double kWidth = 720, kLeft = 62, kTop = 16, kBottom = 46, kGlyph = 6.6;

std::string text_at(double x, double y, std::string_view text, std::string_view anchor = "start",
                    std::string_view fill = kInk, std::string_view more = {}) {
  return fmt::format("<text x=\"{:.1f}\" y=\"{:.1f}\" text-anchor=\"{}\" fill=\"{}\"{}>{}</text>\n", x, y, anchor, fill,
                     more, escaped(text));
}

std::string line(double x1, double y1, double x2, double y2, std::string_view color, double width,
                 std::string_view dashes = {}) {
  return fmt::format(
      "<line x1=\"{:.1f}\" y1=\"{:.1f}\" x2=\"{:.1f}\" y2=\"{:.1f}\" stroke=\"{}\" stroke-width=\"{}\"{}/>\n", x1, y1,
      x2, y2, color, width, dashes.empty() ? "" : fmt::format(" stroke-dasharray=\"{}\"", dashes));
}

std::string diamond(double x, double y, std::string_view color, std::string_view fill = kPanel) {
  constexpr double r = 4.5;
  return fmt::format(
      "<path d=\"M{:.1f} {:.1f}l{r} {r}l-{r} {r}l-{r} -{r}z\" fill=\"{}\" stroke=\"{}\" stroke-width=\"1.6\"/>\n", x,
      y - r, fill, color, fmt::arg("r", r));
}

// An axis in the unit that keeps its numbers short.
struct Scale {
  double divisor = 1;
  std::string unit;  // "ms"; empty of counts
};
Scale scale_of(MetricUnit unit, double greatest) {
  const auto pick = [&](std::initializer_list<std::pair<double, const char*>> steps) {
    for (const auto& [size, name] : steps)
      if (greatest >= size) return Scale{size, name};
    return Scale{1, std::prev(steps.end())->second};
  };
  switch (unit) {
    case MetricUnit::duration: return pick({{1e9, "s"}, {1e6, "ms"}, {1e3, "us"}, {1, "ns"}});
    case MetricUnit::bytes: return pick({{1e9, "GB"}, {1e6, "MB"}, {1e3, "kB"}, {1, "B"}});
    case MetricUnit::percent: return {0.01, "%"};
    case MetricUnit::rate: return {1, "1/s"};
    case MetricUnit::count:
    case MetricUnit::ratio: return {};
  }
  return {};
}

std::string axis_title(const std::string& title, const Scale& scale) {
  return scale.unit.empty() ? title : fmt::format("{} ({})", title, scale.unit);
}

// From values to places on the page.
class Axis {
 public:
  Axis(double low, double high, double from, double to, bool is_logarithmic = false)
      : low_(low), high_(high), from_(from), to_(to), is_logarithmic_(is_logarithmic) {}

  double at(double value) const {
    const double clamped = std::clamp(value, low_, high_);
    const double share =
        is_logarithmic_ ? std::log(clamped / low_) / std::log(high_ / low_) : (clamped - low_) / (high_ - low_);
    return from_ + share * (to_ - from_);
  }
  std::vector<double> ticks() const { return is_logarithmic_ ? decades() : steps(); }

 private:
  // 1, 2 and 5 of every power of ten; of a long axis the powers alone.
  std::vector<double> decades() const {
    std::vector<double> ticks;
    const bool is_long = high_ / low_ > 2000;
    for (double power = std::pow(10, std::floor(std::log10(low_))); power <= high_ * 1.0001; power *= 10)
      for (const double step : {1.0, 2.0, 5.0})
        if (const double tick = power * step;
            tick >= low_ * 0.9999 && tick <= high_ * 1.0001 && (step == 1 || !is_long))
          ticks.push_back(tick);
    return ticks;
  }
  std::vector<double> steps() const {
    const double rough = (high_ - low_) / 5;
    const double power = std::pow(10, std::floor(std::log10(rough)));
    const double share = rough / power;
    const double step = power * (share < 1.5 ? 1 : share < 3.5 ? 2 : share < 7.5 ? 5 : 10);
    std::vector<double> ticks;
    for (double tick = std::ceil(low_ / step - 1e-9) * step; tick <= high_ + step * 1e-9; tick += step)
      ticks.push_back(std::fabs(tick) < step * 1e-9 ? 0 : tick);
    return ticks;
  }

  double low_, high_, from_, to_;
  bool is_logarithmic_;
};

std::string number_text(double number) { return fmt::format("{:.6g}", number); }

std::string svg(double height, const std::string& title, const std::string& body) {
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1:.0f}\" width=\"{0}\" height=\"{1:.0f}\" "
      "font-family=\"Inter, Helvetica, Arial, sans-serif\" font-size=\"12\" role=\"img\">\n<title>{2}</title>\n"
      "<rect width=\"100%\" height=\"100%\" fill=\"{3}\"/>\n{4}</svg>\n",
      kWidth, height, escaped(title), kPanel, body);
}

// Names beside the plot, each behind a piece of its line.
double legend_width(const std::vector<std::string>& names) {
  std::size_t longest = 0;
  for (const std::string& name : names) longest = std::max(longest, name.size());
  return std::min(240.0, 46 + kGlyph * static_cast<double>(longest));
}

struct Bounds {
  double low, high;
};
// With some room at either end; from 0 on where that costs little. No share is above the whole.
Bounds roomy(double low, double high, MetricUnit unit) {
  if (low >= 0 && low < 0.4 * high) low = 0;
  const double room = 0.06 * (high - low);
  const double end = unit == MetricUnit::percent && high <= 1 ? std::min(high + room, 1.0) : high + room;
  return {low == 0 ? 0 : low - room, end};
}

}  // namespace

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) out += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
  return out;
}

std::string svg_of(const SpreadChart& chart) {
  constexpr double kHeight = 360;
  double low = INFINITY, high = -INFINITY;
  std::vector<std::string> names;
  for (const SpreadCurve& curve : chart.curves) {
    names.push_back(curve.name);
    for (const double figure : curve.sorted)
      if (std::isfinite(figure)) low = std::min(low, figure), high = std::max(high, figure);
    for (const PublishedMark& mark : curve.marks) low = std::min(low, mark.x), high = std::max(high, mark.x);
  }
  if (!(low < high)) return {};
  const bool is_logarithmic = low > 0 && high / low > 20;
  const Scale scale = scale_of(chart.unit, is_logarithmic ? std::sqrt(low * high) : high);
  const Bounds bounds = is_logarithmic ? Bounds{low / 1.1, high * 1.1} : roomy(low, high, chart.unit);
  const bool has_marks = std::any_of(chart.curves.begin(), chart.curves.end(),
                                     [](const SpreadCurve& curve) { return !curve.marks.empty(); });
  const double right = kWidth - legend_width(names) - 16;
  const Axis x(bounds.low / scale.divisor, bounds.high / scale.divisor, kLeft, right, is_logarithmic);
  const Axis y(0, 1, kHeight - kBottom, kTop);

  std::string body;
  for (const double share : {0.0, 0.25, 0.5, 0.75, 1.0}) {
    body += line(kLeft, y.at(share), right, y.at(share), kHairline, 1);
    body += text_at(kLeft - 8, y.at(share) + 4, fmt::format("{:.0f}%", 100 * share), "end", kQuiet);
  }
  for (const double tick : x.ticks()) {
    body += line(x.at(tick), y.at(0), x.at(tick), y.at(0) + 4, kQuiet, 1);
    body += text_at(x.at(tick), y.at(0) + 18, number_text(tick), "middle", kQuiet);
  }
  body += text_at((kLeft + right) / 2, kHeight - 8, axis_title(chart.title, scale), "middle");
  body += text_at(16, (y.at(0) + y.at(1)) / 2, "fraction of runs", "middle", kInk,
                  fmt::format(" transform=\"rotate(-90 16 {:.1f})\"", (y.at(0) + y.at(1)) / 2));

  for (std::size_t i = 0; i < chart.curves.size(); ++i) {
    const SpreadCurve& curve = chart.curves[i];
    const Stroke& stroke = stroke_of(i);
    const auto count = static_cast<double>(curve.sorted.size());
    std::string path;
    double drawn_x = -1, drawn_y = -1;
    for (std::size_t k = 0; k < curve.sorted.size() && std::isfinite(curve.sorted[k]); ++k) {
      const double px = x.at(curve.sorted[k] / scale.divisor), py = y.at(static_cast<double>(k + 1) / count);
      if (path.empty()) path = fmt::format("M{:.1f} {:.1f}", px, y.at(0));
      // What cannot be seen need not be drawn.
      if (k + 1 < curve.sorted.size() && std::fabs(px - drawn_x) < 0.4 && std::fabs(py - drawn_y) < 0.4) continue;
      path += fmt::format("H{:.1f}V{:.1f}", px, py);
      drawn_x = px, drawn_y = py;
    }
    if (!path.empty())
      body += fmt::format("<path d=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"1.8\"{}/>\n", path, stroke.color,
                          stroke.dashes.empty() ? "" : fmt::format(" stroke-dasharray=\"{}\"", stroke.dashes));
    const double at = kTop + 8 + 20 * static_cast<double>(i);
    body += line(right + 14, at, right + 40, at, stroke.color, 1.8, stroke.dashes);
    body += text_at(right + 46, at + 4, curve.name);
  }
  for (std::size_t i = 0; i < chart.curves.size(); ++i)
    for (const PublishedMark& mark : chart.curves[i].marks)
      body += diamond(x.at(mark.x / scale.divisor), y.at(mark.y), stroke_of(i).color);
  if (has_marks) {
    const double at = kTop + 8 + 20 * static_cast<double>(chart.curves.size());
    body += diamond(right + 27, at, kQuiet) + text_at(right + 46, at + 4, "published", "start", kQuiet);
  }
  return svg(kHeight, chart.title, body);
}

std::string svg_of(const MeansChart& chart) {
  double low = INFINITY, high = -INFINITY;
  std::vector<std::string> names;
  const auto reach = [&](double value) {
    if (std::isfinite(value)) low = std::min(low, value), high = std::max(high, value);
  };
  for (const LevelMean& level : chart.levels) {
    names.push_back(level.name);
    reach(level.mean.value);
    if (level.mean.interval) reach(level.mean.interval->low), reach(level.mean.interval->high);
    if (level.published) reach(*level.published);
  }
  if (!(low < high)) return {};
  const Scale scale = scale_of(chart.unit, high);
  const Bounds bounds = roomy(low, high, chart.unit);
  const bool is_along = chart.levels.size() > 2 && chart.levels.front().at.has_value();
  std::string body;
  if (!is_along) {
    const double left = std::min(
        300.0, 24 + kGlyph * static_cast<double>(
                                 std::max_element(names.begin(), names.end(), [](const auto& a, const auto& b) {
                                   return a.size() < b.size();
                                 })->size()));
    constexpr double kRow = 30, kValues = 190;
    const double height = kTop + kRow * static_cast<double>(names.size()) + kBottom;
    const Axis x(bounds.low / scale.divisor, bounds.high / scale.divisor, left, kWidth - kValues);
    const double bottom = height - kBottom;
    for (const double tick : x.ticks()) {
      body += line(x.at(tick), kTop, x.at(tick), bottom, kHairline, 1);
      body += text_at(x.at(tick), bottom + 18, number_text(tick), "middle", kQuiet);
    }
    for (std::size_t i = 0; i < chart.levels.size(); ++i) {
      const LevelMean& level = chart.levels[i];
      const std::string_view color = stroke_of(i).color;
      const double y = kTop + kRow * (static_cast<double>(i) + 0.5);
      body += text_at(left - 10, y + 4, level.name, "end");
      if (std::isfinite(level.mean.value)) {
        if (level.mean.interval)
          body += line(x.at(level.mean.interval->low / scale.divisor), y,
                       x.at(level.mean.interval->high / scale.divisor), y, color, 5);
        body += fmt::format("<circle cx=\"{:.1f}\" cy=\"{:.1f}\" r=\"3.4\" fill=\"{}\" stroke=\"{}\"/>\n",
                            x.at(level.mean.value / scale.divisor), y, color, kPanel);
      }
      if (level.published) body += diamond(x.at(*level.published / scale.divisor), y, kInk, "none");
      body += text_at(kWidth - kValues + 14, y + 4,
                      level.mean.interval ? fmt::format("{} ({})", mean_text(chart.unit, level.mean.value),
                                                        interval_text(chart.unit, level.mean.interval))
                                          : mean_text(chart.unit, level.mean.value),
                      "start", kQuiet);
    }
    body += text_at((left + kWidth - kValues) / 2, height - 8, axis_title("mean " + chart.title, scale), "middle");
    return svg(height, chart.title, body);
  }

  constexpr double kHeight = 340, kRight = kWidth - 24;
  double first = INFINITY, last = -INFINITY;
  for (const LevelMean& level : chart.levels) first = std::min(first, *level.at), last = std::max(last, *level.at);
  const double margin = 0.04 * (last - first);
  const Axis x(first - margin, last + margin, kLeft, kRight);
  const Axis y(bounds.low / scale.divisor, bounds.high / scale.divisor, kHeight - kBottom, kTop);
  for (const double tick : y.ticks()) {
    body += line(kLeft, y.at(tick), kRight, y.at(tick), kHairline, 1);
    body += text_at(kLeft - 8, y.at(tick) + 4, number_text(tick), "end", kQuiet);
  }
  for (const double tick : x.ticks()) {
    body += line(x.at(tick), kHeight - kBottom, x.at(tick), kHeight - kBottom + 4, kQuiet, 1);
    body += text_at(x.at(tick), kHeight - kBottom + 18, number_text(tick), "middle", kQuiet);
  }
  std::string band, back, path;
  for (const LevelMean& level : chart.levels) {
    if (!std::isfinite(level.mean.value)) continue;
    const Interval interval = level.mean.interval.value_or(Interval{level.mean.value, level.mean.value});
    const double px = x.at(*level.at);
    band += fmt::format("{}{:.1f} {:.1f}", band.empty() ? "M" : "L", px, y.at(interval.high / scale.divisor));
    back = fmt::format("L{:.1f} {:.1f}", px, y.at(interval.low / scale.divisor)) + back;
    path += fmt::format("{}{:.1f} {:.1f}", path.empty() ? "M" : "L", px, y.at(level.mean.value / scale.divisor));
  }
  const std::string_view color = stroke_of(0).color;
  body += fmt::format("<path d=\"{}{}z\" fill=\"{}\" fill-opacity=\"0.16\"/>\n", band, back, color);
  body += fmt::format("<path d=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"1.8\"/>\n", path, color);
  for (const LevelMean& level : chart.levels) {
    if (std::isfinite(level.mean.value))
      body += fmt::format("<circle cx=\"{:.1f}\" cy=\"{:.1f}\" r=\"3.2\" fill=\"{}\"/>\n", x.at(*level.at),
                          y.at(level.mean.value / scale.divisor), color);
    if (level.published) body += diamond(x.at(*level.at), y.at(*level.published / scale.divisor), kInk, "none");
  }
  body += text_at((kLeft + kRight) / 2, kHeight - 8,
                  chart.factor_unit.empty() ? chart.factor : fmt::format("{} ({})", chart.factor, chart.factor_unit),
                  "middle");
  body += text_at(16, (kTop + kHeight - kBottom) / 2, axis_title("mean " + chart.title, scale), "middle", kInk,
                  fmt::format(" transform=\"rotate(-90 16 {:.1f})\"", (kTop + kHeight - kBottom) / 2));
  return svg(kHeight, chart.title, body);
}

}  // namespace orrery::experiment
