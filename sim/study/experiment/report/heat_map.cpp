#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "study/experiment/report/chart.h"
#include "study/experiment/report/svg.h"

namespace orrery::experiment {

namespace {

// The colour scale: logarithmic if the values span orders of magnitude.
class HeatScale {
 public:
  HeatScale(const svg::Extent& values, MetricUnit unit)
      : values_(values), is_logarithmic_(values.spans_decades(unit)) {}

  double share_of(double value) const {
    return values_.has_width() ? svg::Axis(values_.low, values_.high, 0, 1, is_logarithmic_).at(value) : 0.5;
  }

  std::string legend(double left, double top, MetricUnit unit) const {
    if (!values_.has_width()) return {};
    constexpr int kSteps = 40;
    constexpr double kStep = 6;
    std::string body;
    for (int i = 0; i < kSteps; ++i)
      body += fmt::format("<rect x=\"{:.1f}\" y=\"{:.1f}\" width=\"{}\" height=\"10\" fill=\"{}\"/>\n",
                          left + kStep * i, top, kStep + 0.5, svg::ramp_color(i / (kSteps - 1.0)));
    // Enough digits to tell the two ends apart.
    const double margin = std::min(values_.high - values_.low, values_.low > 0 ? values_.low : values_.high);
    const auto end = [&](double value) { return estimate_text(unit, {value, Interval{value, value + margin}}); };
    body += svg::text_at(left - 8, top + 9, end(values_.low), "end", svg::kQuiet);
    return body + svg::text_at(left + kStep * kSteps + 8, top + 9,
                               end(values_.high) + (is_logarithmic_ ? " (logarithmic)" : ""), "start", svg::kQuiet);
  }

 private:
  svg::Extent values_;
  bool is_logarithmic_;
};

struct HeatCell {
  double x, y, width, height;
};

std::string heat_cell(const HeatCell& cell, const ChartMean& one, const std::string& name, const HeatScale& scale,
                      MetricUnit unit) {
  const double share = one.mean ? scale.share_of(one.mean->value) : 0;
  const std::string text = one.mean ? estimate_text(unit, *one.mean) + (one.is_partial ? "*" : "") : one.note;
  const double gap = std::min(cell.width, cell.height) > 8 ? 1 : 0;
  std::string body = fmt::format(
      "<rect x=\"{:.2f}\" y=\"{:.2f}\" width=\"{:.2f}\" height=\"{:.2f}\" fill=\"{}\"><title>{}</title></rect>\n",
      cell.x, cell.y, cell.width - gap, cell.height - gap, one.mean ? svg::ramp_color(share) : "#D9DBDF",
      xml_text(fmt::format("{}: {}{}", name, text, one.mean && one.is_partial ? " " + one.note : "")));
  if (cell.height >= 16 && svg::text_width(text) <= cell.width)
    body += svg::text_at(cell.x + cell.width / 2, cell.y + cell.height / 2 + 4, text, "middle",
                         share > 0.58 ? "white" : "black");  // in any theme, like the cell
  return body;
}

// The names of the rows, as a table with a column for each factor.
class HeatRowLabels {
 public:
  explicit HeatRowLabels(std::span<const Dimension> factors) : factors_(factors) {
    constexpr double kMaxWidth = 400;
    for (const Dimension& factor : factors) {
      double width = svg::text_width(factor.name);
      for (const std::string& value : factor.values) width = std::max(width, svg::text_width(value));
      edges_.push_back(right() + width + kGap);
    }
    const double shrink = std::min(1.0, kMaxWidth / right());
    for (double& edge : edges_) edge *= shrink;
  }

  double right() const { return edges_.back(); }
  std::string header(double y) const {
    std::string body;
    for (std::size_t i = 0; i < factors_.size(); ++i) body += label(i, y, factors_[i].name, svg::kInk);
    return body;
  }
  std::string row(std::size_t index, double y) const {
    const std::vector<std::size_t> values = combination_of(factors_, index);
    std::string body;
    for (std::size_t i = 0; i < factors_.size(); ++i) body += label(i, y, factors_[i].values[values[i]], svg::kQuiet);
    return body;
  }

 private:
  static constexpr double kGap = 12;

  std::string label(std::size_t factor, double y, std::string_view text, std::string_view color) const {
    const double end = edges_[factor + 1] - kGap;
    return svg::text_at(end, y, svg::fitted(text, end - edges_[factor]), "end", color);
  }

  std::span<const Dimension> factors_;
  std::vector<double> edges_{16};
};

}  // namespace

std::string heat_map(const GridChart& chart) {
  using namespace svg;
  constexpr double kGridTop = 52;
  constexpr std::size_t kMaxLabelledRows = 100;
  Extent values;
  double labels = 0;
  for (const ChartRow& row : chart.rows)
    for (const ChartMean& one : row.means)
      if (one.mean) values.add(one.mean->value);
  if (values.is_empty()) return {};
  for (const std::string& column : chart.columns) labels = std::clamp(text_width(column) + 8, labels, 80.0);
  const HeatScale scale(values.in_proportion(chart.unit), chart.unit);
  const HeatRowLabels names(chart.row_factors);
  const double left = names.right(), right = kWidth - 24;
  const double width = (right - left) / static_cast<double>(chart.columns.size());
  const double height = std::clamp(560 / static_cast<double>(chart.rows.size()),
                                   chart.rows.size() <= kMaxLabelledRows ? 16.0 : 0.0, 36.0);
  const double bottom = kGridTop + height * static_cast<double>(chart.rows.size());
  // Where labels would overlap, only every n-th is drawn.
  const auto row_step = static_cast<std::size_t>(std::ceil(15 / height));
  const auto column_step = static_cast<std::size_t>(std::ceil(labels / width));

  std::string body = text_at(16, 22, fitted(chart.title, kWidth - 32)) + names.header(kGridTop - 6);
  for (std::size_t row = 0; row < chart.rows.size(); ++row) {
    const double y = kGridTop + height * static_cast<double>(row);
    const std::string& name = chart.rows[row].name;
    if (row % row_step == 0) body += names.row(row, y + height / 2 + 4);
    for (std::size_t column = 0; column < chart.columns.size(); ++column)
      body += heat_cell({left + width * static_cast<double>(column), y, width, height}, chart.rows[row].means[column],
                        fmt::format("{}, {}", name, chart.columns[column]), scale, chart.unit);
  }
  for (std::size_t column = 0; column < chart.columns.size(); column += column_step)
    body += text_at(left + width * (static_cast<double>(column) + 0.5), bottom + 16,
                    fitted(chart.columns[column], width * static_cast<double>(column_step) - 4), "middle", kQuiet);
  body += text_at((left + right) / 2, bottom + 36, chart.column_title, "middle");
  body += scale.legend(kWidth / 2 - 120, bottom + 52, chart.unit);
  return document(bottom + 78, chart.title, body);
}

}  // namespace orrery::experiment
