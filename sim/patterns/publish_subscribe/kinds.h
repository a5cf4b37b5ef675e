// The kinds of this pattern that are declared outside pattern.cpp.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

NodeKind consumer_kind();
NodeKind subscriber_kind();
NodeKind mqtt_broker_kind();
NodeKind mqtt_client_kind();

}  // namespace orrery
