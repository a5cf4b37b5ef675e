#include "experiment/report/report_charts.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include <fmt/format.h>

#include "core/value_text.h"
#include "experiment/planning/levels.h"
#include "experiment/report/chart.h"
#include "experiment/report/svg.h"

namespace orrery::experiment {

namespace {

// A published quantile lies on the curve of its level, at its share of the runs.
std::optional<double> share_of_statistic(const std::string& statistic) {
  if (statistic == "p50") return 0.5;
  if (statistic == "p90") return 0.9;
  if (statistic == "p99") return 0.99;
  if (statistic == "min") return 0;
  if (statistic == "max") return 1;
  return std::nullopt;
}

ChartMean chart_mean(const Estimate& mean, std::size_t finite, std::size_t never, std::size_t total) {
  ChartMean out;
  if (finite > 0) out.mean = mean;
  out.is_partial = finite < total;
  if (finite == 0)
    out.note = never > 0 ? "never" : "no value";
  else if (out.is_partial)
    out.note = fmt::format("{} of {} runs", finite, total);
  return out;
}

class ChartChoice {
 public:
  ChartChoice(const Experiment& experiment, const Summary& summary, std::size_t measure)
      : experiment_(experiment), summary_(summary), index_(measure), measure_(experiment.measures[measure]) {}

  std::vector<ReportChart> choose(const Store& store) {
    add_means();
    add_spread(store);
    for (std::size_t i = 0; i < experiment_.series.size(); ++i)
      if (experiment_.series[i].measure == index_) add_series(experiment_.series[i], summary_.series[i]);
    if (summary_.histograms.contains(index_)) add_histograms();
    return std::move(charts_);
  }

 private:
  void add(const char* title, std::string svg, std::string caption) {
    if (!svg.empty()) charts_.push_back({title, std::move(svg), std::move(caption)});
  }

  ChartMean mean_of_level(std::size_t level) const {
    const LevelFigures& figures = summary_.figures[index_][level];
    ChartMean mean = chart_mean(figures.finite_mean, figures.finite, figures.never, figures.total());
    for (const Published& published : experiment_.published)
      if (published.statistic == "mean" && published.is_point() && published.level == level &&
          published.measure == index_)
        mean.published = published.value;
    return mean;
  }

  // Explains the symbols that occur.
  static std::string key_of(const std::vector<ChartRow>& rows, std::string_view partial = "A hollow point") {
    const auto any = [&](const auto& test) {
      return std::ranges::any_of(rows, [&](const ChartRow& row) { return std::ranges::any_of(row.means, test); });
    };
    std::string text;
    if (any([](const ChartMean& one) { return one.mean && one.is_partial; }))
      text += fmt::format(" {} leaves out runs without a finite value.", partial);
    if (any([](const ChartMean& one) { return !one.mean; }))
      text += " No mean is drawn where no run has a finite value.";
    return text;
  }
  std::string published_key(bool of_means) const {
    const bool any = std::ranges::any_of(experiment_.published, [&](const Published& one) {
      return one.measure == index_ && one.is_point() && (one.statistic == "mean") == of_means;
    });
    return any ? " Diamonds mark published values." : "";
  }

  void add_means() {
    std::vector<std::size_t> varied;
    for (std::size_t factor = 0; factor < experiment_.factors.size(); ++factor)
      if (experiment_.factors[factor].values.size() > 1) varied.push_back(factor);
    if (!varied.empty()) {
      // The x axis suits a numeric factor with many values.
      const std::size_t along = *std::ranges::max_element(varied, {}, [&](std::size_t factor) {
        const std::vector<std::string>& values = experiment_.factors[factor].values;
        return std::tuple(numeric_values(values).has_value(), values.size());
      });
      const GridChart grid = grid_along(along, varied);
      if (varied.size() > 1 || (!grid.positions.empty() && grid.columns.size() > 2)) {
        add("Means", line_chart(grid),
            fmt::format("Mean over seeds{}.{}{}",
                        grid.rows.size() <= kMaxBands ? ", with its 95% confidence interval" : "", key_of(grid.rows),
                        published_key(true)));
        if (varied.size() > 1)
          add("Heat map", heat_map(grid),
              "Heat map of the mean over seeds." + key_of(grid.rows, "A mean with an asterisk"));
        return;
      }
    }
    MeansChart chart{measure_.name, measure_.unit};
    for (std::size_t level = 0; level < experiment_.levels.size(); ++level)
      chart.rows.push_back({experiment_.levels[level].label(), {mean_of_level(level)}});
    add("Means", svg_of(chart),
        "The mean of each level with its 95% confidence interval." + key_of(chart.rows) + published_key(true));
  }

  // One factor gives the columns, and each combination of the others a row.
  GridChart grid_along(std::size_t along, const std::vector<std::size_t>& varied) const {
    const Dimension& factor = experiment_.factors[along];
    GridChart grid{measure_.name, measure_.unit, factor.path};
    std::vector<std::size_t> order(factor.values.size()), column_of(order.size());
    std::iota(order.begin(), order.end(), 0);
    if (const auto numeric = numeric_values(factor.values)) {
      std::ranges::stable_sort(order, {}, [&](std::size_t value) { return numeric->numbers[value]; });
      for (const std::size_t value : order) grid.positions.push_back(numeric->numbers[value]);
      if (grid.positions.front() == grid.positions.back()) grid.positions.clear();
      grid.column_unit = numeric->unit;
    }
    for (const std::size_t value : order) {
      column_of[value] = grid.columns.size();
      grid.columns.push_back(factor.values[value]);
    }
    std::map<std::string, std::size_t> row_of;
    for (std::size_t level = 0; level < experiment_.levels.size(); ++level) {
      std::string name;
      for (const std::size_t other : varied)
        if (other != along)
          name += fmt::format("{}{} {}", name.empty() ? "" : ", ", experiment_.factors[other].name,
                              experiment_.factors[other].values[coordinate_of(experiment_, level, other)]);
      const auto [row, is_new] = row_of.try_emplace(name, grid.rows.size());
      if (is_new) grid.rows.push_back({name, std::vector<ChartMean>(order.size())});
      grid.rows[row->second].means[column_of[coordinate_of(experiment_, level, along)]] = mean_of_level(level);
    }
    return grid;
  }

  void add_spread(const Store& store) {
    if (experiment_.levels.size() > svg::kStrokeCount || experiment_.seeds.count() < 2) return;
    SpreadChart chart{measure_.name, measure_.unit, {}};
    bool has_never = false, has_missing = false;
    for (std::size_t level = 0; level < experiment_.levels.size(); ++level) {
      SpreadCurve& curve = chart.curves.emplace_back(SpreadCurve{experiment_.levels[level].label(), {}, {}});
      for (const SeedFigure& one : store.figures(level, index_, experiment_.seeds)) curve.sorted.push_back(one.figure);
      std::ranges::sort(curve.sorted);
      const LevelFigures& figures = summary_.figures[index_][level];
      has_never = has_never || figures.never > 0;
      has_missing = has_missing || figures.runs < figures.total();
      for (const Published& published : experiment_.published)
        if (const auto share = share_of_statistic(published.statistic);
            share && published.is_point() && published.level == level && published.measure == index_)
          curve.marks.push_back({published.value, *share});
    }
    add("Distribution", svg_of(chart),
        fmt::format("Cumulative distribution: the fraction of runs at or below each value.{}{}{}",
                    has_never ? " Runs with the value \"never\" keep a curve below 100%." : "",
                    has_missing ? " Runs without a value are left out." : "", published_key(false)));
  }

  void add_histograms() {
    HistogramChart chart{measure_.histogram_label, measure_.unit, summary_.histograms.at(index_)};
    for (const Level& level : experiment_.levels) chart.names.push_back(level.label());
    std::string notes = " Values are accurate to 0.8%.";
    if (std::ranges::any_of(chart.histograms,
                            [](const Histogram& one) { return one.count() > 0 && one.minimum() == 0; }))
      notes += " Samples of 0 lie on the left edge.";
    add("Samples", svg_of(chart),
        "Cumulative distribution (CDF) of the samples of all runs, on a logarithmic axis." + notes);
    chart.is_tail = true;
    add("Tail", svg_of(chart),
        "Tail of the same distribution, on logarithmic axes. A curve crosses 1% at its p99." + notes);
  }

  void add_series(const TimeSeries& series, const std::vector<std::vector<WindowFigures>>& levels) {
    // The series may cover more than the measure's own time window.
    const bool has_own_name = measure_.name.find(" during ") == std::string::npos;
    GridChart grid{
        has_own_name || measure_.is_quotient ? measure_.name : measure_.name.substr(0, measure_.name.find(" during ")),
        measure_.unit, "simulated time"};
    const auto in_nanoseconds = [](Duration time) { return static_cast<double>(time.nanoseconds()); };
    const DisplayUnit time = display_unit(MetricUnit::duration, in_nanoseconds(series.windows.back().end));
    grid.column_unit = time.symbol;
    grid.is_time = true;
    for (const TimeSeries::Window& window : series.windows)
      grid.positions.push_back((in_nanoseconds(window.begin) + in_nanoseconds(window.end)) / 2 / time.divisor);
    for (std::size_t level = 0; level < levels.size(); ++level) {
      ChartRow& row = grid.rows.emplace_back(ChartRow{experiment_.levels[level].label()});
      for (const WindowFigures& window : levels[level]) {
        row.means.push_back(
            chart_mean(window.mean, window.finite, window.never, window.finite + window.never + window.missing));
        if (window.finite > 1) row.means.back().spread = Interval{window.p10, window.p90};
      }
    }
    const bool has_bands = levels.size() <= kMaxBands && experiment_.seeds.count() > 1;
    add("Over time", line_chart(grid),
        fmt::format(
            "Mean over seeds in windows of {}.{}{}", exact_text(series.windows[0].end - series.windows[0].begin),
            has_bands ? " The dark band is its 95% confidence interval; the light band spans the 10th to the 90th "
                        "percentile of the runs."
                      : "",
            key_of(grid.rows)));
  }

  const Experiment& experiment_;
  const Summary& summary_;
  const std::size_t index_;
  const Measure& measure_;
  std::vector<ReportChart> charts_;
};

}  // namespace

std::vector<ReportChart> charts_of(const Experiment& experiment, const Summary& summary, const Store& store,
                                   std::size_t measure) {
  return ChartChoice(experiment, summary, measure).choose(store);
}

}  // namespace orrery::experiment
