// Rebuilds the event that a store records for a write, from the request and its response.
#pragma once

#include "parts/data/state_machine.h"

namespace orrery {

// The event of a successful write, without origin and idempotency key. A response does not carry the amount of a
// payment, so the event of `pay` takes it from the request.
StoredEvent event_of_write(const Operation& write, const Result& result);

}  // namespace orrery
