#include "view/charts/metric_charts.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "base/text/ascii.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/metrics.h"
#include "view/cards/phrases.h"
#include "view/charts/marks.h"
#include "view/charts/ticks.h"
#include "view/text_metrics.h"

namespace orrery::charts {

namespace {

using view::ExpectedBound;
using view::Series;
using view::SeriesTable;

// What a bucket costs grows with the events of the run.
constexpr std::size_t kBuckets = 100, kFewerBuckets = 50;
constexpr std::uint64_t kManyEvents = 500'000;
constexpr double kLaneHeightMin = 70, kPlotTop = 18, kNameWidth = 100, kNoteSize = 11;

std::string series_name(const Series& series) {
  std::string name = (series.statistic.empty() ? "" : series.statistic + " ") + series.metric;
  std::ranges::replace(name, '_', ' ');
  return name + (series.isRunningTotal ? ", running total" : "");
}

std::string of_clause(const Series& series) { return series.of.empty() ? "" : " of " + series.of; }

std::string series_key(const Series& series) {
  return (series.statistic.empty() ? "" : series.statistic + " ") + series.metric + of_clause(series);
}

// A sign, so that colour is not the only cue.
std::string verdict_sign(const std::optional<Verdict>& verdict) {
  return !verdict ? "… " : verdict == Verdict::held ? "✓ " : verdict == Verdict::failed ? "✗ " : "? ";
}

Ink verdict_ink(const std::optional<Verdict>& verdict) {
  return !verdict || verdict == Verdict::undecided ? Ink::quiet : verdict == Verdict::held ? Ink::good : Ink::refusing;
}

// Gives both the same rows in the order of `own`. A row that one run lacks has no values there.
void align_rows(SeriesTable& own, SeriesTable& other) {
  const auto blank = [](Series series) {
    std::ranges::fill(series.values, series.whole = std::nullopt);
    return series;
  };
  const auto key = [](const Series& series) { return std::pair(series_key(series), series.isRunningTotal); };
  std::vector<Series> rest = std::exchange(other.series, {});
  for (const Series& series : own.series) {
    const auto same = std::ranges::find(rest, key(series), key);
    other.series.push_back(same == rest.end() ? blank(series) : *same);
    if (same != rest.end()) rest.erase(same);
  }
  std::ranges::transform(rest, std::back_inserter(own.series), blank);
  std::ranges::move(rest, std::back_inserter(other.series));
}

// Draws in one lane, whose x is in seconds.
class MetricPlot {
 public:
  MetricPlot(const picture::Viewport& viewport, const Axis& values)
      : viewport_(viewport), values_(values), left_(x(viewport.from)), right_(x(viewport.to)), free_(right_) {
    for (const double y : {values.from, values.to}) shapes_.push_back(rule({left_, y}, {right_, y}));
  }

  // A bucket without a sample, as when all requests hang, is a gap that a dotted line bridges.
  void add_curve(const SeriesTable& table, std::size_t row, bool is_other) {
    const auto& values = table.series[row].values;
    std::vector<std::vector<Point>> pieces;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const double from = x(table.startOf(i)), to = x(table.startOf(i + 1)), y = values_.at(values[i].value_or(0));
      if (!values[i] || from == to) continue;
      if (pieces.empty() || !values[i - 1]) pieces.push_back({{from, y}});
      pieces.back().push_back({(from + to) / 2, y});
      if (i + 1 == values.size() || !values[i + 1]) pieces.back().push_back({to, y});
    }
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      const std::vector<Point>& piece = pieces[i];
      if (i > 0) shapes_.push_back(line({pieces[i - 1].back(), piece.front()}, {{Ink::quiet}, 1}));
      if (!is_other) {
        Shape& area = shapes_.emplace_back(line(piece, {}));
        area.fill = {Ink::serving, 0, 0.14};
        area.points.insert(area.points.end(), {{piece.back().x, values_.from}, {piece.front().x, values_.from}});
      }
      shapes_.push_back(is_other ? line(piece, {{Ink::text}, 5}, 1.2) : line(piece, {{Ink::serving}}, 2));
    }
  }

  // It spans the expectation's period, at the top if it has no bound on these values.
  void add_bound(const ExpectedBound& bound) {
    if (bound.to <= viewport_.from || bound.from >= viewport_.to) return;
    const double y = values_.at(bound.bound.value_or(values_.high));
    const Ink ink = verdict_ink(bound.verdict);
    shapes_.push_back(line({{x(bound.from), y}, {x(bound.to), y}}, {{ink}, 1.5}));
    for (const Instant end : {bound.from, bound.to})
      shapes_.push_back(line({{x(end), y - 4}, {x(end), y + 4}}, {{ink}}, 1.5));
    add_result(bound.to, verdict_sign(bound.verdict) + bound.figure, ink);
  }

  // A result stands above the plot and ends at the time when it is known, or else before the results added so far.
  void add_result(Instant known, const std::string& text, Ink ink) {
    if (known > viewport_.seen) return;
    const double width = (picture::text_width(text, {kNoteSize}) + 14) * pixel();
    const double end = std::min(free_, std::max(x(known), left_ + kNameWidth / 2 * pixel() + width));
    add_note({end, kPlotTop / 2}, text, Align::right, ink);
    free_ = end - width;
  }

  Shapes finish(MetricUnit unit) {
    for (const double value : {values_.low, values_.high})
      add_note({left_, values_.at(value) - kPlotTop / 2}, short_figure(unit, value), Align::left, Ink::quiet);
    return std::move(shapes_);
  }

 private:
  double x(Instant time) const { return std::clamp(time, viewport_.from, viewport_.to).since_start().seconds(); }
  double pixel() const { return (right_ - left_) / viewport_.pixels; }
  void add_note(Point at, const std::string& text, Align align, Ink ink) {
    shapes_.emplace_back(label(at, text, align, ink)).text_size = kNoteSize;
  }

  const picture::Viewport& viewport_;
  const Axis values_;
  const double left_, right_;
  double free_;  // no result stands to its left; at most right_
  Shapes shapes_;
};

std::string whole_text(const Series& series) {
  return series.whole ? figure_text(series.unit, series.whole) : "no data";
}

}  // namespace

MetricCharts::MetricCharts(const run_file::RunFile& file, std::string other, view::SeriesProgress progress)
    : path_(file.path()),
      other_path_(std::move(other)),
      buckets_(static_cast<std::uint64_t>(file.last()) > kManyEvents ? kFewerBuckets : kBuckets),
      progress_(std::move(progress)) {}

bool MetricCharts::read(std::size_t /*events*/) {
  const view::SeriesProgress progress = std::exchange(progress_, nullptr);
  if (!progress) return false;
  auto own = view::readSeries(path_, buckets_, progress);
  auto other = other_path_.empty() ? SeriesTable() : view::readSeries(other_path_, buckets_, progress);
  if (!own || !other) {
    error_ = (own ? other : own).error();
    return false;
  }
  own_ = *std::move(own);
  other_ = *std::move(other);
  if (!other_path_.empty()) align_rows(own_, other_);
  return false;
}

picture::Lane MetricCharts::lane(std::size_t row, const picture::Viewport& viewport) const {
  const Series& series = own_.series[row];
  const bool compares = !other_.series.empty();
  // Whole lanes fill the view.
  const double count = compares ? 1 : std::max(1.0, std::floor(viewport.height / kLaneHeightMin));
  picture::Lane lane{.label = fmt::to_string(
                         fmt::join(picture::wrapped_lines(ascii::capitalised(series_name(series)), kNameWidth), "\n")),
                     .height = std::max(2 * kPlotTop, std::floor(viewport.height / count)),
                     .legend = {{series.of.empty() ? "whole system" : series.of}}};
  lane.caption_y = (kPlotTop + lane.height) / 2;
  if (series.statistic.empty() && !series.isRunningTotal &&
      (series.unit == MetricUnit::count || series.unit == MetricUnit::duration))
    lane.legend.push_back({"every " + scene::phrase::duration(own_.bucket())});

  double most = std::max(series.unit == MetricUnit::percent ? 1.0 : 0.0, std::ranges::max(series.values).value_or(0));
  if (compares) most = std::max(most, std::ranges::max(other_.series[row].values).value_or(0));
  std::vector<ExpectedBound> bounds = own_.bounds;
  std::erase_if(bounds, [&](const ExpectedBound& bound) { return bound.series != row; });
  std::ranges::stable_sort(bounds, std::greater(), &ExpectedBound::to);
  for (const ExpectedBound& bound : bounds) most = std::max(most, bound.bound.value_or(0));

  MetricPlot plot(viewport, {0, most > 0 ? most : 1, lane.height - 6, kPlotTop});
  if (!compares)
    plot.add_result(own_.end, series.isRunningTotal ? "reaches " + whole_text(series) : whole_text(series) + " overall",
                    Ink::quiet);
  for (const ExpectedBound& bound : bounds) plot.add_bound(bound);
  plot.add_curve(own_, row, false);
  if (compares) {
    plot.add_curve(other_, row, true);
    lane.legend.push_back({"╌╌ " + whole_text(other_.series[row])});
    lane.legend.push_back({whole_text(series), {Ink::serving}});
  }
  lane.shapes = plot.finish(series.unit);
  return lane;
}

std::vector<picture::Lane> MetricCharts::lanes(const picture::Viewport& viewport) {
  ORRERY_CHECK(other_.series.empty() || other_.series.size() == own_.series.size(), "both runs to have the same rows");
  std::vector<picture::Lane> all;
  all.reserve(own_.series.size());
  for (std::size_t row = 0; row < own_.series.size(); ++row) all.push_back(lane(row, viewport));
  return all;
}

std::vector<std::string> MetricCharts::captions(Instant time) {
  std::vector<std::string> texts;
  if (!other_.series.empty()) return texts;
  for (const Series& series : own_.series) {
    const std::optional<double>& value = series.values[own_.bucketAt(time)];
    texts.push_back(value ? "now " + short_figure(series.unit, *value) : "no value now");
  }
  return texts;
}

std::string MetricCharts::summary(const run_file::Frame& frame) {
  std::string text;
  for (const Series& series : own_.series)
    text += fmt::format("{}{}: now {}, {} {}\n", series_name(series), of_clause(series),
                        figure_text(series.unit, series.values[own_.bucketAt(frame.time)]),
                        series.isRunningTotal ? "total" : "overall", figure_text(series.unit, series.whole));
  for (const ExpectedBound& bound : own_.bounds)
    text += fmt::format("{}: {}, {}\n", bound.claim, bound.verdict ? verdict_text(*bound.verdict) : "not yet decided",
                        bound.figure);
  return text;
}

picture::Probe MetricCharts::probe(std::size_t lane, Instant time) {
  const Series& series = own_.series.at(lane);
  const std::size_t bucket = own_.bucketAt(time);
  std::string tip =
      fmt::format("{} {}: {}", series.isRunningTotal ? "by" : view::instantText(own_.startOf(bucket)) + " to",
                  view::instantText(own_.startOf(bucket + 1)), figure_text(series.unit, series.values[bucket]));
  for (const ExpectedBound& bound : own_.bounds)
    if (bound.series == lane) tip += fmt::format("\n{}{}: {}", verdict_sign(bound.verdict), bound.claim, bound.figure);
  return {tip};
}

std::string MetricCharts::help(std::size_t lane) const {
  const Series& series = own_.series.at(lane);
  const Metric* metric = find_metric(series.metric);
  return fmt::format("{}:\n{}", series_name(series), metric == nullptr ? std::string_view() : metric->help);
}

std::optional<std::size_t> MetricCharts::lane_of(const std::vector<std::string>& names) const {
  const std::vector<Series>& rows = own_.series;
  for (const std::string& name : names) {
    auto row = std::ranges::find(rows, name, series_key);
    if (const auto bound = std::ranges::find(own_.bounds, name, &ExpectedBound::claim); bound != own_.bounds.end()) {
      row = rows.begin() + static_cast<std::ptrdiff_t>(bound->series);
      // A run without this expectation has the metric only in its summary, whose rows come first.
      const auto is_alike = [&bounded = *row](const Series& one) {
        return one.metric == bounded.metric && one.statistic == bounded.statistic &&
               (bounded.of.empty() || one.of == bounded.of);
      };
      if (!other_.series.empty() && !other_.series[bound->series].whole) row = std::ranges::find_if(rows, is_alike);
    }
    if (row != rows.end()) return static_cast<std::size_t>(row - rows.begin());
  }
  return std::nullopt;
}

picture::Offered<picture::PanelSource> charts_panel(const run_file::RunFile& file, view::SeriesProgress progress) {
  return {"charts", "Charts", std::make_unique<MetricCharts>(file, "", std::move(progress))};
}

}  // namespace orrery::charts
