#include "study/experiment/analysis/statistics.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <boost/math/distributions/binomial.hpp>
#include <boost/math/distributions/fisher_f.hpp>
#include <boost/math/distributions/students_t.hpp>

#include "base/core/check.h"
#include "run/quantile.h"

namespace orrery::experiment {

namespace {

// Boost's static initializers evaluate at 1e-800. That is 0 under valgrind, and the default policy would then throw.
using MathPolicy =
    boost::math::policies::policy<boost::math::policies::overflow_error<boost::math::policies::ignore_error>>;
using Binomial = boost::math::binomial_distribution<double, MathPolicy>;

// The least number up to `count` that the test holds for; it must hold for all that are greater.
template <class Test>
std::size_t first_of(std::size_t count, const Test& holds) {
  std::size_t from = 0, to = count;
  while (from < to) {
    const std::size_t middle = from + (to - from) / 2;
    if (holds(static_cast<double>(middle)))
      to = middle;
    else
      from = middle + 1;
  }
  return from;
}

}  // namespace

Estimate mean_of(std::span<const double> sample, double confidence) {
  ORRERY_CHECK(!sample.empty(), "a sample to take the mean of");
  const auto count = static_cast<double>(sample.size());
  const double mean = std::accumulate(sample.begin(), sample.end(), 0.0) / count;
  if (!std::isfinite(mean) || sample.size() < 2) return {mean, std::nullopt};
  // Summing equal values leaves a rounding error, which is not variance.
  if (const auto [low, high] = std::ranges::minmax(sample); high - low <= 1e-12 * std::fabs(high))
    return {low, Interval{low, low}};
  double squares = 0;
  for (const double value : sample) squares += (value - mean) * (value - mean);
  const boost::math::students_t_distribution<double, MathPolicy> t(count - 1);
  const double half = boost::math::quantile(boost::math::complement(t, (1 - confidence) / 2)) *
                      std::sqrt(squares / (count - 1) / count);
  return {mean, Interval{mean - half, mean + half}};
}

Estimate quantile_of(std::span<const double> sorted, double q, double confidence) {
  ORRERY_CHECK(!sorted.empty() && q > 0 && q < 1, "a quantile between 0 and 1 of some sample");
  const std::size_t count = sorted.size();
  Estimate estimate{nearest_rank(sorted, q), std::nullopt};
  // How many values lie below the quantile is binomial: the interval leaves out half of the doubt at either end.
  const Binomial below(static_cast<double>(count), q);
  const double doubt = (1 - confidence) / 2;
  const std::size_t low = first_of(count, [&](double some) { return boost::math::cdf(below, some) > doubt; });
  const std::size_t high =
      first_of(count, [&](double some) { return boost::math::cdf(boost::math::complement(below, some)) <= doubt; });
  if (low > 0 && high < count) estimate.interval = Interval{sorted[low - 1], sorted[high]};
  return estimate;
}

Estimate share_of(std::size_t successes, std::size_t trials, double confidence) {
  ORRERY_CHECK(trials > 0 && successes <= trials, "a share of some trials");
  const auto all = static_cast<double>(trials), some = static_cast<double>(successes);
  const double doubt = (1 - confidence) / 2;
  return {some / all, Interval{Binomial::find_lower_bound_on_p(all, some, doubt),
                               Binomial::find_upper_bound_on_p(all, some, doubt)}};
}

double sign_test(std::size_t positive, std::size_t negative) {
  const Binomial fair(static_cast<double>(positive + negative), 0.5);
  return std::min(1.0, 2 * boost::math::cdf(fair, static_cast<double>(std::min(positive, negative))));
}

double f_test(double f, double df, double df_error) {
  const boost::math::fisher_f_distribution<double, MathPolicy> distribution(df, df_error);
  return boost::math::cdf(boost::math::complement(distribution, f));
}

std::vector<double> holm_adjusted(std::span<const double> p_values, std::size_t tests) {
  ORRERY_CHECK(p_values.size() <= tests, "at most one p-value for each test");
  std::vector<std::size_t> order(p_values.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::sort(order, {}, [&](std::size_t i) { return p_values[i]; });
  std::vector<double> adjusted(p_values.size());
  double highest = 0;
  for (const std::size_t i : order) {
    highest = std::max(highest, p_values[i] * static_cast<double>(tests--));
    adjusted[i] = std::min(1.0, highest);
  }
  return adjusted;
}

std::vector<std::size_t> outliers_of(std::span<const double> sample) {
  constexpr std::size_t kLeast = 8;
  constexpr double kFar = 3;
  if (sample.size() < kLeast) return {};
  std::vector<double> sorted(sample.begin(), sample.end());
  std::sort(sorted.begin(), sorted.end());
  const double low = nearest_rank(sorted, 0.25), high = nearest_rank(sorted, 0.75);
  if (!std::isfinite(high - low)) return {};
  const auto distance = [&](std::size_t i) { return std::max(low - sample[i], sample[i] - high); };
  std::vector<std::size_t> far;
  for (std::size_t i = 0; i < sample.size(); ++i)
    if (distance(i) > kFar * (high - low)) far.push_back(i);
  std::stable_sort(far.begin(), far.end(), [&](std::size_t a, std::size_t b) { return distance(a) > distance(b); });
  return far;
}

}  // namespace orrery::experiment
