#include "apps/cli/batch/batch_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/batch/batch_tuning_text.h"
#include "apps/cli/common/console.h"
#include "apps/cli/explain/screen.h"
#include "base/text/words.h"
#include "run/report_end.h"
#include "run/text_table.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/analysis/effect_tables.h"
#include "study/experiment/analysis/wording/phrases.h"
#include "study/experiment/report/report.h"

namespace orrery::cli {

namespace {

using experiment::BrokenRun;
using experiment::Experiment;
using experiment::Summary;

// The second parts of cells get a line of their own if the table is wider than the page.
std::string terminal_table(const experiment::TextTable& table) {
  if (table.empty()) return {};
  TableRows wide = table;
  for (std::vector<std::string>& row : wide)
    for (std::string& cell : row) std::ranges::replace(cell, '\n', ' ');
  if (table_width(wide) <= page().width) return table_text(wide) + "\n";
  TableRows narrow;
  for (std::vector<std::string> row : table) {
    std::vector<std::string> below;
    for (std::size_t i = 0; i < row.size(); ++i)
      if (const std::size_t split = row[i].find('\n'); split != std::string::npos) {
        below.resize(i);
        below.push_back(row[i].substr(split + 1));
        row[i].resize(split);
      }
    narrow.push_back(std::move(row));
    if (!below.empty()) narrow.push_back(std::move(below));
  }
  return table_text(narrow) + "\n";
}

// Of the differences, which are in the last column but one.
void drop_intervals(experiment::TextTable& table) {
  for (std::size_t row = 1; row < table.size(); ++row) {
    std::string& cell = table[row][table[row].size() - 2];
    cell.resize(std::min(cell.size(), cell.find('\n')));
  }
}

std::string published_table(const Experiment& experiment, const Summary& summary, const Paint& paint) {
  if (experiment.published.empty()) return {};
  return fmt::format("{}\n{}\n", paint.bold("Comparison with published values"),
                     experiment::comparison_table(experiment, summary));
}

// What did not go as it should, each with how to see it again.
std::string runs_text(const Experiment& experiment, const Summary& summary, const std::filesystem::path& folder,
                      std::size_t shown) {
  std::string text;
  const auto list = [&](const std::vector<BrokenRun>& runs) {
    for (std::size_t i = 0; i < std::min(runs.size(), shown); ++i) {
      text += wrapped(
          fmt::format("{}, seed {}: {}", experiment.levels[runs[i].level].label(), runs[i].run.seed, runs[i].run.why),
          page().width, "  ");
      if (folder.empty()) continue;  // `rerun` may still know the levels of an earlier batch by these names
      text += fmt::format("  reproduce: {}\n",
                          experiment::rerun_command(folder, experiment, runs[i].level, runs[i].run.seed));
    }
  };
  // Each run that is listed has its own reason.
  if (const std::string aborted = experiment::aborted_text(experiment, summary); !aborted.empty())
    text += wrapped(shown > 0 ? aborted.substr(0, aborted.find('.')) : aborted, page().width, "");
  list(summary.broken);
  const auto has_expectations = [](const auto& level) { return !level.scenario.expectations.empty(); };
  const bool expects_nothing = experiment.is_judged && std::ranges::none_of(experiment.levels, has_expectations);
  text += wrapped(
      experiment::verdicts_text(experiment, summary) + (expects_nothing ? "; the scenario sets no expectations" : ""),
      page().width, "");
  list(summary.failed);
  // A search runs levels that are meant to fail.
  if (experiment.find.empty() && !experiment.is_tuned()) text += accept_text(summary.harms.names(), Paint(false), page());
  return text;
}

std::string files_text(const Experiment& experiment, const Summary& summary, const std::filesystem::path& folder) {
  if (folder.empty()) return {};
  std::string text;
  if (!experiment.series.empty()) text += fmt::format("Time series  {}\n", (folder / experiment::kSeriesFile).string());
  if (!summary.histograms.empty())
    text += fmt::format("Histograms   {}\n", (folder / experiment::kHistogramsFile).string());
  return text + fmt::format("Report       {}\n", (folder / experiment::kReportFile).string());
}

std::string failure_paragraph(const std::string& sentences, const Paint& paint) {
  const std::string text = wrapped(sentences, page().width, "");
  return text.empty() ? "" : paint.verdict(Verdict::failed, text.substr(0, text.size() - 1)) + "\n";
}

std::string violations_paragraph(const experiment::BatchHarms& harms, const Paint& paint) {
  return failure_paragraph(harms.damage_text(), paint);
}

std::string finding_lines(const experiment::BatchHarms& harms, const Paint& paint) {
  return harms.tally().text(paint, {page().width, true}, experiment::BatchHarms::kLevelsNamed);
}

// Fills one screen with the most important results.
class BatchScreen {
 public:
  BatchScreen(const Experiment& experiment, const Summary& summary, const Paint& paint)
      : experiment_(experiment), summary_(summary), paint_(paint) {
    // The levels of a search were not chosen to be compared.
    if (!experiment.find.empty()) return;
    for (const std::size_t measure : experiment::concluded_measures(experiment, summary))
      conclusions_.push_back(experiment::measure_conclusion(experiment, summary, measure));
  }

  std::string text(const std::filesystem::path& folder, bool is_short) {
    constexpr std::size_t kRowsForTables = 11, kFailedRunsShown = 3;
    screen_.put({kFiles, 0}, files_text(experiment_, summary_, folder));
    screen_.put({kRuns, 0}, runs_text(experiment_, summary_, folder, 0));
    screen_.put({kMissedValues, 0}, failure_paragraph(experiment::missed_values_text(experiment_, summary_), paint_));
    screen_.put({kViolations, 0}, violations_paragraph(summary_.harms, paint_));
    screen_.put({kFindings, 0}, finding_lines(summary_.harms, paint_));
    put_main_result();
    // It is the answer of a search for several designs.
    if (!experiment_.find.empty()) screen_.put({kLimits, 0}, terminal_table(limit_table(experiment_, summary_)));
    screen_.offer({kRuns, 0}, runs_text(experiment_, summary_, folder, 1));
    offer_conclusions(is_short ? 0 : kRowsForTables);
    if (!is_short) offer_tables();
    offer_paragraph({kCaveats, 0}, experiment::caveats_text(experiment_, summary_));
    offer_paragraph({kTarget, 0}, experiment::target_text(experiment_, summary_));
    for (std::size_t i = 0; i < conclusions_.size(); ++i) offer_paragraph({kConclusions, i}, conclusions_[i].text());
    screen_.offer({kRuns, 0}, runs_text(experiment_, summary_, folder, kFailedRunsShown));
    if (!is_complete_ && !folder.empty())
      screen_.put({kRest, 0}, "More conclusions and tables are in the report and its CSV files\n");
    return screen_.text();
  }

 private:
  // Each measure has its own tables, in the order of MeasureTable.
  enum Section : std::uint8_t {
    kMissedValues,
    kViolations,
    kTarget,
    kConclusions,
    kFindings,
    kCaveats,
    kGap,
    kLimits,
    kOverview,
    kMeasures,
    kPublished,
    kRuns,
    kRest,
    kFiles
  };
  enum MeasureTable : std::uint8_t { kLevels, kPercentiles, kGaps, kTerms, kMainEffects, kMeasureTables };
  // The heading and the pointer to the rest take three more rows. A table may slightly exceed the width of the text.
  static constexpr std::size_t kRows = 37, kColumns = 104;

  static std::string paragraph(const std::string& text) { return text.empty() ? "" : wrapped(text, page().width, ""); }
  static Screen::Key key(std::size_t measure, MeasureTable table) {
    return {kMeasures, measure * kMeasureTables + table};
  }
  std::string title(std::size_t measure) const {
    return experiment::wording::measure_title(experiment_.measures[measure]);
  }
  bool is_narrow(const std::string& text) const {
    return std::ranges::all_of(parts_between(text, "\n"),
                               [&](std::string_view line) { return columns(line) <= width_; });
  }
  std::string titled(const std::string& title, const experiment::TextTable& table) const {
    return (title.empty() || table.empty() ? "" : paint_.bold(title) + "\n") + terminal_table(table);
  }

  void offer_paragraph(Screen::Key key, const std::string& text) {
    is_complete_ &= screen_.offer(key, paragraph(text));
  }
  bool offer_table(Screen::Key key, const std::string& title, const experiment::TextTable& table) {
    const bool fits = is_narrow(terminal_table(table)) && screen_.offer(key, titled(title, table));
    is_complete_ &= fits;
    return fits;
  }

  void put_main_result() {
    const auto put = [&](Section section, const std::string& text, std::size_t rows) {
      // A narrow terminal gets the same sentences.
      screen_.put({section, 0}, paragraph(abridged(text, rows, Page().width)));
    };
    put(kTarget, experiment::target_text(experiment_, summary_), 6);
    if (!conclusions_.empty()) put(kConclusions, conclusions_.front().brief(), 8);
    put(kCaveats, experiment::caveats_text(experiment_, summary_), 5);
  }

  void offer_conclusions(std::size_t spare) {
    const auto offer = [&](std::size_t i, const std::string& text) {
      return screen_.offer({kConclusions, i}, paragraph(text), spare);
    };
    screen_.offer({kTarget, 0}, paragraph(experiment::target_text(experiment_, summary_)), spare);
    if (!conclusions_.empty()) offer(0, conclusions_.front().text());
    for (std::size_t i = 1; i < conclusions_.size(); ++i)
      if (!offer(i, conclusions_[i].brief())) break;
  }

  void offer_tables() {
    screen_.put({kGap, 0}, "\n");
    is_complete_ &= screen_.offer({kPublished, 0}, published_table(experiment_, summary_, paint_));
    const bool has_target =
        !experiment_.target.empty() && offer_table({kOverview, 0}, "", experiment::target_table(experiment_, summary_));
    // In a larger grid, the gaps at each load say more than the differences from one level.
    constexpr std::size_t kSmallGrid = 6;
    const bool has_gaps = experiment_.levels.size() > kSmallGrid && experiment_.target.empty() && offer_gaps(0);
    const bool has_levels = !has_gaps && (offer_level_tables(false) || offer_level_tables(true));
    is_complete_ &= has_levels;
    if (!has_gaps && !has_levels && !(has_target && offer_gaps(0))) offer_ranking();
    for (std::size_t i = 0; i < experiment_.scalar_measures(); ++i) {
      offer_table(key(i, kPercentiles), "", experiment::percentile_table(experiment_, summary_, i));
      // These tables need the measure's name above them.
      if (!has_levels && !offer_gaps(i)) continue;
      offer_table(key(i, kTerms), "", experiment::term_table(experiment_, summary_, i));
      if (has_levels) offer_table(key(i, kMainEffects), "", experiment::effect_table(experiment_, summary_, i));
    }
  }

  // For all measures or for none.
  bool offer_level_tables(bool is_compact) {
    const Screen before = screen_;
    for (std::size_t i = 0; i < experiment_.scalar_measures(); ++i) {
      experiment::TextTable table = experiment::level_table(experiment_, summary_, i, false);
      if (table.empty()) continue;
      if (is_compact) drop_intervals(table);
      for (const char* name : {"p90", "median", "95% interval"}) {
        if (is_narrow(terminal_table(table))) break;
        const auto column = std::ranges::find(table.front(), name) - table.front().begin();
        for (std::vector<std::string>& row : table) row.erase(row.begin() + column);
        is_complete_ = false;
      }
      if (offer_table(key(i, kLevels), title(i), table)) continue;
      screen_ = before;
      return false;
    }
    return true;
  }

  bool offer_gaps(std::size_t measure) {
    const experiment::TextTable table = experiment::gap_table(experiment_, summary_, measure);
    return !table.empty() && offer_table(key(measure, kGaps), title(measure), table);
  }

  void offer_ranking() {
    constexpr std::size_t kMaxRanked = 12;
    const auto table = [&](std::size_t rows, std::size_t measures) {
      return experiment::ranking_table(experiment_, summary_, rows, measures);
    };
    std::size_t measures = 1;
    while (measures < experiment_.scalar_measures() && is_narrow(terminal_table(table(kMaxRanked, measures + 1))))
      ++measures;
    for (std::size_t rows = kMaxRanked; rows > 2; --rows)
      if (offer_table({kOverview, 1}, experiment::ranking_title(experiment_, rows), table(rows, measures))) return;
  }

  const Experiment& experiment_;
  const Summary& summary_;
  const Paint& paint_;
  std::vector<experiment::MeasureConclusion> conclusions_;
  std::size_t width_ = std::max(kColumns, page().width);
  Screen screen_{kRows, width_};
  bool is_complete_ = true;
};

}  // namespace

std::string batch_heading(const Experiment& experiment, const Paint& paint) {
  std::string varied;
  for (const std::string& path : experiment.paths) varied += (varied.empty() ? "" : ", ") + path;
  std::string scope =
      fmt::format("{}, {}", experiment.levels.front().scenario.name, experiment::seeds_phrase(experiment.seeds));
  if (!varied.empty()) scope += fmt::format(", {} levels", experiment.levels.size());
  if (experiment.paths.size() == 1 || (!varied.empty() && columns(experiment.title + scope + varied) < page().width))
    scope += " of " + varied;
  if (experiment.is_tuned()) scope = experiment.levels.front().scenario.name;
  return fmt::format("{}  {}\n", paint.bold(experiment.title), paint.faint(scope));
}

std::string batch_text(const Experiment& experiment, const Summary& summary, const std::filesystem::path& folder,
                       bool is_short, const Paint& paint) {
  if (experiment.is_tuned())
    return violations_paragraph(summary.harms, paint) + tuned_batch_text(experiment, summary, is_short) +
           finding_lines(summary.harms, paint) +
           runs_text(experiment, summary, folder, summary.tuning.has_answer() ? 0 : 1) +
           files_text(experiment, summary, folder);
  return BatchScreen(experiment, summary, paint).text(folder, is_short);
}

std::string batch_harms_text(const experiment::BatchHarms& harms, const Paint& paint) {
  return violations_paragraph(harms, paint) + finding_lines(harms, paint);
}

std::string level_warnings(const experiment::Experiment& experiment) {
  constexpr std::size_t kMost = 10;  // a warning may quote a value that differs at every level
  std::vector<Diagnostic> warnings;
  for (const experiment::Level& level : experiment.levels)
    for (const Diagnostic& warning : level.scenario.warnings)
      if (warnings.size() < kMost && std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
  return Diagnostics(std::move(warnings)).str();
}

}  // namespace orrery::cli
