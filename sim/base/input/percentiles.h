// Reconstructs samples from percentiles.
#pragma once

#include <vector>

#include "base/input/log_table.h"

namespace orrery {

struct QuantilePoint {
  double fraction = 0, seconds = 0;
};

// `count` evenly spaced quantiles. The fractions of `quantiles` rise from 0 to 1.
std::vector<double> interpolated_samples(const std::vector<QuantilePoint>& quantiles, int count);
// From HdrHistogram's columns Value, Percentile and TotalCount: a sample for each recorded value, up to a million.
Read<std::vector<double>> read_hdr_percentiles(LogTable& log, std::optional<TimeUnit> unit);

}  // namespace orrery
