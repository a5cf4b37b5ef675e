#include "bridges/trace_import/limits/statistics.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <numeric>

#include "base/core/check.h"

namespace orrery::trace_import {
namespace {

// Equal values share their mean rank. The ranks sum to zero.
std::vector<double> centred_ranks(const std::vector<double>& values) {
  const std::vector<std::size_t> order = ascending_order(values);
  std::vector<double> ranks(values.size());
  for (std::size_t first = 0, end = 0; first < order.size(); first = end) {
    while (end < order.size() && values[order[end]] == values[order[first]]) ++end;
    const double rank = (static_cast<double>(first + end) - static_cast<double>(order.size())) / 2;
    for (std::size_t i = first; i < end; ++i) ranks[order[i]] = rank;
  }
  return ranks;
}

double dot_product(const std::vector<double>& first, const std::vector<double>& second) {
  return std::inner_product(first.begin(), first.end(), second.begin(), 0.0);
}

}  // namespace

double value_at_share(std::vector<double> values, double share) {
  if (values.empty()) return 0;
  const std::size_t rank = std::min(values.size() - 1, static_cast<std::size_t>(share * values.size()));
  std::nth_element(values.data(), values.data() + rank, values.data() + values.size());
  return values[rank];
}

double median_value(std::vector<double> values) { return value_at_share(std::move(values), 0.5); }

double mean_value(const std::vector<double>& values) {
  return values.empty() ? 0 : std::accumulate(values.begin(), values.end(), 0.0) / values.size();
}

std::vector<std::size_t> ascending_order(const std::vector<double>& keys) {
  std::vector<std::size_t> order(keys.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  if (std::is_sorted(keys.begin(), keys.end())) return order;
  std::stable_sort(order.data(), order.data() + order.size(),
                   [key = keys.data()](std::size_t a, std::size_t b) { return key[a] < key[b]; });
  return order;
}

double rank_correlation(const std::vector<double>& first, const std::vector<double>& second) {
  ORRERY_CHECK(first.size() == second.size(), "two series of the same length");
  const std::vector<double> x = centred_ranks(first), y = centred_ranks(second);
  const double scale = std::sqrt(dot_product(x, x) * dot_product(y, y));
  return scale > 0 ? dot_product(x, y) / scale : 0;
}

double roundest_near(double value, double tolerance) {
  for (std::int64_t power = 1'000'000'000'000; power > 1; power /= 10) {
    for (const std::int64_t step : {power, power / 2}) {
      const double rounded = std::round(value / step) * step;
      if (rounded > 0 && std::abs(rounded - value) <= tolerance) return rounded;
    }
  }
  return value;
}

}  // namespace orrery::trace_import
