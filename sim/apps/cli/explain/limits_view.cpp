#include "apps/cli/explain/limits_view.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/ranges.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "run/text_table.h"
#include "study/explain/limits.h"
#include "view/charts/marks.h"
#include "view/charts/svg.h"
#include "view/text_metrics.h"

namespace orrery::cli {

namespace {

using charts::Align;
using charts::Ink;
using explain::LimitMap;
using explain::Limits;

// By CellState.
constexpr std::array<charts::Colour, 4> kCellFills{
    {{Ink::good, 0, 0.2}, {Ink::slow, 0, 0.25}, {Ink::refusing}, {Ink::hairline}}};

// The mark, and then a line for each cost.
std::vector<std::string> cell_lines(const LimitMap::Cell& cell) {
  if (cell.is_inferred) return {fmt::format("({})", words_of(cell.state).mark)};
  std::vector<std::string> lines = explain::cost_labels(cell);
  if (lines.empty()) return {std::string(words_of(cell.state).mark)};
  lines.front().insert(0, fmt::format("{} ", words_of(cell.state).mark));
  // Such a harm grows with the run, and the runs differ in length.
  if (cell.state == LimitMap::Cell::State::never_recovers) lines.push_back("by " + exact_text(cell.outcome.length));
  return lines;
}

std::size_t lines_in(const std::vector<LimitMap::Cell>& row) {
  std::size_t most = 0;
  for (const LimitMap::Cell& cell : row) most = std::max(most, cell_lines(cell).size());
  return most;
}

std::string legend_text(const Limits& limits) {
  std::vector<const LimitMap::Cell*> cells;
  for (const LimitMap& map : limits.maps)
    for (const std::vector<LimitMap::Cell>& row : map.cells)
      for (const LimitMap::Cell& cell : row) cells.push_back(&cell);
  std::vector<std::string> entries;
  for (const explain::CellStateWords& words : explain::kCellStates)
    if (std::ranges::any_of(cells, [&](const LimitMap::Cell* cell) { return &words_of(cell->state) == &words; }))
      entries.push_back(fmt::format("{} {}", words.mark, words.meaning));
  if (std::ranges::any_of(cells, &LimitMap::Cell::is_inferred))
    entries.emplace_back("( ) inferred from its neighbours");
  return fmt::to_string(fmt::join(entries, "; "));
}

std::string map_title(const Limits& limits, std::size_t position) {
  return position == 0 ? limits.maps[0].title : fmt::format("{}. {}", position, limits.maps[position].title);
}

// The lengths go down the page, because a terminal has room for only a few columns.
std::string map_table(const LimitMap& map, const Limits& limits) {
  TableRows rows{{limits.fault}};
  for (auto load = limits.loads.rbegin(); load != limits.loads.rend(); ++load) rows[0].push_back(load->label);
  for (std::size_t length = 0; length < limits.lengths.size(); ++length) {
    const std::size_t top = rows.size();
    for (std::size_t column = 1; column <= map.cells.size(); ++column) {
      const std::vector<std::string> lines = cell_lines(map.cells[map.cells.size() - column][length]);
      rows.resize(std::max(rows.size(), top + lines.size()), std::vector<std::string>(map.cells.size() + 1));
      for (std::size_t line = 0; line < lines.size(); ++line)
        rows[top + line][column] = (line > 0 ? "  " : "") + lines[line];
    }
    rows[top][0] = limits.lengths[length].label;
  }
  return table_text(rows);
}

std::string cell_options(const LimitMap& map, const Limits& limits, const ExplainLayout& layout) {
  std::string text;
  for (std::size_t length = 0; length < limits.lengths.size(); ++length)
    for (std::size_t load = limits.loads.size(); load-- > 0;) {
      const std::string option = trials::option_of(map.cells[load][length].overrides);
      text += fmt::format("  {}, {}: {}\n", limits.lengths[length].label, limits.loads[load].label,
                          layout.paint.faint(option.empty() ? "(no options)" : option));
    }
  return text;
}

// Draws from the top down.
class MapPicture {
 public:
  MapPicture(const Limits& limits, const std::string& command) : limits_(limits), command_(command) {}

  void add_paragraph(const std::string& text, bool is_bold, Ink ink = Ink::text) {
    const picture::Font font{.is_bold = is_bold};
    for (const std::string& line : picture::wrapped_lines(text, charts::kChartWidth - 2 * kMargin, font)) {
      top_ += kLineHeight;
      shapes_.emplace_back(charts::label({kMargin, top_ - kGap}, line, Align::left, ink)).is_bold = is_bold;
    }
  }

  void add_map(const LimitMap& map) {
    top_ += kLineHeight + kGap;
    for (std::size_t length = 0; length < limits_.lengths.size(); ++length)
      shapes_.push_back(charts::label({left_of(length) + cell_width() / 2, top_ - kGap}, limits_.lengths[length].label,
                                      Align::centre, Ink::quiet));
    top_ += 2 * kGap;
    for (std::size_t load = 0; load < map.cells.size(); ++load) {
      const double height = static_cast<double>(lines_in(map.cells[load])) * kLineHeight + 3 * kGap;
      shapes_.push_back(charts::label({kLabelWidth - 2 * kGap, top_ + height / 2}, limits_.loads[load].label,
                                      Align::right, Ink::quiet));
      for (std::size_t length = 0; length < limits_.lengths.size(); ++length)
        add_cell(map.cells[load][length], left_of(length), height,
                 limits_.loads[load].factor == 1 && limits_.lengths[length].factor == 1);
      top_ += height + kGap;
    }
  }

  void add_space() { top_ += kLineHeight / 2; }
  charts::Diagram diagram() const { return {charts::kChartWidth, top_ + kMargin, shapes_, limits_.headline}; }

 private:
  static constexpr double kMargin = 12, kGap = 4, kLineHeight = 16, kLabelWidth = 84, kCellWidthMax = 160;

  double cell_width() const {
    const double all = (charts::kChartWidth - kLabelWidth - kMargin) / static_cast<double>(limits_.lengths.size());
    return std::min(all, kCellWidthMax) - kGap;
  }
  double left_of(std::size_t length) const { return kLabelWidth + static_cast<double>(length) * (cell_width() + kGap); }

  void add_cell(const LimitMap::Cell& cell, double left, double height, bool is_scripted) {
    charts::Shape box = charts::box({left, top_}, {left + cell_width(), top_ + height},
                                    kCellFills.at(static_cast<std::size_t>(cell.state)));
    const std::vector<std::string> lines = cell_lines(cell);
    box.size = kGap;
    box.text = fmt::to_string(fmt::join(lines, "\n"));
    box.stroke = {is_scripted ? Ink::text : Ink::none};
    box.stroke_width = 2;
    charts::add_part(shapes_, "cell", {box},
                     fmt::format("{}\n{} {}", fmt::join(lines, ", "), command_, trials::option_of(cell.overrides)));
  }

  const Limits& limits_;
  const std::string& command_;
  charts::Shapes shapes_;
  double top_ = kGap;
};

}  // namespace

std::string limits_text(const explain::Report& report, const std::string& command, const ExplainLayout& layout) {
  ORRERY_CHECK(report.limits, "the report has limits");
  const Limits& limits = *report.limits;
  const auto paragraph = [&](const std::string& text) { return hanging(text, 0, {layout.width, true}); };
  std::string text = layout.paint.bold(paragraph(limits.headline)) + "\n";
  if (!report.variant.empty()) text += paragraph("Variant " + report.variant) + "\n";
  for (std::size_t i = 0; i < limits.maps.size(); ++i) {
    text += "\n" +
            (i == 0 ? layout.paint.bold(map_title(limits, i)) + "\n" : remedy_text(report.remedies[i - 1], i, layout));
    text += map_table(limits.maps[i], limits);
    if (layout.shows_all) text += cell_options(limits.maps[i], limits, layout);
  }
  text += fmt::format("\n{}\n{}\n", legend_text(limits), paragraph(report.summary));
  if (!layout.shows_all) text += "--all also shows the options of each cell.\n";
  return text + fmt::format("To repeat a cell, add its options to: {}\n", command);
}

std::string limits_svg(const explain::Report& report, const std::string& command) {
  ORRERY_CHECK(report.limits, "the report has limits");
  const Limits& limits = *report.limits;
  constexpr bool kBold = true, kPlain = false;
  MapPicture picture(limits, command);
  picture.add_paragraph(limits.headline, kBold);
  picture.add_paragraph(
      explain::axes_text(limits.fault) + (limits.fault.empty() ? "" : " The scenario's own run has a frame."), kPlain,
      Ink::quiet);
  picture.add_paragraph(legend_text(limits), kPlain, Ink::quiet);
  for (std::size_t i = 0; i < limits.maps.size(); ++i) {
    picture.add_space();
    picture.add_paragraph(map_title(limits, i), kBold);
    if (i > 0) picture.add_paragraph(report.remedies[i - 1].holds, kPlain);
    picture.add_map(limits.maps[i]);
  }
  return chart_svg(picture.diagram());
}

}  // namespace orrery::cli
