#include "study/experiment/report/report_charts.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include <fmt/format.h>

#include "base/core/statistic.h"
#include "base/core/value_text.h"
#include "study/experiment/analysis/wording/phrases.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/values.h"
#include "study/experiment/report/chart.h"
#include "view/charts/marks.h"

namespace orrery::experiment {

namespace {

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

// The factors with several values. Each combination of their values is a level, in the order of the levels.
struct ChartFactors {
  std::vector<Dimension> dimensions = {};
  std::vector<factorial::Role> roles = {};

  // The x axis suits numbers, above all if they are too many for colours, and then the load.
  std::size_t x_factor() const {
    return std::ranges::max(positions(), {}, [&](std::size_t factor) {
      const std::vector<std::string>& values = dimensions[factor].values;
      const std::size_t count = values.size();
      return std::tuple(numeric_values(values, dimensions[factor].path).has_value(), count > charts::kStrokeCount,
                        count > 2, roles[factor], count);
    });
  }
  // Designs get colour first. If `last` is the x axis of the means, they keep that colour in the other charts.
  Encoding encoding(std::optional<std::size_t> last = {}) const {
    std::vector<std::size_t> priority = positions();
    std::ranges::stable_sort(priority, {},
                             [&](std::size_t factor) { return std::tuple(factor == last, roles[factor]); });
    return encode(dimensions, priority);
  }
  ChartFactors without(std::size_t factor) const {
    ChartFactors rest = *this;
    rest.dimensions.erase(rest.dimensions.begin() + static_cast<std::ptrdiff_t>(factor));
    rest.roles.erase(rest.roles.begin() + static_cast<std::ptrdiff_t>(factor));
    return rest;
  }
  std::vector<std::size_t> positions() const {
    std::vector<std::size_t> all(dimensions.size());
    std::iota(all.begin(), all.end(), 0);
    return all;
  }
};

// "system.user.arrivals.rate" reads "user arrivals rate".
std::string path_title(std::string path) {
  if (path.starts_with("system.")) path.erase(0, path.find('.') + 1);
  std::ranges::replace_if(path, [](char letter) { return letter == '.' || letter == '_'; }, ' ');
  return path;
}

// Variants have the names that the conclusions give them.
Dimension with_variant_titles(Dimension factor, const Scenario& scenario) {
  if (factor.path != "variant") return factor;
  for (std::string& value : factor.values)
    if (std::string title = wording::variant_title(scenario, value); !title.empty()) value = std::move(title);
  return factor;
}

// Empty unless the levels are a full grid.
ChartFactors charted_factors(const Experiment& experiment) {
  if (combination_count(experiment.factors) != experiment.levels.size()) return {};
  const factorial::Design design = factorial::design_of(experiment, 0);
  ChartFactors varied;
  for (std::size_t factor = 0; factor < experiment.factors.size(); ++factor) {
    if (experiment.factors[factor].values.size() < 2) continue;
    varied.dimensions.push_back(with_variant_titles(experiment.factors[factor], experiment.levels.front().scenario));
    varied.roles.push_back(design.axes[factor].role);
  }
  return varied;
}

// For the charts with a line for each level.
Encoding encode_levels(const Experiment& experiment) {
  const ChartFactors varied = charted_factors(experiment);
  if (varied.dimensions.size() > 1) return varied.encoding(varied.x_factor());
  Dimension levels{"", experiment.factors.size() == 1 ? experiment.factors[0].name : "", {}};
  for (const Level& level : experiment.levels) levels.values.push_back(level.label());
  return encode({&levels, 1}, {0});
}

class ChartChoice {
 public:
  ChartChoice(const Experiment& experiment, const Summary& summary, std::size_t measure)
      : experiment_(experiment),
        summary_(summary),
        index_(measure),
        measure_(experiment.measures[measure]),
        title_(wording::measure_title(measure_)),
        levels_(encode_levels(experiment)) {}

  std::vector<ReportChart> choose(const Store& store) {
    add_means();
    add_spread(store);
    for (std::size_t i = 0; i < experiment_.series.size(); ++i)
      if (experiment_.series[i].measure == index_) add_series(experiment_.series[i], summary_.series[i]);
    if (summary_.histograms.contains(index_)) add_histograms();
    return std::move(charts_);
  }

 private:
  void add(const char* title, charts::Diagram diagram, std::string caption) {
    if (!diagram.shapes.empty()) charts_.push_back({title, std::move(diagram), std::move(caption)});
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
    if (const ChartFactors varied = charted_factors(experiment_); !varied.dimensions.empty()) {
      const GridChart grid = grid_along(varied.x_factor(), varied);
      if (grid.rows.size() > 1 || (!grid.positions.empty() && grid.columns.size() > 2)) {
        add("Means", line_chart(grid),
            fmt::format("Mean over seeds{}.{}{}{}", grid.shows_intervals() ? ", with its 95% confidence interval" : "",
                        grid.encoding.caption, key_of(grid.rows), published_key(true)));
        if (grid.rows.size() > 1)
          add("Heat map", heat_map(grid),
              "Heat map of the mean over seeds." + key_of(grid.rows, "A mean with an asterisk"));
        return;
      }
    }
    MeansChart chart{title_, measure_.unit};
    for (std::size_t level = 0; level < experiment_.levels.size(); ++level)
      chart.rows.push_back({wording::level_phrase(experiment_, level), {mean_of_level(level)}});
    add("Means", draw_chart(chart),
        "The mean of each level with its 95% confidence interval." + key_of(chart.rows) + published_key(true));
  }

  // One factor gives the columns, and each combination of the others a row.
  GridChart grid_along(std::size_t along, const ChartFactors& varied) const {
    const Dimension& factor = varied.dimensions[along];
    GridChart grid{title_, measure_.unit, factor.is_named ? factor.name : path_title(factor.path)};
    const std::vector<std::size_t> order = display_order(factor);
    if (const auto numeric = axis_values(factor)) {
      for (const std::size_t value : order) grid.positions.push_back(numeric->numbers[value]);
      if (grid.positions.front() == grid.positions.back()) grid.positions.clear();
      grid.column_unit = numeric->unit;
    }
    for (const std::size_t value : order) grid.columns.push_back(value_with_unit(factor, value));
    const ChartFactors others = varied.without(along);
    grid.row_factors = others.dimensions;
    grid.encoding = others.encoding();
    const std::size_t stride = combination_count(std::span(varied.dimensions).subspan(along + 1));
    for (std::size_t index = 0; index < combination_count(grid.row_factors); ++index) {
      ChartRow& row = grid.rows.emplace_back(ChartRow{combination_name(grid.row_factors, index)});
      const std::size_t first_level = index / stride * stride * order.size() + index % stride;
      for (const std::size_t value : order) row.means.push_back(mean_of_level(first_level + value * stride));
    }
    return grid;
  }

  void add_spread(const Store& store) {
    if (experiment_.levels.size() > charts::kStrokeCount || experiment_.seeds.count() < 2) return;
    // Without variation between the seeds, the curves would only repeat the means.
    if (std::ranges::all_of(summary_.figures[index_], &LevelFigures::is_constant)) return;
    SpreadChart chart{title_, measure_.unit, {}, levels_};
    bool has_never = false, has_missing = false;
    for (std::size_t level = 0; level < experiment_.levels.size(); ++level) {
      SpreadCurve& curve = chart.curves.emplace_back();
      for (const SeedFigure& one : store.figures(level, index_, experiment_.seeds)) curve.sorted.push_back(one.figure);
      std::ranges::sort(curve.sorted);
      const LevelFigures& figures = summary_.figures[index_][level];
      has_never = has_never || figures.never > 0;
      has_missing = has_missing || figures.runs < figures.total();
      for (const Published& published : experiment_.published)
        if (const auto share = read_statistic(published.statistic).value_or(Statistic{}).share();
            share && published.is_point() && published.level == level && published.measure == index_)
          curve.marks.push_back({published.value, *share});
    }
    add("Distribution", draw_chart(chart),
        fmt::format("Cumulative distribution: the fraction of runs at or below each value.{}{}{}{}", levels_.caption,
                    has_never ? " Runs with the value \"never\" keep a curve below 100%." : "",
                    has_missing ? " Runs without a value are left out." : "", published_key(false)));
  }

  void add_histograms() {
    HistogramChart chart{measure_.histogram_label, measure_.unit, summary_.histograms.at(index_), levels_};
    std::string notes = levels_.caption + " Values are accurate to 0.8%.";
    if (std::ranges::any_of(chart.histograms,
                            [](const Histogram& one) { return one.count() > 0 && one.minimum() == 0; }))
      notes += " Samples of 0 lie to the left of the axis.";
    add("Samples", draw_chart(chart),
        "Cumulative distribution (CDF) of the samples of all runs, on a logarithmic axis that covers p2 to p99.5." +
            notes);
    chart.is_tail = true;
    add("Tail", draw_chart(chart),
        "Tail of the same distribution, on logarithmic axes. A curve crosses 1% at its p99." + notes);
  }

  void add_series(const TimeSeries& series, const std::vector<std::vector<WindowFigures>>& levels) {
    // The series may cover more than the measure's own time window.
    GridChart grid{measure_.is_quotient ? title_ : title_.substr(0, title_.find(" during ")), measure_.unit,
                   "simulated time"};
    const auto in_nanoseconds = [](Duration time) { return static_cast<double>(time.nanoseconds()); };
    const DisplayUnit time = display_unit(MetricUnit::duration, in_nanoseconds(series.windows.back().end));
    grid.column_unit = time.symbol;
    grid.is_time = true;
    grid.encoding = levels_;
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
    const bool has_bands = grid.shows_intervals() && experiment_.seeds.count() > 1;
    add("Over time", line_chart(grid),
        fmt::format("Mean over seeds in windows of {}.{}{}{}",
                    exact_text(series.windows[0].end - series.windows[0].begin), levels_.caption,
                    has_bands
                        ? " The dark band is its 95% confidence interval; the light band spans the 10th to the 90th "
                          "percentile of the runs."
                        : "",
                    key_of(grid.rows)));
  }

  const Experiment& experiment_;
  const Summary& summary_;
  const std::size_t index_;
  const Measure& measure_;
  const std::string title_;
  const Encoding levels_;
  std::vector<ReportChart> charts_;
};

}  // namespace

std::vector<ReportChart> charts_of(const Experiment& experiment, const Summary& summary, const Store& store,
                                   std::size_t measure) {
  return ChartChoice(experiment, summary, measure).choose(store);
}

}  // namespace orrery::experiment
