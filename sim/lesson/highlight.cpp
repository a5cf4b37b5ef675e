#include "lesson/highlight.h"

#include <algorithm>

namespace orrery::lesson {

namespace {

using picture::Form;
using picture::Point;
using picture::Shape;

constexpr double kOutlineMargin = 4;

Shape outline_around(Point low, Point high) {
  Shape outline;
  outline.points = {{std::min(low.x, high.x) - kOutlineMargin, std::min(low.y, high.y) - kOutlineMargin},
                    {std::max(low.x, high.x) + kOutlineMargin, std::max(low.y, high.y) + kOutlineMargin}};
  outline.stroke = {picture::Ink::text};
  outline.stroke_width = 3;
  outline.size = 8;
  return outline;
}

// Of a cell, marker or label. A label's width is estimated, since only the renderer knows its font.
Shape outline_of_shape(const Shape& shape) {
  const Point at = shape.points.front();
  Shape outline;
  if (shape.form == Form::cell) {
    outline = outline_around(at, shape.points.back());
  } else if (shape.form == Form::marker) {
    outline = outline_around({at.x - shape.size, at.y - shape.size}, {at.x + shape.size, at.y + shape.size});
    outline.size = shape.size + kOutlineMargin;
  } else {
    const double width = 0.6 * shape.text_size * static_cast<double>(shape.text.size());
    const double left = shape.align == picture::Align::left    ? at.x
                        : shape.align == picture::Align::right ? at.x - width
                                                               : at.x - width / 2;
    outline = outline_around({left, at.y - shape.text_size / 2}, {left + width, at.y + shape.text_size / 2});
  }
  outline.motion = shape.motion;
  return outline;
}

bool can_be_outlined(const Shape& shape) {
  return !shape.points.empty() && shape.form != Form::series && shape.form != Form::arc;
}

// The node's own box around a label with its name, or else the label.
const Shape& box_of(const Shape& label, const picture::Diagram& diagram, NodeId node) {
  const Point at = label.points.front();
  const auto box = std::ranges::find_if(diagram.shapes, [&](const Shape& shape) {
    return shape.form == Form::cell && shape.subject.node == node && shape.points.size() == 2 &&
           shape.points[0].x <= at.x && at.x <= shape.points[1].x && shape.points[0].y <= at.y &&
           at.y <= shape.points[1].y;
  });
  return label.form != Form::label || box == diagram.shapes.end() ? label : *box;
}

}  // namespace

std::vector<Shape> outlines(const picture::Diagram& diagram, const Highlight& highlight, const RunInfo& info) {
  std::vector<Shape> marks;
  for (const Shape& shape : diagram.shapes) {
    const bool is_event = highlight.event != 0 && shape.event == RecordId{highlight.event};
    if (can_be_outlined(shape) && (is_event || std::ranges::count(highlight.labels, shape.text) > 0))
      marks.push_back(outline_of_shape(shape));
  }
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i) {
    const std::string& name = info.nodes[i].name;
    if (std::ranges::count(highlight.nodes, name) == 0) continue;
    const NodeId node{i};
    const std::size_t before = marks.size();
    for (const Shape& shape : diagram.shapes)
      if (can_be_outlined(shape) && shape.text == name) marks.push_back(outline_of_shape(box_of(shape, diagram, node)));
    const auto first = std::ranges::find_if(
        diagram.shapes, [&](const Shape& shape) { return can_be_outlined(shape) && shape.subject.node == node; });
    if (marks.size() == before && first != diagram.shapes.end()) marks.push_back(outline_of_shape(*first));
  }
  return marks;
}

}  // namespace orrery::lesson
