#include "study/experiment/analysis/effect_rows.h"

#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::experiment {

namespace {

class EffectRows {
 public:
  using Cells = nlohmann::ordered_json;

  EffectRows(Cells& tables, const Experiment& experiment, const Measure& measure, const factorial::Effects& effects)
      : tables_(tables), factors_(experiment.factors), measure_(measure), effects_(effects) {}

  void add(const char* table, const Cells& cells) {
    Cells row{{"measure", measure_.text}, {"label", measure_.label()}, {"unit", base_unit_text(measure_.unit)}};
    row.update(cells);
    tables_[table].push_back(std::move(row));
  }

  void add_terms() {
    std::size_t rank = 0;
    for (const factorial::Term& term : effects_.terms) {
      std::string paths;
      for (const std::size_t factor : term.factors) paths += (paths.empty() ? "" : ":") + factors_[factor].path;
      add("effects", {{"rank", ++rank},
                      {"term", paths},
                      {"factors", term.factors.size()},
                      {"scale", scale_name(effects_.scale)},
                      {"share", number(term.share)},
                      {"f", number(term.f)},
                      {"df", term.df},
                      {"df_error", term.df_error},
                      {"epsilon", number(term.epsilon)},
                      {"p", number(term.p)},
                      {"p_adjusted", number(term.p_adjusted)},
                      {"result", result_text(term.result)},
                      {"reverses", term.factors.size() == 1 && effects_.reverses(term.factors.front())},
                      {"seeds", effects_.seeds},
                      {"levels", effects_.levels}});
    }
  }

  void add_contrasts(const factorial::Breakdown& breakdown) {
    for (const auto& [values, gap] : breakdown.gaps)
      for (std::size_t step = 0; step < gap.steps.size(); ++step) {
        Cells row = pair_cells(breakdown, values.first, values.second);
        row["by_value"] = breakdown.by ? Cells(step_value(*breakdown.by, step)) : Cells();
        row.update(test_cells(gap.steps[step]));
        add("contrasts", row);
      }
  }

  void add_reversals(const factorial::Breakdown& breakdown, std::size_t by) {
    const factorial::Axis& axis = effects_.design.axes[by];
    const auto end = [&](std::size_t step) {
      return axis.is_numeric() ? number(axis.numbers[axis.order[step]]) : Cells();
    };
    for (const factorial::Reversal& one : breakdown.tested_reversals) {
      const bool starts_lower = breakdown.contrast(one.value, one.other, one.before).sign < 0;
      Cells row = pair_cells(breakdown, one.value, one.other);
      row["lower_at"] = step_value(by, starts_lower ? one.before : one.after);
      row["higher_at"] = step_value(by, starts_lower ? one.after : one.before);
      row["crossing"] = number(one.crossing);
      row["crossing_low"] = end(one.before);
      row["crossing_high"] = end(one.after);
      row["crossing_unit"] = axis.unit;
      add("reversals", row);
    }
  }

 private:
  // Further digits depend on the machine's logarithm.
  static Cells number(std::optional<double> value) {
    if (!value || !std::isfinite(*value)) return {};
    return read_number(fmt::format("{:.7g}", *value)).value_or(0);
  }
  static const char* scale_name(factorial::Scale scale) {
    return scale == factorial::Scale::ratio ? "ratio" : "difference";
  }

  static Cells test_cells(const factorial::Contrast& contrast) {
    constexpr const char* kDirections[] = {"lower", "not detected", "higher"};
    const auto measured = [&](double value) { return contrast.seeds > 0 ? number(value) : Cells(); };
    const auto effect = [&](double value) {
      return measured(contrast.scale == factorial::Scale::ratio ? std::exp(value) : value);
    };
    const Interval interval = contrast.effect.interval.value_or(Interval{NAN, NAN});
    return {{"scale", scale_name(contrast.scale)},
            {"mean", measured(contrast.mean)},
            {"other_mean", measured(contrast.other_mean)},
            {"effect", effect(contrast.effect.value)},
            {"effect_low", effect(interval.low)},
            {"effect_high", effect(interval.high)},
            {"seeds", contrast.seeds},
            {"p", number(contrast.p)},
            {"p_adjusted", number(contrast.p_adjusted)},
            {"direction", kDirections[contrast.tested_direction() + 1]}};
  }

  Cells pair_cells(const factorial::Breakdown& breakdown, std::size_t value, std::size_t other) const {
    const Dimension& factor = factors_[breakdown.factor];
    return {{"path", factor.path},
            {"value", factor.values[value]},
            {"other", factor.values[other]},
            {"by_path", breakdown.by ? Cells(factors_[*breakdown.by].path) : Cells()}};
  }

  const std::string& step_value(std::size_t by, std::size_t step) const {
    return factors_[by].values[effects_.design.axes[by].order[step]];
  }

  Cells& tables_;
  const std::vector<Dimension>& factors_;
  const Measure& measure_;
  const factorial::Effects& effects_;
};

}  // namespace

void add_effect_rows(nlohmann::ordered_json& tables, const Experiment& experiment, const Summary& summary) {
  for (const char* name : kEffectTables) tables[name] = EffectRows::Cells::array();
  for (std::size_t measure = 0; measure < summary.effects.size(); ++measure) {
    EffectRows rows(tables, experiment, experiment.measures[measure], summary.effects[measure]);
    const MeasureConclusion conclusion = measure_conclusion(experiment, summary, measure);
    rows.add("conclusions", {{"headline", conclusion.headline}, {"text", conclusion.text()}});
    rows.add_terms();
    for (const factorial::Breakdown& breakdown : summary.effects[measure].breakdowns) {
      rows.add_contrasts(breakdown);
      if (breakdown.by) rows.add_reversals(breakdown, *breakdown.by);
    }
  }
}

}  // namespace orrery::experiment
