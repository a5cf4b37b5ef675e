// What an event store is asked, and what it answers.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "base/core/message.h"
#include "parts/data/delivery.h"
#include "parts/events/aggregate.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/service_call.h"
#include "patterns/event_sourcing/event_log.h"

namespace orrery::event_sourcing {

inline constexpr Bytes kEventSize = 256;  // on a disk and on the wire
inline constexpr Bytes kMessageSize = 128;

// Asks for a stream: the newest snapshot of this schema, and the events after it.
struct LoadStream {
  static constexpr Name name = store_operations::kLoadStream;
  ReturnAddress ticket;
  std::int64_t key = 0;
  std::int64_t schema = 1;
  Fence fence = {};
  void describe(Description& out) const { out.add("stream", key); }
  TcpConnectionId connection_id() const { return ticket.connection; }
};
struct StreamLoaded {
  static constexpr Name name{"StreamLoaded"};
  static constexpr MessageLook look = MessageLook::reply;
  ReturnAddress ticket;
  std::shared_ptr<const Aggregate::Snapshot> snapshot;  // may be none
  std::vector<StoredEvent> events;
  bool is_complete = true;  // false: events between the snapshot, or the beginning, and the first of these are gone
  bool is_buried = false;   // nobody writes to it any more
  bool is_fenced = false;   // the request had an outdated fence, so nothing was read
  void describe(Description& out) const {
    if (snapshot != nullptr) out.add("snapshot", snapshot->version);
    out.add("events", static_cast<std::int64_t>(events.size()));
  }
  Bytes wire_size() const {
    return kMessageSize + (snapshot == nullptr ? 0 : snapshot->part.size) +
           static_cast<Bytes>(events.size()) * kEventSize;
  }
  TcpConnectionId connection_id() const { return ticket.connection; }
};

// Events of one stream, to be appended if it has the version that is expected.
struct AppendEvents {
  static constexpr Name name{"AppendEvents"};
  ReturnAddress ticket;
  std::int64_t key = 0;
  std::int64_t expected = kAnyVersion;
  std::vector<StoredEvent> events;
  bool waits_for_handlers = false;  // answered when every group of event handlers is through with them
  Fence fence = {};
  void describe(Description& out) const {
    out.add("stream", key);
    if (expected != kAnyVersion) out.add("expected", expected);
    out.add("event", events.front().what.text());
    if (events.size() > 1) out.add("events", static_cast<std::int64_t>(events.size()));
  }
  Bytes wire_size() const { return kMessageSize + static_cast<Bytes>(events.size()) * kEventSize; }
  TcpConnectionId connection_id() const { return ticket.connection; }
};
// For a retried command whose events are already stored. The store responds with EventsAppended once every group of
// event handlers has processed the stream up to this version.
struct AwaitHandlers {
  static constexpr Name name{"AwaitHandlers"};
  ReturnAddress ticket;
  std::int64_t key = 0, version = 0;
  void describe(Description& out) const {
    out.add("stream", key);
    out.add("version", version);
  }
  TcpConnectionId connection_id() const { return ticket.connection; }
};
struct EventsAppended {
  static constexpr Name name{"EventsAppended"};
  static constexpr MessageLook look = MessageLook::reply;
  ReturnAddress ticket;
  EventLog::Appended appended;
  bool is_duplicate = false;  // the events were there already, from another operation
  // Of a conflict: the event after the expected version is deleted, so a repeated append cannot be recognised.
  bool may_be_repeated = false;
  bool is_fenced = false;  // of a conflict: the request had an outdated fence
  bool is_stored() const { return appended.verdict <= EventLog::Verdict::repeated; }
  void describe(Description& out) const {
    out.add("appended", is_stored());
    out.add("version", appended.version);
  }
  TcpConnectionId connection_id() const { return ticket.connection; }
};

// From now on the store refuses requests with an earlier epoch. It responds with EventsAppended, whose version is its
// latest epoch, and whose position is the end of its feed. A fence is no event, so handlers never see it.
struct RaiseFence {
  static constexpr Name name{"RaiseFence"};
  ReturnAddress ticket;
  Fence fence;
  void describe(Description& out) const { out.add("epoch", fence.epoch); }
  TcpConnectionId connection_id() const { return ticket.connection; }
};
// A batch of a backfill (parts/protocol/bulk_rows.h). The store responds with EventsAppended.
struct ImportRows {
  static constexpr Name name{"ImportRows"};
  ReturnAddress ticket;
  Bytes size = 0;
  void describe(Description& out) const { out.add("bytes", size); }
  Bytes wire_size() const { return kMessageSize + size; }
  TcpConnectionId connection_id() const { return ticket.connection; }
};

// Has no answer: a snapshot that is lost costs time and nothing else.
struct KeepSnapshot {
  static constexpr Name name{"KeepSnapshot"};
  std::int64_t key = 0;
  std::shared_ptr<const Aggregate::Snapshot> snapshot;
  void describe(Description& out) const {
    out.add("stream", key);
    out.add("version", snapshot->version);
  }
  Bytes wire_size() const { return kMessageSize + snapshot->part.size; }
};

// An event handler is there, for the subscription of its group. Sent again and again: a store that was down knows
// nobody.
struct Subscribe {
  static constexpr Name name{"Subscribe"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t subscription = 0;
  std::int64_t room = 1;    // events that it may have at once
  bool begins_now = false;  // where the subscription is new: with the next event, not with the first
  bool is_first = false;    // it has just started, and knows nothing of events that it was handed before
  void describe(Description& out) const { out.add("room", room); }
};
struct EventHandedOut {
  static constexpr Name name{"EventHandedOut"};
  Delivery::Receipt receipt;
  std::int64_t position = 0;
  std::int64_t attempt = 1;
  std::int64_t end = 0;  // of the log
  StoredEvent event;
  void describe(Description& out) const {
    out.add("position", position);
    out.add("event", event.what.text());
    out.add("stream", event.key);
    if (attempt > 1) out.add("attempt", attempt);
  }
  Bytes wire_size() const { return kMessageSize + kEventSize; }
};
struct EventAnswered {
  enum class Verdict : std::uint8_t { done, retry, skip, park };
  static constexpr Name name{"EventAnswered"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t subscription = 0;
  Delivery::Receipt receipt;
  std::int64_t position = 0, key = 0, attempt = 1;  // as they were handed out
  Verdict verdict = Verdict::done;
  void describe(Description& out) const {
    constexpr std::string_view kVerdicts[] = {"done", "retry", "skip", "park"};
    out.add("position", position);
    out.add("verdict", kVerdicts[static_cast<std::size_t>(verdict)]);
  }
};

}  // namespace orrery::event_sourcing
