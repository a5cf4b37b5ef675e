// How a consumer group keeps up with its topic: what it did, missed and repeated, how far it is behind, and how long
// partitions had no owner.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

// It records when it begins and ends each message. Other readers of a topic, such as read models, do not.
bool processes_messages(const NodeKind& kind);

extern const MetricFamily subscription_metrics;

}  // namespace orrery
