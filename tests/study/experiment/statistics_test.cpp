#include "study/experiment/analysis/statistics.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <vector>

#include <catch2/catch.hpp>

#include "base/core/distribution.h"
#include "base/core/random.h"

using namespace orrery;
using namespace orrery::experiment;

namespace {

// How often the interval of an estimate holds the truth, over `times` samples.
template <class EstimateOf>
double coverage(const Distribution& distribution, std::size_t size, double truth, const EstimateOf& estimate_of) {
  constexpr int kTimes = 4000;  // a standard error of a third of a point at 95%
  int covered = 0;
  for (int i = 0; i < kTimes; ++i) {
    RandomStream random(static_cast<std::uint64_t>(i), "sample", "coverage");
    std::vector<double> sample(size);
    for (double& value : sample) value = distribution.sample(random);
    std::sort(sample.begin(), sample.end());
    const Estimate estimate = estimate_of(sample);
    REQUIRE(estimate.interval.has_value());
    covered += estimate.interval->contains(truth) ? 1 : 0;
  }
  return covered / static_cast<double>(kTimes);
}

Estimate mean_estimate(const std::vector<double>& sample) { return mean_of(sample); }

std::vector<double> up_to(int count) {
  std::vector<double> numbers;
  for (int i = 1; i <= count; ++i) numbers.push_back(i);
  return numbers;
}

}  // namespace

TEST_CASE("the interval of a mean is Student's") {
  // t(4, 0.975) = 2.776445, and the standard error of 1 to 5 is sqrt(1/2).
  const Estimate mean = mean_of(up_to(5));
  CHECK(mean.value == 3);
  CHECK(mean.interval->low == Approx(3 - 2.776445 * std::sqrt(0.5)).epsilon(1e-6));
  CHECK(mean.interval->high == Approx(3 + 2.776445 * std::sqrt(0.5)).epsilon(1e-6));
  CHECK_FALSE(mean_of(up_to(1)).interval.has_value());
  const std::vector<double> never{1, std::numeric_limits<double>::infinity()};
  CHECK(std::isinf(mean_of(never).value));
  CHECK_FALSE(mean_of(never).interval.has_value());
}

TEST_CASE("the interval of a quantile lies between the order statistics of the published table") {
  // The median of 100 values lies between the 40th and the 61st (Hahn & Meeker, table J.9).
  const Estimate median = quantile_of(up_to(100), 0.5);
  CHECK(median.value == 50);
  CHECK(median.interval->low == 40);
  CHECK(median.interval->high == 61);
  // Of the 99th percentile a hundred values cannot say how far it is up.
  CHECK(quantile_of(up_to(100), 0.99).value == 99);
  CHECK_FALSE(quantile_of(up_to(100), 0.99).interval.has_value());
  CHECK(quantile_of(up_to(1), 0.5).value == 1);
}

TEST_CASE("the interval of a share is that of Clopper and Pearson") {
  const Estimate none = share_of(0, 10), half = share_of(5, 10);
  CHECK(none.interval->low == 0);
  CHECK(none.interval->high == Approx(0.30850).epsilon(1e-4));
  CHECK(half.interval->low == Approx(0.18709).epsilon(1e-4));
  CHECK(half.interval->high == Approx(0.81291).epsilon(1e-4));
}

TEST_CASE("intervals hold what they estimate as often as they say", "[slow]") {
  const Distribution normal = Distribution::normal(10, 3), skewed = Distribution::exponential(1);
  CHECK(coverage(normal, 10, 10, mean_estimate) == Approx(0.95).margin(0.012));
  // Of a skewed distribution the mean takes more values.
  CHECK(coverage(skewed, 100, 1, mean_estimate) == Approx(0.945).margin(0.015));
  const auto quantile = [](double q) {
    return [q](const std::vector<double>& sample) { return quantile_of(sample, q); };
  };
  // There is no interval for each confidence between order statistics: the next wider one is taken.
  for (const double q : {0.5, 0.9}) {
    const double covered = coverage(skewed, 100, skewed.quantile(q), quantile(q));
    CHECK(covered > 0.94);
    CHECK(covered < 0.985);
  }
}

TEST_CASE("the interval of a share holds it at least as often as it says, and not always") {
  constexpr int kTimes = 4000;
  for (const auto& [share, trials] : {std::pair{0.5, 40}, std::pair{0.1, 100}, std::pair{0.02, 400}}) {
    int covered = 0;
    for (int i = 0; i < kTimes; ++i) {
      RandomStream random(static_cast<std::uint64_t>(i), "sample", "share");
      std::size_t successes = 0;
      for (int k = 0; k < trials; ++k) successes += random.below(1000) < 1000 * share ? 1 : 0;
      covered += share_of(successes, static_cast<std::size_t>(trials)).interval->contains(share) ? 1 : 0;
    }
    CAPTURE(share, covered);
    CHECK(covered > 0.945 * kTimes);
    CHECK(covered < 0.99 * kTimes);
  }
}

TEST_CASE("values far from all others are named, the furthest first") {
  std::vector<double> sample = up_to(20);
  CHECK(outliers_of(sample).empty());
  sample[3] = 100;
  sample[7] = -200;
  CHECK(outliers_of(sample) == std::vector<std::size_t>{7, 3});
}
