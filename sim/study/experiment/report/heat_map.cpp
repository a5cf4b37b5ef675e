#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "study/experiment/report/chart.h"
#include "study/experiment/report/scale.h"
#include "view/text_metrics.h"
#include "view/theme.h"

namespace orrery::experiment {

namespace {

// The colour scale: logarithmic if the values span orders of magnitude.
class HeatScale {
 public:
  HeatScale(const Extent& values, MetricUnit unit) : values_(values), is_logarithmic_(values.spans_decades(unit)) {}

  double share_of(double value) const {
    return values_.has_width() ? charts::Axis{values_.low, values_.high, 0, 1, is_logarithmic_}.at(value) : 0.5;
  }

  void add_legend(charts::Shapes& shapes, double left, double top, MetricUnit unit) const {
    if (!values_.has_width()) return;
    constexpr int kSteps = 40;
    constexpr double kStep = 6;
    for (int i = 0; i < kSteps; ++i)
      shapes.push_back(charts::box({left + kStep * i, top}, {left + kStep * (i + 1) + 0.5, top + 10},
                                   picture::ramp_colour(i / (kSteps - 1.0))));
    // Enough digits to tell the two ends apart.
    const double margin = std::min(values_.high - values_.low, values_.low > 0 ? values_.low : values_.high);
    const auto end = [&](double value) { return estimate_text(unit, {value, Interval{value, value + margin}}); };
    shapes.push_back(charts::label({left - 8, top + 5}, end(values_.low), charts::Align::right, charts::Ink::quiet));
    shapes.push_back(charts::label({left + kStep * kSteps + 8, top + 5},
                                   end(values_.high) + (is_logarithmic_ ? " (logarithmic)" : ""), charts::Align::left,
                                   charts::Ink::quiet));
  }

 private:
  Extent values_;
  bool is_logarithmic_;
};

struct HeatCell {
  double x, y, width, height;
};

void add_heat_cell(charts::Shapes& shapes, const HeatCell& cell, const ChartMean& one, const std::string& name,
                   const HeatScale& scale, MetricUnit unit) {
  const std::string text = one.mean ? estimate_text(unit, *one.mean) + (one.is_partial ? "*" : "") : one.note;
  const double gap = std::min(cell.width, cell.height) > 8 ? 1 : 0;
  charts::Shape box = charts::box(
      {cell.x, cell.y}, {cell.x + cell.width - gap, cell.y + cell.height - gap},
      one.mean ? picture::ramp_colour(scale.share_of(one.mean->value)) : charts::Colour{charts::Ink::hairline});
  if (cell.height >= 16 && picture::text_width(text) <= cell.width - gap) box.text = text;
  charts::add_part(shapes, "cell", {box},
                   fmt::format("{}: {}{}", name, text, one.mean && one.is_partial ? " " + one.note : ""));
}

// The names of the rows, as a table with a column for each factor.
class HeatRowLabels {
 public:
  explicit HeatRowLabels(std::span<const Dimension> factors) : factors_(factors) {
    constexpr double kMaxWidth = 400;
    for (const Dimension& factor : factors) {
      double width = picture::text_width(factor.name);
      for (const std::string& value : factor.values) width = std::max(width, picture::text_width(value));
      edges_.push_back(right() + width + kGap);
    }
    const double shrink = std::min(1.0, kMaxWidth / right());
    for (double& edge : edges_) edge *= shrink;
  }

  double right() const { return edges_.back(); }
  void add_header(charts::Shapes& shapes, double y) const {
    for (std::size_t i = 0; i < factors_.size(); ++i)
      shapes.push_back(label(i, y, factors_[i].name, charts::Ink::text));
  }
  void add_row(charts::Shapes& shapes, std::size_t index, double y) const {
    const std::vector<std::size_t> values = combination_of(factors_, index);
    for (std::size_t i = 0; i < factors_.size(); ++i)
      shapes.push_back(label(i, y, factors_[i].values[values[i]], charts::Ink::quiet));
  }

 private:
  static constexpr double kGap = 12;

  charts::Shape label(std::size_t factor, double y, std::string_view text, charts::Ink ink) const {
    const double end = edges_[factor + 1] - kGap;
    return charts::label({end, y}, picture::elided(text, end - edges_[factor] + 1), charts::Align::right, ink);
  }

  std::span<const Dimension> factors_;
  std::vector<double> edges_{16};
};

}  // namespace

charts::Diagram heat_map(const GridChart& chart) {
  using namespace charts;
  constexpr double kGridTop = 52;
  constexpr std::size_t kMaxLabelledRows = 100;
  Extent values;
  double labels = 0;
  for (const ChartRow& row : chart.rows)
    for (const ChartMean& one : row.means)
      if (one.mean) values.add(one.mean->value);
  if (values.is_empty()) return {};
  for (const std::string& column : chart.columns) labels = std::clamp(picture::text_width(column) + 8, labels, 80.0);
  const HeatScale scale(values.in_proportion(chart.unit), chart.unit);
  const HeatRowLabels names(chart.row_factors);
  const double left = names.right(), right = kChartWidth - 24;
  const double width = (right - left) / static_cast<double>(chart.columns.size());
  const double height = std::clamp(560 / static_cast<double>(chart.rows.size()),
                                   chart.rows.size() <= kMaxLabelledRows ? 16.0 : 0.0, 36.0);
  const double bottom = kGridTop + height * static_cast<double>(chart.rows.size());
  // Where labels would overlap, only every n-th is drawn.
  const auto row_step = static_cast<std::size_t>(std::ceil(15 / height));
  const auto column_step = static_cast<std::size_t>(std::ceil(labels / width));

  Shapes shapes{label({16, 18}, picture::elided(chart.title, kChartWidth - 32))};
  names.add_header(shapes, kGridTop - 10);
  for (std::size_t row = 0; row < chart.rows.size(); ++row) {
    const double y = kGridTop + height * static_cast<double>(row);
    if (row % row_step == 0) names.add_row(shapes, row, y + height / 2);
    for (std::size_t column = 0; column < chart.columns.size(); ++column)
      add_heat_cell(shapes, {left + width * static_cast<double>(column), y, width, height},
                    chart.rows[row].means[column], fmt::format("{}, {}", chart.rows[row].name, chart.columns[column]),
                    scale, chart.unit);
  }
  for (std::size_t column = 0; column < chart.columns.size(); column += column_step)
    shapes.push_back(label({left + width * (static_cast<double>(column) + 0.5), bottom + 12},
                           picture::elided(chart.columns[column], width * static_cast<double>(column_step) - 4),
                           Align::centre, Ink::quiet));
  shapes.push_back(label({(left + right) / 2, bottom + 32}, chart.column_title, Align::centre));
  scale.add_legend(shapes, kChartWidth / 2 - 120, bottom + 52, chart.unit);
  return {kChartWidth, bottom + 78, std::move(shapes), chart.title};
}

}  // namespace orrery::experiment
