// What event stores, command handlers and event handlers show of themselves. What is stored is recorded as it is, under
// its own name: parts/data/accounts.h and parts/data/orders.h say what their events hold.
#pragma once

#include "base/core/observed.h"

namespace orrery::event_sourcing {

// Of a store: how many events its log has, which is the position of the next.
inline constexpr Field kLogEnd{"log_end"};
// Of an event handler: the position after the event that it has handled last.
inline constexpr Field kPosition{"position"};
// Of an event handler: whether it works on the past.
inline constexpr Word kCatchingUp{"catching_up", Standing::undecided};
inline constexpr Word kLive{"live", Standing::serving};
inline constexpr Word kReadingWords[] = {kCatchingUp, kLive};
inline constexpr Field kReading{"reading", ValueType::name, kReadingWords};

// A store refuses events because their stream has moved on. peer: who wrote them, a: the version that they expected, b:
// the stream's, c: the stream.
inline constexpr DomainEvent kAppendConflicted{
    "append_conflicted", Tone::undecided, Weight::detail,
    "rejects {peer}'s append to stream {c}: expected version {a}, found {b}"};
// It has the events already, from an earlier attempt. peer: who sent them again, a: their last version, c: the stream.
inline constexpr DomainEvent kAppendRepeated{"append_repeated", Tone::plain, Weight::detail,
                                             "deduplicates {peer}'s append to stream {c} at version {a}"};
// peer: who made it, a: the stream, b: its version, c: the digest of the state.
inline constexpr DomainEvent kSnapshotKept{"snapshot_kept", Tone::plain, Weight::detail,
                                           "stores a snapshot of stream {a} at version {b}"};
// Old events of a stream are removed. a: the stream, b: the oldest version that is left, c: how many are gone.
inline constexpr DomainEvent kTruncated{"truncated", Tone::plain, Weight::detail,
                                        "truncates stream {a} before version {b}, deleting {c} event{s}"};
// A stream is closed for good: its events are removed, and it takes no more. a: the stream, c: how many are gone.
inline constexpr DomainEvent kStreamDeleted{"stream_deleted", Tone::failing, Weight::story,
                                            "permanently deletes stream {a} and its {c} event{s}"};

// A subscription begins, or goes on after a crash. peer: the event handler that asked first, a: the position, b: the
// events before the end of the log that it is about to read.
inline constexpr DomainEvent kSubscriptionBegan{"subscription_began", Tone::plain, Weight::detail,
                                                "starts delivering events to {peer} from position {a}"};
// peer: the event handler that failed, a: the event's position, b: the attempt that is to come.
inline constexpr DomainEvent kEventRetried{"event_retried", Tone::undecided, Weight::detail,
                                           "schedules redelivery of event {a}: {peer} did not acknowledge it"};
// Events were removed before the subscription had them. peer: the first of its event handlers, a: how many.
inline constexpr DomainEvent kEventsMissed{"events_missed", Tone::failing, Weight::detail,
                                           "cannot deliver {a} deleted event{s} to {peer}"};
// An answer about an event comes after its time. a: the event's position.
inline constexpr DomainEvent kAnswerLate{"answer_late", Tone::undecided, Weight::detail,
                                         "ignores {peer}'s response to event {a}: the deadline has passed"};

// A command handler has read what it is to decide about. a: events read, b: how long it took in nanoseconds, c: the
// stream.
inline constexpr DomainEvent kAggregateLoaded{"aggregate_loaded", Tone::plain, Weight::detail,
                                              "loads {a} event{s} of stream {c}"};
// a: the cached version, c: the stream.
inline constexpr DomainEvent kAggregateReused{"aggregate_reused", Tone::plain, Weight::detail,
                                              "finds version {a} of stream {c} in its cache"};
// a: the number of the client's operation, b: how often now, c: the stream.
inline constexpr DomainEvent kDecidedAgain{"decided_again", Tone::undecided, Weight::detail,
                                           "reloads stream {c} after a version conflict"};
// A command has come again, and the events say what it led to. peer: who sent it, a: the number of the client's
// operation, c: the stream.
inline constexpr DomainEvent kCommandRecognised{"command_recognised", Tone::plain, Weight::detail,
                                                "detects that operation {op} was already executed"};
// A command handler reports a write as done. peer: the caller, a: the number of the client's operation, b: the
// idempotency key that its events are stored with, c: the client.
inline constexpr DomainEvent kCommandAcknowledged{"command_acknowledged", Tone::plain, Weight::detail,
                                                  "acknowledges operation {op} to {peer}"};
// With event_ids: fresh. a: the number of the client's operation, b: the key that its events get, c: the request's key.
inline constexpr DomainEvent kEventIdsGenerated{"event_ids_generated", Tone::plain, Weight::detail,
                                                "generates new event ids for operation {op}"};
// The events that would be needed are gone. c: the stream.
inline constexpr DomainEvent kRebuildFailed{"rebuild_failed", Tone::failing, Weight::detail,
                                            "cannot load stream {c}: it is truncated and has no usable snapshot"};

// The handler's next operations result from this event. peer: the client that caused it, a: that client's operation,
// b: a digest that identifies the event, c: the event's value.
inline constexpr DomainEvent kCallsBegun{"event_calls_begun", Tone::plain, Weight::detail,
                                         "makes a call for an event of {peer}'s operation {op}"};
// The command that an event led to was refused, and another makes up for what had been done. a: the event's number,
// c: its stream.
inline constexpr DomainEvent kCompensated{"compensated", Tone::undecided, Weight::story,
                                          "compensates event {a} of stream {c}: the next step was rejected"};

inline constexpr Name kRead{"read"};                     // the disk has read a stream
inline constexpr Name kDecided{"decided"};               // a command handler has made up its mind
inline constexpr Name kDeliveryDue{"delivery-due"};      // an answer about an event is overdue, or a pause over
inline constexpr Name kCheckpointDue{"checkpoint-due"};  // a subscription's position is to be written down
inline constexpr Name kSubscribeAgain{"subscribe"};

inline constexpr Name kDecideDraws{"decide-time"};
inline constexpr Name kHandleDraws{"handling-time"};

}  // namespace orrery::event_sourcing
