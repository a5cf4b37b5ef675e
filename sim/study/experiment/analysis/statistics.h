// What samples tell: estimates with the intervals that hold them. All intervals are two-sided; their coverage is
// measured in tests/study/experiment/statistics_test.cpp.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace orrery::experiment {

struct Interval {
  double low = 0, high = 0;
  bool contains(double value) const { return low <= value && value <= high; }
};

struct Estimate {
  double value = 0;
  std::optional<Interval> interval;  // nothing: the sample is too small to tell
};

inline constexpr double kConfidence = 0.95;

// Student's t interval. Of a sample that is not empty; infinite, without an interval, where one of its values is.
Estimate mean_of(std::span<const double> sample, double confidence = kConfidence);

// The nearest-rank quantile (0 < q < 1), with the interval between two order statistics that the binomial distribution
// gives, whatever the distribution of the sample (Hahn & Meeker, "Statistical Intervals", 2017, section 5.2). `sorted`
// is in ascending order and not empty.
Estimate quantile_of(std::span<const double> sorted, double q, double confidence = kConfidence);

// The share of trials that succeeded, with the interval of Clopper and Pearson. `trials` is at least 1.
Estimate share_of(std::size_t successes, std::size_t trials, double confidence = kConfidence);

// The two-sided p-value of the exact sign test, for so many positive and negative differences.
double sign_test(std::size_t positive, std::size_t negative);

// The probability that the F distribution exceeds `f`. The degrees of freedom are positive, and need not be whole.
double f_test(double f, double df, double df_error);

// Holm's adjustment, for a family of `tests` of which these were carried out.
std::vector<double> holm_adjusted(std::span<const double> p_values, std::size_t tests);

// The positions of the values that are further from the middle half of the sample than three times its width (Tukey's
// "far out"), the furthest first. None of fewer than eight values.
std::vector<std::size_t> outliers_of(std::span<const double> sample);

}  // namespace orrery::experiment
