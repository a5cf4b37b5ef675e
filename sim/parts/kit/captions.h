// How each metric reads in a claim or a finding.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "parts/kit/metric.h"

namespace orrery {

// A smaller share of requests or reads is not worth a remark.
inline constexpr double kNoticeableShare = 0.01;

// A metric without a caption has an empty text, and reads as its name.
Caption caption_of(const Metric& metric);
// "p99 latency of client"
std::string caption_text(const Metric& metric, std::string_view statistic, std::string_view scope, bool is_one);

// What figure_text says of an infinite duration: what was waited for has not come.
inline constexpr std::string_view kNever = "never";

// "231 ms", "12", "99.95%", "1.20 MB": a figure as a reader wants it, `-` where there is none.
std::string figure_text(MetricUnit unit, std::optional<double> figure);
// In about three digits. A percentage is never rounded to 0% or 100%.
std::string short_figure(MetricUnit unit, double value);

}  // namespace orrery
