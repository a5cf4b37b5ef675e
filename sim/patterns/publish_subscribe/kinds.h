// The kinds of this pattern that are declared outside pattern.cpp.
#pragma once

#include "kit/node_kind.h"

namespace orrery {

NodeKind consumer_kind();
NodeKind subscriber_kind();
NodeKind mqtt_broker_kind();
NodeKind mqtt_client_kind();

// These add the adapter through which consumers of other patterns read the broker.
NodeKind with_kafka_reader(NodeKind broker);
NodeKind with_subscription_reader(NodeKind topic);

}  // namespace orrery
