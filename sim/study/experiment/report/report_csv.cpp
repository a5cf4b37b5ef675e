#include "study/experiment/report/report_csv.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "study/experiment/analysis/answer_tables.h"
#include "study/experiment/analysis/effect_rows.h"
#include "study/experiment/planning/numeric_factors.h"
#include "study/experiment/report/report.h"

namespace orrery::experiment {

namespace {

std::string csv_head(const Experiment& experiment) {
  std::string text = "level";
  for (const std::string& path : experiment.paths) text += "," + csv_cell(path);
  return text;
}

std::string csv_level(const Level& level) {
  std::string text = csv_cell(level.name);
  for (const std::string& value : level.values) text += "," + csv_cell(value);
  return text;
}

// The factors as numbers. These columns come last, so that released columns keep their positions.
struct NumberColumns {
  explicit NumberColumns(const Experiment& experiment) : cells(experiment.levels.size()) {
    for (const NumericFactor& factor : numeric_factors(experiment)) {
      head += "," + csv_cell(factor.column());
      for (std::size_t level = 0; level < cells.size(); ++level)
        cells[level] += fmt::format(",{}", factor.numbers[level]);
    }
  }

  std::string head;
  std::vector<std::string> cells;  // by level
};

std::string csv_measure(const Measure& measure) {
  return fmt::format("{},{}", csv_cell(measure.text), base_unit_text(measure.unit));
}

// Three fields. Six digits are the same on every machine; a narrower interval gets as many as it needs.
std::string csv_estimate(const std::optional<Estimate>& estimate) {
  if (!estimate) return ",,,";
  if (!estimate->interval) return fmt::format(",{:.6g},,", estimate->value);
  const auto [low, high] = *estimate->interval;
  const double ratio = std::fabs(estimate->value) / (high - low);
  const int digits = std::isfinite(ratio) && ratio > 1 ? std::clamp(static_cast<int>(std::log10(ratio)) + 3, 6, 12) : 6;
  return fmt::format(",{1:.{0}g},{2:.{0}g},{3:.{0}g}", digits, estimate->value, low, high);
}

std::string summary_csv(const Experiment& experiment, const Summary& summary) {
  const NumberColumns numbers(experiment);
  std::string text = "measure,unit," + csv_head(experiment) +
                     ",runs,mean,mean_low,mean_high,p50,p50_low,p50_high,p90,p90_low,p90_high,p99,min,max,difference,"
                     "difference_low,difference_high,never,missing,aborted,finite_mean,finite_mean_low,"
                     "finite_mean_high,comparison,label" +
                     numbers.head + "\n";
  for (std::size_t measure = 0; measure < summary.figures.size(); ++measure)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      const LevelFigures& figures = summary.figures[measure][level];
      text += fmt::format("{},{},{}", csv_measure(experiment.measures[measure]), csv_level(experiment.levels[level]),
                          figures.runs);
      if (figures.runs > 0)
        text += csv_estimate(figures.mean) + csv_estimate(figures.median) + csv_estimate(figures.p90) +
                fmt::format(",{:.6g},{:.6g},{:.6g}", figures.p99.value, figures.least, figures.most);
      else
        text += std::string(12, ',');
      text += fmt::format("{},{},{},{}{},{},{}{}\n", csv_estimate(figures.difference), figures.never, figures.missing,
                          figures.aborted,
                          csv_estimate(figures.finite > 0 ? std::optional(figures.finite_mean) : std::nullopt),
                          level == experiment.baseline ? "baseline" : result_text(figures.comparisons.front().result),
                          csv_cell(experiment.measures[measure].label()), numbers.cells[level]);
    }
  return text;
}

// In words, as results/published.md has them.
std::string published_csv(const Experiment& experiment, const Summary& summary) {
  std::string text = "level,figure,published,here,tolerance,holds,because\n";
  for (const Compared& one : compare(experiment, summary)) {
    const ComparedText row = compared_text(experiment, one);
    text += fmt::format("{},{},{},{},{},{},{}\n", csv_cell(experiment.levels[one.published->level].name),
                        csv_cell(row.statistic), csv_cell(row.published), csv_cell(row.simulated),
                        csv_cell(row.tolerance), one.holds() ? "yes" : "no", csv_cell(one.published->because));
  }
  return text;
}

void add_comparisons_csv(ReportFiles& files, const Experiment& experiment, const Summary& summary) {
  files.add("comparisons.csv",
            "measure,unit,level,other,seeds,finite_seeds,difference,difference_low,difference_high,confidence,"
            "mean_differs,never_differs,missing_differs,result,label\n");
  const auto word = [](bool is_true) { return is_true ? "yes" : "no"; };
  for (std::size_t measure = 0; measure < summary.figures.size(); ++measure)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level)
      for (const LevelComparison& one : summary.figures[measure][level].comparisons)
        files.append(fmt::format("{},{},{},{},{}{},{:.12g},{},{},{},{},{}\n", csv_measure(experiment.measures[measure]),
                                 csv_cell(experiment.levels[level].name), csv_cell(experiment.levels[one.other].name),
                                 one.seeds, one.finite_seeds, csv_estimate(one.difference), one.confidence,
                                 word(one.mean_differs && one.result == LevelComparison::Result::significant),
                                 word(one.never_differs), word(one.missing_differs), result_text(one.result),
                                 csv_cell(experiment.measures[measure].label())));
}

void add_series_csv(ReportFiles& files, const Experiment& experiment, const Summary& summary) {
  const NumberColumns numbers(experiment);
  files.add(kSeriesFile, "measure,unit," + csv_head(experiment) +
                             ",begin_ns,end_ns,finite,never,missing,mean,mean_low,mean_high,p10,p50,p90,label" +
                             numbers.head + "\n");
  for (std::size_t i = 0; i < experiment.series.size(); ++i)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      const TimeSeries& series = experiment.series[i];
      const std::string start =
          csv_measure(experiment.measures[series.measure]) + "," + csv_level(experiment.levels[level]);
      for (std::size_t k = 0; k < series.windows.size(); ++k) {
        const WindowFigures& one = summary.series[i][level][k];
        files.append(fmt::format("{},{},{},{},{},{}{},{}{}\n", start, series.windows[k].begin.nanoseconds(),
                                 series.windows[k].end.nanoseconds(), one.finite, one.never, one.missing,
                                 one.finite == 0 ? std::string(6, ',')
                                                 : fmt::format("{},{:.6g},{:.6g},{:.6g}", csv_estimate(one.mean),
                                                               one.p10, one.median, one.p90),
                                 csv_cell(experiment.measures[series.measure].label()), numbers.cells[level]));
      }
    }
}

void add_histograms_csv(ReportFiles& files, const Experiment& experiment, const Summary& summary) {
  const NumberColumns numbers(experiment);
  files.add(kHistogramsFile,
            "histogram,label,unit," + csv_head(experiment) + ",low,high,count,cumulative" + numbers.head + "\n");
  for (const auto& [index, levels] : summary.histograms)
    for (std::size_t level = 0; level < levels.size(); ++level) {
      const Measure& measure = experiment.measures[index];
      const std::string start = fmt::format("{},{},{},{}", csv_cell(measure.text.substr(measure.text.find(' ') + 1)),
                                            csv_cell(measure.histogram_label), base_unit_text(measure.unit),
                                            csv_level(experiment.levels[level]));
      double seen = 0;
      for (const auto& [low, high, count] : levels[level].buckets()) {
        seen += static_cast<double>(count);
        files.append(fmt::format("{},{},{},{},{}{}\n", start, low, high, count,
                                 seen / static_cast<double>(levels[level].count()), numbers.cells[level]));
      }
    }
}

std::string csv_value(const nlohmann::ordered_json& value) {
  if (value.is_boolean()) return value.get<bool>() ? "yes" : "no";
  if (value.is_number()) return fmt::format("{:.12g}", value.get<double>());
  return value.is_null() ? "" : csv_cell(value.get<std::string>());
}

void add_answers_csv(ReportFiles& files, const nlohmann::ordered_json& answers) {
  for (const auto& table : answers.items()) {
    if (table.value().empty()) continue;
    std::vector<std::string> cells;
    for (const auto& cell : table.value().front().items()) cells.push_back(cell.key());
    std::string name = table.key() + ".csv";
    // No option asks for these tables, so a user's file of the same name must not fail the batch.
    if (std::ranges::count(kEffectTables, table.key()) > 0) name = files.free_name(name);
    files.add(name, fmt::format("{}\n", fmt::join(cells, ",")));
    for (const auto& row : table.value()) {
      std::transform(row.begin(), row.end(), cells.begin(), csv_value);
      files.append(fmt::format("{}\n", fmt::join(cells, ",")));
    }
  }
}

// A named measure is repeated under its name, which gets underscores if another column has it.
std::string label_columns(const Experiment& experiment) {
  std::set<std::string> taken{"level", "seed", "outcome", "fingerprint"};
  taken.insert(experiment.paths.begin(), experiment.paths.end());
  for (const Measure& measure : experiment.measures) taken.insert(measure.text);
  std::string columns;
  for (const Measure& measure : experiment.measures) {
    if (measure.given_name.empty()) continue;
    std::string name = measure.given_name;
    while (!taken.insert(name).second) name += '_';
    columns += "," + csv_cell(name);
  }
  return columns;
}

// A row for each run, one level after the other.
void add_runs_csv(ReportFiles& files, const Experiment& experiment, const Store& store) {
  const NumberColumns numbers(experiment);
  std::string line = csv_head(experiment) + ",seed,outcome,fingerprint";
  for (const Measure& measure : experiment.measures) line += "," + csv_cell(measure.text);
  files.add("runs.csv", line + label_columns(experiment) + numbers.head + "\n");
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    std::vector<std::vector<SeedFigure>> figures;
    figures.reserve(experiment.measures.size());
    for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure)
      figures.push_back(store.figures(level, measure, experiment.seeds));
    std::vector<std::size_t> at(figures.size());
    const std::string name = csv_level(experiment.levels[level]);
    for (const KeptRun& run : store.runs(level, experiment.seeds)) {
      line = fmt::format("{},{},{},{}", name, run.seed, outcome_text(run.outcome), csv_cell(run.fingerprint));
      std::string repeated;
      for (std::size_t i = 0; i < figures.size(); ++i) {
        const bool has = at[i] < figures[i].size() && figures[i][at[i]].seed == run.seed;
        const std::string cell = has ? fmt::format(",{}", figures[i][at[i]++].figure) : std::string(",");
        line += cell;
        if (!experiment.measures[i].given_name.empty()) repeated += cell;
      }
      files.append(fmt::format("{}{}{}\n", line, repeated, numbers.cells[level]));
    }
  }
}

}  // namespace

void add_csv_files(ReportFiles& files, const Experiment& experiment, const Summary& summary, const Store& store) {
  files.add("summary.csv", summary_csv(experiment, summary));
  if (!experiment.published.empty()) files.add("published.csv", published_csv(experiment, summary));
  if (experiment.levels.size() > 1) add_comparisons_csv(files, experiment, summary);
  if (!experiment.series.empty()) add_series_csv(files, experiment, summary);
  if (!summary.histograms.empty()) add_histograms_csv(files, experiment, summary);
  add_answers_csv(files, answer_tables(experiment, summary));
  add_runs_csv(files, experiment, store);
}

}  // namespace orrery::experiment
