// The way of one published message: what publisher and brokers did with it, each attempt to do what it asks for, and
// what made a group pass it by or come back to it. The same for Kafka, MQTT and topics that wait for acknowledgements.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/core/observed.h"
#include "base/core/sink.h"

namespace orrery::view {

// A step, which takes no time, or something that lasts: the publishing, an attempt.
struct Leg {
  Instant from, to;     // Instant::max(): it has no end yet
  RecordId event = {};  // which began it
  NodeId node = kNoNode;
  Standing standing = Standing::undecided;
  std::string text;  // "attempt 2: handed out, begun, done, acknowledged"
};

// The operation that published the message which the Record is about; nothing where it is about none.
std::optional<std::int64_t> messageOf(const Record& record);

// In the order in which they began. `records`: operations, domain events, crashes and restarts, in order.
std::vector<Leg> wayOf(std::int64_t operation, std::span<const Record> records, const RunInfo& info);

}  // namespace orrery::view
