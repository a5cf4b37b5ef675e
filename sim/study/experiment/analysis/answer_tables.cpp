#include "study/experiment/analysis/answer_tables.h"

#include "study/experiment/analysis/capacity.h"
#include "study/experiment/analysis/effect_rows.h"
#include "study/experiment/planning/levels.h"
#include "study/experiment/planning/values.h"
#include "study/experiment/tuning/tuning_tables.h"

namespace orrery::experiment {

namespace {

using Answer = nlohmann::ordered_json;

Answer attainment_row(const Level& level, Attainment attainment) {
  return {{"level", level.name},
          {"met", attainment >= Attainment::met},
          {"within_noise", attainment == Attainment::met || attainment == Attainment::missed}};
}

Answer with_busiest(Answer row, const NamedGroup& busiest) {
  row["busiest"] = busiest.group.empty() ? Answer() : Answer(busiest.group);
  row["utilization"] = busiest.group.empty() ? Answer() : Answer(busiest.mean);
  return row;
}

Answer condition_row(const Experiment& experiment, const Summary& summary, const Condition& condition,
                     std::size_t level) {
  const Measure& measure = experiment.measures[condition.measure];
  const LevelFigures& figures = summary.figures[condition.measure][level];
  const Attainment attainment = attainment_of_condition(condition, summary, level);
  Answer row = attainment_row(experiment.levels[level], attainment);
  row["measure"] = measure.text;
  row["label"] = measure.label();
  row["unit"] = base_unit_text(measure.unit);
  row["at_least"] = condition.at_least ? Answer(*condition.at_least) : Answer();
  row["at_most"] = condition.at_most ? Answer(*condition.at_most) : Answer();
  row["finite_mean"] = figures.finite > 0 ? Answer(figures.finite_mean.value) : Answer();
  row["undecided"] = attainment == Attainment::undecided;
  if (!condition.is_of_invariants()) return row;
  // The row counts the violations in a run.
  double violations = 0;
  for (const auto& [name, runs] : named_invariants(summary.invariants[level], condition.invariants))
    violations += runs.violations;
  const std::size_t ended = figures.total() - figures.aborted;
  row["measure"] = "invariants: " + condition.invariants;
  row["label"] = condition_text(experiment, condition);
  row["unit"] = base_unit_text(MetricUnit::count);
  row["at_most"] = 0.0;
  row["finite_mean"] = ended > 0 ? Answer(violations / static_cast<double>(ended)) : Answer();
  return row;
}

Answer limit_row(const Experiment& experiment, const Summary& summary, const TargetLimit& limit) {
  const Dimension& factor = experiment.factors[limit.factor];
  const NumericValues values = numeric_values(factor.values, factor.path).value_or(NumericValues());
  const auto number = [&](std::optional<std::size_t> level) {
    return level ? Answer(values.numbers[coordinate_of(experiment, *level, limit.factor)]) : Answer();
  };
  const bool has_direction = limit.last_met || !experiment.find.empty();
  return with_busiest({{"path", factor.path},
                       {"other_factors", limit.others},
                       {"find", has_direction ? Answer(limit.is_largest ? "largest" : "smallest") : Answer()},
                       {"result", limit_result_text(limit.result)},
                       {"level", limit.last_met ? Answer(experiment.levels[*limit.last_met].name) : Answer()},
                       {"value", number(limit.last_met)},
                       {"limit_low", number(limit.low)},
                       {"limit_high", number(limit.high)},
                       {"unit", values.unit}},
                      limit.first_missed ? summary.bottlenecks[*limit.first_missed] : NamedGroup());
}

Answer drift_rows(const Experiment& experiment, const Summary& summary) {
  Answer rows = Answer::array();
  for (std::size_t level = 0; level < summary.steadiness.size(); ++level)
    for (const auto& [measure, change, interval] : summary.steadiness[level].drifts)
      rows.push_back({{"level", experiment.levels[level].name},
                      {"measure", experiment.measures[measure].text},
                      {"label", experiment.measures[measure].label()},
                      {"unit", base_unit_text(experiment.measures[measure].unit)},
                      {"change", change},
                      {"change_low", interval.low},
                      {"change_high", interval.high}});
  return rows;
}

}  // namespace

Answer answer_tables(const Experiment& experiment, const Summary& summary) {
  Answer tables{{"limits", Answer::array()}, {"target", Answer::array()}, {"conditions", Answer::array()}};
  tables["drift"] = drift_rows(experiment, summary);
  add_effect_rows(tables, experiment, summary);
  tables.update(tuning_tables(experiment, summary));
  if (experiment.target.empty()) return tables;
  for (const TargetLimit& limit : limits_of(experiment, summary))
    tables["limits"].push_back(limit_row(experiment, summary, limit));
  for (std::size_t i = 0; i < experiment.levels.size(); ++i) {
    const Level& level = experiment.levels[i];
    const Attainment attainment = attainment_of(experiment, summary, i);
    tables["target"].push_back(with_busiest(attainment_row(level, attainment), summary.bottlenecks[i]));
    tables["target"].back()["undecided"] = attainment == Attainment::undecided;
    for (const Condition& one : experiment.target)
      tables["conditions"].push_back(condition_row(experiment, summary, one, i));
  }
  return tables;
}

}  // namespace orrery::experiment
