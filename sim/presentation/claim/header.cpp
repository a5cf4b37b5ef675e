#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "presentation/claim/captions.h"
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

struct Column {
  std::string name;
  Reading reading;
};

// Whether the first claim's value is clearly worse than the second's.
bool is_worse(const Claim& one, const Claim& other, Instant time) {
  constexpr double kClearFactor = 1.2, kClearShare = 0.03;
  const std::optional<double> own = one.values[one.index_at(time)], theirs = other.values[other.index_at(time)];
  const Better better = caption_of(*one.metric).better;
  if (!own || !theirs || better == Better::neither) return false;
  const auto [low, high] = better == Better::higher ? std::pair(*own, *theirs) : std::pair(*theirs, *own);
  return one.metric->unit == MetricUnit::percent ? high - low > kClearShare : high > low * kClearFactor;
}

// This run's figure, and beside it those of the rivals that differ most from it, as far as the width allows.
std::vector<Column> columns_of(std::span<const Claim> claims, Instant time, double width, picture::Font font) {
  constexpr std::size_t kColumnsMax = 3;
  constexpr double kColumnWidthMin = 90;
  const Claim& own = claims.front();
  const auto column_of = [&](const Claim& claim) {
    return Column{claims.size() == 1 ? claim.scope : claim.name, reading_at(claim, time)};
  };
  const auto fits = [&](const Column& column) {
    width -= std::max(kColumnWidthMin, picture::text_width(column.name, {font.size, true}));
    return width >= 0;
  };
  std::vector<const Claim*> rivals = rivals_of(claims);
  // A column outlasts the difference a little, so that it does not flicker.
  std::erase_if(rivals, [&](const Claim* rival) {
    return std::ranges::all_of(std::array{0, 1, 2}, [&](int back) {
      const Instant then = time - own.end.since_start() / 60 * back;
      return reading_at(*rival, then).value == reading_at(own, then).value;
    });
  });
  std::ranges::stable_sort(rivals, std::greater(),
                           [&](const Claim* rival) { return contrast_of(own, *rival, own.end); });
  std::vector<Column> columns{column_of(own)};
  fits(columns.front());
  for (const Claim* rival : rivals) {
    Column column = column_of(*rival);
    if (columns.size() == kColumnsMax || !fits(column)) break;
    if (is_worse(own, *rival, time)) {
      columns.front().reading.ink = Ink::refusing;
      column.reading.ink = column.reading.ink == Ink::refusing ? Ink::quiet : Ink::good;
    } else if (is_worse(*rival, own, time)) {
      column.reading.ink = Ink::refusing;
      if (columns.front().reading.ink != Ink::refusing) columns.front().reading.ink = Ink::good;
    } else if (column.reading.ink != Ink::refusing) {
      column.reading.ink = Ink::quiet;
    }
    columns.push_back(std::move(column));
  }
  return columns;
}

}  // namespace

picture::Diagram draw_header(const std::string& headline, std::span<const Claim> claims, Instant time, double width) {
  using picture::text_width;
  const Claim* claim = claims.empty() ? nullptr : &claims.front();
  const Reading reading = claim != nullptr ? reading_at(*claim, time) : Reading();
  const bool has_value = claim != nullptr && !reading.value.empty();
  const std::string help(has_value ? claim->metric->help : "");
  picture::Diagram header{width, kHeaderHeight, {}, headline};
  if (has_value) header.summary += fmt::format(" {} {}.", reading.value, reading.caption);

  if (width < 600) {
    constexpr double kInset = 12;
    constexpr picture::Font kValue{24, true};
    header.height = 108;
    add_wrapped(header, headline, {kInset, 36}, width - 2 * kInset, 64, 16, Ink::text);
    if (!has_value) return header;
    add_header_text(header, reading.value, {kInset, 88}, kValue, reading.ink).tip = help;
    const double left = kInset + text_width(reading.value, kValue) + 8;
    add_wrapped(header, reading.caption, {left, 89}, width - kInset - left, 34, 13, Ink::quiet);
    return header;
  }

  constexpr double kInset = 24, kColumnGap = 28, kValueRoom = 130;
  constexpr picture::Font kValue{30, true}, kRivalValue{24, true};
  const picture::Font small{width < 900 ? 12.0 : 13.0};
  std::string caption = picture::clauses_within(reading.caption, width * 0.55, small);
  if (caption.empty()) caption = picture::elided(reading.caption, width * 0.55, small);
  const std::vector<Column> columns = has_value ? columns_of(claims, time, width * 0.4, small) : std::vector<Column>();
  double right = width - kInset;
  for (auto column = columns.rbegin(); column != columns.rend(); ++column) {
    const bool is_own = column + 1 == columns.rend();
    const picture::Font value = is_own ? kValue : kRivalValue, name{small.size, is_own};
    add_header_text(header, column->reading.value, {right, is_own ? 38.0 : 40.0}, value, column->reading.ink,
                    picture::Align::right)
        .tip = help;
    if (columns.size() > 1)
      add_header_text(header, column->name, {right, 13}, name, is_own ? Ink::text : Ink::quiet, picture::Align::right);
    // A least width keeps the headline from being wrapped again whenever the value changes.
    right -=
        std::max({is_own ? kValueRoom : 0, text_width(column->name, name), text_width(column->reading.value, value)}) +
        kColumnGap;
    if (!is_own)
      header.shapes.push_back({.form = picture::Form::series,
                               .points = {{right + kColumnGap / 2, 8}, {right + kColumnGap / 2, 52}},
                               .stroke = {Ink::hairline}});
  }
  if (has_value)
    add_header_text(header, caption, {width - kInset, 65}, small, Ink::quiet, picture::Align::right).tip = help;
  if (text_width(headline, {20}) <= right - kInset)
    add_wrapped(header, headline, {kInset, 38}, right - kInset, 28, 21, Ink::text);
  else
    add_wrapped(header, headline, {kInset, 38},
                std::min(right, width - 2 * kInset - text_width(caption, small)) - kInset, 70, 20, Ink::text);
  return header;
}

}  // namespace orrery::scene
