// What every consumer records about a message, whatever its source and its effect.
//
// `peer` is the client that caused the message, and `a` is that client's operation. A message's number is its place in
// a Kafka or Pub/Sub topic, or its position in an event store's subscription. With any other reader it is the version
// of its key, or 0 if it has none.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/context.h"
#include "parts/data/state_machine.h"

namespace orrery::consuming {

// It starts to read without a saved position. peer: the source.
inline constexpr DomainEvent kSubscribed{"subscribed", Tone::serving, Weight::detail, "subscribes to {peer}"};
// An attempt begins. b: the number, c: newer events at the source, if the reader knows them.
inline constexpr DomainEvent kMessageBegun{"message_begun", Tone::plain, Weight::detail,
                                           "starts processing {peer}'s message {op}"};
// The effect is complete and durable, or the message is a recognised duplicate. b: the number, c: the key.
inline constexpr DomainEvent kMessageDone{"message_done", Tone::plain, Weight::detail,
                                          "finishes processing[ {peer}'s] message[ {op}]"};
// b: the attempt, c: the key.
inline constexpr DomainEvent kWorkFailed{"work_failed", Tone::failing, Weight::detail,
                                         "fails to process message[ {op}, attempt {b}]"};
// `on_failure: block`. b: attempts, c: the key.
inline constexpr DomainEvent kConsumerBlocked{"consumer_blocked", Tone::failing, Weight::story,
                                              "stops consuming[ at message {op}] after {b} failed attempt{s}"};
// The message is set aside or skipped. b: attempts; 0 behind a sequenced dead letter. c: the key.
// A source that counts the deliveries records this itself. Then peer is the consumer, and c is the number.
inline constexpr DomainEvent kDeadLettered{
    "dead_lettered", Tone::failing, Weight::story,
    "gives up on message[ {op}] after {b} failed attempt{s}[: {b|its key has a dead letter}]"};

// The events of a ConsumerLoop, and a kind's own.
inline std::vector<DomainEvent> events_with(std::vector<DomainEvent> own) {
  own.insert(own.begin(), {kMessageBegun, kMessageDone, kWorkFailed, kConsumerBlocked, kDeadLettered});
  return own;
}

inline void record(Context& ctx, Name what, const StoredEvent& message, std::int64_t b, std::int64_t c) {
  ctx.record(what, message.origin.client, message.origin.operation, b, c);
}

}  // namespace orrery::consuming
