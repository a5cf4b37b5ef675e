#include "study/experiment/analysis/comparison.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace orrery::experiment {

namespace {

constexpr double kNarrow = 0.05;  // of the mean

// Seeds at which only one of the two levels has some outcome.
struct Discordant {
  std::size_t here = 0, there = 0;

  void add(bool is_here, bool is_there) {
    if (is_here != is_there) ++(is_here ? here : there);
  }
  bool any() const { return here + there > 0; }
  bool differs(double alpha) const { return any() && sign_test(here, there) < alpha; }
};

struct PairedSample {
  std::size_t seeds = 0;
  Discordant never = {}, missing = {};
  std::vector<double> differences = {};
  double other_sum = 0;
  bool is_constant = true;  // each level has one value at all finite seeds
};

PairedSample pair_by_seed(std::span<const Observation> level, std::span<const Observation> other) {
  PairedSample paired;
  paired.differences.reserve(level.size());
  double first_here = 0, first_there = 0;
  auto there = other.begin();
  for (const Observation& here : level) {
    while (there != other.end() && there->seed < here.seed) ++there;
    if (there == other.end()) break;
    if (there->seed != here.seed) continue;
    ++paired.seeds;
    const double a = here.value.value_or(NAN), b = there->value.value_or(NAN);
    paired.missing.add(std::isnan(a), std::isnan(b));
    paired.never.add(std::isinf(a), std::isinf(b));
    if (!std::isfinite(a) || !std::isfinite(b)) continue;
    if (paired.differences.empty()) first_here = a, first_there = b;
    paired.is_constant = paired.is_constant && is_same_value(a, first_here) && is_same_value(b, first_there);
    paired.differences.push_back(is_same_value(a, b) ? 0 : a - b);
    paired.other_sum += b;
  }
  return paired;
}

}  // namespace

bool is_same_value(double a, double b) {
  return a == b || std::fabs(a - b) <= 1e-12 * std::min(std::fabs(a), std::fabs(b));
}

double reference_size(double value, bool is_percentage) {
  return is_percentage ? std::min(std::fabs(value), std::fabs(1 - value)) : std::fabs(value);
}

bool are_practically_equal(double a, double b, bool is_percentage) {
  const double size = std::min(reference_size(a, is_percentage), reference_size(b, is_percentage));
  return is_same_value(a, b) || std::fabs(a - b) < kNegligibleShare * size;
}

LevelComparison LevelComparison::reversed(std::size_t level) const {
  LevelComparison opposite = *this;
  opposite.other = level;
  if (!difference) return opposite;
  opposite.other_mean = other_mean + difference->value;
  opposite.difference = Estimate{-difference->value, std::nullopt};
  if (const auto& interval = difference->interval) opposite.difference->interval = {-interval->high, -interval->low};
  return opposite;
}

LevelComparison compare_levels(std::span<const Observation> level, std::span<const Observation> other, double alpha) {
  using Result = LevelComparison::Result;
  const PairedSample paired = pair_by_seed(level, other);
  LevelComparison out;
  out.seeds = paired.seeds;
  out.finite_seeds = paired.differences.size();
  const bool has_discordant = paired.never.any() || paired.missing.any();
  const int tests = int{paired.never.any()} + int{paired.missing.any()} + int{out.finite_seeds > 1};
  alpha /= std::max(tests, 1);
  out.confidence = 1 - alpha;
  out.never_differs = paired.never.differs(alpha);
  out.missing_differs = paired.missing.differs(alpha);

  bool is_narrow = false;
  if (out.finite_seeds > 0) {
    const Estimate difference = mean_of(paired.differences, out.confidence);
    out.difference = difference;
    out.other_mean = paired.other_sum / static_cast<double>(out.finite_seeds);
    if (const auto& interval = difference.interval) {
      const bool is_testable =
          !is_same_value(interval->low, interval->high) || out.finite_seeds >= kMinEqualDifferences;
      out.mean_differs = is_testable && !interval->contains(0);
      is_narrow = is_testable && std::max(-interval->low, interval->high) <= kNarrow * std::fabs(out.other_mean);
    }
  }
  const bool is_identical =
      !has_discordant && std::ranges::all_of(paired.differences, [](double difference) { return difference == 0; });
  // Even opposite outcomes at every seed need some seeds to be significant.
  const bool has_power = !has_discordant || sign_test(out.seeds, 0) < alpha;

  if (out.seeds < 2)
    out.result = Result::too_few_runs;
  else if (is_identical)
    out.result = Result::identical;
  else if (paired.is_constant && out.finite_seeds == out.seeds)
    out.result = Result::constant;
  else if (out.mean_differs || out.never_differs || out.missing_differs)
    out.result = Result::significant;
  else if (has_power && (out.finite_seeds >= kEnoughSeeds || (is_narrow && !has_discordant)))
    out.result = Result::not_detected;
  return out;
}

}  // namespace orrery::experiment
