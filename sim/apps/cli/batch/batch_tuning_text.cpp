#include "apps/cli/batch/batch_tuning_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/explain/screen.h"
#include "run/terminal.h"
#include "run/text_table.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/tuning/tuning_text.h"

namespace orrery::cli {

namespace {

// Breaks each title at the space that is nearest to its middle.
TableRows with_two_header_rows(TableRows rows) {
  std::vector<std::string> above;
  for (std::string& title : rows.front()) {
    const std::size_t middle = title.size() / 2, left = title.rfind(' ', middle), right = title.find(' ', middle);
    const std::size_t split = left != std::string::npos && middle - left <= right - middle ? left : right;
    above.push_back(split == std::string::npos ? "" : title.substr(0, split));
    if (split != std::string::npos) title.erase(0, split + 1);
  }
  rows.insert(rows.begin(), above);
  return rows;
}

// With as many columns as the page has room for. If the settings do not fit, each row lists only its changes.
std::string fitting_finalists(const experiment::Experiment& experiment, const experiment::Summary& summary) {
  using enum experiment::FinalistColumns;
  for (const auto columns : {measures, settings}) {
    const TableRows wide = finalist_table(experiment, summary, columns);
    for (const TableRows& rows : {wide, with_two_header_rows(wide)})
      if (table_width(rows) <= page().width) return table_text(rows);
  }
  TableRows rows = finalist_table(experiment, summary, objectives);
  rows.front().emplace_back("changes from row 1");
  const auto values = [&](std::size_t row) {
    return experiment.levels[summary.tuning.finalists[row - 1].level].values;
  };
  for (std::size_t row = 2; row < rows.size(); ++row) {
    std::vector<std::string> changes;
    for (std::size_t i = 0; i < experiment.paths.size(); ++i)
      if (values(row)[i] != values(1)[i]) changes.push_back(experiment.tuning.names[i] + " " + values(row)[i]);
    rows[row].push_back(fmt::format("{}", fmt::join(changes, ", ")));
  }
  return table_text(rows);
}

// Of the winner, or of both ends of the front. Each is one line, so that it can be pasted or piped.
std::string best_options(const experiment::Experiment& experiment, const std::vector<experiment::Finalist>& finalists) {
  const auto best = std::ranges::count_if(finalists, &experiment::Finalist::is_best);
  if (best == 0) return {};
  const std::string first = options_line(experiment, finalists.front().level);
  if (best == 1) return fmt::format("\n  {}\n", first);
  return fmt::format("\n  {}\n  {}\n", first, options_line(experiment, finalists[best - 1].level));
}

}  // namespace

std::string tuned_batch_text(const experiment::Experiment& experiment, const experiment::Summary& summary,
                             bool is_short) {
  constexpr std::size_t kEffortRows = 7, kCaveatRows = 3;
  const auto paragraph = [](const std::string& text) { return text.empty() ? text : wrapped(text, page().width, ""); };
  return paragraph(tuning_conclusion(experiment, summary)) + best_options(experiment, summary.tuning.finalists) + "\n" +
         (is_short ? "" : fitting_finalists(experiment, summary) + "\n") +
         paragraph(abridged(tuning_effort_text(experiment, summary), kEffortRows, Page().width)) +
         paragraph(abridged(caveats_text(experiment, summary), kCaveatRows, Page().width));
}

}  // namespace orrery::cli
