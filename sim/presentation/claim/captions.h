// How each metric reads as a claim.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kit/metric.h"

namespace orrery::scene {

enum class Aggregation : std::uint8_t {
  total,     // a sum since the start
  trailing,  // over a window that ends now
  so_far,    // a peak or a statistic of rare events, since the start
  level,     // the present state
  since,     // compares with the state before the figure's own window
};
enum class Better : std::uint8_t { neither, higher, lower, zero };

struct Caption {
  std::string_view metric;
  // Follows the value. ~ is a plural s. [ from ] places the measured nodes; the default is " at NODES" at the end.
  std::string_view text;
  Aggregation aggregation = Aggregation::total;
  Better better = Better::neither;
};

// A metric without a row has an empty text, and reads as its name.
Caption caption_of(const Metric& metric);
// "p99 latency of client"
std::string caption_text(const Metric& metric, std::string_view statistic, std::string_view scope, bool is_one);
// In about three digits. A percentage is never rounded to 0% or 100%.
std::string short_figure(MetricUnit unit, double value);

}  // namespace orrery::scene
