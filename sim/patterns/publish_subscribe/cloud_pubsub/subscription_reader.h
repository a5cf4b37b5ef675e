// Reads a Cloud Pub/Sub topic through a subscription of the node's own, with ordering keys. The subscription has the
// messages published since the reader first started. It has one partition, whose positions number the deliveries.
// The reader sends Subscribe and Acknowledge.
#pragma once

#include <memory>

#include "parts/events/event_reader.h"

namespace orrery::pubsub {

std::unique_ptr<EventReader> make_subscription_reader(const ReaderSettings& settings, EventSink& sink);

}  // namespace orrery::pubsub
