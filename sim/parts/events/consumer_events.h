// What every consumer records about a message, whatever its source and its effect.
//
// `client` and `operation` are those that caused the message. A message's `number` is LogPlace::number() in a Kafka or
// Pub/Sub topic, or its position in an event store's subscription. With any other reader it is the version of its key,
// or 0 if it has none.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/context.h"
#include "parts/data/state_machine.h"

namespace orrery::consuming {

struct Subscribed {
  NodeId source = kNoNode;
  ORRERY_FIELDS(source, _, _, _);
};
// It starts to read without a saved position.
inline constexpr EventOf<Subscribed> kSubscribed{"subscribed", Tone::serving, Weight::detail, "subscribes to {source}"};

struct MessageBegun {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  std::int64_t number = 0;
  std::int64_t behind = 0;  // newer events at the source, if the reader knows them
  ORRERY_FIELDS(client, operation, number, behind);
};
// Once for each attempt.
inline constexpr EventOf<MessageBegun> kMessageBegun{"message_begun", Tone::plain, Weight::detail,
                                                     "starts processing {client}'s message {operation}"};

struct MessageDone {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  std::int64_t number = 0, key = 0;
  ORRERY_FIELDS(client, operation, number, key);
};
// The effect is complete and durable, or the message is a recognised duplicate.
inline constexpr EventOf<MessageDone> kMessageDone{"message_done", Tone::plain, Weight::detail,
                                                   "finishes processing[ {client}'s] message[ {operation}]"};

struct FailedMessage {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  std::int64_t attempts = 0, key = 0;
  ORRERY_FIELDS(client, operation, attempts, key);
};
inline constexpr EventOf<FailedMessage> kWorkFailed{"work_failed", Tone::failing, Weight::detail,
                                                    "fails to process message[ {operation}, attempt {attempts}]"};
// `on_failure: block`.
inline constexpr EventOf<FailedMessage> kConsumerBlocked{
    "consumer_blocked", Tone::failing, Weight::story,
    "stops consuming[ at message {operation}] after {attempts} failed attempt{s}"};

// A source that counts the deliveries records this itself.
struct DeadLettered {
  NodeId party = kNoNode;  // the client; if the source records it, the consumer
  OperationNumber operation = 0;
  std::int64_t attempts = 0;  // 0 behind a sequenced dead letter
  std::int64_t subject = 0;   // the key; if the source records it, the offset or position
  ORRERY_FIELDS(party, operation, attempts, subject);
};
// The message is set aside or skipped.
inline constexpr EventOf<DeadLettered> kDeadLettered{
    "dead_lettered", Tone::failing, Weight::story,
    "gives up on message[ {operation}] after {attempts} failed attempt{s}[: {attempts|its key has a dead letter}]"};

// The events of a ConsumerLoop, and a kind's own.
inline std::vector<DomainEvent> events_with(std::vector<DomainEvent> own) {
  own.insert(own.begin(), {kMessageBegun, kMessageDone, kWorkFailed, kConsumerBlocked, kDeadLettered});
  return own;
}

}  // namespace orrery::consuming
