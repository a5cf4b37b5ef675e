// The values of one measure at every combination of the factors' values and at every seed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace orrery::experiment::factorial {

using Row = std::vector<double>;  // by seed; infinite for "never", NaN for a run without a value

struct Grid {
  std::vector<std::size_t> sizes = {};  // the number of values of each factor
  std::vector<Row> rows = {};           // by level, with the last factor changing fastest

  std::size_t seeds() const { return rows.front().size(); }
  // The distance between two levels that differ by one step of the factor.
  std::size_t stride(std::size_t factor) const;
  std::size_t coordinate(std::size_t level, std::size_t factor) const { return level / stride(factor) % sizes[factor]; }
  std::vector<std::size_t> varied_factors() const;
};

// A full grid of finite values. Repeatedly drops the seed or the factor's value that has the largest share of gaps.
// The result has no rows if nothing is left.
Grid complete_part(Grid grid);

// How means are compared. Ratios are analysed as differences of logarithms.
enum class Scale : std::uint8_t { difference, ratio };

// The following functions take at least one value, and only finite ones.
double average(std::span<const double> values);
bool is_constant(std::span<const double> values);
bool allows_ratios(std::span<const double> values);
double scaled_mean(std::span<const double> values, Scale scale);
// Each seed's contribution to scaled_mean(): its jackknife pseudo-value. Logarithms of single runs would instead test
// geometric means, which differ between levels that have the same mean and unequal variances.
Row pseudo_values(std::span<const double> values, Scale scale);

}  // namespace orrery::experiment::factorial
