// How a consumer group keeps up with its topic: what it did, missed and repeated, how far it is behind, and how long
// partitions had no owner.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

// It speaks its broker's own protocol, so a DeliveryAccount can follow its messages by their places.
bool processes_messages(const NodeKind& kind);

extern const MetricFamily subscription_metrics;

}  // namespace orrery
