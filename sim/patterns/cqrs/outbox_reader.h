// Reads transactional outboxes. It takes one batch of unsent rows from each store at a time, and marks the batch as
// sent once all of it is acknowledged. Each store is a partition.
#pragma once

#include <memory>

#include "parts/events/event_reader.h"

namespace orrery {

// `relay` has the settings for polling. The source outlives the reader.
std::unique_ptr<EventReader> make_outbox_reader(const ParameterValues& relay, const GroupSpec& source, KeyShare keys,
                                                EventSink& sink);

}  // namespace orrery
