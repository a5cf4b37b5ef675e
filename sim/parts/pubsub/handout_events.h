// What a topic that hands messages out with acknowledgements shows of itself, and those who get them.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/operation.h"

namespace orrery::pubsub {

inline constexpr Name kSeek{"seek"};  // an operator's order; its value: how far back, in nanoseconds

// Messages that a topic has for its slowest subscription, those included that are handed out.
inline constexpr Field kBacklog{"backlog", ValueType::integer, {}, Shown::as_load, "{} in backlog"};
// Messages that a subscriber has and has not acknowledged.
inline constexpr Field kHeld{"held", ValueType::integer, {}, Shown::as_load, "{} unacked"};

struct DeliveryAttempt {
  NodeId subscriber = kNoNode;
  OperationNumber operation = 0;
  std::int64_t attempt = 0;  // from 1
  std::int64_t offset = 0;   // tells two copies of a message apart
  ORRERY_FIELDS(subscriber, operation, attempt, offset);
};
inline constexpr EventOf<DeliveryAttempt> kMessageDelivered{
    "message_delivered", Tone::plain, Weight::detail,
    "delivers message {operation} to {subscriber}, attempt {attempt}"};
// It is acknowledged in time, and never handed out again.
inline constexpr EventOf<DeliveryAttempt> kAcknowledged{
    "acknowledged", Tone::serving, Weight::detail, "receives {subscriber}'s acknowledgement of message {operation}"};

struct MessageQueued {
  NodeId subscriber = kNoNode;  // the first of the subscribers
  OperationNumber operation = 0;
  std::int64_t key = 0;
  std::int64_t offset = 0;
  ORRERY_FIELDS(subscriber, operation, key, offset);
};
// Of a subscription that keeps the order: the message has its place behind the others of its key.
inline constexpr EventOf<MessageQueued> kMessageQueued{
    "message_queued", Tone::plain, Weight::detail,
    "queues message {operation} for {subscriber} under ordering key {key}"};

// It can also read DeliveryAttempt, MessageQueued, MessageRequeued, MessageExpired and a topic's dead_lettered.
struct TopicMessage {
  NodeId subscriber = kNoNode;
  OperationNumber operation = 0;
  std::int64_t offset = 0;
  ORRERY_FIELDS(subscriber, operation, _, offset);
};
// With exactly-once delivery: the acknowledgement is on the disk, and outlasts a crash.
inline constexpr EventOf<TopicMessage> kAcknowledgementKept{
    "acknowledgement_kept", Tone::plain, Weight::detail,
    "persists {subscriber}'s acknowledgement of message {operation}"};
// Follows dead_lettered if the subscription has no dead-letter topic.
inline constexpr EventOf<TopicMessage> kMessageDiscarded{
    "message_discarded", Tone::failing, Weight::detail,
    "discards message {operation}: {subscriber} has no dead-letter topic"};
// The message does not match the subscription's filter, and is never delivered to it. The subscriber is that of
// subscription_created.
inline constexpr EventOf<TopicMessage> kMessageFiltered{
    "message_filtered", Tone::plain, Weight::detail,
    "skips message {operation} for {subscriber}: it does not match the filter"};

enum class TakeBack : std::uint8_t { nack, lease_ended, connection_failed, no_endpoint };
struct MessageRequeued {
  NodeId subscriber = kNoNode;
  OperationNumber operation = 0;
  TakeBack reason = TakeBack::nack;
  std::int64_t offset = 0;
  ORRERY_FIELDS(subscriber, operation, reason, offset);
};
// The subscriber sends it back, or is silent until its deadline: it will be handed out again.
inline constexpr EventOf<MessageRequeued> kMessageRequeued{
    "message_requeued", Tone::undecided, Weight::detail,
    "requeues message {operation} from {subscriber}"
    "[: {reason|negative acknowledgement|lease ended|connection failed|no instance is ready}]"};

struct SubscriptionCreated {
  NodeId subscriber = kNoNode;  // or the first node of a group that shares the subscription
  std::int64_t offset = 0;      // at which it starts
  ORRERY_FIELDS(subscriber, offset, _, _);
};
inline constexpr EventOf<SubscriptionCreated> kSubscriptionCreated{
    "subscription_created", Tone::plain, Weight::detail, "creates a subscription for {subscriber} at offset {offset}"};

struct DeadLetterKept {
  NodeId topic = kNoNode;
  OperationNumber operation = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(topic, operation, _, client);
};
// Of a topic: another one has a message that this one put aside.
inline constexpr EventOf<DeadLetterKept> kDeadLetterKept{"dead_letter_kept", Tone::undecided, Weight::detail,
                                                         "stores message {operation} in the dead-letter topic {topic}"};

struct MessageExpired {
  NodeId subscriber = kNoNode;
  OperationNumber operation = 0;
  Duration age = {};
  std::int64_t offset = 0;
  ORRERY_FIELDS(subscriber, operation, age, offset);
};
// Nobody has acknowledged it for as long as the subscription keeps messages.
inline constexpr EventOf<MessageExpired> kExpired{
    "expired", Tone::failing, Weight::detail,
    "drops message {operation}: retention expired before {subscriber} acknowledged it"};

struct Sought {
  NodeId subscriber = kNoNode;  // that asked for it
  std::int64_t messages = 0;    // that are handed out from now on
  Duration period = {};         // how far back it went
  std::int64_t deleted = 0;     // messages of that period that the subscription did not retain
  ORRERY_FIELDS(subscriber, messages, period, deleted);
};
// The subscription goes on elsewhere.
inline constexpr EventOf<Sought> kSought{"sought", Tone::undecided, Weight::story,
                                         "replays {messages} message{s} after a seek by {subscriber}"};

struct PushPaused {
  NodeId subscriber = kNoNode;  // whose push failed
  std::int64_t pause_ms = 0;
  ORRERY_FIELDS(subscriber, pause_ms, _, _);
};
// Push backoff.
inline constexpr EventOf<PushPaused> kPushPaused{
    "push_paused", Tone::slow, Weight::detail,
    "pauses the push subscription of {subscriber} for {pause_ms} ms after a failure"};

struct LeasesDetached {
  NodeId subscriber = kNoNode;
  std::int64_t messages = 0;
  ORRERY_FIELDS(subscriber, messages, _, _);
};
// With exactly-once delivery, a subscriber has opened a new stream. Messages of the old one stay leased, but no longer
// count towards flow control.
inline constexpr EventOf<LeasesDetached> kLeasesDetached{
    "leases_detached", Tone::undecided, Weight::detail,
    "leaves {messages} message{s} leased to the previous stream of {subscriber}"};

struct MemoryAlarm {
  std::int64_t messages = 0;
  ORRERY_FIELDS(_, messages, _, _);
};
// More messages wait than its memory allows: it reads nothing more from connections that publish.
inline constexpr EventOf<MemoryAlarm> kAlarmBegan{"alarm_began", Tone::failing, Weight::story,
                                                  "raises a memory alarm at {messages} messages and blocks publishers"};
inline constexpr EventOf<MemoryAlarm> kAlarmEnded{"alarm_ended", Tone::serving, Weight::story,
                                                  "clears the memory alarm and unblocks publishers"};

}  // namespace orrery::pubsub
