// What a topic that hands messages out with acknowledgements shows of itself, and those who get them.
#pragma once

#include "base/core/observed.h"

namespace orrery::pubsub {

inline constexpr Name kSeek{"seek"};  // an operator's order; its value: how far back, in nanoseconds

// Messages that a topic has for its slowest subscription, those included that are handed out.
inline constexpr Field kBacklog{"backlog", ValueType::integer, {}, Shown::as_load, "{} in backlog"};
// Messages that a subscriber has and has not acknowledged.
inline constexpr Field kHeld{"held", ValueType::integer, {}, Shown::as_load, "{} unacked"};

// Of a topic; peer: the subscriber, a: the client's operation, c: the offset, which tells two copies of a message
// apart. b: which attempt it is, from 1.
inline constexpr DomainEvent kMessageDelivered{"message_delivered", Tone::plain, Weight::detail,
                                               "delivers message {op} to {peer}, attempt {b}"};
// Of a subscription that keeps the order: the message has its place behind the others of its key. peer: the first of
// the subscribers, b: the key.
inline constexpr DomainEvent kMessageQueued{"message_queued", Tone::plain, Weight::detail,
                                            "queues message {op} for {peer} under ordering key {b}"};
// It is acknowledged in time, and never handed out again.
inline constexpr DomainEvent kAcknowledged{"acknowledged", Tone::serving, Weight::detail,
                                           "receives {peer}'s acknowledgement of message {op}"};
// With exactly-once delivery: the acknowledgement is on the disk, and outlasts a crash.
inline constexpr DomainEvent kAcknowledgementKept{"acknowledgement_kept", Tone::plain, Weight::detail,
                                                  "persists {peer}'s acknowledgement of message {op}"};
// The subscriber sends it back, or is silent until its deadline: it will be handed out again. b: a TakeBack.
enum class TakeBack : std::uint8_t { nack, lease_ended, connection_failed, no_endpoint };
inline constexpr DomainEvent kMessageRequeued{"message_requeued", Tone::undecided, Weight::detail,
                                              "requeues message {op} from {peer}[: {b|negative acknowledgement|lease "
                                              "ended|connection failed|no instance is ready}]"};

// Follows dead_lettered if the subscription has no dead-letter topic. peer: the subscriber, c: the offset.
inline constexpr DomainEvent kMessageDiscarded{"message_discarded", Tone::failing, Weight::detail,
                                               "discards message {op}: {peer} has no dead-letter topic"};
// peer: its subscriber, or the first node of a group that shares it, a: the offset at which it starts.
inline constexpr DomainEvent kSubscriptionCreated{"subscription_created", Tone::plain, Weight::detail,
                                                  "creates a subscription for {peer} at offset {a}"};

// The message does not match the subscription's filter, and is never delivered to it. peer: as above, a: the client's
// operation, c: the offset.
inline constexpr DomainEvent kMessageFiltered{"message_filtered", Tone::plain, Weight::detail,
                                              "skips message {op} for {peer}: it does not match the filter"};

// Of a topic: another one has a message that this one put aside. peer: that topic, a: the client's operation, c: the
// client.
inline constexpr DomainEvent kDeadLetterKept{"dead_letter_kept", Tone::undecided, Weight::detail,
                                             "stores message {op} in the dead-letter topic {peer}"};

// Nobody has acknowledged it for as long as the subscription keeps messages. b: how long it was kept, in nanoseconds.
inline constexpr DomainEvent kExpired{"expired", Tone::failing, Weight::detail,
                                      "drops message {op}: retention expired before {peer} acknowledged it"};
// The subscription goes on elsewhere. peer: the subscriber that asked for it, a: messages that are handed out from now
// on, b: how far back it went, in nanoseconds, c: messages of that period that the subscription did not retain.
inline constexpr DomainEvent kSought{"sought", Tone::undecided, Weight::story,
                                     "replays {a} message{s} after a seek by {peer}"};
// Push backoff. peer: the subscriber whose push failed, a: the pause in milliseconds.
inline constexpr DomainEvent kPushPaused{"push_paused", Tone::slow, Weight::detail,
                                         "pauses the push subscription of {peer} for {a} ms after a failure"};
// With exactly-once delivery, a subscriber has opened a new stream. Messages of the old one stay leased, but no longer
// count towards flow control. peer: the subscriber, a: their number.
inline constexpr DomainEvent kLeasesDetached{"leases_detached", Tone::undecided, Weight::detail,
                                             "leaves {a} message{s} leased to the previous stream of {peer}"};
// More messages wait than its memory allows: it reads nothing more from connections that publish. a: messages.
inline constexpr DomainEvent kAlarmBegan{"alarm_began", Tone::failing, Weight::story,
                                         "raises a memory alarm at {a} messages and blocks publishers"};
inline constexpr DomainEvent kAlarmEnded{"alarm_ended", Tone::serving, Weight::story,
                                         "clears the memory alarm and unblocks publishers"};


}  // namespace orrery::pubsub
