#include "study/experiment/analysis/factorial/effects.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::experiment::factorial {

namespace {

// Of the report's error rate. The rest lets contrasts find what the terms miss: runs that give "never", or a difference
// between two quiet levels beside a noisy one.
constexpr double kErrorShareOfTerms = 0.8;

// Tests of real effects cannot give false findings, which frees a part of the error rate.
constexpr double kErrorShareBesideEffects = 0.5;

// The contrasts of a factor with a detected effect cannot be the first false finding, so they get a rate of their own.
double error_share_of_contrasts(const Effects& effects, std::size_t factor) {
  const auto is_idle = [&](std::size_t one) { return effects.share({one}) == 0; };
  const auto factors = static_cast<double>(effects.factors.size());
  if (!is_idle(factor)) return 1 / std::max(1.0, factors * (factors - 1) / 2);
  const auto idle = static_cast<double>(std::ranges::count_if(effects.factors, is_idle));
  const double share = idle < factors ? kErrorShareBesideEffects : 1 - kErrorShareOfTerms;
  return share / (idle * factors * static_cast<double>(effects.design.measures));
}

bool is_significant(const Effects& effects, std::size_t factor) {
  return effects.share({factor}) > 0 || std::ranges::any_of(effects.breakdowns, [&](const Breakdown& one) {
           return one.factor == factor && one.has_tested_difference();
         });
}

}  // namespace

const Breakdown& Effects::breakdown(std::size_t factor, std::optional<std::size_t> by) const {
  const auto found =
      std::ranges::find_if(breakdowns, [&](const Breakdown& one) { return one.factor == factor && one.by == by; });
  ORRERY_CHECK(found != breakdowns.end(), "a breakdown of varied factors");
  return *found;
}

Contrast Effects::main_effect(std::size_t factor) const {
  const Breakdown& overall = breakdown(factor);
  const std::vector<std::size_t>& ranking = overall.rankings.front();
  return ranking.size() < 2 ? Contrast() : overall.contrast(ranking.front(), ranking.back(), 0);
}

std::pair<bool, std::pair<bool, double>> Effects::size(std::size_t factor) const {
  const Contrast effect = main_effect(factor);
  return {effect.is_by_never && effect.direction() != 0, effect.size()};
}

bool Effects::matters(std::size_t factor) const { return is_significant(*this, factor) && !is_negligible(factor); }

bool Effects::is_negligible(std::size_t factor) const {
  const auto differs = [&](const Breakdown& one) { return one.factor == factor && one.has_difference(); };
  return main_effect(factor).is_small && std::ranges::none_of(breakdowns, differs) && is_significant(*this, factor);
}

bool Effects::is_negligible(const Term& term) const {
  return std::ranges::any_of(term.factors, [&](std::size_t factor) { return is_negligible(factor); });
}

std::optional<std::size_t> Effects::largest() const {
  std::optional<std::size_t> found;
  for (const std::size_t factor : factors)
    if (matters(factor) && (!found || size(factor) > size(*found))) found = factor;
  return found;
}

bool Effects::reverses(std::size_t factor) const {
  return std::ranges::any_of(
      breakdowns, [&](const Breakdown& one) { return one.factor == factor && !one.tested_reversals.empty(); });
}

double Effects::share(std::vector<std::size_t> together) const {
  std::ranges::sort(together);
  double sum = 0;
  for (const Term& term : terms)
    if (term.is_detected() && std::ranges::includes(term.factors, together)) sum += term.share;
  return sum;
}

Effects effects_of(const Grid& grid, const Design& design) {
  ORRERY_CHECK(grid.rows.size() == grid.sizes.front() * grid.stride(0), "a row for each combination");
  Effects effects{design, grid.varied_factors()};
  if (const Grid complete = complete_part(grid); !complete.rows.empty()) {
    if (std::ranges::all_of(complete.rows, allows_ratios)) effects.scale = design.scale;
    effects.levels = complete.rows.size();
    effects.seeds = complete.seeds();
    effects.terms = anova(complete, effects.scale, kErrorShareOfTerms / static_cast<double>(design.measures));
  }
  for (const std::size_t factor : effects.factors) {
    const double error_share = error_share_of_contrasts(effects, factor);
    effects.breakdowns.push_back(breakdown_of(grid, design, factor, std::nullopt, error_share));
    for (const std::size_t by : effects.factors)
      if (by != factor) effects.breakdowns.push_back(breakdown_of(grid, design, factor, by, error_share));
  }
  return effects;
}

}  // namespace orrery::experiment::factorial
