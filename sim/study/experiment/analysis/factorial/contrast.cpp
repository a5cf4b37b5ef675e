#include "study/experiment/analysis/factorial/contrast.h"

#include <algorithm>
#include <cmath>

#include "study/experiment/analysis/comparison.h"

namespace orrery::experiment::factorial {

namespace {

// Two levels at the seeds where both are finite.
struct FinitePair {
  std::vector<std::size_t> seeds = {};
  Row here = {}, there = {};
};

std::vector<FinitePair> finite_pairs(const Grid& grid, const LevelPairs& pairs) {
  std::vector<FinitePair> finite;
  for (const auto& [level, other] : pairs) {
    FinitePair pair;
    for (std::size_t seed = 0; seed < grid.seeds(); ++seed) {
      if (!std::isfinite(grid.rows[level][seed]) || !std::isfinite(grid.rows[other][seed])) continue;
      pair.seeds.push_back(seed);
      pair.here.push_back(grid.rows[level][seed]);
      pair.there.push_back(grid.rows[other][seed]);
    }
    if (!pair.seeds.empty()) finite.push_back(std::move(pair));
  }
  return finite;
}

// For each seed that has any pair, the average difference.
Row differences_by_seed(const std::vector<FinitePair>& pairs, std::size_t seeds, Scale scale) {
  Row sums(seeds), counts(seeds), differences;
  for (const FinitePair& pair : pairs) {
    const Row here = pseudo_values(pair.here, scale), there = pseudo_values(pair.there, scale);
    for (std::size_t i = 0; i < pair.seeds.size(); ++i) {
      if (!is_same_value(here[i], there[i])) sums[pair.seeds[i]] += here[i] - there[i];
      ++counts[pair.seeds[i]];
    }
  }
  for (std::size_t seed = 0; seed < seeds; ++seed)
    if (counts[seed] > 0) differences.push_back(sums[seed] / counts[seed]);
  return differences;
}

void estimate_effect(Contrast& contrast, const std::vector<FinitePair>& pairs) {
  for (const FinitePair& pair : pairs) {
    contrast.mean += scaled_mean(pair.here, contrast.scale) / static_cast<double>(pairs.size());
    contrast.other_mean += scaled_mean(pair.there, contrast.scale) / static_cast<double>(pairs.size());
  }
  if (!is_same_value(contrast.mean, contrast.other_mean)) {
    contrast.effect.value = contrast.mean - contrast.other_mean;
    contrast.sign = contrast.effect.value > 0 ? 1 : -1;
  }
  if (contrast.scale == Scale::difference) return;
  contrast.mean = std::exp(contrast.mean);
  contrast.other_mean = std::exp(contrast.other_mean);
}

void test_effect(Contrast& contrast, const std::vector<FinitePair>& pairs, std::size_t seeds) {
  const Row differences = differences_by_seed(pairs, seeds, contrast.scale);
  contrast.seeds = differences.size();
  if (contrast.seeds < 2) return;
  const Estimate mean = mean_of(differences);
  contrast.effect.interval = mean.interval;
  if (mean.value * contrast.sign < 0) return;
  double squares = 0;
  for (const double difference : differences) squares += std::pow(difference - mean.value, 2);
  const auto count = static_cast<double>(contrast.seeds);
  const auto is_fixed = [](const FinitePair& pair) { return is_constant(pair.here) && is_constant(pair.there); };
  if (squares > 1e-20 * mean.value * mean.value)
    contrast.p = f_test(mean.value * mean.value * count * (count - 1) / squares, 1, count - 1);
  else if (contrast.sign != 0 && (contrast.seeds >= kMinEqualDifferences || std::ranges::all_of(pairs, is_fixed)))
    contrast.p = 0;
}

// A sign test over the seeds. It shares the error rate with the test of the finite values.
void test_never(Contrast& contrast, const Grid& grid, const LevelPairs& pairs) {
  std::size_t more = 0, fewer = 0;
  for (std::size_t seed = 0; seed < grid.seeds(); ++seed) {
    int excess = 0;
    for (const auto& [level, other] : pairs)
      excess += int{std::isinf(grid.rows[level][seed])} - int{std::isinf(grid.rows[other][seed])};
    if (excess != 0) ++(excess > 0 ? more : fewer);
  }
  if (more + fewer == 0) return;
  contrast.is_identical = false;
  const double p = sign_test(more, fewer);
  const int sign = more > fewer ? 1 : -1;
  // A side that often gives "never" must not win by the few runs that it completes.
  const bool is_contradicted = sign != contrast.sign && p < 0.5;
  if (more != fewer && (p < contrast.p || is_contradicted || contrast.seeds == 0)) {
    contrast.p = p;
    contrast.sign = sign;
    contrast.is_by_never = true;
  }
  if (contrast.seeds > 1) contrast.p = std::min(1.0, 2 * contrast.p);
}

}  // namespace

Contrast Contrast::reversed() const {
  Contrast opposite = *this;
  std::swap(opposite.mean, opposite.other_mean);
  opposite.sign = -sign;
  opposite.effect.value = -effect.value;
  if (effect.interval) opposite.effect.interval = {-effect.interval->high, -effect.interval->low};
  return opposite;
}

Contrast contrast_of(const Grid& grid, const LevelPairs& pairs, Scale scale) {
  const std::vector<FinitePair> finite = finite_pairs(grid, pairs);
  Contrast contrast{.scale = scale, .is_identical = !finite.empty() && grid.seeds() > 1};
  for (const FinitePair& pair : finite) {
    if (!allows_ratios(pair.here) || !allows_ratios(pair.there)) contrast.scale = Scale::difference;
    if (!std::ranges::equal(pair.here, pair.there, is_same_value)) contrast.is_identical = false;
  }
  estimate_effect(contrast, finite);
  test_effect(contrast, finite, grid.seeds());
  test_never(contrast, grid, pairs);
  contrast.is_small =
      contrast.has_size() && are_practically_equal(contrast.mean, contrast.other_mean, scale == Scale::difference);
  return contrast;
}

}  // namespace orrery::experiment::factorial
