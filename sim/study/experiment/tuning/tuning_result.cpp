#include "study/experiment/tuning/tuning_result.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "study/experiment/analysis/capacity.h"
#include "study/experiment/tuning/objectives.h"
#include "study/experiment/tuning/ranking.h"

namespace orrery::experiment {

namespace {

// Whether a run of the search had such a problem. One case disqualifies a level.
bool had_in_search(const Experiment& experiment, std::size_t level, std::uint64_t TriedLevel::* count) {
  return std::ranges::any_of(experiment.tuning.tried, [&](const TriedLevel& tried) {
    return tried.*count > 0 && tried.name == experiment.levels[level].name;
  });
}

// The result of an eligible finalist is `worse` until it is compared with the others.
Finalist finalist_at(const Experiment& experiment, const Summary& summary, const Store& store, std::size_t level) {
  Finalist finalist{level};
  if (attainment_of(experiment, summary, level) < Attainment::met) finalist.result = Finalist::Result::missed_target;
  for (const Condition& condition : experiment.target)
    if (!condition.is_of_invariants())
      finalist.left_out = std::max(finalist.left_out, summary.figures[condition.measure][level].left_out);
  for (const Objective& objective : experiment.tuning.objectives) {
    if (!objective.measure) {
      finalist.objectives.emplace_back(Estimate{objective.costs[level], {}});
      continue;
    }
    const LevelFigures& figures = summary.figures[*objective.measure][level];
    finalist.objectives.push_back(figures.finite > 0 ? std::optional(figures.finite_mean) : std::nullopt);
    finalist.left_out = std::max(finalist.left_out, figures.left_out);
    if (figures.finite < figures.total()) finalist.result = Finalist::Result::no_value;
  }
  if (summary.figures.front()[level].aborted > 0) finalist.result = Finalist::Result::no_value;
  if (summary.damage[level].runs > 0 || had_in_search(experiment, level, &TriedLevel::damaged))
    finalist.result = Finalist::Result::damaged;
  if (std::ranges::count(store.diagnoses(level, experiment.seeds), Diagnosis::kViolations, &Diagnosis::kind) > 0 ||
      had_in_search(experiment, level, &TriedLevel::violations))
    finalist.result = Finalist::Result::violated_invariant;
  return finalist;
}

tuning::Losses losses_of(const Experiment& experiment, const Finalist& finalist) {
  tuning::Losses losses{};
  for (std::size_t i = 0; i < finalist.objectives.size(); ++i) {
    const std::optional<Estimate>& estimate = finalist.objectives[i];
    losses[i] = estimate ? experiment.tuning.objectives[i].loss(estimate->value) : HUGE_VAL;
  }
  return losses;
}

// Of the means at the tightest bound.
double target_excess(const Experiment& experiment, const Summary& summary, std::size_t level) {
  double most = -HUGE_VAL;
  for (const Condition& condition : experiment.target) {
    if (condition.is_of_invariants()) continue;
    const LevelFigures& figures = summary.figures[condition.measure][level];
    if (figures.finite < figures.total()) return HUGE_VAL;
    for (const double excess :
         excesses_of(condition, experiment.measures[condition.measure].unit, figures.finite_mean.value,
                     omitted_range(condition, figures), figures.left_out))
      most = std::max(most, excess);
  }
  return most;
}

bool differ_in(const Objective& objective, const Summary& summary, std::size_t a, std::size_t b) {
  if (!objective.measure) return !is_same_value(objective.costs[a], objective.costs[b]);
  const std::vector<LevelFigures>& levels = summary.figures[*objective.measure];
  const auto differs = [&](std::size_t level, std::size_t other) {
    return std::ranges::any_of(levels[level].comparisons,
                               [&](const LevelComparison& one) { return one.other == other && one.differs(); });
  };
  return differs(a, b) || differs(b, a);
}

// The finalists are sorted, so only an earlier one can beat a later one.
void mark_best_finalists(std::vector<Finalist>& finalists, const Experiment& experiment, const Summary& summary) {
  std::vector<const Finalist*> front;
  for (Finalist& one : finalists) {
    if (!one.is_eligible()) break;
    if (!front.empty() && losses_of(experiment, *front.back())[1] <= losses_of(experiment, one)[1]) continue;
    one.result = Finalist::Result::front;
    front.push_back(&one);
  }
  if (front.size() == 1) finalists.front().result = Finalist::Result::winner;
  for (Finalist& one : finalists) {
    const auto is_tied_with = [&](const Finalist* best) {
      return std::ranges::none_of(experiment.tuning.objectives, [&](const Objective& objective) {
        return differ_in(objective, summary, one.level, best->level);
      });
    };
    if (one.result == Finalist::Result::worse && std::ranges::any_of(front, is_tied_with))
      one.result = Finalist::Result::tied;
  }
}

}  // namespace

TuningResult tuning_result(const Experiment& experiment, const Summary& summary, const Store& store) {
  if (!experiment.tuning.has_searched() || summary.runs < experiment.levels.size() * experiment.seeds.count())
    return {};
  TuningResult result{.runs = summary.runs};
  for (const TriedLevel& tried : experiment.tuning.tried) {
    result.runs += tried.runs;
    ++(tried.is_invalid() ? result.invalid : result.tried);
  }
  for (std::size_t level = 0; level < experiment.levels.size(); ++level)
    result.finalists.push_back(finalist_at(experiment, summary, store, level));
  std::ranges::sort(result.finalists, {}, [&](const Finalist& one) {
    const double excess = target_excess(experiment, summary, one.level);
    return std::tuple(one.result, one.is_eligible() ? 0 : excess, losses_of(experiment, one), excess, one.level);
  });
  mark_best_finalists(result.finalists, experiment, summary);
  std::ranges::stable_sort(result.finalists, {}, &Finalist::result);
  return result;
}

}  // namespace orrery::experiment
