#include "study/experiment/report/svg.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "study/experiment/analysis/comparison.h"

namespace orrery::experiment::svg {

namespace {

constexpr double kGlyph = 6.6;

bool starts_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0) != 0x80; }

std::string dash_attribute(std::string_view dashes) {
  return dashes.empty() ? "" : fmt::format(" stroke-dasharray=\"{}\"", dashes);
}

}  // namespace

Stroke stroke_of(std::size_t i, std::size_t count) {
  if (count > kStrokeCount) return {ramp_color(0.25 + 0.75 * static_cast<double>(i) / static_cast<double>(count - 1))};
  constexpr std::array<std::pair<const char*, const char*>, kStrokeCount> kStrokes{{{"#0072B2", ""},
                                                                                    {"#E69F00", "7 3"},
                                                                                    {"#009E73", "2 2.5"},
                                                                                    {"#CC79A7", "9 3 2 3"},
                                                                                    {"#9C755F", "12 4"},
                                                                                    {"#56B4E9", "5 2 1 2 1 2"},
                                                                                    {"#1F2430", "1 3"}}};
  return {kStrokes[i % kStrokeCount].first, kStrokes[i % kStrokeCount].second};
}

std::string ramp_color(double share) {
  constexpr std::array<std::array<double, 3>, 4> kStops{
      {{244, 248, 222}, {140, 205, 188}, {36, 128, 180}, {18, 38, 100}}};
  const double at = std::clamp(share, 0.0, 1.0) * (kStops.size() - 1);
  const std::size_t stop = std::min(static_cast<std::size_t>(at), kStops.size() - 2);
  const auto channel = [&](std::size_t i) {
    return std::lround(std::lerp(kStops[stop][i], kStops[stop + 1][i], at - static_cast<double>(stop)));
  };
  return fmt::format("#{:02X}{:02X}{:02X}", channel(0), channel(1), channel(2));
}

double text_width(std::string_view text) {
  return kGlyph * static_cast<double>(std::ranges::count_if(text, starts_character));
}

std::string fitted(std::string_view text, double width) {
  if (text_width(text) <= width + 1e-6) return std::string(text);
  std::size_t head = static_cast<std::size_t>(std::max(width / kGlyph - 1, 2.0) / 2), tail = text.size() - head;
  while (head > 0 && !starts_character(text[head])) --head;
  while (tail < text.size() && !starts_character(text[tail])) ++tail;
  return fmt::format("{}\u2026{}", text.substr(0, head), text.substr(tail));
}

std::string text_at(double x, double y, std::string_view text, std::string_view anchor, std::string_view fill) {
  return fmt::format("<text x=\"{:.1f}\" y=\"{:.1f}\" text-anchor=\"{}\" fill=\"{}\">{}</text>\n", x, y, anchor, fill,
                     xml_text(text));
}

std::string vertical_text(double x, double y, std::string_view text) {
  return fmt::format("<g transform=\"rotate(-90 {:.1f} {:.1f})\">{}</g>\n", x, y, text_at(x, y, text, "middle"));
}

std::string line(double x1, double y1, double x2, double y2, std::string_view color, double width,
                 std::string_view dashes) {
  return fmt::format(
      "<line x1=\"{:.1f}\" y1=\"{:.1f}\" x2=\"{:.1f}\" y2=\"{:.1f}\" stroke=\"{}\" stroke-width=\"{}\"{}/>\n", x1, y1,
      x2, y2, color, width, dash_attribute(dashes));
}

std::string curve(std::string_view path, const Stroke& stroke) {
  if (path.empty()) return {};
  return fmt::format("<path d=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"1.8\"{}/>\n", path, stroke.color,
                     dash_attribute(stroke.dashes));
}

std::string dot(double x, double y, std::string_view color, bool is_hollow) {
  return fmt::format("<circle cx=\"{:.1f}\" cy=\"{:.1f}\" r=\"3.4\" fill=\"{}\" stroke=\"{}\"/>\n", x, y,
                     is_hollow ? kPanel : color, is_hollow ? color : kPanel);
}

std::string diamond(double x, double y, std::string_view color, std::string_view fill) {
  return fmt::format("<path d=\"M{:.1f} {:.1f}l7 7l-7 7l-7 -7z\" fill=\"{}\" stroke=\"{}\" stroke-width=\"1.3\"/>\n", x,
                     y - 7, fill, color);
}

std::string document(double height, const std::string& title, const std::string& body) {
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1:.0f}\" width=\"{0}\" height=\"{1:.0f}\" "
      "font-family=\"Inter, Helvetica, Arial, sans-serif\" font-size=\"12\" role=\"img\">\n<title>{2}</title>\n"
      "<rect width=\"100%\" height=\"100%\" fill=\"{3}\"/>\n{4}</svg>\n",
      kWidth, height, xml_text(title), kPanel, body);
}

std::string group(std::string_view name, const std::string& marks, std::string_view tooltip) {
  if (marks.empty()) return {};
  return fmt::format("<g class=\"{}\">{}\n{}</g>\n", name,
                     tooltip.empty() ? "" : "<title>" + xml_text(tooltip) + "</title>", marks);
}

double Axis::at(double value) const {
  const double clamped = std::clamp(value, low_, high_);
  const double share =
      is_logarithmic_ ? std::log(clamped / low_) / std::log(high_ / low_) : (clamped - low_) / (high_ - low_);
  return from_ + share * (to_ - from_);
}

void Extent::add(double value) {
  if (std::isfinite(value)) low = std::min(low, value), high = std::max(high, value);
}

void Extent::add(const std::optional<Interval>& interval) {
  if (!interval) return;
  add(interval->low);
  add(interval->high);
}

Extent Extent::in_proportion(MetricUnit unit) const {
  const double middle = (low + high) / 2;
  const double half = 5 * kNegligibleShare * reference_size(middle, unit == MetricUnit::percent);
  return has_width() ? Extent{std::min(low, middle - half), std::max(high, middle + half)} : *this;
}

Extent Extent::padded(MetricUnit unit) const {
  const double from = low >= 0 && (low < 0.25 * high || !has_width()) ? 0 : low;
  const double room = high > from ? 0.06 * (high - from) : 1;
  return {from == 0 ? 0 : from - room,
          unit == MetricUnit::percent && high <= 1 ? std::min(high + room, 1.0) : high + room};
}

}  // namespace orrery::experiment::svg
