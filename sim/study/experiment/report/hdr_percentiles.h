// HdrHistogram's percentile format (.hgrm), as its outputPercentileDistribution() prints it.
#pragma once

#include <string>
#include <string_view>

#include "parts/kit/histogram.h"

namespace orrery::experiment {

// HdrHistogram counts the sub-buckets from 0, so 64 for each power of two are 128.
inline constexpr std::string_view kHdrEnding = "SubBuckets     =          128]\n";

// Durations are in milliseconds. A percentile is the upper bound of its bucket.
std::string hdr_percentiles(const Histogram& histogram, MetricUnit unit);

}  // namespace orrery::experiment
