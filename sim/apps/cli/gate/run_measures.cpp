#include "apps/cli/gate/run_measures.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "run/text_table.h"
#include "study/experiment/planning/measures.h"

namespace orrery::cli {

namespace {

tl::unexpected<std::string> measure_error(std::string_view phrase) {
  return tl::unexpected(fmt::format("orrery run: --measure: {}\n", phrase));
}

// The figures of the measures in each variant. A second copy is loaded, so the runs keep their own result sentence.
tl::expected<std::vector<Scenario>, std::string> load_asking(const RunPlan& plan,
                                                             const std::vector<std::string>& requests) {
  ParsedScenario parsed(plan.text);
  parsed.ask_for(requests);
  return parsed.load_each({plan.options.variant, plan.scenarios.front().overrides})
      .map_error([](const Diagnostics& errors) { return errors.str(); });
}

// Each measure is planned alone, so that each gets its own time series.
tl::expected<RunMeasure, std::string> plan_measure(const experiment::AskedMeasure& asked,
                                                   const std::vector<Expectation>& figures, Duration run_for,
                                                   std::vector<std::string>& notes) {
  std::vector list{asked};
  const experiment::Measure measure = experiment::measures_of(list, figures).front();
  experiment::Experiment planned;
  if (const auto added = experiment::add_series(planned, list, figures, {.run_for = run_for}); !added)
    return measure_error(added.error());
  RunMeasure out{measure.text, measure.label(), measure.unit, figures};
  for (const experiment::TimeSeries& series : planned.series)
    for (const auto& [begin, end] : series.windows) out.windows.emplace_back(begin, end);
  for (const std::string& note : planned.notes)
    if (std::ranges::count(notes, note) == 0) notes.push_back(note);
  return out;
}

}  // namespace

tl::expected<void, std::string> add_measures(RunPlan& plan) {
  Duration longest;
  for (const Scenario& scenario : plan.scenarios) longest = std::max(longest, scenario.run_for);
  std::vector<std::string> notes;
  for (const std::string& text : plan.options.measures) {
    const auto asked = experiment::read_measure(text);
    if (!asked) return measure_error(asked.error());
    const auto loaded = load_asking(plan, experiment::figure_requests({*asked}));
    if (!loaded) return tl::unexpected(loaded.error());
    for (const Diagnostic& warning : loaded->front().warnings)
      if (std::ranges::count(plan.scenarios.front().warnings, warning) == 0) complain_text(warning.str());
    for (std::size_t i = 0; i < plan.scenarios.size(); ++i) {
      const std::vector<Expectation>& figures = loaded->at(i).result.figures;
      if (std::ranges::any_of(figures, [](const Expectation& figure) { return figure.subject.empty(); }))
        return measure_error("a measure applies to every variant that runs; choose one with --variant");
      auto measure = plan_measure(*asked, figures, longest, notes);
      if (!measure) return tl::unexpected(measure.error());
      plan.scenarios[i].measures.push_back(*std::move(measure));
    }
  }
  for (const std::string& note : notes) complain("note: " + note, "run");
  return {};
}

void MeasureTable::Cell::add(std::optional<double> value, double left_out) {
  ++runs;
  left_out_sum += left_out;
  if (value && std::isinf(*value)) ++never;
  if (!value || std::isinf(*value)) return;
  lowest = finite == 0 ? *value : std::min(lowest, *value);
  highest = finite == 0 ? *value : std::max(highest, *value);
  sum += *value;
  ++finite;
}

std::string MeasureTable::Cell::text(MetricUnit unit) const {
  if (finite + never == 0) return "no value";
  if (never == runs) return std::string(kNever);
  std::vector<std::string> parts;
  if (finite > 0) {
    // The mean of counts has a fraction.
    const std::string mean =
        figure_text(unit == MetricUnit::count ? MetricUnit::ratio : unit, sum / static_cast<double>(finite));
    const std::string low = figure_text(unit, lowest);
    parts.push_back(lowest == highest ? low : fmt::format("mean {} ({} to {})", mean, low, figure_text(unit, highest)));
  }
  if (const double share = left_out_sum / static_cast<double>(runs); share >= kNoticeableShare)
    parts.push_back(left_out_text(share));
  if (never > 0) parts.push_back(fmt::format("never in {} of {} runs", never, runs));
  if (finite + never < runs) parts.push_back(fmt::format("no value in {} of {} runs", runs - finite - never, runs));
  return fmt::format("{}", fmt::join(parts, ", "));
}

MeasureTable::MeasureTable(const std::vector<Scenario>& scenarios) {
  for (const Scenario& scenario : scenarios) variants_.push_back(scenario.variant);
  const std::vector<Cell> cells(variants_.size());
  for (const RunMeasure& measure : scenarios.front().measures) {
    rows_.push_back({measure.label, measure.unit, cells});
    for (const auto& [begin, end] : measure.windows)
      rows_.push_back({fmt::format("  {} to {}", exact_text(begin), exact_text(end)), measure.unit, cells});
  }
}

void MeasureTable::add(std::size_t variant, const RunResult& result) {
  std::size_t row = 0;
  for (const MeasureFinding& measure : result.measures) {
    rows_.at(row++).cells[variant].add(measure.value, measure.left_out);
    for (const MeasureFinding::Point& point : measure.series) rows_.at(row++).cells[variant].add(point.value, 0);
  }
}

std::string MeasureTable::text() const {
  if (rows_.empty()) return {};
  TableRows table;
  if (variants_.size() > 1) {
    table.push_back(variants_);
    table.back().insert(table.back().begin(), "");
  }
  for (const Row& row : rows_) {
    table.push_back({row.label});
    for (const Cell& cell : row.cells) table.back().push_back(cell.text(row.unit));
  }
  return table_text(table);
}

}  // namespace orrery::cli
