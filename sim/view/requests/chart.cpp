#include "view/requests/chart.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "view/cards/phrases.h"
#include "view/text_metrics.h"
#include "view/timeline_axis.h"

namespace orrery::requests {
namespace {

using picture::Ink;

constexpr picture::Font kChartFont{13};
constexpr double kTextGap = 6, kBarWidthMin = 4, kNoteHeight = 19, kAxisHeight = 22;

using Rows = std::vector<const Row*>;

double padded_width(std::string_view text) { return picture::text_width(text, kChartFont) + 2 * kTextGap; }

std::string fitting_text(const Bar& bar, double width) {
  return picture::clauses_within(bar.text, width - kTextGap - 1, kChartFont);
}

// The label "caller → target" first loses its caller, which a row above names too.
std::string label_within(const Row& row, double width) {
  std::string_view label = row.label;
  const std::size_t arrow = label.find("→");
  if (arrow != std::string_view::npos && row.depth > 0 && picture::text_width(label, kChartFont) > width)
    label.remove_prefix(arrow);
  return picture::elided(label, width, kChartFont);
}

class ChartAxis {
 public:
  ChartAxis(const Chart& chart, const Rows& rows, double left, double right)
      : is_ordinal_(chart.is_ordinal), left_(left), width_(right - left) {
    std::set<Instant> all;
    if (!is_ordinal_) all = {chart.origin, chart.origin + Duration::microseconds(1), chart.mark.value_or(chart.origin)};
    for (const Row* row : rows)
      for (const Bar& bar : row->bars) all.insert({bar.from, bar.to});
    instants_.assign(all.begin(), all.end());
    ORRERY_CHECK(!instants_.empty(), "a chart with a bar");
  }

  double x(Instant time) const {
    if (!is_ordinal_) return left_ + width_ * (time - instants_.front()).seconds() / length().seconds();
    return left_ + step() * static_cast<double>(std::ranges::lower_bound(instants_, time) - instants_.begin());
  }
  double x(const Dot& dot) const { return x(dot.after) + dot.share * step(); }
  bool covers(Instant time) const { return !is_ordinal_ && instants_.front() <= time && time <= instants_.back(); }

  std::vector<std::pair<double, std::string>> ticks() const {
    std::vector<std::pair<double, std::string>> all;
    if (is_ordinal_) {
      Duration precision = Duration::milliseconds(1);
      const auto look_equal = [&](Instant a, Instant b) {
        return b != Instant::max() && to_text(a, precision) == to_text(b, precision);
      };
      while (precision > Duration::microseconds(1) &&
             std::ranges::adjacent_find(instants_, look_equal) != instants_.end())
        precision = precision / 10;
      for (const Instant time : instants_)
        if (time != Instant::max()) all.emplace_back(x(time), to_text(time, precision));
      return all;
    }
    for (const auto& tick : view::TimelineAxis({Instant::start(), length()}, width_).ticks(70))
      if (tick.isMajor)
        all.emplace_back(left_ + tick.x, tick.time == Instant::start() ? "0" : exact_text(tick.time.since_start()));
    return all;
  }

 private:
  Duration length() const { return instants_.back() - instants_.front(); }
  double step() const { return width_ / std::max(3.0, static_cast<double>(instants_.size() - 1)); }

  bool is_ordinal_;
  double left_, width_;
  std::vector<Instant> instants_;
};

struct PlacedBar {
  const Bar* bar;
  double left, right;
  double reserved_left = left, reserved_right = right;  // with the text that it needs
};
using BarLine = std::vector<PlacedBar>;

class ChartPainter {
 public:
  ChartPainter(const Chart& chart, const ChartRoom& room) : chart_(chart), room_(room), y_(room.top) {
    for (const Row& row : chart.rows) {
      rows_.push_back(&row);
      left_ = std::max(left_, indent_of(row) + padded_width(row.label));
    }
    left_ = std::min(left_, room.width * 0.36);
  }

  picture::Diagram paint() {
    if (!chart_.note.empty())
      for (const std::string& line : picture::wrapped_lines(chart_.note, room_.width, kChartFont)) {
        add_text({0, y_ + kNoteHeight / 2}, line);
        y_ += kNoteHeight;
      }
    y_ += 4;
    if (!rows_.empty()) paint_rows();
    return {room_.width, std::ceil(y_), std::move(shapes_), chart_text(chart_)};
  }

 private:
  double indent_of(const Row& row) const { return std::min(row.depth, 6) * (room_.width < 500 ? 2.0 : 8.0); }

  // It leaves room on the right for the text of an event.
  ChartAxis axis() const {
    const ChartAxis full(chart_, rows_, left_, room_.width);
    double margin = chart_.is_ordinal ? 32 : 8;
    for (const Row* row : rows_)
      for (const Bar& bar : row->bars)
        if (const double width = padded_width(bar.text) + kBarWidthMin + 1;
            bar.from == bar.to && width < room_.width / 5 && full.x(bar.to) + width > room_.width)
          margin = std::max(margin, width);
    return {chart_, rows_, left_, room_.width - margin};
  }

  PlacedBar place(const Bar& bar, const ChartAxis& scale) const {
    ORRERY_CHECK(bar.from <= bar.to, "a bar that ends after it begins");
    const double left = scale.x(bar.from), text = padded_width(bar.text);
    PlacedBar placed{&bar, left, std::max(scale.x(bar.to), left + kBarWidthMin)};
    if (!bar.needs_text || !fitting_text(bar, placed.right - left).empty()) return placed;
    if (placed.right + text <= room_.width)
      placed.reserved_right += text;
    else
      placed.reserved_left -= text;
    return placed;
  }

  // Bars that overlap get separate lines. A bar stays on the line of the one that it continues.
  std::vector<BarLine> lines_of(const Row& row, const ChartAxis& scale) const {
    std::vector<BarLine> lines;
    for (const Bar& bar : row.bars) {
      const PlacedBar placed = place(bar, scale);
      const auto is_free = [&](const BarLine& line) {
        return line.back().bar->to <= bar.from &&
               line.back().reserved_right <= placed.reserved_left + kBarWidthMin + 0.01;
      };
      auto free = std::ranges::find_if(
          lines, [&](const BarLine& line) { return is_free(line) && line.back().bar->to == bar.from; });
      if (free == lines.end()) free = std::ranges::find_if(lines, is_free);
      (free == lines.end() ? lines.emplace_back() : *free).push_back(placed);
    }
    return lines;
  }

  double rows_height() const {
    const ChartAxis scale = axis();
    std::size_t lines = 0;
    for (const Row* row : rows_) lines += lines_of(*row, scale).size();
    return room_.line_height * static_cast<double>(lines);
  }

  void hide_rows() {
    while (rows_.size() > 1 && y_ + rows_height() + kAxisHeight > room_.height) {
      const auto lightest = std::ranges::min_element(rows_.rbegin(), rows_.rend() - 1, {}, &Row::weight);
      rows_.erase(std::next(lightest).base());
    }
  }

  void paint_rows() {
    if (!chart_.is_ordinal) hide_rows();
    const ChartAxis scale = axis();
    paint_axis(scale, y_ + rows_height());
    for (const Row* row : rows_) {
      const double indent = indent_of(*row);
      add_text({indent, middle()}, label_within(*row, left_ - indent - kTextGap)).tip = row->label;
      for (const BarLine& line : lines_of(*row, scale)) {
        for (const PlacedBar& placed : line) paint_bar(placed, scale);
        paint_texts(line);
        y_ += room_.line_height;
      }
    }
    y_ += kAxisHeight;
  }

  void paint_axis(const ChartAxis& scale, double bottom) {
    std::vector<std::pair<double, double>> taken;
    const auto add_caption = [&](double centre, const std::string& text, Ink ink) {
      const double width = picture::text_width(text);
      const double left = std::max(0.0, std::min(centre - width / 2, room_.width - width));
      if (std::ranges::any_of(taken, [&](const auto& span) { return left < span.second && span.first < left + width; }))
        return;
      taken.emplace_back(left - kTextGap, left + width + kTextGap);
      add_text({left, bottom + 12}, text, ink).text_size = picture::kTextSizeMin;
    };
    const auto add_rule = [&](double x, picture::Colour colour, bool is_dashed) {
      shapes_.push_back({.form = picture::Form::series,
                         .points = {{x, y_ - 2}, {x, bottom + 3}},
                         .stroke = colour,
                         .is_dashed = is_dashed});
    };
    if (const auto hidden = std::ssize(chart_.rows) - std::ssize(rows_); hidden > 0)
      add_caption(0, scene::phrase::count(hidden, "hidden row"), Ink::quiet);
    if (chart_.is_ordinal) add_caption(0, "not to scale", Ink::quiet);
    if (chart_.mark) add_caption(scale.x(*chart_.mark), chart_.mark_text, Ink::text);
    for (const auto& [x, text] : scale.ticks()) {
      add_rule(x, {Ink::hairline}, false);
      add_caption(x, text, Ink::quiet);
    }
    if (chart_.mark) add_rule(scale.x(*chart_.mark), {Ink::text}, true);
    if (room_.now && room_.now != chart_.mark && scale.covers(*room_.now))
      add_rule(scale.x(*room_.now), {Ink::serving}, false);
  }

  void paint_bar(const PlacedBar& placed, const ChartAxis& scale) {
    const Bar& bar = *placed.bar;
    const double half = std::min(15.0, room_.line_height / 2 - 2);
    const double opacity = bar.is_dashed ? 0.08 : placed.right - placed.left < 12 ? 0.85 : 0.33;
    const Duration step = Duration::microseconds(1);
    const std::string end = bar.to == bar.from || bar.to == Instant::max() ? "" : " to " + to_text(bar.to, step);
    shapes_.push_back({.points = {{placed.left, middle() - half}, {placed.right - 1, middle() + half}},
                       .fill = {bar.ink, 0, opacity},
                       .stroke = {bar.is_dashed ? bar.ink : Ink::none},
                       .is_dashed = bar.is_dashed,
                       .size = std::min(4.0, (placed.right - placed.left) / 3),
                       .tip = fmt::format("{}; {}{}{}{}", bar.text, to_text(bar.from, step), end,
                                          bar.details.empty() ? "" : "; ", bar.details),
                       .event = bar.event});
    if (bar.dot)
      shapes_.push_back({.form = picture::Form::marker,
                         .points = {{scale.x(*bar.dot), middle() + half}},
                         .fill = {Ink::text},
                         .size = 4});
  }

  // Each text goes where most of it fits: inside its bar, after it or before it.
  void paint_texts(const BarLine& line) {
    double used = left_;
    for (std::size_t i = 0; i < line.size(); ++i) {
      const PlacedBar& one = line[i];
      const auto within = [&](double width) { return fitting_text(*one.bar, width); };
      const double limit = i + 1 < line.size() ? line[i + 1].reserved_left : room_.width;
      const std::string inside = within(one.right - one.left), after = within(limit - one.right),
                        before = within(one.left - used);
      used = one.right;
      if (before.size() > std::max(inside.size(), after.size())) {
        add_text({one.left - padded_width(before) + kTextGap, middle()}, before);
      } else if (after.size() > inside.size()) {
        add_text({one.right + kTextGap - 1, middle()}, after);
        used += padded_width(after) - kTextGap;
      } else if (!inside.empty()) {
        const double spare = one.right - one.left - picture::text_width(inside, kChartFont);
        add_text({one.left + std::min(kTextGap, spare / 2), middle()}, inside);
      }
    }
  }

  double middle() const { return y_ + room_.line_height / 2; }

  picture::Shape& add_text(picture::Point at, std::string text, Ink ink = Ink::text) {
    return shapes_.emplace_back(picture::Shape{.form = picture::Form::label,
                                               .points = {at},
                                               .text = std::move(text),
                                               .text_colour = {ink},
                                               .text_size = kChartFont.size,
                                               .align = picture::Align::left});
  }

  const Chart& chart_;
  const ChartRoom& room_;
  Rows rows_;          // those that are shown
  double left_ = 104;  // of the bars
  double y_;
  std::vector<picture::Shape> shapes_;
};

}  // namespace

picture::Diagram draw_chart(const Chart& chart, const ChartRoom& room) { return ChartPainter(chart, room).paint(); }

std::string chart_text(const Chart& chart) {
  std::string text = chart.title + ".";
  if (!chart.note.empty()) text += "\n" + chart.note;
  for (const Row& row : chart.rows) {
    text.append("\n").append(row.label);
    for (const Bar& bar : row.bars) text.append(&bar == row.bars.data() ? ": " : "; ").append(bar.text);
    text += ".";
  }
  return text;
}

}  // namespace orrery::requests
