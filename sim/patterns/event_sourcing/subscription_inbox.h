// The client side of an event store's persistent subscription. The store keeps the position, divides the events among
// the handlers of a group, and retries and parks them (subscription.h).
#pragma once

#include <memory>

#include "base/core/parameters.h"
#include "patterns/event_sourcing/event_inbox.h"

namespace orrery::event_sourcing {

// `values` are the event handler's.
std::unique_ptr<EventInbox> make_subscription_inbox(const ParameterValues& values, NodeId store);

}  // namespace orrery::event_sourcing
