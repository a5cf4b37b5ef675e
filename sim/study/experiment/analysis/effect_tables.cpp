#include "study/experiment/analysis/effect_tables.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/percent.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/analysis/factorial/focus.h"
#include "study/experiment/analysis/wording/phrases.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/levels.h"

namespace orrery::experiment {

namespace {

bool has_several_factors(const Summary& summary) {
  return !summary.effects.empty() && summary.effects.front().factors.size() > 1;
}

bool has_effect_tables(const Summary& summary, std::size_t measure) {
  return has_several_factors(summary) && !ranked_levels(summary.figures[measure]).empty();
}

// "-44%\n(-45% to -43%)"
std::string contrast_cell(MetricUnit unit, const factorial::Contrast& contrast) {
  if (contrast.seeds == 0) return "-";
  const NumberFormat format(unit, contrast.effect);
  const auto text = [&](double effect) {
    if (unit == MetricUnit::percent && std::max(contrast.mean, contrast.other_mean) <= 1)
      effect = std::clamp(effect, -1.0, 1.0);
    if (contrast.scale == factorial::Scale::difference) return format.difference(effect);
    const double percent = 100 * std::expm1(effect);
    if (percent >= 900) return fmt::format("×{:.3g}", std::exp(effect));
    return percent == 0 ? "0" : (percent > 0 ? "+" : "") + rounded_percent(percent / 100, percent < 100 ? 1 : 0);
  };
  const auto& [value, interval] = contrast.effect;
  if (!interval || !format.has_interval()) return text(value);
  return fmt::format("{}\n({} to {})", text(value), text(interval->low), text(interval->high));
}

std::string contrast_result(const factorial::Contrast& contrast) {
  using Result = LevelComparison::Result;
  if (contrast.tested_direction() != contrast.direction()) return std::string(kNegligibleText);
  if (contrast.direction() != 0)
    return std::string(result_text(Result::significant)) + (contrast.is_by_never ? "\n(count of never)" : "");
  if (contrast.is_identical) return std::string(result_text(Result::identical));
  return std::string(result_text(contrast.seeds < kEnoughSeeds ? Result::too_few_runs : Result::not_detected));
}

std::vector<std::string> contrast_cells(const wording::Phrases& say, const factorial::Breakdown& breakdown,
                                        std::size_t value, std::size_t step) {
  const std::size_t baseline = say.effects.design.axes[breakdown.factor].baseline;
  const factorial::Contrast contrast = breakdown.contrast(value, baseline, step);
  return {say.value(breakdown.factor, value), contrast.seeds > 0 ? say.means(contrast) : "-",
          contrast_cell(say.measure.unit, contrast), contrast_result(contrast)};
}

// An average over a reversal says little, so tables name the reversal in place of the test's result.
std::string unless_reversed(const wording::Phrases& say, std::size_t factor, std::optional<std::size_t> value,
                            std::string_view result) {
  const auto applies = [&](const factorial::Reversal& one) {
    return !value || (one.value == value && one.other == say.effects.design.axes[factor].baseline);
  };
  for (const std::size_t by : say.effects.factors)
    if (by != factor && std::ranges::any_of(say.effects.breakdown(factor, by).reversals, applies))
      return "reverses with " + say.factor(by);
  return std::string(result);
}

}  // namespace

TextTable term_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  if (!has_effect_tables(summary, measure) || summary.effects[measure].terms.empty()) return {};
  const wording::Phrases say(experiment, summary, measure);
  TextTable table{{"factor or interaction", "share of variation", "corrected p", ""}};
  for (const factorial::Term& term : say.effects.terms) {
    const bool is_main = term.factors.size() == 1;
    if (!is_main && !term.is_detected() && say.effects.factors.size() > 3) continue;
    std::string p = "-", result(result_text(term.result));
    if (term.p_adjusted) p = *term.p_adjusted < 0.001 ? "< 0.001" : fmt::format("{:.3f}", *term.p_adjusted);
    if (term.is_detected() && say.effects.is_negligible(term)) result = kNegligibleText;
    if (is_main) result = unless_reversed(say, term.factors.front(), std::nullopt, result);
    table.push_back({say.term(term), wording::percent_text(term.share), p, result});
  }
  return table;
}

TextTable effect_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  if (!has_effect_tables(summary, measure)) return {};
  const wording::Phrases say(experiment, summary, measure);
  TextTable table{{"averaged over the other factors", "means", "main effect\n(uncorrected 95%)", "corrected test"}};
  for (const std::size_t factor : say.effects.factors)
    for (const std::size_t value : say.effects.design.axes[factor].order) {
      if (value == say.effects.design.axes[factor].baseline) continue;
      auto& row = table.emplace_back(contrast_cells(say, say.effects.breakdown(factor), value, 0));
      row.front() =
          say.setting(factor, value) + " against " + say.value(factor, say.effects.design.axes[factor].baseline);
      row.back() = unless_reversed(say, factor, value, row.back());
    }
  return table;
}

TextTable gap_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  if (!has_effect_tables(summary, measure)) return {};
  const wording::Phrases say(experiment, summary, measure);
  const factorial::Breakdown* focus = focus_of(say.effects);
  if (focus == nullptr || !focus->by) return {};
  const std::size_t by = *focus->by;
  const factorial::Axis &designs = say.effects.design.axes[focus->factor], &loads = say.effects.design.axes[by];
  TextTable table{{"against " + say.setting(focus->factor, designs.baseline), say.factor(by), "means",
                   "gap\n(uncorrected 95%)", "corrected test"}};
  for (const std::size_t value : designs.order)
    for (std::size_t step = 0; step < loads.order.size() && value != designs.baseline; ++step) {
      auto& row = table.emplace_back(contrast_cells(say, *focus, value, step));
      row.insert(row.begin() + 1, say.value(by, loads.order[step]));
      if (step > 0) row.front().clear();
    }
  return table;
}

TextTable ranking_table(const Experiment& experiment, const Summary& summary, std::size_t rows, std::size_t measures) {
  const bool has_columns = has_several_factors(summary);
  const std::vector<std::size_t> factors = has_columns ? summary.effects.front().factors : std::vector<std::size_t>();
  TextTable table(1);
  if (!has_columns) table.front().emplace_back();
  for (const std::size_t factor : factors) table.front().push_back(experiment.factors[factor].name);
  for (std::size_t measure = 0; measure < measures; ++measure)
    table.front().push_back(wording::measure_title(experiment.measures[measure]));
  if (!experiment.target.empty()) table.front().emplace_back("target");
  for (const std::size_t level : recommended_levels(experiment, summary)) {
    if (table.size() > rows) break;
    std::vector<std::string>& row = table.emplace_back();
    if (!has_columns) row.push_back(experiment.levels[level].label());
    for (const std::size_t factor : factors)
      row.push_back(value_with_unit(experiment.factors[factor], coordinate_of(experiment, level, factor)));
    for (std::size_t measure = 0; measure < measures; ++measure) {
      const LevelFigures& figures = summary.figures[measure][level];
      row.push_back(wording::level_value_text(experiment.measures[measure].unit, figures) + failed_note(figures));
    }
    if (!experiment.target.empty()) row.emplace_back(attainment_text(attainment_of(experiment, summary, level)));
  }
  return table;
}

std::string ranking_title(const Experiment& experiment, std::size_t rows) {
  const std::size_t levels = experiment.levels.size();
  if (levels == 1) return "Means";
  std::vector<std::string> criteria;
  if (!experiment.target.empty()) criteria.emplace_back("the target");
  if (const int better = factorial::better_sign(experiment.measures.front()); better != 0)
    criteria.push_back(fmt::format("{} {}", wording::Phrases::superlative(better),
                                   wording::measure_title(experiment.measures.front())));
  return fmt::format("{} {} levels{}{}", rows < levels ? fmt::format("The first {} of", rows) : "All", levels,
                     criteria.empty() ? "" : ", ranked by ", fmt::join(criteria, " and then by "));
}

}  // namespace orrery::experiment
