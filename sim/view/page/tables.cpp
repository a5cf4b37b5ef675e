#include "view/page/tables.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "view/text_metrics.h"

namespace orrery::page {

namespace {

constexpr double kPixelSteps = 10, kSecondSteps = 1e6, kTurnSteps = 1e4, kOpacitySteps = 100;

// Adding zero turns -0 into 0.
double rounded(double value, double steps) {
  return std::isfinite(value) ? std::round(value * steps) / steps + 0.0 : 0;
}

double opacity_of(const picture::Colour& colour) {
  return rounded(std::clamp(colour.opacity, 0.0, 1.0), kOpacitySteps);
}

}  // namespace

std::string script_text(const Json& value) {
  std::string text;
  for (const char character : terminal_text(value.dump(-1, ' ', false, Json::error_handler_t::replace))) {
    if (character == '<')
      text += "\\u003c";
    else
      text += character;
  }
  return text;
}

Json colour_json(const picture::Colour& colour) {
  return {static_cast<int>(colour.ink), colour.index, opacity_of(colour)};
}

std::size_t TextTable::add(std::string json) {
  const auto [known, is_new] = indices_.try_emplace(std::move(json), indices_.size());
  if (is_new) joined_.append(joined_.empty() ? "" : ",").append(known->first);
  return known->second;
}

std::size_t ShapeTable::add_string(const std::string& text) {
  return text.empty() ? 0 : strings_.add(script_text(text));
}

// Members that have their default are left out.
std::string style_text(const picture::Shape& shape) {
  constexpr std::string_view kForms[] = {"cell", "series", "arc", "marker", "label"};
  constexpr std::string_view kSymbols[] = {"disc", "square", "diamond", "triangle", "cross"};
  const picture::Shape plain;
  std::string text = fmt::format(R"({{"form":"{}")", kForms[static_cast<std::size_t>(shape.form)]);
  const auto add_colour = [&](std::string_view name, const picture::Colour& colour) {
    text += fmt::format(R"(,"{}":[{},{},{}])", name, static_cast<int>(colour.ink), colour.index, opacity_of(colour));
  };
  const auto add_size = [&](std::string_view name, double picture::Shape::* size) {
    if (shape.*size != plain.*size) text += fmt::format(R"(,"{}":{})", name, rounded(shape.*size, kPixelSteps));
  };
  if (shape.fill.ink != picture::Ink::none) add_colour("fill", shape.fill);
  if (shape.stroke.ink != picture::Ink::none) add_colour("stroke", shape.stroke);
  if (shape.text_colour != plain.text_colour) add_colour("textColour", shape.text_colour);
  add_size("width", &picture::Shape::stroke_width);
  add_size("size", &picture::Shape::size);
  add_size("textSize", &picture::Shape::text_size);
  if (shape.is_dashed) text += R"(,"dashed":true)";
  if (shape.is_hatched) text += R"(,"hatched":true)";
  if (shape.has_arrow) text += R"(,"arrow":true)";
  if (shape.is_bold) text += R"(,"bold":true)";
  if (shape.symbol != plain.symbol)
    text += fmt::format(R"(,"symbol":"{}")", kSymbols[static_cast<std::size_t>(shape.symbol)]);
  if (shape.align != plain.align)
    text += fmt::format(R"(,"align":"{}")", shape.align == picture::Align::left ? "left" : "right");
  return text + "}";
}

std::size_t ShapeTable::add_path(const picture::Motion& motion) {
  const auto point_text = [](picture::Point point) {
    return fmt::format(",[{},{}]", rounded(point.x, kPixelSteps), rounded(point.y, kPixelSteps));
  };
  std::string text = "[[0,0]";
  for (const picture::Point point : motion.via) text += point_text(point);
  return paths_.add(text + point_text(motion.by) + "]");
}

std::size_t ShapeTable::add_shape(const picture::Shape& shape, Axis axis) {
  std::vector<double> coordinates;
  coordinates.reserve(2 * shape.points.size() + 2);
  for (const picture::Point& point : shape.points) {
    coordinates.push_back(rounded(point.x, axis == Axis::seconds ? kSecondSteps : kPixelSteps));
    coordinates.push_back(rounded(point.y, kPixelSteps));
  }
  if (shape.form == picture::Form::arc)
    coordinates.insert(coordinates.end(), {rounded(shape.from_turn, kTurnSteps), rounded(shape.to_turn, kTurnSteps)});
  std::string text = fmt::format("[{},[{}]", styles_.add(style_text(shape)), fmt::join(coordinates, ","));
  std::vector<std::uint64_t> references{add_string(shape.text), add_string(shape.tip),
                                        static_cast<std::uint64_t>(shape.event.value_or(RecordId{})),
                                        shape.subject.node == kNoNode ? 0 : index(shape.subject.node) + 1};
  while (!shape.motion && !references.empty() && references.back() == 0) references.pop_back();
  for (const std::uint64_t reference : references) text += fmt::format(",{}", reference);
  if (const auto& motion = shape.motion)
    text += fmt::format(",[{},{},{},{}]", motion->from.nanoseconds(), (motion->to - motion->from).nanoseconds(),
                        add_path(*motion), static_cast<int>(motion->outside));
  return shapes_.add(text + "]");
}

Indices ShapeTable::add(std::span<const picture::Shape> shapes, Axis axis) {
  Indices indices;
  indices.reserve(shapes.size());
  for (const picture::Shape& shape : shapes) indices.push_back(add_shape(shape, axis));
  return indices;
}

Indices ShapeTable::add_after(std::span<const picture::Shape> shapes, std::span<const picture::Shape> previous,
                              const Indices& known) {
  constexpr std::size_t kLookahead = 64;
  Indices indices;
  indices.reserve(shapes.size());
  std::size_t matched = 0;
  for (const picture::Shape& shape : shapes) {
    const auto ahead = previous.subspan(matched, std::min(kLookahead, previous.size() - matched));
    const auto found = std::ranges::find(ahead, shape);
    if (found != ahead.end()) matched += static_cast<std::size_t>(found - ahead.begin()) + 1;
    indices.push_back(found != ahead.end() ? known[matched - 1] : add_shape(shape, Axis::pixels));
  }
  return indices;
}

std::string ShapeTable::members_text() const {
  Json advances;
  for (const bool is_bold : {false, true})
    for (char character = ' '; character <= '~'; ++character)
      advances[is_bold ? "bold" : "regular"].push_back(
          std::lround(picture::text_width({&character, 1}, {100, is_bold})));
  return fmt::format(R"("styles":{},"shapes":{},"strings":{},"paths":{},"advances":{})", styles_.array_text(),
                     shapes_.array_text(), strings_.array_text(), paths_.array_text(), advances.dump());
}

std::string ShapeTable::take_members_text() {
  std::string text = members_text();
  for (TextTable* table : {&styles_, &shapes_, &strings_, &paths_}) table->mark_sent();
  return text;
}

bool Track::set(std::int64_t key, Json value) {
  if (!values_.empty() && values_.back() == value) return false;
  keys_.push_back(key);
  values_.push_back(std::move(value));
  return true;
}

Json delta_json(const Indices& previous, const Indices& list) {
  Json delta = Json::array();
  for (std::size_t at = 0; at < list.size();) {
    const auto start = static_cast<std::size_t>(std::ranges::find(previous, list[at]) - previous.begin());
    std::size_t length = 0;
    while (at + length < list.size() && start + length < previous.size() &&
           list[at + length] == previous[start + length])
      ++length;
    delta.push_back(length < 2 ? Json(list[at]) : Json::array({start, length}));
    at += std::max<std::size_t>(length, 1);
  }
  return delta;
}

}  // namespace orrery::page
