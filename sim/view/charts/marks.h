// The shapes that charts are built from.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "view/picture.h"

namespace orrery::charts {

using picture::Align;
using picture::Colour;
using picture::Diagram;
using picture::Ink;
using picture::Point;
using picture::Shape;
using Shapes = std::vector<Shape>;

inline constexpr double kChartWidth = 720;  // of a chart in a report

struct Stroke {
  Colour colour;
  double dash = 0;  // the length of a dash in pixels; 0: a solid line
};
inline constexpr std::size_t kStrokeCount = 7;
// The stroke of series `i`. Each has its own dashes, so that colour is never the only cue. More than kStrokeCount
// series get colours from light to dark.
Stroke stroke_of(std::size_t i, std::size_t count = kStrokeCount);

Shape label(Point at, std::string text, Align align = Align::left, Ink ink = Ink::text);
Shape line(std::vector<Point> points, const Stroke& stroke, double width = 1);
Shape rule(Point from, Point to, Ink ink = Ink::hairline);
Shape box(Point from, Point to, Colour fill);
Shape dot(Point at, Colour colour, bool is_hollow = false);
Shape diamond(Point at, Colour stroke, Ink fill = Ink::surface);

// Appends the marks as one part of a chart, such as a "legend" or a "series", with one tooltip. The part becomes their
// subject, except for marks that already have one.
void add_part(Shapes& shapes, std::string_view type, Shapes marks, const std::string& tip = {});

}  // namespace orrery::charts
