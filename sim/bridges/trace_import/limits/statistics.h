// The statistics that the stages share.
#pragma once

#include <cstddef>
#include <vector>

namespace orrery::trace_import {

// An import makes hundreds of tests, so an effect must exceed this number of standard errors.
inline constexpr double kStandardErrorsMin = 4;

inline constexpr double kMillisecondInNanoseconds = 1e6;

// These three return 0 if there are no values. `share` is in 0..1.
double value_at_share(std::vector<double> values, double share);
double median_value(std::vector<double> values);
double mean_value(const std::vector<double>& values);

// The positions of the keys, from the smallest key to the largest. Equal keys keep their order.
std::vector<std::size_t> ascending_order(const std::vector<double>& keys);

// Spearman's coefficient, or 0 if either series is constant.
double rank_correlation(const std::vector<double>& first, const std::vector<double>& second);

// The number with the fewest digits within `tolerance` of a positive value. People configure such numbers.
double roundest_near(double value, double tolerance);

}  // namespace orrery::trace_import
