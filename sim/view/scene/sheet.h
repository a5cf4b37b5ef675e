// The drawing operations of the scene. The sheet knows which areas are taken, so that no label covers another,
// or a line other than its own.
#pragma once

#include <string>
#include <vector>

#include "view/scene/scene.h"
#include "view/text_metrics.h"

namespace orrery::scene {

using picture::Font;
using picture::Shape;
using view::Polyline;
using view::Vec2;

inline constexpr Font kBody{12}, kStrong{12, true}, kTitle{14, true};
inline constexpr double kLineHeight = 17, kPillHeight = 20, kPillPadding = 7;

constexpr Colour tinted(Ink ink, double opacity = 0.16) { return {ink, 0, opacity}; }

// A returned reference is valid until the next shape is added.
class Sheet {
 public:
  explicit Sheet(Rect bounds) : bounds_(bounds) {}

  Shape& box(const Rect& area, double radius, Colour fill, Colour stroke = {});
  Shape& line(const Polyline& points, Colour colour, double width);
  Shape& dot(Vec2 at, double radius, Colour fill);
  void cross(Vec2 at);
  // `at` is the middle of its left end, its centre or the middle of its right end.
  void text(Vec2 at, const Text& text, Font font = kBody, picture::Align align = picture::Align::left);
  void pill(const Rect& area, const std::vector<std::string>& lines, Ink ink);

  void take(const Rect& area) { taken_.push_back(area); }
  // Labels stay inside or outside the area, where they have room to.
  void add_frame(const Rect& area) { frames_.push_back(area); }
  bool is_free(const Rect& area) const;
  // No line passes through the area, except those that run along `own`.
  bool is_clear(const Rect& area, const Polyline& own = {}) const;
  // Makes a card as low as `height` and the lines at its sides allow. Lines at its bottom will follow it.
  Rect shorten(Rect card, double height);
  // Puts a pill on the way, or at most `reach` beside it, on top of everything else. It is wrapped or loses clauses if
  // necessary, and is omitted if there is still no room. Labels are placed in this order by finish().
  void label(const Polyline& way, const Text& text, double reach = 0) { requests_.push_back({way, text, reach}); }
  // Withdraws the labels that were requested so far for the way or a part of it.
  void drop_labels(const Polyline& way);

  // A short text in a dark disc, where the way has room.
  void badge(const Polyline& way, const std::string& text);

  // Enlarges everything by the scale. Text that would be too small is omitted.
  picture::Diagram finish(double scale);

 private:
  struct Label {
    Rect area;
    std::vector<std::string> lines;
    Ink ink;
    Vec2 anchor;
  };
  struct Request {
    Polyline way;
    Text text;
    double reach;
  };
  void place_label(const Request& request);
  bool try_label(const Polyline& way, const std::vector<std::string>& lines, Ink ink, double offset,
                 bool may_cross_frames);

  Rect bounds_;
  std::vector<Shape> shapes_;
  std::vector<Rect> taken_, frames_;
  std::vector<std::pair<Rect, Polyline>> lines_;    // with their bounds
  std::vector<std::pair<Rect, double>> shortened_;  // with the new bottom
  std::vector<Vec2> crosses_;                       // drawn above the cards
  std::vector<Request> requests_;
  std::vector<Label> labels_;
};

Rect united(const Rect& a, const Rect& b);
// The point at a share of the way's length.
view::Pose pose_at(const Polyline& way, double share);
// For a shape that is drawn at the start of the way.
picture::Motion motion_along(const Polyline& way, Instant from, Instant to, picture::Motion::Outside outside);

}  // namespace orrery::scene
