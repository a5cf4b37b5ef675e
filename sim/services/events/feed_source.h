// The EventReader for the change feed of a store.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "services/events/event_reader.h"

namespace orrery {

// One partition for each instance of the source group.
std::unique_ptr<EventReader> make_feed_reader(const ReaderSettings& settings, EventSink& sink);

// One partition for each set of replicas. The spans outlive the reader.
std::unique_ptr<EventReader> make_partitioned_feed_reader(const ReaderSettings& settings, EventSink& sink,
                                                          const std::vector<std::span<const NodeId>>& partitions);

}  // namespace orrery
