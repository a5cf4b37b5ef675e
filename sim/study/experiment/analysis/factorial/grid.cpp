#include "study/experiment/analysis/factorial/grid.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

#include "base/core/check.h"
#include "study/experiment/analysis/comparison.h"

namespace orrery::experiment::factorial {

namespace {

// The values of a factor, or else the seeds, that have the most gaps.
struct GappySlices {
  std::optional<std::size_t> factor = {};
  std::vector<bool> is_dropped = {};
  double share = 0;
};

GappySlices gappy_slices(const Grid& grid, std::optional<std::size_t> factor) {
  std::vector<double> gaps(factor ? grid.sizes[*factor] : grid.seeds());
  for (std::size_t level = 0; level < grid.rows.size(); ++level)
    for (std::size_t seed = 0; seed < grid.seeds(); ++seed)
      if (!std::isfinite(grid.rows[level][seed])) ++gaps[factor ? grid.coordinate(level, *factor) : seed];
  const auto [least, most] = std::ranges::minmax(gaps);
  GappySlices slices{factor};
  if (gaps.size() < 2) return slices;
  for (const double count : gaps) slices.is_dropped.push_back(count == most && least < most);
  if (least == most) slices.is_dropped.back() = true;
  slices.share = most * static_cast<double>(gaps.size()) / static_cast<double>(grid.rows.size() * grid.seeds());
  return slices;
}

Grid without(const Grid& grid, const GappySlices& slices) {
  Grid rest{grid.sizes};
  if (slices.factor)
    rest.sizes[*slices.factor] = static_cast<std::size_t>(std::ranges::count(slices.is_dropped, false));
  for (std::size_t level = 0; level < grid.rows.size(); ++level) {
    if (slices.factor && slices.is_dropped[grid.coordinate(level, *slices.factor)]) continue;
    Row& row = rest.rows.emplace_back();
    for (std::size_t seed = 0; seed < grid.seeds(); ++seed)
      if (slices.factor || !slices.is_dropped[seed]) row.push_back(grid.rows[level][seed]);
  }
  return rest;
}

}  // namespace

std::size_t Grid::stride(std::size_t factor) const {
  std::size_t product = 1;
  for (std::size_t later = factor + 1; later < sizes.size(); ++later) product *= sizes[later];
  return product;
}

std::vector<std::size_t> Grid::varied_factors() const {
  std::vector<std::size_t> varied;
  for (std::size_t factor = 0; factor < sizes.size(); ++factor)
    if (sizes[factor] > 1) varied.push_back(factor);
  return varied;
}

Grid complete_part(Grid grid) {
  for (;;) {
    GappySlices worst = gappy_slices(grid, std::nullopt);
    for (const std::size_t factor : grid.varied_factors())
      if (GappySlices slices = gappy_slices(grid, factor); slices.share > worst.share) worst = std::move(slices);
    if (worst.share == 0) return std::isfinite(grid.rows.front().front()) ? grid : Grid();
    grid = without(grid, worst);
  }
}

double average(std::span<const double> values) {
  ORRERY_CHECK(!values.empty(), "values to average");
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

bool is_constant(std::span<const double> values) {
  return std::ranges::all_of(values, [&](double value) { return is_same_value(value, values.front()); });
}

bool allows_ratios(std::span<const double> values) {
  const auto [least, most] = std::ranges::minmax(values);
  // The mean must stay positive without any one seed.
  const double rest = std::accumulate(values.begin(), values.end(), 0.0) - most;
  return least >= 0 && most > 0 && (values.size() == 1 || rest > 1e-12 * most);
}

double scaled_mean(std::span<const double> values, Scale scale) {
  return scale == Scale::ratio ? std::log(average(values)) : average(values);
}

Row pseudo_values(std::span<const double> values, Scale scale) {
  Row row(values.begin(), values.end());
  if (scale == Scale::difference) return row;
  const double mean = average(values), others = static_cast<double>(std::max<std::size_t>(values.size(), 2) - 1);
  const double logarithm = std::log(mean);
  for (double& value : row) value = logarithm - others * std::log1p((1 - value / mean) / others);
  return row;
}

}  // namespace orrery::experiment::factorial
