// The EventReader for the change feed of a store.
#pragma once

#include <memory>

#include "parts/events/event_reader.h"

namespace orrery {

// One partition for each instance of the source group.
std::unique_ptr<EventReader> make_feed_reader(const ReaderSettings& settings, EventSink& sink);

// One partition for each set of `replicas` consecutive instances. Events are held back until the barriers before them
// are satisfied (parts/data/change_log.h).
//
// `directory` is kNoNode, or has a feed of its own: an event's key is a partition, and its value is 1 if that shard was
// abandoned, 0 if it was added again. No barrier waits for an abandoned shard that has stopped delivering.
std::unique_ptr<EventReader> make_replicated_feed_reader(const ReaderSettings& settings, EventSink& sink,
                                                         std::size_t replicas, NodeId directory = kNoNode);

}  // namespace orrery
