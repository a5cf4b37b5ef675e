// The TopicWriter of the kinds that speak Kafka's produce protocol: `broker` and `topic`. A node can have one writer
// for each topic.
#pragma once

#include <memory>

#include "parts/events/topic_writer.h"

namespace orrery::pubsub {

std::unique_ptr<TopicWriter> make_producer_writer(const WriterSettings& settings, WriterOwner& owner);

}  // namespace orrery::pubsub
