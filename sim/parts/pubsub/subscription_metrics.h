// How a consumer group keeps up with its topic: what it did, missed and repeated, how far it is behind, and how long
// partitions had no owner.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

class Measure;
struct DataReport;

// It speaks its broker's own protocol, so a DeliveryAccount can follow its messages by their places.
bool processes_messages(const NodeKind& kind);

// Makes a measure of subscription_metrics take its `lost_messages` from the ledger, and ignores any other measure.
// Until then, as in a guard or in playback, that figure is the DeliveryAccount's forecast.
void read_lost_messages(Measure& measure, const DataReport& report);
inline constexpr std::string_view kLostMessagesMetric = "lost_messages";

extern const MetricFamily subscription_metrics;

}  // namespace orrery
