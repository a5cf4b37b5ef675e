#include "study/experiment/tuning/tuning_tables.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "study/experiment/tuning/tuning_text.h"

namespace orrery::experiment {

namespace {

using TuningRow = nlohmann::ordered_json;

TuningRow finalist_row(const Experiment& experiment, const Finalist& finalist, std::size_t rank) {
  const Level& level = experiment.levels[finalist.level];
  TuningRow row{{"rank", rank}, {"level", level.name}, {"result", result_text(finalist.result)}};
  for (std::size_t i = 0; i < finalist.objectives.size(); ++i) {
    const std::optional<Estimate>& estimate = finalist.objectives[i];
    const Interval* interval = estimate && estimate->interval ? &*estimate->interval : nullptr;
    row[fmt::format("value_{}", i + 1)] = estimate ? TuningRow(estimate->value) : TuningRow();
    row[fmt::format("low_{}", i + 1)] = interval ? TuningRow(interval->low) : TuningRow();
    row[fmt::format("high_{}", i + 1)] = interval ? TuningRow(interval->high) : TuningRow();
  }
  row["left_out"] = finalist.left_out;
  row["options"] = options_line(experiment, finalist.level);
  TuningRow settings;
  for (std::size_t i = 0; i < experiment.paths.size(); ++i) settings[experiment.paths[i]] = level.values[i];
  row["settings"] = settings.dump(-1, ' ', false, TuningRow::error_handler_t::replace);
  return row;
}

TuningRow tuning_row(const Experiment& experiment, const Summary& summary) {
  const TuningResult& result = summary.tuning;
  const Finalist& first = result.finalists.front();
  const bool has_winner = first.result == Finalist::Result::winner;
  TuningRow row{{"result", result.has_answer() ? result_text(first.result) : "none"},
                {"level", has_winner ? TuningRow(experiment.levels[first.level].name) : TuningRow()},
                {"options", has_winner ? TuningRow(options_line(experiment, first.level)) : TuningRow()},
                {"conclusion", tuning_conclusion(experiment, summary)},
                {"budget", experiment.tuning.budget},
                {"runs", result.runs},
                {"combinations", experiment.tuning.combinations},
                {"tried", result.tried},
                {"invalid", result.invalid},
                {"seeds", seeds_text(experiment.seeds)}};
  for (std::size_t i = 0; i < experiment.tuning.objectives.size(); ++i) {
    const TuningRow objective = objective_json(experiment.tuning.objectives[i]);
    for (const auto& cell : objective.items()) row[fmt::format("{}_{}", cell.key(), i + 1)] = cell.value();
  }
  return row;
}

TuningRow search_row(const Experiment& experiment, const TriedLevel& tried) {
  const bool is_finalist = std::ranges::count(experiment.levels, tried.name, &Level::name) > 0;
  const char* if_valid = is_finalist ? "finalist" : "dropped";
  return {{"level", tried.name},
          {"runs", tried.runs},
          {"result", tried.is_invalid() ? "invalid" : if_valid},
          {"error", tried.error.empty() ? TuningRow() : TuningRow(tried.error)}};
}

}  // namespace

TuningRow objective_json(const Objective& objective) {
  return {{"objective", objective.text},
          {"label", objective.name},
          {"direction", objective.direction()},
          {"unit", base_unit_text(objective.unit)}};
}

TuningRow tuning_tables(const Experiment& experiment, const Summary& summary) {
  TuningRow tables{{"tuning", TuningRow::array()}, {"finalists", TuningRow::array()}, {"search", TuningRow::array()}};
  if (summary.tuning.finalists.empty()) return tables;
  tables["tuning"].push_back(tuning_row(experiment, summary));
  std::size_t rank = 0;
  for (const Finalist& one : summary.tuning.finalists)
    tables["finalists"].push_back(finalist_row(experiment, one, ++rank));
  for (const TriedLevel& one : experiment.tuning.tried) tables["search"].push_back(search_row(experiment, one));
  return tables;
}

}  // namespace orrery::experiment
