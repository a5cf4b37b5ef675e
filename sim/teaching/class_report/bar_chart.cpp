#include "teaching/class_report/bar_chart.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "view/charts/marks.h"
#include "view/charts/svg.h"
#include "view/charts/ticks.h"
#include "view/text_metrics.h"

namespace orrery::class_report {

namespace {

constexpr double kBarHeight = 18, kBarGap = 7, kLineHeight = 16, kLabelWidthMax = 300, kTextGap = 8;

std::size_t total_of(const Bar& bar) { return std::accumulate(bar.counts.begin(), bar.counts.end(), std::size_t{0}); }

charts::Shapes legend_of(const BarChart& chart, double x, double y) {
  charts::Shapes marks;
  for (std::size_t i = 0; i < chart.series.size(); ++i) {
    const auto& [name, color] = chart.series[i];
    if (name.empty() || std::ranges::none_of(chart.bars, [&](const Bar& bar) { return bar.counts[i] > 0; })) continue;
    marks.push_back(charts::box({x, y - 5}, {x + 10, y + 5}, color));
    marks.push_back(charts::label({x + 15, y}, name, charts::Align::left, charts::Ink::quiet));
    x += picture::text_width(name) + 30;
  }
  return marks;
}

void add_bar(charts::Shapes& marks, const BarChart& chart, const Bar& bar, const charts::Axis& axis, double top) {
  const double y = top + kBarHeight / 2;
  marks.push_back(charts::rule({axis.from, y}, {axis.to, y}));
  double sum = 0;
  for (std::size_t i = 0; i < bar.counts.size(); ++i) {
    if (bar.counts[i] == 0) continue;
    const double from = axis.at(sum), to = axis.at(sum += static_cast<double>(bar.counts[i]));
    const std::string count = std::to_string(bar.counts[i]);
    marks.push_back(charts::box({from, top}, {to, top + kBarHeight}, chart.series[i].color));
    if (picture::text_width(count) + 2 < to - from) marks.back().text = count;
  }
  marks.push_back(charts::label({charts::kChartWidth, y}, bar.note, charts::Align::right));
}

// It has the counts that a short segment has no room for.
std::string tooltip_of(const BarChart& chart, const Bar& bar) {
  std::vector<std::string> counts;
  for (std::size_t i = 0; i < bar.counts.size(); ++i)
    if (const std::string& name = chart.series[i].name; bar.counts[i] > 0)
      counts.push_back(fmt::format("{}{}{}", bar.counts[i], name.empty() ? "" : " ", name));
  return fmt::format("{}: {}", bar.label, counts.empty() ? "0" : fmt::to_string(fmt::join(counts, ", ")));
}

}  // namespace

std::string svg_of(const BarChart& chart) {
  if (chart.bars.empty()) return {};
  double label_width = 0, note_width = 0;
  std::size_t count_max = std::max<std::size_t>(chart.count_max, 1);
  for (const Bar& bar : chart.bars) {
    label_width = std::max(label_width, picture::text_width(bar.label));
    note_width = std::max(note_width, picture::text_width(bar.note));
    count_max = std::max(count_max, total_of(bar));
  }
  const bool has_labels_above = label_width > kLabelWidthMax;
  const double left = has_labels_above ? 0 : label_width + kTextGap;
  const charts::Axis axis{0, static_cast<double>(count_max), left, charts::kChartWidth - note_width - kTextGap};
  charts::Shapes shapes = legend_of(chart, left, kLineHeight / 2);
  double top = shapes.empty() ? 0 : kLineHeight + kBarGap;
  for (const Bar& bar : chart.bars) {
    charts::Shapes marks;
    if (has_labels_above) {
      for (const std::string& line : picture::wrapped_lines(bar.label, charts::kChartWidth)) {
        marks.push_back(charts::label({0, top + kLineHeight / 2}, line));
        top += kLineHeight;
      }
      top += 2;
    } else {
      marks.push_back(charts::label({label_width, top + kBarHeight / 2}, bar.label, charts::Align::right));
    }
    add_bar(marks, chart, bar, axis, top);
    charts::add_part(shapes, "bar", std::move(marks), tooltip_of(chart, bar));
    top += kBarHeight + kBarGap;
  }
  return chart_svg({charts::kChartWidth, top, std::move(shapes), chart.title});
}

}  // namespace orrery::class_report
