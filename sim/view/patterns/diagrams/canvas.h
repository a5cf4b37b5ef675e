// The drawing operations that diagrams share. Every text has a box, to which renderers elide it, so texts never
// overlap.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "view/picture.h"

namespace orrery::picture::diagrams {

inline constexpr double kWidth = 640, kHeight = 360;
inline constexpr double kLine = 19;  // the height of a line of text
// The title is above this area, and the latest fault below it.
inline constexpr double kTop = 26, kBottom = kHeight - kLine - 2;
inline constexpr double kTextSize = 13, kSmallTextSize = 12;

struct Box {
  double x = 0, y = 0, width = 0, height = kLine;
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  Point centre() const { return {x + width / 2, y + height / 2}; }
  Point left_middle() const { return {x, centre().y}; }
  Point right_middle() const { return {right(), centre().y}; }
  // The n-th line of text inside it.
  Box line(int n) const { return {x + 3, y + 2 + n * kLine, width - 6, kLine}; }
};

// Row `n` of `count` that are centred in the area, each at most `height_max` high including the gap.
Box row_of(const Box& area, std::size_t n, std::size_t count, double height_max, double gap);

constexpr Colour tint(Ink ink, std::int64_t index = 0) { return {ink, index, 0.22}; }

// "1 chunk", "12 chunks"
std::string counted(std::int64_t count, std::string_view noun);
// As phrase::instant: "3 s", "4.95 s"
std::string time_text(Instant time);

struct Caption {
  std::string text;
  Ink ink = Ink::text;
};

// A box for a node or a group.
struct Card {
  std::string title;
  std::string condition = {};       // "down", "slow"; empty if it is healthy
  std::vector<Caption> lines = {};  // those that do not fit are only in the tooltip
  Colour colour = {Ink::quiet};
  bool is_vacant = false;  // drawn as a dashed outline
  Subject subject = {};
};

// A returned reference is valid until the next shape is added.
class Canvas {
 public:
  Shape& cell(const Box& box, Colour fill, Colour stroke = {}, std::string text = {});
  Shape& text(const Box& box, std::string text, Ink ink = Ink::text, Align align = Align::left);
  Shape& line(std::vector<Point> points, Colour colour, double width = 1.5);
  Shape& arrow(std::vector<Point> points, Colour colour, double width = 2);
  Shape& marker(Point at, Symbol symbol, double radius, Colour fill);
  Shape& arc(Point centre, double radius, double from_turn, double to_turn, Colour colour, double width);

  // These three also add their text to the summary.
  void title(std::string text);
  Shape& statement(const Box& box, std::string text, Ink ink = Ink::text);
  void card(const Box& box, const Card& card);
  // Adds a sentence to the summary only.
  void say(std::string_view sentence);

  Diagram finish() { return std::move(diagram_); }

 private:
  Diagram diagram_{kWidth, kHeight};
};

}  // namespace orrery::picture::diagrams
