// What event stores, command handlers and event handlers show of themselves. What is stored is recorded as it is, under
// its own name: parts/data/accounts.h and parts/data/orders.h say what their events hold.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/service_call.h"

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

struct AppendConflicted {
  NodeId writer = kNoNode;
  std::int64_t expected_version = 0, actual_version = 0, stream = 0;
  ORRERY_FIELDS(writer, expected_version, actual_version, stream);
};
// A store refuses events because their stream has moved on.
inline constexpr EventOf<AppendConflicted> kAppendConflicted{
    "append_conflicted", Tone::undecided, Weight::detail,
    "rejects {writer}'s append to stream {stream}: expected version {expected_version}, found {actual_version}"};

struct AppendRepeated {
  NodeId writer = kNoNode;
  std::int64_t last_version = 0;  // of the repeated events
  std::int64_t stream = 0;
  ORRERY_FIELDS(writer, last_version, _, stream);
};
// It has the events already, from an earlier attempt.
inline constexpr EventOf<AppendRepeated> kAppendRepeated{
    "append_repeated", Tone::plain, Weight::detail,
    "deduplicates {writer}'s append to stream {stream} at version {last_version}"};

struct SnapshotKept {
  NodeId writer = kNoNode;
  std::int64_t stream = 0, stream_version = 0;
  std::int64_t digest = 0;  // of the state
  ORRERY_FIELDS(writer, stream, stream_version, digest);
};
inline constexpr EventOf<SnapshotKept> kSnapshotKept{
    "snapshot_kept", Tone::plain, Weight::detail, "stores a snapshot of stream {stream} at version {stream_version}"};

struct StreamTruncated {
  std::int64_t stream = 0;
  std::int64_t first_version = 0;  // the oldest that is left
  std::int64_t deleted = 0;        // events
  ORRERY_FIELDS(_, stream, first_version, deleted);
};
// Old events of a stream are removed.
inline constexpr EventOf<StreamTruncated> kTruncated{
    "truncated", Tone::plain, Weight::detail,
    "truncates stream {stream} before version {first_version}, deleting {deleted} event{s}"};

struct StreamDeleted {
  std::int64_t stream = 0;
  std::int64_t deleted = 0;  // events
  ORRERY_FIELDS(_, stream, _, deleted);
};
// A stream is closed for good: its events are removed, and it takes no more.
inline constexpr EventOf<StreamDeleted> kStreamDeleted{
    "stream_deleted", Tone::failing, Weight::story, "permanently deletes stream {stream} and its {deleted} event{s}"};

struct SubscriptionBegan {
  NodeId handler = kNoNode;  // the one that asked first
  std::int64_t position = 0;
  std::int64_t backlog = 0;  // the events from there to the end of the log
  ORRERY_FIELDS(handler, position, backlog, _);
};
// A subscription begins, or goes on after a crash.
inline constexpr EventOf<SubscriptionBegan> kSubscriptionBegan{
    "subscription_began", Tone::plain, Weight::detail,
    "starts delivering events to {handler} from position {position}"};

struct EventRetried {
  NodeId handler = kNoNode;
  std::int64_t position = 0;
  std::int64_t attempt = 0;  // the one that is to come
  ORRERY_FIELDS(handler, position, attempt, _);
};
inline constexpr EventOf<EventRetried> kEventRetried{
    "event_retried", Tone::undecided, Weight::detail,
    "schedules redelivery of event {position}: {handler} did not acknowledge it"};

struct EventsMissed {
  NodeId handler = kNoNode;  // of a subscription, the first of its event handlers
  std::int64_t events = 0;
  ORRERY_FIELDS(handler, events, _, _);
};
// Events were removed before the subscription had them.
inline constexpr EventOf<EventsMissed> kEventsMissed{"events_missed", Tone::failing, Weight::detail,
                                                     "cannot deliver {events} deleted event{s} to {handler}"};

struct LateAnswer {
  NodeId handler = kNoNode;
  std::int64_t position = 0;
  ORRERY_FIELDS(handler, position, _, _);
};
inline constexpr EventOf<LateAnswer> kAnswerLate{
    "answer_late", Tone::undecided, Weight::detail,
    "ignores {handler}'s response to event {position}: the deadline has passed"};

struct AggregateLoaded {
  NodeId store = kNoNode;
  std::int64_t events = 0;
  Duration duration = {};
  std::int64_t stream = 0;
  ORRERY_FIELDS(store, events, duration, stream);
};
// A command handler has read what it is to decide about.
inline constexpr EventOf<AggregateLoaded> kAggregateLoaded{"aggregate_loaded", Tone::plain, Weight::detail,
                                                           "loads {events} event{s} of stream {stream}"};

struct AggregateReused {
  std::int64_t cached_version = 0, stream = 0;
  ORRERY_FIELDS(_, cached_version, _, stream);
};
inline constexpr EventOf<AggregateReused> kAggregateReused{
    "aggregate_reused", Tone::plain, Weight::detail, "finds version {cached_version} of stream {stream} in its cache"};

struct DecidedAgain {
  NodeId store = kNoNode;
  OperationNumber operation = 0;
  std::int64_t conflicts = 0;  // of this command so far
  std::int64_t stream = 0;
  ORRERY_FIELDS(store, operation, conflicts, stream);
};
inline constexpr EventOf<DecidedAgain> kDecidedAgain{"decided_again", Tone::undecided, Weight::detail,
                                                     "reloads stream {stream} after a version conflict"};

struct CommandRecognised {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t stream = 0;
  ORRERY_FIELDS(caller, operation, _, stream);
};
// A command has come again, and the events say what it led to.
inline constexpr EventOf<CommandRecognised> kCommandRecognised{
    "command_recognised", Tone::plain, Weight::detail, "detects that operation {operation} was already executed"};

struct CommandAcknowledged {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  IdempotencyKey idempotency_key = 0;  // that its events are stored with
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, idempotency_key, client);
};
// A command handler reports a write as done.
inline constexpr EventOf<CommandAcknowledged> kCommandAcknowledged{"command_acknowledged", Tone::plain, Weight::detail,
                                                                   "acknowledges operation {operation} to {caller}"};

struct EventIdsGenerated {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  IdempotencyKey generated_key = 0;  // that its events get
  IdempotencyKey request_key = 0;
  ORRERY_FIELDS(caller, operation, generated_key, request_key);
};
// With event_ids: fresh.
inline constexpr EventOf<EventIdsGenerated> kEventIdsGenerated{"event_ids_generated", Tone::plain, Weight::detail,
                                                               "generates new event ids for operation {operation}"};

struct RebuildFailed {
  NodeId store = kNoNode;
  std::int64_t stream = 0;
  ORRERY_FIELDS(store, _, _, stream);
};
// The events that would be needed are gone.
inline constexpr EventOf<RebuildFailed> kRebuildFailed{
    "rebuild_failed", Tone::failing, Weight::detail,
    "cannot load stream {stream}: it is truncated and has no usable snapshot"};

struct EventCallsBegun {
  NodeId client = kNoNode;  // that caused the event
  OperationNumber operation = 0;
  std::int64_t digest = 0;  // identifies the event
  std::int64_t value = 0;   // of the event
  ORRERY_FIELDS(client, operation, digest, value);
};
// The handler's next operations result from this event.
inline constexpr EventOf<EventCallsBegun> kCallsBegun{"event_calls_begun", Tone::plain, Weight::detail,
                                                      "makes a call for an event of {client}'s operation {operation}"};

struct EventCompensated {
  NodeId source = kNoNode;
  std::int64_t number = 0;  // of the event
  std::int64_t stream = 0;
  ORRERY_FIELDS(source, number, _, stream);
};
// The command that an event led to was refused, and another makes up for what had been done.
inline constexpr EventOf<EventCompensated> kCompensated{
    "compensated", Tone::undecided, Weight::story,
    "compensates event {number} of stream {stream}: the next step was rejected"};

inline constexpr Name kRead{"read"};                     // the disk has read a stream
inline constexpr Name kDecided{"decided"};               // a command handler has made up its mind
inline constexpr Name kDeliveryDue{"delivery-due"};      // an answer about an event is overdue, or a pause over
inline constexpr Name kCheckpointDue{"checkpoint-due"};  // a subscription's position is to be written down
inline constexpr Name kSubscribeAgain{"subscribe"};

inline constexpr Name kDecideDraws{"decide-time"};
inline constexpr Name kHandleDraws{"handling-time"};

}  // namespace orrery::event_sourcing
