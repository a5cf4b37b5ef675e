// The number of messages that elections cost, for Raft, Bully and Chang-Roberts alike.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily election_traffic_metrics;

}  // namespace orrery
