// What operators ask after a failover: for how long no write succeeded, and how long it took until something happened.
#pragma once

#include <string_view>

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily write_gap_metrics;

// Its one metric stands for many, which are named kDelayPrefix and an event. find_metric knows them.
extern const MetricFamily event_delay_metrics;
inline constexpr std::string_view kDelayPrefix = "time_to_";

}  // namespace orrery
