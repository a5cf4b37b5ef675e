// What a store shows of itself. parts/data/commit_history.h decodes its writes and recoveries.
#pragma once

#include <cstdint>

#include "base/core/context.h"
#include "parts/protocol/operation.h"

namespace orrery::store {

struct EventStored {
  NodeId client = kNoNode;
  std::int64_t position = 0;             // in the feed, from 0
  OperationNumber client_operation = 0;  // the gap {operation} would tie the event to the trace
  std::int64_t key = 0;                  // the entity, which has its next version from now on
  ORRERY_FIELDS(client, position, client_operation, key);
};
// A change went into the log.
inline constexpr EventOf<EventStored> kStored{"event_stored", Tone::plain, Weight::detail,
                                              "stores operation {client_operation} of {client} as event {position}"};

struct WriteCommitted {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  std::int64_t key = 0;
  std::int64_t version = 0;
  ORRERY_FIELDS(client, operation, key, version);
};
// A replicated or sharded store that has consumers has committed a change. Any replica may record it, and more than
// once.
inline constexpr EventOf<WriteCommitted> kCommitted{
    "write_committed", Tone::plain, Weight::detail,
    "commits version {version} of entity {key} for operation {operation}"};

struct ValueStored {
  NodeId caller = kNoNode;
  std::int64_t key = 0;
  std::int64_t new_version = 0;  // the gap {version} would tie the event to a trace
  std::int64_t value = 0;
  ORRERY_FIELDS(caller, key, new_version, value);
};
// With `data_audit`, after event_stored.
inline constexpr EventOf<ValueStored> kValueStored{"value_stored", Tone::plain, Weight::detail,
                                                   "stores {value} as version {new_version} of key {key} for {caller}"};

// The progress of a copy to another store: in chunks for kPartCopied, in bytes for kBatchBackfilled.
struct CopyProgress {
  NodeId target = kNoNode;  // the new store, or its first node
  std::int64_t copied = 0;
  std::int64_t total = 0;
  std::int64_t route = 0;  // its number; the remainder of the keys that are copied
  ORRERY_FIELDS(target, copied, total, route);
};
// A part of what is copied to another store is there.
inline constexpr EventOf<CopyProgress> kPartCopied{"part_copied", Tone::plain, Weight::detail,
                                                   "has copied {copied} of {total} chunk{s} of its data to {target}"};

struct StoreRecovered {
  std::int64_t events = 0;  // on disk; whatever was recorded after them is lost
  std::int64_t digest = 0;  // of those events; 0 in kRecalled
  ORRERY_FIELDS(_, events, digest, _);
};
// After a crash the state was made anew.
inline constexpr EventOf<StoreRecovered> kRecalled{"events_recalled", Tone::plain, Weight::story,
                                                   "recovers its state by replaying {events} event{s} from disk"};
// An event store has restarted.
inline constexpr EventOf<StoreRecovered> kLogRecovered{"log_recovered", Tone::plain, Weight::story,
                                                       "recovers {events} event{s} from disk"};

}  // namespace orrery::store
