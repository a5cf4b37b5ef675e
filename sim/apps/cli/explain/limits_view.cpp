#include "apps/cli/explain/limits_view.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/ranges.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "base/text/words.h"
#include "run/text_table.h"
#include "study/experiment/report/svg.h"
#include "study/explain/limits.h"

namespace orrery::cli {

namespace {

namespace svg = experiment::svg;
using explain::LimitMap;
using explain::Limits;

struct CellLook {
  std::string_view fill, ink;
};
// By CellState.
constexpr std::array<CellLook, 4> kCellLooks{
    {{"#CDEBE1", "#00543F"}, {"#F5DEEA", svg::kInk}, {"#B84A00", svg::kPanel}, {svg::kHairline, svg::kInk}}};

const CellLook& look_of(const LimitMap::Cell& cell) { return kCellLooks.at(static_cast<std::size_t>(cell.state)); }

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

  void add_paragraph(const std::string& text, std::string_view style, std::string_view ink = svg::kInk) {
    const std::string lines = hanging(text, 0, {kLineLetters, true});
    for (const std::string_view line : parts_between(lines, "\n")) {
      top_ += kLineHeight;
      body_ += fmt::format("<g {}>{}</g>", style, svg::text_at(kMargin, top_, line, "start", ink));
    }
  }

  void add_map(const LimitMap& map) {
    top_ += kLineHeight + kGap;
    for (std::size_t length = 0; length < limits_.lengths.size(); ++length)
      body_ +=
          svg::text_at(left_of(length) + cell_width() / 2, top_, limits_.lengths[length].label, "middle", svg::kQuiet);
    top_ += 2 * kGap;
    for (std::size_t load = 0; load < map.cells.size(); ++load) {
      const double height = static_cast<double>(lines_in(map.cells[load])) * kLineHeight + 3 * kGap;
      body_ +=
          svg::text_at(kLabelWidth - 2 * kGap, top_ + height / 2 + kGap, limits_.loads[load].label, "end", svg::kQuiet);
      for (std::size_t length = 0; length < limits_.lengths.size(); ++length)
        add_cell(map.cells[load][length], left_of(length), height,
                 limits_.loads[load].factor == 1 && limits_.lengths[length].factor == 1);
      top_ += height + kGap;
    }
  }

  void add_space() { top_ += kLineHeight / 2; }
  std::string document() const { return svg::document(top_ + kMargin, limits_.headline, body_); }

 private:
  static constexpr double kMargin = 12, kGap = 4, kLineHeight = 16, kLabelWidth = 84, kCellWidthMax = 160;
  static constexpr std::size_t kLineLetters = 100;

  double cell_width() const {
    const double all = (svg::kWidth - kLabelWidth - kMargin) / static_cast<double>(limits_.lengths.size());
    return std::min(all, kCellWidthMax) - kGap;
  }
  double left_of(std::size_t length) const { return kLabelWidth + static_cast<double>(length) * (cell_width() + kGap); }

  void add_cell(const LimitMap::Cell& cell, double left, double height, bool is_scripted) {
    const CellLook& look = look_of(cell);
    std::string marks = fmt::format(
        R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" rx="4" fill="{}"{}/>)", left, top_, cell_width(),
        height, look.fill, is_scripted ? fmt::format(R"( stroke="{}" stroke-width="2")", svg::kInk) : "");
    const std::vector<std::string> lines = cell_lines(cell);
    double baseline = top_ + (height - static_cast<double>(lines.size()) * kLineHeight) / 2 - kGap;
    for (const std::string& line : lines)
      marks += svg::text_at(left + cell_width() / 2, baseline += kLineHeight, svg::fitted(line, cell_width()), "middle",
                            look.ink);
    body_ += svg::group("cell", marks,
                        fmt::format("{}\n{} {}", fmt::join(lines, ", "), command_, trials::option_of(cell.overrides)));
  }

  const Limits& limits_;
  const std::string& command_;
  std::string body_;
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
  constexpr std::string_view kBold = R"(font-weight="600")";
  MapPicture picture(limits, command);
  picture.add_paragraph(limits.headline, kBold);
  picture.add_paragraph(
      explain::axes_text(limits.fault) + (limits.fault.empty() ? "" : " The scenario's own run has a frame."), "",
      svg::kQuiet);
  picture.add_paragraph(legend_text(limits), "", svg::kQuiet);
  for (std::size_t i = 0; i < limits.maps.size(); ++i) {
    picture.add_space();
    picture.add_paragraph(map_title(limits, i), kBold);
    if (i > 0) picture.add_paragraph(report.remedies[i - 1].holds, "");
    picture.add_map(limits.maps[i]);
  }
  return picture.document();
}

}  // namespace orrery::cli
