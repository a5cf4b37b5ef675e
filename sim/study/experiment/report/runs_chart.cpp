#include "study/experiment/report/runs_chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "parts/kit/captions.h"
#include "view/text_metrics.h"

namespace orrery::experiment {

namespace {

constexpr double kRunRadius = 3.2, kRunsTop = 8, kRunsAxisHeight = 26, kRunsColumn = 70, kRunsLine = 16;
constexpr double kMeanLevel = 0.82;  // of a row's height

// From 0 to 1. The golden ratio spreads consecutive seeds, so that runs with equal figures do not hide each other.
double jitter_of(std::uint64_t seed) {
  const double turns = static_cast<double>(seed % 1'000'000) * 0.6180339887498949;
  return turns - std::floor(turns);
}

charts::Shape run_disc(charts::Point at, double radius, charts::Colour fill, charts::Ink ring = charts::Ink::none) {
  return {.form = picture::Form::marker,
          .points = {at},
          .fill = fill,
          .stroke = {ring},
          .stroke_width = 1.5,
          .size = radius};
}

std::string runs_text(MetricUnit unit, const LevelFigures& figures) {
  std::vector<std::string> parts;
  if (figures.never > 0) parts.push_back(fmt::format("{} never", figures.never));
  if (figures.finite > 0)
    parts.push_back((figures.never > 0 ? "otherwise mean " : "mean ") + estimate_text(unit, figures.finite_mean));
  if (figures.missing > 0) parts.push_back(fmt::format("{} without a value", figures.missing));
  if (figures.aborted > 0) parts.push_back(fmt::format("{} aborted", figures.aborted));
  return fmt::to_string(fmt::join(parts, ", "));
}

// The title of the baseline's level would take the room of the plot.
std::string without_baseline(const std::string& text) {
  const std::size_t times = text.find(" times ");
  return times == std::string::npos ? text : text.substr(0, times) + "×";
}

}  // namespace

std::vector<std::vector<SeedFigure>> stored_runs(const Experiment& experiment, const Store& store,
                                                 std::size_t measure) {
  std::vector<std::vector<SeedFigure>> all(experiment.levels.size());
  for (std::size_t level = 0; level < all.size(); ++level) {
    // The runs and their figures are in the same order of seeds.
    const std::vector<SeedFigure> figures = store.figures(level, measure, experiment.seeds);
    auto figure = figures.begin();
    for (const KeptRun& run : store.runs(level, experiment.seeds))
      all[level].push_back(figure != figures.end() && figure->seed == run.seed ? *figure++
                                                                               : SeedFigure{run.seed, std::nan("")});
  }
  return all;
}

std::vector<RunsRow> runs_rows(const Experiment& experiment, const std::optional<Summary>& summary, std::size_t measure,
                               const std::vector<std::vector<SeedFigure>>& runs) {
  ORRERY_CHECK(runs.size() == experiment.levels.size(), "the runs of each level");
  std::vector<RunsRow> rows;
  for (std::size_t level = 0; level < runs.size(); ++level) {
    RunsRow& row = rows.emplace_back(RunsRow{experiment.levels[level].label(), runs[level]});
    if (summary)
      row.text = runs_text(experiment.measures[measure].unit, row.figures.emplace(summary->figures[measure][level]));
  }
  if (!summary) return rows;
  // The long names of finalists may differ only where the chart elides them.
  std::size_t number = 0;
  for (const Finalist& one : summary->tuning.finalists) rows[one.level].name.insert(0, fmt::format("{}: ", ++number));
  for (const Compared& one : compare(experiment, *summary)) {
    const double figure = one.published->value * one.scale;
    if (one.published->measure != measure || !std::isfinite(figure)) continue;
    const ComparedText words = compared_text(experiment, one);
    const std::string text =
        fmt::format("◇ published {} {}, here {}: {}", one.published->statistic, without_baseline(words.published),
                    without_baseline(words.simulated), words.result);
    rows[one.published->level].published.push_back({figure, text, one.holds()});
  }
  return rows;
}

RunsChart::RunsChart(MetricUnit unit, std::vector<RunsRow> rows) : unit_(unit), rows_(std::move(rows)) {
  Extent figures;
  for (const RunsRow& row : rows_) {
    names_width_ = std::max(names_width_, picture::text_width(row.name));
    texts_width_ = std::max(texts_width_, picture::text_width(row.text));
    for (const SeedFigure& run : row.runs) {
      figures.add(run.figure);
      has_never_ = has_never_ || std::isinf(run.figure);
      has_missing_ = has_missing_ || std::isnan(run.figure);
    }
    for (const RunsRow::PublishedValue& value : row.published) {
      figures.add(value.figure);
      texts_width_ = std::max(texts_width_, picture::text_width(value.text));
    }
  }
  if (figures.is_empty()) return;
  const Extent bounds = figures.padded(unit);
  axis_ = {bounds.low, bounds.high};
}

double RunsChart::height_min() const {
  double row_height = 30;
  for (const RunsRow& row : rows_)
    row_height = std::max(row_height, kRunsLine * static_cast<double>(row.published.size() + 1));
  return std::max(160.0, kRunsTop + kRunsAxisHeight + row_height * static_cast<double>(rows_.size()));
}

void RunsChart::resize(double width, double height) {
  const double columns = (int{has_never_} + int{has_missing_}) * kRunsColumn;
  width_ = width;
  axis_.from = std::min(names_width_, 0.3 * width) + 24;
  axis_.to = std::max(axis_.from + 1, width - texts_width_ - columns - 44);
  row_height_ = (std::max(height, height_min()) - kRunsTop - kRunsAxisHeight) /
                static_cast<double>(std::max<std::size_t>(1, rows_.size()));
}

double RunsChart::top_of(std::size_t level) const { return kRunsTop + row_height_ * static_cast<double>(level); }

double RunsChart::x_of(double figure) const {
  if (std::isfinite(figure)) return axis_.at(figure);
  return axis_.to + (std::isnan(figure) && has_never_ ? 1.9 : 0.9) * kRunsColumn;
}

charts::Point RunsChart::place_of(const RunDot& dot) const {
  return {x_of(dot.run.figure), top_of(dot.level) + row_height_ * (0.14 + 0.5 * jitter_of(dot.run.seed))};
}

void RunsChart::add_texts(charts::Shapes& shapes, std::size_t level) const {
  using namespace charts;
  const RunsRow& row = rows_[level];
  const double top = top_of(level), middle = top + row_height_ / 2;
  if (level > 0) shapes.push_back(rule({axis_.from, top}, {axis_.to, top}));
  shapes.push_back(label({axis_.from - 8, middle}, picture::elided(row.name, axis_.from - 16), Align::right));
  Point at{width_ - texts_width_ - 12, middle - kRunsLine * static_cast<double>(row.published.size()) / 2};
  shapes.push_back(label(at, row.text));
  for (const RunsRow::PublishedValue& value : row.published) {
    const Ink ink = value.is_met ? Ink::text : Ink::refusing;
    at.y += kRunsLine;
    shapes.push_back(label(at, value.text, Align::left, ink));
    // It is hollow, so that the mark of an equal mean stays visible inside it.
    shapes.push_back(diamond({x_of(value.figure), top + kMeanLevel * row_height_}, {ink}, Ink::none));
  }
}

void RunsChart::add_runs(charts::Shapes& shapes, std::size_t level) const {
  using namespace charts;
  const RunsRow& row = rows_[level];
  const Colour colour = stroke_of(level).colour, pale{colour.ink, colour.index, row.runs.size() > 200 ? 0.35 : 0.85};
  for (const SeedFigure& run : row.runs) {
    Shape disc = run_disc(place_of({level, run}), kRunRadius, pale);
    if (has_tips_)
      add_part(shapes, "run", {std::move(disc)}, tip_of({level, run}));
    else
      shapes.push_back(std::move(disc));
  }
  if (!row.figures) return;
  const LevelFigures& figures = *row.figures;
  for (const Outlier& far : figures.outliers)
    shapes.push_back(run_disc(place_of({level, {far.seed, far.figure}}), 2 * kRunRadius, {}, Ink::text));
  if (figures.finite == 0) return;
  const double x = x_of(figures.finite_mean.value), y = top_of(level) + kMeanLevel * row_height_;
  if (const auto& interval = figures.finite_mean.interval)
    shapes.push_back(line({{axis_.at(interval->low), y}, {axis_.at(interval->high), y}}, {colour}, 4));
  shapes.push_back(line({{x, y - 6}, {x, y + 6}}, {{Ink::text}}, 2));
}

charts::Shapes RunsChart::draw(double top, double bottom, const std::optional<RunDot>& pointed) const {
  using namespace charts;
  Shapes shapes;
  if (rows_.empty()) {
    for (unsigned seed = 0; seed < 24; ++seed) {
      const unsigned row = seed / 8;
      const Point at{width_ / 2 + 130 * jitter_of(seed) + 40 * row - 105, (top + bottom) / 2 + 26.0 * row - 70};
      shapes.push_back(run_disc(at, 5, stroke_of(row).colour));
    }
    return shapes;
  }
  // With the digits that tell neighbouring ticks apart.
  const NumberFormat format(unit_, {axis_.high, Interval{axis_.low, 2 * axis_.high - axis_.low}});
  std::vector<Tick> ticks = choose_ticks(axis_, [&](double value) { return format.value(value); });
  for (const Tick& tick : ticks) shapes.push_back(rule({x_of(tick.value), top}, {x_of(tick.value), bottom}));
  for (std::size_t level = 0; level < rows_.size(); ++level) {
    if (top_of(level) > bottom || top_of(level + 1) < top) continue;
    add_texts(shapes, level);
    add_runs(shapes, level);
  }
  if (pointed)
    shapes.push_back(run_disc(place_of(*pointed), 1.6 * kRunRadius, stroke_of(pointed->level).colour, Ink::text));
  shapes.push_back(box({0, bottom - kRunsAxisHeight + 2}, {width_, bottom}, {Ink::surface}));
  if (has_never_) ticks.push_back({INFINITY, std::string(kNever)});
  if (has_missing_) ticks.push_back({NAN, "no value"});
  for (const Tick& tick : ticks)
    shapes.push_back(label({x_of(tick.value), bottom - 14}, tick.text, Align::centre, Ink::quiet));
  return shapes;
}

charts::Diagram RunsChart::draw_whole() {
  constexpr double kPlotAndGaps = 420;
  const double height = std::max(height_min(), std::min(400.0, 70.0 * static_cast<double>(rows_.size())));
  resize(std::max(charts::kChartWidth, std::min(names_width_, 240.0) + texts_width_ + kPlotAndGaps), height);
  has_tips_ = true;
  return {width_, height, draw(0, height, std::nullopt), summary()};
}

std::string RunsChart::summary() const {
  std::vector<std::string> parts;
  for (const RunsRow& row : rows_) {
    parts.push_back(fmt::format("{}: {} runs, {}", row.name, row.runs.size(), row.text));
    for (const RunsRow::PublishedValue& value : row.published) parts.push_back(value.text);
  }
  return fmt::to_string(fmt::join(parts, "; "));
}

std::string RunsChart::tip_of(const RunDot& dot) const {
  const double figure = dot.run.figure;
  return fmt::format("{}, seed {}: {}", rows_.at(dot.level).name, dot.run.seed,
                     std::isnan(figure)   ? "no value"
                     : std::isinf(figure) ? std::string(kNever)
                                          : figure_text(unit_, figure));
}

std::optional<RunDot> RunsChart::dot_at(charts::Point place) const {
  const double row = std::floor((place.y - kRunsTop) / row_height_);
  if (row < 0 || row >= static_cast<double>(rows_.size())) return std::nullopt;
  const auto level = static_cast<std::size_t>(row);
  std::optional<RunDot> nearest;
  double reach = 9;
  for (const SeedFigure& run : rows_[level].runs) {
    const charts::Point at = place_of({level, run});
    if (const double distance = std::hypot(at.x - place.x, at.y - place.y); distance < reach) {
      reach = distance;
      nearest = RunDot{level, run};
    }
  }
  return nearest;
}

std::optional<RunDot> RunsChart::neighbour(const std::optional<RunDot>& from, int down, int right) const {
  std::size_t level = from ? from->level + static_cast<std::size_t>(down) : 0;
  while (level < rows_.size() && rows_[level].runs.empty()) level += static_cast<std::size_t>(down < 0 ? -1 : 1);
  if (level >= rows_.size()) return std::nullopt;
  std::vector<SeedFigure> runs = rows_[level].runs;
  std::ranges::stable_sort(runs, {}, [this](const SeedFigure& run) { return x_of(run.figure); });
  const auto same = from ? std::ranges::find(runs, from->run.seed, &SeedFigure::seed) : runs.end();
  const std::ptrdiff_t place = same == runs.end() ? 0 : same - runs.begin() + right;
  return RunDot{level, runs[static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(place, 0, std::ssize(runs) - 1))]};
}

}  // namespace orrery::experiment
