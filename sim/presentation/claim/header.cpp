#include <algorithm>

#include <fmt/format.h>

#include "presentation/claim/framing.h"
#include "presentation/text_metrics.h"

namespace orrery::scene {

namespace {

constexpr double kHeaderLeading = 1.3;

picture::Shape& add_header_text(picture::Diagram& header, const std::string& text, picture::Point at,
                                picture::Font font, Ink ink, picture::Align align = picture::Align::left) {
  return header.shapes.emplace_back(picture::Shape{.form = picture::Form::label,
                                                   .points = {at},
                                                   .text = text,
                                                   .text_colour = {ink},
                                                   .text_size = font.size,
                                                   .is_bold = font.is_bold,
                                                   .align = align});
}

// In the largest font that fits the box. If none does, the last sentences are left to the tooltip.
void add_wrapped(picture::Diagram& header, const std::string& text, picture::Point middle_left, double width,
                 double height, double size, Ink ink) {
  std::string shown = text;
  std::vector<std::string> lines = picture::wrapped_lines(shown, width, {size});
  while (static_cast<double>(lines.size()) * size * kHeaderLeading > height) {
    if (size > picture::kTextSizeMin)
      --size;
    else if (const std::size_t stop = shown.rfind(". "); stop != std::string::npos)
      shown.resize(stop + 1);
    else
      shown = picture::elided(shown, picture::text_width(shown) * 0.9);
    lines = picture::wrapped_lines(shown, width, {size});
  }
  middle_left.y -= (static_cast<double>(lines.size()) - 1) * size * kHeaderLeading / 2;
  for (const std::string& line : lines) {
    add_header_text(header, line, middle_left, {size}, ink).tip = shown == text ? "" : text;
    middle_left.y += size * kHeaderLeading;
  }
}

}  // namespace

picture::Diagram draw_header(const std::string& headline, const Claim* claim, Instant time, double width) {
  using picture::text_width;
  const Reading reading = claim != nullptr ? reading_at(*claim, time) : Reading();
  const bool has_value = claim != nullptr && !reading.value.empty();
  const std::string help(has_value ? claim->metric->help : "");
  picture::Diagram header{width, kHeaderHeight, {}, headline};
  if (has_value) header.summary += fmt::format(" {} {}.", reading.value, reading.caption);

  if (width < 600) {
    constexpr double kInset = 12;
    constexpr picture::Font kValue{24, true};
    header.height = kHeaderHeight + 40;
    add_wrapped(header, headline, {kInset, 36}, width - 2 * kInset, 64, 16, Ink::text);
    if (!has_value) return header;
    add_header_text(header, reading.value, {kInset, 88}, kValue, reading.ink).tip = help;
    const double left = kInset + text_width(reading.value, kValue) + 8;
    add_wrapped(header, reading.caption, {left, 89}, width - kInset - left, 34, 13, Ink::quiet);
    return header;
  }

  constexpr double kInset = 24;
  constexpr picture::Font kValue{30, true};
  const picture::Font small{width < 900 ? 12.0 : 13.0};
  std::string caption = picture::clauses_within(reading.caption, width * 0.55, small);
  if (caption.empty()) caption = picture::elided(reading.caption, width * 0.55, small);
  // A fixed minimum keeps the headline from being wrapped anew whenever the value changes.
  const double beside_value = width - 3 * kInset - std::max(130.0, text_width(reading.value, kValue));
  const double beside_caption = std::min(beside_value, width - 3 * kInset - text_width(caption, small));
  if (text_width(headline, {19}) <= beside_value)
    add_wrapped(header, headline, {kInset, 31}, beside_value, 28, 21, Ink::text);
  else
    add_wrapped(header, headline, {kInset, 35}, beside_caption, 64, 19, Ink::text);
  if (!has_value) return header;
  add_header_text(header, reading.value, {width - kInset, 26}, kValue, reading.ink, picture::Align::right).tip = help;
  add_header_text(header, caption, {width - kInset, 55}, small, Ink::quiet, picture::Align::right).tip = help;
  return header;
}

}  // namespace orrery::scene
