#include "teaching/class_report/bar_chart.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/words.h"
#include "base/text/wrapped_text.h"
#include "study/experiment/report/svg.h"

namespace orrery::class_report {

namespace svg = experiment::svg;

namespace {

constexpr double kBarHeight = 18, kBarGap = 7, kLineHeight = 16, kLabelWidthMax = 300, kTextGap = 8;
constexpr double kBaseline = 4;  // from the middle of a line of text
constexpr std::size_t kLabelColumns = 108;

std::size_t total_of(const Bar& bar) { return std::accumulate(bar.counts.begin(), bar.counts.end(), std::size_t{0}); }

std::string legend_of(const BarChart& chart, double x, double y) {
  std::string marks;
  for (std::size_t i = 0; i < chart.series.size(); ++i) {
    const auto& [name, color] = chart.series[i];
    if (name.empty() || std::ranges::none_of(chart.bars, [&](const Bar& bar) { return bar.counts[i] > 0; })) continue;
    marks += svg::line(x, y, x + 10, y, color, 10) + svg::text_at(x + 15, y + kBaseline, name, "start", svg::kQuiet);
    x += svg::text_width(name) + 30;
  }
  return marks;
}

std::string bar_marks(const BarChart& chart, const Bar& bar, const svg::Axis& axis, double y) {
  std::string marks = svg::line(axis.at(0), y, axis.at(axis.high()), y, svg::kHairline, 1);
  double sum = 0;
  for (std::size_t i = 0; i < bar.counts.size(); ++i) {
    if (bar.counts[i] == 0) continue;
    const double from = axis.at(sum), to = axis.at(sum += static_cast<double>(bar.counts[i]));
    const std::string count = std::to_string(bar.counts[i]);
    marks += svg::line(from, y, to, y, chart.series[i].color, kBarHeight);
    if (svg::text_width(count) + 2 < to - from)
      marks += svg::text_at((from + to) / 2, y + kBaseline, count, "middle", svg::kPanel);
  }
  return marks + svg::text_at(svg::kWidth, y + kBaseline, bar.note, "end");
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
    label_width = std::max(label_width, svg::text_width(bar.label));
    note_width = std::max(note_width, svg::text_width(bar.note));
    count_max = std::max(count_max, total_of(bar));
  }
  const bool has_labels_above = label_width > kLabelWidthMax;
  const double left = has_labels_above ? 0 : label_width + kTextGap;
  const svg::Axis axis(0, static_cast<double>(count_max), left, svg::kWidth - note_width - kTextGap);
  std::string body = legend_of(chart, left, kLineHeight / 2);
  double top = body.empty() ? 0 : kLineHeight + kBarGap;
  for (const Bar& bar : chart.bars) {
    std::string marks;
    if (has_labels_above) {
      const std::string lines = wrapped(bar.label, kLabelColumns, "");
      for (const std::string_view line : parts_between(lines, "\n")) {
        if (line.empty()) continue;
        marks += svg::text_at(0, top + kLineHeight / 2 + kBaseline, line);
        top += kLineHeight;
      }
      top += 2;
    } else {
      marks = svg::text_at(label_width, top + kBarHeight / 2 + kBaseline, bar.label, "end");
    }
    body += svg::group("bar", marks + bar_marks(chart, bar, axis, top + kBarHeight / 2), tooltip_of(chart, bar));
    top += kBarHeight + kBarGap;
  }
  return svg::document(top, chart.title, body);
}

}  // namespace orrery::class_report
