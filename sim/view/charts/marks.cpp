#include "view/charts/marks.h"

#include <array>

#include "view/theme.h"

namespace orrery::charts {

Stroke stroke_of(std::size_t i, std::size_t count) {
  if (count > kStrokeCount)
    return {picture::ramp_colour(0.25 + 0.75 * static_cast<double>(i) / static_cast<double>(count - 1))};
  // The darker blue comes first, and yellow is left out, because thin lines need contrast.
  constexpr std::array<Stroke, kStrokeCount> kStrokes{{{{Ink::term, 5}, 0},
                                                       {{Ink::term, 1}, 7},
                                                       {{Ink::term, 2}, 2},
                                                       {{Ink::term, 3}, 16},
                                                       {{Ink::term, 6}, 11},
                                                       {{Ink::term, 0}, 4},
                                                       {{Ink::text}, 1}}};
  return kStrokes[i % kStrokeCount];
}

Shape label(Point at, std::string text, Align align, Ink ink) {
  return {.form = picture::Form::label, .points = {at}, .text = std::move(text), .text_colour = {ink}, .align = align};
}

Shape line(std::vector<Point> points, const Stroke& stroke, double width) {
  return {.form = picture::Form::series,
          .points = std::move(points),
          .stroke = stroke.colour,
          .stroke_width = width,
          .is_dashed = stroke.dash > 0,
          .size = stroke.dash};
}

Shape rule(Point from, Point to, Ink ink) { return line({from, to}, {{ink}}); }

Shape box(Point from, Point to, Colour fill) { return {.points = {from, to}, .fill = fill}; }

Shape dot(Point at, Colour colour, bool is_hollow) {
  const Colour surface{Ink::surface};
  return {.form = picture::Form::marker,
          .points = {at},
          .fill = is_hollow ? surface : colour,
          .stroke = is_hollow ? colour : surface,
          .size = 3.4};
}

Shape diamond(Point at, Colour stroke, Ink fill) {
  return {.form = picture::Form::marker,
          .points = {at},
          .fill = {fill},
          .stroke = stroke,
          .stroke_width = 1.3,
          .size = 7,
          .symbol = picture::Symbol::diamond};
}

void add_part(Shapes& shapes, std::string_view type, Shapes marks, const std::string& tip) {
  const picture::Subject part{std::string(type), std::to_string(shapes.size())};
  for (Shape& mark : marks) {
    if (mark.subject.type.empty()) {
      mark.subject = part;
      mark.tip = tip;
    }
    shapes.push_back(std::move(mark));
  }
}

}  // namespace orrery::charts
