// How each metric reads in a claim or a finding.
#pragma once

#include <string>
#include <string_view>

#include "kit/metric.h"

namespace orrery {

// A metric without a caption has an empty text, and reads as its name.
Caption caption_of(const Metric& metric);
// "p99 latency of client"
std::string caption_text(const Metric& metric, std::string_view statistic, std::string_view scope, bool is_one);
// In about three digits. A percentage is never rounded to 0% or 100%.
std::string short_figure(MetricUnit unit, double value);

}  // namespace orrery
