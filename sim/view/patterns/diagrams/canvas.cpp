#include "view/patterns/diagrams/canvas.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "view/cards/phrases.h"
#include "view/text_metrics.h"

namespace orrery::picture::diagrams {

Box row_of(const Box& area, std::size_t n, std::size_t count, double height_max, double gap) {
  const auto rows = static_cast<double>(count);
  const double pitch = std::min(height_max, (area.height + gap) / rows);
  const double top = area.y + (area.height + gap - pitch * rows) / 2;
  return {area.x, top + pitch * static_cast<double>(n), area.width, pitch - gap};
}

std::string counted(std::int64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string time_text(Instant time) { return scene::phrase::instant(time); }

Shape& Canvas::cell(const Box& box, Colour fill, Colour stroke, std::string text) {
  const double side = std::min(box.width, box.height);
  return diagram_.shapes.emplace_back(Shape{.form = Form::cell,
                                            .points = {{box.x, box.y}, {box.right(), box.bottom()}},
                                            .fill = fill,
                                            .stroke = stroke,
                                            .size = side >= 40   ? 8.0
                                                    : side >= 12 ? 3.0
                                                                 : 0.0,
                                            .text = std::move(text),
                                            .text_size = box.height < 17 ? kSmallTextSize : kTextSize});
}

Shape& Canvas::text(const Box& box, std::string text, Ink ink, Align align) {
  Shape& shape = cell(box, {}, {}, std::move(text));
  shape.text_colour = {ink};
  shape.align = align;
  return shape;
}

Shape& Canvas::line(std::vector<Point> points, Colour colour, double width) {
  return diagram_.shapes.emplace_back(
      Shape{.form = Form::series, .points = std::move(points), .stroke = colour, .stroke_width = width});
}

Shape& Canvas::arrow(std::vector<Point> points, Colour colour, double width) {
  Shape& shape = line(std::move(points), colour, width);
  shape.has_arrow = true;
  return shape;
}

Shape& Canvas::marker(Point at, Symbol symbol, double radius, Colour fill) {
  return diagram_.shapes.emplace_back(Shape{.form = Form::marker,
                                            .points = {at},
                                            .fill = fill,
                                            .size = radius,
                                            .symbol = symbol,
                                            .text_size = kSmallTextSize});
}

Shape& Canvas::arc(Point centre, double radius, double from_turn, double to_turn, Colour colour, double width) {
  return diagram_.shapes.emplace_back(Shape{.form = Form::arc,
                                            .points = {centre},
                                            .stroke = colour,
                                            .stroke_width = width,
                                            .size = radius,
                                            .from_turn = from_turn,
                                            .to_turn = to_turn});
}

void Canvas::title(std::string text) { statement({0, 1, kWidth}, std::move(text)).is_bold = true; }

Shape& Canvas::statement(const Box& box, std::string text, Ink ink) {
  say(text);
  return this->text(box, std::move(text), ink);
}

void Canvas::card(const Box& box, const Card& card) {
  const bool is_faulty = !card.condition.empty();
  const std::string heading = is_faulty ? fmt::format("{} ({})", card.title, card.condition) : card.title;
  std::string whole = heading;
  for (const Caption& caption : card.lines)
    whole.append(&caption == card.lines.data() ? ": " : ", ").append(caption.text);
  say(whole);

  // As in the scene, where a grey card is a node that is down.
  const bool is_plain = card.colour.ink == Ink::quiet;
  const Colour fill = card.is_vacant ? Colour{}
                      : is_plain     ? Colour{Ink::surface}
                                     : Colour{card.colour.ink, card.colour.index, 0.09};
  Shape& frame = cell(box, fill, is_faulty ? Colour{Ink::refusing} : card.colour);
  if (!is_faulty) frame.stroke.opacity = is_plain ? 0.5 : 0.8;
  frame.stroke_width = is_faulty ? 2 : 1;
  frame.is_dashed = card.is_vacant;
  frame.subject = card.subject;
  frame.tip = std::move(whole);

  constexpr double kPitch = 17, kInset = 7;
  const int room = static_cast<int>((box.height - 4) / kPitch);
  if (room < 2) {
    text({box.x + kInset, box.y, box.width - kInset - 2, box.height}, heading, is_faulty ? Ink::refusing : Ink::text);
    return;
  }
  // A condition that does not fit beside the title has its own line, unless that would displace all others.
  const bool has_condition_line =
      is_faulty && text_width(heading, {kTextSize, true}) > box.width - 20 && (room > 2 || card.lines.empty());
  const int count = std::min(room, static_cast<int>(card.lines.size()) + (has_condition_line ? 2 : 1));
  const double top = box.y + std::floor(std::min(8.0, (box.height - kPitch * count) / 2));
  const auto row = [&](int n) { return Box{box.x + kInset, top + n * kPitch, box.width - kInset - 2, kPitch}; };
  int next = 0;
  text(row(next++), has_condition_line ? card.title : heading, is_faulty ? Ink::refusing : Ink::text).is_bold = true;
  if (has_condition_line) text(row(next++), card.condition, Ink::refusing).is_bold = true;
  for (const Caption& caption : card.lines)
    if (next < room) text(row(next++), caption.text, caption.ink);
}

void Canvas::say(std::string_view sentence) {
  diagram_.summary.append(diagram_.summary.empty() ? "" : " ").append(sentence).append(".");
}

}  // namespace orrery::picture::diagrams
