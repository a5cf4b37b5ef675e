#include "view/scene/sheet.h"

#include <algorithm>
#include <cmath>

namespace orrery::scene {

using picture::Form;

namespace {

bool passes_through(const Polyline& line, const Rect& area) {
  for (std::size_t i = 1; i < line.size(); ++i) {
    const Vec2 from = line[i - 1], along = line[i] - from;
    if (united({from.x, from.y}, {line[i].x, line[i].y}).overlaps(area) &&
        2 * std::abs(cross(along, area.centre() - from)) <=
            std::abs(along.x) * area.height + std::abs(along.y) * area.width)
      return true;
  }
  return false;
}

bool runs_along(const Polyline& part, const Polyline& whole) {
  const auto is_on = [&](Vec2 at) { return passes_through(whole, Rect{at.x, at.y}.grown(1)); };
  return !part.empty() && is_on(part.front()) && is_on(part.back());
}

}  // namespace

Rect united(const Rect& a, const Rect& b) {
  const double x = std::min(a.x, b.x), y = std::min(a.y, b.y);
  return {x, y, std::max(a.right(), b.right()) - x, std::max(a.bottom(), b.bottom()) - y};
}

Shape& Sheet::box(const Rect& area, double radius, Colour fill, Colour stroke) {
  return shapes_.emplace_back(Shape{
      .points = {{area.x, area.y}, {area.right(), area.bottom()}}, .fill = fill, .stroke = stroke, .size = radius});
}

Shape& Sheet::line(const Polyline& points, Colour colour, double width) {
  Shape& shape = shapes_.emplace_back(Shape{.form = Form::series, .stroke = colour, .stroke_width = width});
  if (points.empty()) return shape;
  Rect bounds{points[0].x, points[0].y};
  for (const Vec2 point : points) {
    shape.points.push_back({point.x, point.y});
    bounds = united(bounds, {point.x, point.y});
  }
  lines_.emplace_back(bounds, points);
  return shape;
}

Shape& Sheet::dot(Vec2 at, double radius, Colour fill) {
  return shapes_.emplace_back(Shape{.form = Form::marker, .points = {{at.x, at.y}}, .fill = fill, .size = radius});
}

void Sheet::cross(Vec2 at) {
  crosses_.push_back(at);
  take(Rect{at.x, at.y}.grown(9));
}

void Sheet::text(Vec2 at, const Text& text, Font font, picture::Align align) {
  if (text.text.empty()) return;
  shapes_.push_back({.form = Form::label,
                     .points = {{at.x, at.y}},
                     .text = text.text,
                     .text_colour = {text.ink},
                     .text_size = font.size,
                     .is_bold = font.is_bold,
                     .align = align});
}

void Sheet::pill(const Rect& area, const std::vector<std::string>& lines, Ink ink) {
  box(area, kPillHeight / 2, tinted(ink));
  Vec2 at{area.centre().x, area.y + kPillHeight / 2};
  for (const std::string& one : lines) {
    text(at, {one, ink}, kStrong, picture::Align::centre);
    at.y += kLineHeight - 2;
  }
}

bool Sheet::is_free(const Rect& area) const {
  return bounds_.contains({area.x, area.y}) && bounds_.contains({area.right(), area.bottom()}) &&
         std::ranges::none_of(taken_, [&](const Rect& other) { return other.overlaps(area); });
}

bool Sheet::is_clear(const Rect& area, const Polyline& own) const {
  return std::ranges::none_of(lines_, [&](const auto& one) {
    const Polyline& other = one.second;
    if (!one.first.overlaps(area) || !passes_through(other, area)) return false;
    // Unless `own` was drawn as it is, it is a part of a line or was drawn in parts.
    const bool is_drawn = std::ranges::count(lines_, own, &std::pair<Rect, Polyline>::second) > 0;
    return is_drawn ? !runs_along(other, own) || !runs_along(own, other)
                    : !runs_along(other, own) && !runs_along(own, other);
  });
}

Rect Sheet::shorten(Rect card, double height) {
  height = std::max(height, card.height / 2 + 10);
  for (const auto& [bounds, points] : lines_)
    for (const Vec2 end : {points.front(), points.back()})
      if (card.grown(1).contains(end) && end.y < card.bottom() - 1) height = std::max(height, end.y + 10 - card.y);
  if (height > card.height - 8) return card;
  shortened_.emplace_back(card, card.y + height);
  return {card.x, card.y, card.width, height};
}

bool Sheet::try_label(const Polyline& way, const std::vector<std::string>& lines, Ink ink, double offset,
                      bool may_cross_frames) {
  double width = 0;
  for (const std::string& one : lines) width = std::max(width, text_width(one, kStrong) + 2 * kPillPadding);
  const double height = kPillHeight + (kLineHeight - 2) * static_cast<double>(lines.size() - 1);
  // Lines that run down beside other cards share their way, so their labels stand at their ends.
  const Vec2 span = way.back() - way.front();
  const double stretch = std::abs(span.y) > 3 * std::abs(span.x) + 160 ? 160 / std::abs(span.y) : 1;
  for (const double share : {0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1}) {
    const auto [anchor, heading] = pose_at(way, 1 - stretch * (1 - share));
    const Vec2 aside = std::abs(heading.x) > 0.5 ? Vec2{0, -offset - height / 2} : Vec2{offset + width / 2, 0};
    for (const double side : {1.0, -1.0}) {
      const Vec2 centre = offset > 0 ? anchor + aside * side : anchor;
      const Rect area{std::round(centre.x - width / 2), std::round(centre.y - height / 2), width, height};
      if (!is_free(area.grown(2)) || !is_clear(area.grown(1), way)) continue;
      const auto is_crossed = [&](const Rect& frame) {
        return frame.overlaps(area) &&
               !(frame.contains({area.x, area.y}) && frame.contains({area.right(), area.bottom()}));
      };
      if (!may_cross_frames && std::ranges::any_of(frames_, is_crossed)) continue;
      take(area);
      labels_.push_back({area, lines, ink, anchor});
      return true;
    }
  }
  return false;
}

void Sheet::place_label(const Request& request) {
  const auto& [way, text, reach] = request;
  constexpr double kStep = 12;
  const auto try_places = [&](const std::string& rest, int first_step, double distance, bool may_cross_frames) {
    const double width = text_width(rest, kStrong);
    std::vector<std::vector<std::string>> wrappings;
    for (const double share : {1.0, 0.66, 0.45}) {
      std::vector<std::string> lines = wrapped_lines(rest, width * share + 1, kStrong);
      const auto is_whole = [&](const std::string& one) { return rest.find(one) != std::string::npos && !one.empty(); };
      if (lines.size() <= (width > 140 ? 3 : 2) && std::ranges::all_of(lines, is_whole))
        wrappings.push_back(std::move(lines));
    }
    for (int step = first_step; step * kStep <= distance; ++step)
      for (const std::vector<std::string>& lines : wrappings)
        if (try_label(request.way, lines, request.text.ink, step * kStep, may_cross_frames)) return true;
    return false;
  };
  const auto shorter = [](const std::string& rest) {
    return clauses_within(rest, text_width(rest, kStrong) - 1, kStrong);
  };
  // A cut must stay visible: its label stands beside the line, and is shortened before it crosses a frame.
  const Rect middle = Rect{pose_at(way, 0.5).at.x, pose_at(way, 0.5).at.y}.grown(1);
  if (std::ranges::any_of(crosses_, [&](Vec2 at) { return middle.contains(at); }))
    for (std::string rest = text.text; !rest.empty(); rest = shorter(rest))
      if (try_places(rest, 1, reach, false)) return;
  for (std::string rest = text.text; !rest.empty(); rest = shorter(rest))
    if (try_places(rest, 0, std::min(reach, 3 * kStep), false) || try_places(rest, 0, reach, true)) return;
}

void Sheet::drop_labels(const Polyline& way) {
  std::erase_if(requests_, [&](const Request& request) { return runs_along(request.way, way); });
}

void Sheet::badge(const Polyline& way, const std::string& text) {
  constexpr double kRadius = 10;
  for (const double offset : {0.0, 18.0, -18.0, 24.0, -24.0, 32.0, -32.0})
    for (const double share : {0.5, 0.3, 0.7, 0.15, 0.85}) {
      const auto [on_way, heading] = pose_at(way, share);
      const Vec2 at = on_way + Vec2{-heading.y, heading.x} * offset;
      const Rect area = Rect{at.x, at.y}.grown(kRadius);
      // On a short line it would hide the arrow.
      if (!is_free(area) || !is_clear(area.grown(-2), way) || (offset == 0 && polylineLength(way) < 3 * kRadius))
        continue;
      take(area);
      Shape& disc = dot(at, kRadius, {Ink::text});
      disc.text = text;
      disc.is_bold = true;
      return;
    }
}

picture::Diagram Sheet::finish(double scale) {
  for (const Vec2 at : crosses_) {
    dot(at, 9, {Ink::surface}).stroke = {Ink::refusing};
    dot(at, 4, {Ink::refusing}).symbol = picture::Symbol::cross;
  }
  for (const Request& request : requests_) place_label(request);
  for (Shape& shape : shapes_) {
    if (shape.form != Form::series || shape.points.empty()) continue;
    std::vector<picture::Point>& points = shape.points;
    for (const auto& [card, bottom] : shortened_) {
      const Rect edge{card.x, card.bottom() - 1, card.width, 2};
      if (edge.contains({points.front().x, points.front().y}))
        points.insert(points.begin(), picture::Point{points.front().x, bottom});
      if (edge.contains({points.back().x, points.back().y})) points.push_back({points.back().x, bottom});
    }
  }
  for (const Label& one : labels_)
    if (!one.area.grown(26).contains(one.anchor)) line({one.anchor, one.area.centre()}, tinted(one.ink, 0.5), 1);
  for (const Label& one : labels_) {
    box(one.area, kPillHeight / 2, {Ink::surface});
    pill(one.area, one.lines, one.ink);
  }
  const auto enlarge = [scale](picture::Point& point) { point = {point.x * scale, point.y * scale}; };
  for (Shape& shape : shapes_) {
    std::ranges::for_each(shape.points, enlarge);
    shape.size *= scale;
    shape.stroke_width *= scale;
    shape.text_size = std::floor(shape.text_size * scale);
    if (shape.text_size < picture::kTextSizeMin) shape.text.clear();
    if (!shape.motion) continue;
    enlarge(shape.motion->by);
    std::ranges::for_each(shape.motion->via, enlarge);
  }
  return {std::round(bounds_.width * scale), std::round(bounds_.height * scale), std::move(shapes_)};
}

view::Pose pose_at(const Polyline& way, double share) { return poseAlong(way, share * polylineLength(way)); }

picture::Motion motion_along(const Polyline& way, Instant from, Instant to, picture::Motion::Outside outside) {
  const auto offset = [&](Vec2 at) { return picture::Point{at.x - way.front().x, at.y - way.front().y}; };
  picture::Motion motion{from, to, offset(way.back()), {}, outside};
  const int steps = way.size() > 2 ? 12 : 1;
  for (int step = 1; step < steps; ++step) motion.via.push_back(offset(pose_at(way, 1.0 * step / steps).at));
  return motion;
}

}  // namespace orrery::scene
