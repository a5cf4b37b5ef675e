#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "view/charts/ticks.h"
#include "view/claim/chapters.h"
#include "view/claim/framing.h"
#include "view/claim/sampler.h"
#include "view/text_metrics.h"

namespace orrery::scene {

namespace {

// Empty if the finding has no strip.
std::string strip_label(const RunFinding& finding) {
  if (finding.is_minor || finding.is_declined || finding.basis == RunFinding::Basis::background) return {};
  if (finding.kind == Harm::no_leader) return "no " + finding.role;
  if (finding.kind == Harm::several_leaders) return "more than one " + finding.role;
  if (!finding.counts_requests() || !is_of_requests(finding.kind)) return {};
  return finding.kind == Harm::failed_requests ? "requests fail" : "requests are late";
}

// From top to bottom: chapters, the plot, faults on the progress track, ticks. Labels are placed in order of
// importance, and one that finds no room is left to its shape's tooltip.
class TimelineDrawing {
  using Form = picture::Form;
  using Point = picture::Point;
  using Shape = picture::Shape;

 public:
  explicit TimelineDrawing(const TimelineView& view)
      : view_(view), axis_(view.span, view.width), track_(view.height - 26), bottom_(track_ - 16) {}

  void add_track() {
    shapes_.push_back({.points = {{0, track_ - 2}, {view_.width, track_ + 2}}, .fill = {Ink::hairline}, .size = 2});
    tag("scale");
    shapes_.push_back({.points = {{0, track_ - 2}, {x_of(view_.time), track_ + 2}}, .fill = {Ink::text}, .size = 2});
    if (view_.span.contains(view_.time))
      add_rule({x_of(view_.time), kTop - 5}, {x_of(view_.time), track_ + 10}, {Ink::text}).stroke_width = 1.5;
    tag("playhead");
    for (const view::TimelineAxis::Tick& tick : axis_.ticks(std::max(70.0, view_.width / 12))) {
      if (!tick.isMajor) continue;
      const double width = picture::text_width(tick.text);
      add_label(tick.text, {std::max(0.0, std::min(tick.x - width / 2, view_.width - width)), view_.height - 8},
                {Ink::quiet});
    }
    tag("scale");
  }

  void add_chapters(const std::vector<Chapter>& chapters) {
    for (std::size_t i = 0; i < chapters.size(); ++i) {
      const Instant end = i + 1 < chapters.size() ? chapters[i + 1].from : Instant::max();
      const double left = x_of(chapters[i].from), right = x_of(end);
      if (right <= left) continue;

      const bool is_current = chapters[i].from <= view_.time && view_.time < end;
      std::string name = chapters[i].name;
      if (const std::size_t colon = name.find(": ");
          colon != std::string::npos && picture::text_width(name, kBold) > right - left - 8)
        name.erase(0, colon + 2);
      const bool is_named = add_label(picture::clauses_within(name, right - left - 8, kBold), {left + 6, 10},
                                      {is_current ? Ink::text : Ink::quiet}, kBold);
      add_rule({left, 3}, {left, is_named ? track_ : kTop - 8}, {Ink::hairline}).tip = chapters[i].name;
      if (is_current) summary_ += fmt::format("Chapter: {}. ", chapters[i].name);
    }
    tag("mark");
  }

  // Faults that overlap go to a second row.
  void add_faults(const std::vector<FaultBar>& bars) {
    std::array<std::vector<const FaultBar*>, 2> rows;
    std::array<Instant, 2> ends{};
    for (const FaultBar& bar : bars) {
      if (bar.to < view_.span.from || bar.from > view_.span.to()) continue;
      const std::size_t row = bar.from < ends[0] && ends[1] < ends[0] && view_.height >= kTimelineHeight ? 1 : 0;
      if (!rows[row].empty() && x_of(bar.to) < x_of(ends[row]) + 2) continue;  // hidden by earlier bars
      rows[row].push_back(&bar);
      ends[row] = std::max(ends[row], bar.to);
    }
    if (!rows[1].empty()) bottom_ -= 17;
    for (std::size_t row = 0; row < rows.size(); ++row)
      for (std::size_t i = 0; i < rows[row].size(); ++i)
        add_fault(*rows[row][i], row == 0 ? track_ : track_ - 17,
                  i + 1 < rows[row].size() ? x_of(rows[row][i + 1]->from) : view_.width);
    tag("mark");
  }

  void add_violations(const view::Marks& marks) {
    double previous = -kRow;
    for (const view::Mark& mark : marks.all()) {
      if (mark.time > view_.time) break;
      if (mark.kind != view::MarkKind::violation || !view_.span.contains(mark.time) ||
          x_of(mark.time) < previous + kRow)
        continue;
      const Point at{x_of(mark.time), (kTop + bottom_) / 2};
      shapes_.push_back({.form = Form::marker,
                         .points = {at},
                         .fill = {Ink::refusing},
                         .size = 6,
                         .symbol = picture::Symbol::diamond,
                         .tip = mark.text,
                         .event = mark.event});
      taken_.emplace_back(Point{at.x - 3, at.y}, 6);
      if (previous < 0)
        add_plot_label(mark.time < view_.span.to() ? "first violation" : "final check fails", at, {Ink::refusing},
                       true);
      previous = at.x;
    }
    tag("line");
  }

  // The plot shows one measure, so strips below it mark when each harm lasted. The most severe lies on top.
  void add_harms(std::span<const RunFinding> findings) {
    std::set<std::string> named;
    const auto first_strip = static_cast<std::ptrdiff_t>(shapes_.size());
    for (const RunFinding& finding : findings) {
      const std::string label = strip_label(finding);
      if (label.empty()) continue;
      const Colour colour{finding.kind == Harm::overdue_requests ? Ink::slow : Ink::refusing};
      for (const Episode& episode : finding.episodes) {
        const double left = x_of(episode.begin),
                     right = std::min(x_of(view_.time), std::max(left + 2, x_of(episode.last)));
        if (right <= left || episode.last < view_.span.from) continue;
        shapes_.insert(colour.ink == Ink::slow ? shapes_.begin() + first_strip : shapes_.end(),
                       {.points = {{left, bottom_ + 2}, {right, bottom_ + 6}},
                        .fill = colour,
                        .tip = fmt::format("{}: {}", finding.subject, label),
                        .subject = {"line"}});
        if (!named.contains(label) &&
            (add_label(label, {left - picture::text_width(label) - 5, bottom_}, colour, {}, 0.85) ||
             add_label(label, {x_of(episode.last) + 5, bottom_}, colour, {}, 0.85)))
          named.insert(label);
      }
    }
    tag("line");
  }

  void add_claims(std::span<const Claim> claims) {
    const Claim& own = claims.front();
    const bool shows_peers = claims.size() == 1;
    std::vector<const Claim*> lines = rivals_of(claims, true);
    lines.insert(lines.begin(), &own);

    choose_scale(lines);
    for (const double y : {kTop, bottom_}) add_rule({0, y}, {view_.width, y}, {Ink::hairline, 0, 0.6});
    tag("scale");
    for (const Claim* line : shows_peers ? lines : std::vector{&own}) add_late_band(*line);
    std::vector<double> ends(lines.size());
    for (std::size_t i = lines.size(); i-- > 0;) ends[i] = add_line(*lines[i], colour_of(i), i == 0);
    for (const double value : {high_, low_}) add_scale_label(short_figure(own.metric->unit, value), y_of(value));
    // The header may show another harm too, so the axis needs a title.
    if (own.is_found && view_.width >= 600) {
      const bool has_peers = shows_peers && lines.size() > 1;
      const std::string unit = own.metric->unit == MetricUnit::percent ? "% " : "";
      const char* remark = own.metric->harm == Harm::lost_data ? ", by time of detection" : "";
      add_scale_label(
          unit + caption_text(*own.metric, own.figure.statistic, has_peers ? "" : own.scope, false) + remark,
          (kTop + bottom_) / 2 + 4);
    }
    tag("scale");
    add_closing_level(own);
    name_lines(lines, ends, shows_peers);
    tag("playhead");
    // A bound that only documents the failure would look like a goal.
    if (view_.shows_bound && own.bound && own.bound->isGoal) add_bound(*own.bound, own);
    tag("scale");
  }

  PlotScale scale() const { return {kTop, bottom_, low_, high_}; }

  picture::Diagram finish() {
    shapes_.insert(shapes_.end(), labels_.begin(), labels_.end());
    return {view_.width, view_.height, std::move(shapes_), summary_ + fmt::format("At {}.", to_text(view_.time))};
  }

 private:
  static constexpr double kTop = 25, kRow = 15;
  static constexpr picture::Font kBold{picture::kTextSizeMin, true};

  double x_of(Instant time) const { return axis_.xOf(std::clamp(time, view_.span.from, view_.span.to())); }
  double y_of(double value) const { return scale().y_of(value); }

  static Colour colour_of(std::size_t line) {
    constexpr Colour kOthers[] = {{Ink::quiet}, {Ink::slow}, {Ink::in_charge}, {Ink::owner, 0}, {Ink::owner, 5}};
    return line == 0 ? Colour{Ink::serving} : kOthers[(line - 1) % std::size(kOthers)];
  }

  // The labels stand in the order of their lines. A line that has been like this run's lies hidden beneath it.
  void name_lines(const std::vector<const Claim*>& lines, const std::vector<double>& ends, bool shows_peers) {
    const Claim& own = *lines.front();
    constexpr double kInSyncConfirmed = 0.03;
    std::vector<std::size_t> order;
    for (std::size_t i = 1; i < lines.size(); ++i)
      if (value_text(*lines[i]) != value_text(own) || contrast_of(own, *lines[i], view_.time) >= kInSyncConfirmed)
        order.push_back(i);
    if (!order.empty()) order.insert(order.begin(), 0);
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return ends[i]; });
    const auto name_of = [&](std::size_t i) { return shows_peers ? lines[i]->scope : lines[i]->name; };
    for (std::size_t i = 0; i < lines.size() && lines.size() > 1; ++i)
      summary_ += fmt::format("{}: {}. ", name_of(i), value_text(*lines[i]));
    double least = kTop, below = static_cast<double>(order.size());
    for (const std::size_t i : order) {
      const double y = std::max(least, std::min(ends[i], bottom_ - kRow * --below));
      const std::string name = name_of(i), value = value_text(*lines[i]);
      const std::string shorter = picture::clauses_within(name.substr(0, name.find(": ")), view_.width / 2);
      // A wide header has the values of a few lines.
      const std::string suffix = lines.size() > 3 || view_.width < 800 || value.ends_with("late)") ? ": " + value : "";
      const picture::Font font{.is_bold = i == 0};
      const Point at{x_of(view_.time), y};
      if (y <= bottom_ && !add_label(name + suffix, {at.x + 10, y}, colour_of(i), font, 0.85))
        for (const std::string& title : {shorter, lines[i]->variant})
          if (!title.empty() && add_plot_label(title + suffix, at, colour_of(i), false, font)) break;
      least = y + kRow;
    }
  }

  // Sets the subject of the shapes added since the last call.
  void tag(std::string_view type) {
    for (std::vector<Shape>* list : {&shapes_, &labels_})
      for (auto shape = list->rbegin(); shape != list->rend() && shape->subject.type.empty(); ++shape)
        shape->subject.type = type;
  }

  Shape& add_rule(Point from, Point to, Colour colour) {
    return shapes_.emplace_back(Shape{.form = Form::series, .points = {from, to}, .stroke = colour});
  }

  // `at` is the middle of a label's left edge, here and below.
  bool is_free(Point at, double width) const {
    return at.x >= 0 && at.x + width <= view_.width + 0.01 && std::ranges::none_of(taken_, [&](const auto& other) {
             return std::abs(other.first.y - at.y) < kRow - 0.01 && at.x < other.first.x + other.second + 6 &&
                    other.first.x < at.x + width + 6;
           });
  }
  bool covers_line(Point at, double width) const {
    return std::ranges::any_of(plotted_, [&](Point point) {
      return point.x > at.x - 2 && point.x < at.x + width + 2 && std::abs(point.y - at.y) < 8;
    });
  }

  bool add_label(const std::string& text, Point at, Colour colour, picture::Font font = {}, double backing = 0) {
    const double width = picture::text_width(text, font);
    if (text.empty() || !is_free(at, width)) return false;
    taken_.emplace_back(at, width);
    if (backing > 0)
      labels_.push_back(
          {.points = {{std::max(0.0, at.x - 3), at.y - 7}, {std::min(view_.width, at.x + width + 3), at.y + 7}},
           .fill = {Ink::surface, 0, backing},
           .size = 3});
    labels_.push_back({.form = Form::label,
                       .points = {at},
                       .text = text,
                       .text_colour = colour,
                       .is_bold = font.is_bold,
                       .align = picture::Align::left});
    return true;
  }

  // As near to the point as possible, and off the lines and the playhead if there is room.
  bool add_plot_label(const std::string& text, Point near, Colour colour, bool prefers_left, picture::Font font = {}) {
    const double width = picture::text_width(text, font), playhead = x_of(view_.time);
    std::vector<double> xs{near.x + 10, near.x - 10 - width, 3},
        ys{near.y, near.y - 9, near.y + 9, near.y - 16, near.y + 16, kTop, bottom_};
    for (const auto& [at, other_width] : taken_) {
      if (at.y < kTop || at.y > bottom_) continue;
      xs.insert(xs.end(), {at.x + other_width + 16, at.x - 16 - width});
      ys.insert(ys.end(), {at.y - kRow, at.y + kRow});
    }
    Point best{-1, 0};
    double least = std::numeric_limits<double>::max();
    for (const double x : xs)
      for (const double y : ys) {
        double cost = std::abs(y - near.y) + std::max({0.0, x - near.x, near.x - x - width}) / 2;
        if ((x < near.x) != prefers_left) cost += 40;
        if (x - 6 < playhead && playhead < x + width + 6) cost += 100;
        if (cost >= least || std::abs(y - near.y) > kRow + 2 || y < kTop || y > bottom_ || !is_free({x, y}, width))
          continue;
        if (covers_line({x, y}, width)) cost += 100;
        if (cost < least) best = {x, y};
        least = std::min(least, cost);
      }
    return add_label(text, best, colour, font, 0.85);
  }

  // At the right edge, until the playhead needs that room.
  void add_scale_label(const std::string& text, double y) {
    const bool is_right = x_of(view_.time) < view_.width - std::max(70.0, picture::text_width(text) + 10);
    add_label(text, {is_right ? view_.width - picture::text_width(text) : 3, y}, {Ink::quiet}, {}, 0.85);
  }

  // `limit` is where the next bar of the row begins.
  void add_fault(const FaultBar& bar, double y, double limit) {
    const double left = std::min(x_of(bar.from), view_.width - 5), right = std::max(x_of(bar.to), left + 5);
    const Ink ink = bar.is_command ? Ink::in_charge : Ink::refusing;
    const std::vector<Point> corners{{left, y - 8}, {right, y + 8}};
    shapes_.push_back({.points = corners, .fill = {Ink::surface}, .size = 4});
    shapes_.push_back({.points = corners,
                       .fill = {ink, 0, bar.from == bar.to ? 1 : 0.14},
                       .stroke = {ink},
                       .size = std::min(4.0, (right - left) / 2),
                       .tip = fmt::format("{}: {}", to_text(bar.from), bar.tip),
                       .event = bar.event});
    const bool is_repeat = std::exchange(previous_label_, bar.label) == bar.label;
    for (const bool is_inside : {true, false})
      for (const std::string& text : {bar.label, bar.noun}) {
        if (is_repeat && !is_inside) return;
        const double x = is_inside ? left + 6 : right + 4, end = x + picture::text_width(text, kBold) + 4;
        if (end <= std::min(limit, is_inside ? right : limit) &&
            add_label(text, {x, y}, {ink}, kBold, is_inside ? 0 : 1))
          return;
      }
  }

  // From the whole span, so that the scale stays still during playback.
  void choose_scale(const std::vector<const Claim*>& lines) {
    const Claim& own = *lines.front();
    double least = 1, most = 0;
    for (const Claim* claim : lines)
      for (std::size_t i = claim->index_at(view_.span.from), last = claim->index_at(view_.span.to()); i <= last; ++i)
        if (const auto value = claim->shown(i)) {
          least = std::min(least, std::max(0.0, *value - claim->late(i)));
          most = std::max({most, *value, claim->late(i)});
        }
    if (const double limit = own.bound ? own.bound->bound.value_or(0) : 0; limit <= 3 * most || most == 0)
      most = std::max(most, limit);
    if (most == 0) most = own.metric->unit == MetricUnit::duration ? 1e9 : 1;
    const double grain = std::max(charts::round_step(most / 8), own.metric->unit == MetricUnit::count ? 1 : 1e-3);
    high_ = std::ceil(most / grain - 1e-9) * grain;
    if (own.metric->unit == MetricUnit::percent && least >= 0.6 && least < 1) low_ = least > 0.9 ? 0.8 : 0.5;
  }

  std::string value_text(const Claim& claim) const {
    const std::string value = lead_reading(claim, view_.time).value;
    const double late = view_.time < claim.end ? claim.late(claim.index_at(view_.time)) : 0;
    return late < kNoticeableShare ? value
                                   : fmt::format("{} ({} late)", value, short_figure(MetricUnit::percent, late));
  }

  // Only failures lower the line. Late requests are a band that hangs from it.
  void add_late_band(const Claim& claim) {
    const Instant until = std::min({view_.time, view_.span.to(), claim.end});
    std::vector<Point> upper, lower;
    const auto close = [&] {
      upper.insert(upper.end(), lower.rbegin(), lower.rend());
      if (upper.size() > 2)
        shapes_.push_back({.form = Form::series,
                           .points = upper,
                           .fill = {Ink::slow, 0, 0.35},
                           .tip = "Requests that are late, but have not failed"});
      upper.clear();
      lower.clear();
    };
    for (std::size_t i = claim.index_at(view_.span.from), last = claim.index_at(until); i <= last; ++i) {
      const double late = claim.late(i), top = claim.values[i].value_or(1), x = x_of(claim.time_of(i));
      if (late == 0) {
        close();
      } else if (upper.empty() || x >= upper.back().x + 1) {
        upper.push_back({x, y_of(top)});
        lower.push_back({x, y_of(top - late)});
      }
    }
    close();
    tag("line");
  }

  // The line's last window is not the period of the large figure, so that figure has a level of its own.
  void add_closing_level(const Claim& claim) {
    if (!claim.closing || view_.time < claim.end || view_.span.to() < claim.end) return;
    const auto& [value, from, to, reading] = *claim.closing;
    const double left = x_of(from), right = x_of(to), y = y_of(value);
    if (claim.trailing || value != claim.values.back()) {
      Shape& level = add_rule({left, y}, {right, y}, {reading.ink});
      level.is_dashed = true;
      level.tip = reading.value + " " + reading.caption;
      add_plot_label(reading.value + " " + reading.period, {right - 4, y < kTop + 9 ? y + 9 : y - 9}, {reading.ink},
                     true);
    }
    add_dot({right, y}, {reading.ink}, 5, reading);
    tag("scale");
  }

  void add_dot(Point at, Colour colour, double radius, const Reading& reading) {
    shapes_.push_back({.form = Form::marker,
                       .points = {at},
                       .fill = colour,
                       .size = radius,
                       .tip = reading.value + " " + reading.caption});
  }

  // Returns the height at which it ends.
  double add_line(const Claim& claim, Colour colour, bool is_own) {
    const Instant until = std::min({view_.time, view_.span.to(), claim.end});
    if (until < view_.span.from) return bottom_;
    Shape line{.form = Form::series,
               .stroke = colour,
               .stroke_width = is_own ? 2.5 : 1.5,
               .is_dashed = !is_own,
               .tip = claim.name};
    std::vector<Point>& points = line.points;
    const auto extend = [&](Point point) {
      if (plotted_.empty() || std::abs(point.x - plotted_.back().x) + std::abs(point.y - plotted_.back().y) > 4)
        plotted_.push_back(point);
      if (points.size() > 1) {
        const Point before = points[points.size() - 2];
        const bool is_level = before.y == point.y && points.back().y == point.y;
        if (is_level ||
            (point.x - before.x < 4 && std::abs(points.back().y - before.y) + std::abs(point.y - before.y) < 2))
          points.pop_back();
      }
      points.push_back(point);
    };
    const auto end_at = [&](Instant time) {
      extend({x_of(time), points.back().y});
      shapes_.push_back(line);
      tag("line");
    };
    for (std::size_t i = claim.index_at(view_.span.from), last = claim.index_at(until); i <= last; ++i) {
      if (const auto value = claim.shown(i); value && (claim.values[i] || claim.late(i) == 0)) {
        extend({x_of(claim.time_of(i)), y_of(*value)});
      } else if (!points.empty() && x_of(claim.time_of(i)) > points.back().x + 8) {  // a narrower gap is bridged
        end_at(claim.time_of(i));
        points.clear();
      }
    }
    if (points.empty()) return (kTop + bottom_) / 2;
    end_at(until);
    if (until == view_.time && !(is_own && until == claim.end && claim.closing)) {
      const Reading reading = reading_at(claim, until);
      add_dot(points.back(), is_own ? Colour{reading.ink} : colour, is_own ? 5 : 2.5, reading);
      tag("playhead");
    }
    return points.back().y;
  }

  void add_bound(const view::ExpectedBound& bound, const Claim& claim) {
    const bool is_missed = bound.verdict == Verdict::failed && view_.time >= bound.to;
    const Colour colour{is_missed ? Ink::refusing : Ink::quiet};
    // It holds for its whole window, not for each value of the line.
    const std::string prefix = is_missed                                               ? "missed the expectation: "
                               : bound.from > Instant::start() || bound.to < claim.end ? "expected for this span: "
                               : claim.trailing                                        ? "expected overall: "
                                                                                       : "expected: ";
    const double limit = bound.bound.value_or(0), left = x_of(bound.from), right = x_of(bound.to), y = y_of(limit);
    if (right <= left || bound.from > view_.seen || limit < low_ || limit > high_ * (1 + 1e-9)) return;
    if (!add_plot_label(prefix + (bound.figure == "at least 100%" ? "100%" : bound.figure),
                        {right + 7, y < kTop + 9 ? y + 9 : y - 9}, colour, true))
      return;
    Shape& rule = add_rule({left, y}, {right, y}, {colour.ink, 0, 0.6});
    rule.is_dashed = true;
    rule.tip = fmt::format("{}: {}", bound.claim, bound.figure);
  }

  const TimelineView& view_;
  view::TimelineAxis axis_;
  double track_, bottom_;
  double low_ = 0, high_ = 1;
  std::vector<Shape> shapes_, labels_;
  std::vector<std::pair<Point, double>> taken_;  // each label and its width
  std::vector<Point> plotted_;
  std::string summary_, previous_label_;
};

}  // namespace

picture::Diagram draw_timeline(const run_file::RunFile& file, const view::Marks& marks, std::span<const Claim> claims,
                               const TimelineView& view, PlotScale* scale) {
  TimelineDrawing drawing(view);
  drawing.add_chapters(chapters_of(file, marks, view.seen));
  drawing.add_track();
  drawing.add_faults(fault_bars(file, marks, view.seen));
  if (!claims.empty() && !claims.front().values.empty()) {
    drawing.add_claims(claims);
    if (claims.front().is_found || claims.front().is_changed) drawing.add_harms(claims.front().findings);
    if (scale != nullptr) *scale = drawing.scale();
  }
  drawing.add_violations(marks);
  return drawing.finish();
}

}  // namespace orrery::scene
