// Reads all partitions of one Kafka topic without a consumer group, like a consumer that uses assign() and stores its
// own offsets. It sees only committed transactions. It sends AskMetadata and FetchMessages.
#pragma once

#include <memory>

#include "parts/events/event_reader.h"

namespace orrery::pubsub {

std::unique_ptr<EventReader> make_kafka_reader(const ReaderSettings& settings, EventSink& sink);

}  // namespace orrery::pubsub
