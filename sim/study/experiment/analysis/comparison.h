// Compares two levels seed by seed. A run has a finite value, the value "never", or no value. Finite values are
// compared with a paired t-test, and the frequencies of the other two outcomes with exact McNemar tests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "study/experiment/analysis/statistics.h"

namespace orrery::experiment {

// Below this number of seeds, a test that finds nothing counts only if its interval is narrow.
inline constexpr std::size_t kEnoughSeeds = 10;
// Counts can differ by the same amount at a few seeds by chance, and the t-test would then see no variance.
inline constexpr std::size_t kMinEqualDifferences = 5;

// A run that reached its end.
struct Observation {
  std::uint64_t seed = 0;
  std::optional<double> value = {};  // infinite: never
};

struct LevelComparison {
  enum class Result : std::uint8_t {
    too_few_runs,
    not_detected,
    identical,    // both levels have the same value at each seed
    constant,     // the levels differ, but neither varies with the seed, so there is nothing to test
    significant,  // in at least one of the three tests
  };
  std::size_t other = 0;  // the level whose values are subtracted
  Result result = Result::too_few_runs;
  std::size_t seeds = 0, finite_seeds = 0;  // with a run at both levels; with a finite value at both
  std::optional<Estimate> difference = {};  // mean over the finite seeds
  double other_mean = 0;                    // over the same seeds
  double confidence = kConfidence;          // of the interval of the difference
  bool mean_differs = false, never_differs = false, missing_differs = false;
  bool is_small = false;  // only the means can differ, and they are practically equal

  bool differs() const { return result == Result::significant || result == Result::constant; }
  bool matters() const { return differs() && !is_small; }
  // The same with the levels exchanged. `level` is the one that this comparison belongs to.
  LevelComparison reversed(std::size_t level) const;
};

// Both samples are in the order of their seeds. `alpha` is this pair's share of the family-wise error rate; it is
// divided among the tests that apply. The caller sets `other` and `is_small`.
LevelComparison compare_levels(std::span<const Observation> level, std::span<const Observation> other, double alpha);

// Equal apart from rounding errors.
bool is_same_value(double a, double b);

// Paired seeds can make any difference significant. Conclusions and tables call it negligible below this share.
inline constexpr double kNegligibleShare = 0.01;
// The size that a difference is compared with. Of a percentage, it is the distance to 0% or to 100%, whichever is less,
// because a step from 99.9% to 99.99% removes nine of ten failures.
double reference_size(double value, bool is_percentage);
bool are_practically_equal(double a, double b, bool is_percentage);

}  // namespace orrery::experiment
