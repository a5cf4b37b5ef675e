#include "view/charts/svg.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "view/text_metrics.h"
#include "view/theme.h"

namespace orrery {
namespace {

class SvgBody {
 public:
  void add(const picture::Shape& shape) {
    switch (shape.form) {
      case picture::Form::cell: return add_cell(shape);
      case picture::Form::series: return add_series(shape);
      case picture::Form::arc: return add_arc(shape);
      case picture::Form::marker: add_symbol(shape); break;
      case picture::Form::label: break;
    }
    add_text(shape, shape.points.front());
  }

  // As a group with the class of their subject, and with their tooltip.
  void add_part(std::span<const picture::Shape> shapes) {
    const picture::Shape& first = shapes.front();
    const bool is_group = !first.subject.type.empty();
    if (is_group)
      elements_ += fmt::format("<g class=\"{}\">{}\n", xml_text(first.subject.type),
                               first.tip.empty() ? "" : "<title>" + xml_text(first.tip) + "</title>");
    for (const picture::Shape& shape : shapes)
      if (!shape.points.empty()) add(shape);
    if (is_group) elements_ += "</g>\n";
  }

  std::string text() const {
    std::string patterns;
    for (const picture::Rgb rgb : hatchings_)
      patterns += fmt::format(
          "<defs><pattern id=\"hatching-{0:06x}\" width=\"6\" height=\"6\" patternUnits=\"userSpaceOnUse\">"
          "<path d=\"M0 6L6 0\" stroke=\"#{0:06x}\"/></pattern></defs>\n",
          rgb);
    return patterns + elements_;
  }

 private:
  using Point = picture::Point;
  using Shape = picture::Shape;
  using Ink = picture::Ink;

  static double rounded(double value) { return std::round(value * 100) / 100; }

  static std::string opacity(std::string_view property, picture::Colour colour) {
    return colour.opacity < 1 ? fmt::format(" {}-opacity=\"{}\"", property, rounded(colour.opacity)) : "";
  }

  static std::string paint(std::string_view property, picture::Colour colour) {
    if (colour.ink == Ink::none) return {};
    return fmt::format(" {}=\"#{:06x}\"{}", property, picture::rgb_of(colour, false), opacity(property, colour));
  }

  static std::string stroke(const Shape& shape) {
    if (shape.stroke.ink == Ink::none) return {};
    std::string text = paint("stroke", shape.stroke) + fmt::format(" stroke-width=\"{}\"", rounded(shape.stroke_width));
    const auto [dash, gap] = picture::dashes_of(shape);
    if (shape.is_dashed) text += fmt::format(" stroke-dasharray=\"{} {}\"", rounded(dash), rounded(gap));
    return text;
  }

  std::string fill_and_stroke(const Shape& shape) {
    if (!shape.is_hatched || shape.fill.ink == Ink::none) return paint("fill", shape.fill) + stroke(shape);
    const picture::Rgb rgb = *hatchings_.insert(picture::rgb_of(shape.fill, false)).first;
    return fmt::format(" fill=\"url(#hatching-{:06x})\"{}{}", rgb, opacity("fill", shape.fill), stroke(shape));
  }

  void add_points(std::string_view tag, const std::vector<Point>& points, std::string_view style) {
    std::string list;
    for (const Point point : points)
      list += fmt::format("{}{},{}", list.empty() ? "" : " ", rounded(point.x), rounded(point.y));
    elements_ += fmt::format("<{} points=\"{}\"{}/>\n", tag, list, style);
  }

  void add_circle(const Shape& shape, std::string_view style) {
    elements_ += fmt::format("<circle cx=\"{}\" cy=\"{}\" r=\"{}\"{}/>\n", rounded(shape.points.front().x),
                             rounded(shape.points.front().y), rounded(shape.size), style);
  }

  // The baseline is explicit, because several slide programs ignore `dominant-baseline`.
  static std::string weighted_text(const Shape& shape) {
    std::string text;
    std::size_t from = 0;
    for (std::size_t i = 0; i < shape.weight_changes.size(); from = shape.weight_changes[i++])
      text.append(xml_text(shape.text.substr(from, shape.weight_changes[i] - from)))
          .append(i % 2 == 0 ? "<tspan font-weight=\"600\">" : "</tspan>");
    return text + xml_text(shape.text.substr(from));
  }

  void add_text(const Shape& shape, Point at, double room = HUGE_VAL) {
    constexpr const char* kAnchors[] = {"middle", "start", "end"};
    const double line_height = 1.25 * shape.text_size;
    at.y += 0.36 * shape.text_size - line_height * static_cast<double>(std::ranges::count(shape.text, '\n')) / 2;
    for (std::string_view rest = shape.text; !rest.empty(); at.y += line_height) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      elements_ += fmt::format(
          "<text x=\"{}\" y=\"{}\" font-size=\"{}\"{} text-anchor=\"{}\" fill=\"#{:06x}\"{}>{}</text>\n", rounded(at.x),
          rounded(at.y), rounded(shape.text_size), shape.is_bold ? " font-weight=\"600\"" : "",
          kAnchors[static_cast<int>(shape.align)], picture::text_rgb_of(shape, false),
          opacity("fill", shape.text_colour),
          shape.weight_changes.empty() ? xml_text(picture::elided(line, room, {shape.text_size, shape.is_bold}))
                                       : weighted_text(shape));
    }
  }

  void add_cell(const Shape& shape) {
    const Point a = shape.points.front(), b = shape.points.back();
    const double left = std::min(a.x, b.x), width = std::max(1.0, std::abs(a.x - b.x));
    const double top = std::min(a.y, b.y), height = std::max(1.0, std::abs(a.y - b.y));
    elements_ += fmt::format("<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\"{}/>\n", rounded(left),
                             rounded(top), rounded(width), rounded(height),
                             rounded(std::min({shape.size, width / 2, height / 2})), fill_and_stroke(shape));
    const double spare = width - picture::text_width(shape.text, {shape.text_size, shape.is_bold});
    const double padding = std::clamp(spare / 2, 0.0, 3.0);
    const double offsets[] = {width / 2, padding, width - padding};
    add_text(shape, {left + offsets[static_cast<int>(shape.align)], top + height / 2}, width + 0.5);
  }

  void add_series(const Shape& shape) {
    if (shape.fill.ink != Ink::none) return add_points("polygon", shape.points, fill_and_stroke(shape));
    if (!shape.has_arrow || shape.points.size() < 2) return add_points("polyline", shape.points, stroke(shape));
    // The line ends at the base of the head, so that a wide line does not blunt the tip.
    const Point tip = shape.points.back();
    const double head = std::max(7.0, 1.5 * shape.stroke_width + 3);
    std::vector<Point> line(shape.points.begin(), shape.points.end() - 1);
    const auto distance = [&] { return std::hypot(line.back().x - tip.x, line.back().y - tip.y); };
    while (line.size() > 1 && distance() < head) line.pop_back();
    const double length = distance();
    if (length <= 0) return;
    const Point back{(line.back().x - tip.x) / length, (line.back().y - tip.y) / length};
    const Point base{tip.x + back.x * std::min(head, length), tip.y + back.y * std::min(head, length)};
    const Point side{-back.y * head * 0.55, back.x * head * 0.55};
    line.push_back(base);
    add_points("polyline", line, stroke(shape));
    add_points("polygon", {tip, {base.x + side.x, base.y + side.y}, {base.x - side.x, base.y - side.y}},
               paint("fill", shape.stroke));
  }

  void add_arc(const Shape& shape) {
    const double turns = shape.to_turn - shape.from_turn;
    if (std::abs(turns) > 0.999) return add_circle(shape, stroke(shape));
    const auto at = [&](double turn) {
      const double angle = 2 * std::numbers::pi * turn;
      return fmt::format("{} {}", rounded(shape.points.front().x + shape.size * std::sin(angle)),
                         rounded(shape.points.front().y - shape.size * std::cos(angle)));
    };
    elements_ += fmt::format("<path d=\"M{0}A{1} {1} 0 {2:d} {3:d} {4}\"{5}/>\n", at(shape.from_turn),
                             rounded(shape.size), std::abs(turns) > 0.5, turns > 0, at(shape.to_turn), stroke(shape));
  }

  void add_symbol(const Shape& shape) {
    using enum picture::Symbol;
    const double x = shape.points.front().x, y = shape.points.front().y, r = shape.size;
    const std::string style = fill_and_stroke(shape);
    switch (shape.symbol) {
      case disc: return add_circle(shape, style);
      case square:
        return add_points("polygon", {{x - r, y - r}, {x + r, y - r}, {x + r, y + r}, {x - r, y + r}}, style);
      case diamond: return add_points("polygon", {{x - r, y}, {x, y - r}, {x + r, y}, {x, y + r}}, style);
      case triangle: return add_points("polygon", {{x, y - r}, {x + r, y + r}, {x - r, y + r}}, style);
      case cross: break;
    }
    const std::string pen =
        stroke(shape.stroke.ink == Ink::none ? Shape{.stroke = shape.fill, .stroke_width = 2} : shape);
    for (const double side : {r, -r}) add_points("polyline", {{x - r, y - side}, {x + r, y + side}}, pen);
  }

  std::string elements_;
  std::set<picture::Rgb> hatchings_;
};

std::string svg_element(const picture::Diagram& diagram, std::string_view title, const std::string& content) {
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0:.0f}\" height=\"{1:.0f}\" viewBox=\"0 0 {0:.0f} {1:.0f}\" "
      "role=\"img\" font-family=\"Inter, Helvetica, Arial, sans-serif\" fill=\"none\" stroke-linejoin=\"round\">\n"
      "<title>{2}</title>\n{3}</svg>\n",
      diagram.width, diagram.height, xml_text(title), content);
}

}  // namespace

std::string chart_svg(const picture::Diagram& chart) {
  if (chart.shapes.empty()) return {};
  SvgBody body;
  body.add({.points = {{0, 0}, {chart.width, chart.height}}, .fill = {picture::Ink::surface}});
  for (auto first = chart.shapes.begin(); first != chart.shapes.end();) {
    const auto end = std::find_if(first, chart.shapes.end(),
                                  [&](const picture::Shape& shape) { return shape.subject != first->subject; });
    body.add_part({first, end});
    first = end;
  }
  return svg_element(chart, chart.summary, body.text());
}

std::string svg_of(const picture::Diagram& diagram, Instant time, std::string_view title) {
  SvgBody body;
  body.add({.points = {{0, 0}, {diagram.width, diagram.height}}, .fill = {picture::Ink::ground}});
  for (picture::Shape shape : diagram.shapes) {
    const std::optional<picture::Point> offset = shape.motion ? offset_at(*shape.motion, time) : picture::Point{};
    if (!offset || shape.points.empty()) continue;
    const picture::Point by = *offset;
    for (picture::Point& point : shape.points) point = {point.x + by.x, point.y + by.y};
    body.add(shape);
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" +
         svg_element(diagram, title, fmt::format("<desc>{}</desc>\n{}", xml_text(diagram.summary), body.text()));
}

}  // namespace orrery
