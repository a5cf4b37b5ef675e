// What a replicated log shows of itself; its checkers read the same words. A server records an event when the thing
// happens in its memory; a crash may take back what its disk had not kept, and then log_recalled says what is left.
#pragma once

#include "base/core/observed.h"

namespace orrery::replicated_log {

// An entry of the log, or the last entry that a snapshot covers.
struct LoggedEntry {
  std::int64_t index = 0;  // from 1
  std::int64_t term = 0;
  std::int64_t digest = 0;  // of what the entry holds, not of where it stands; of a snapshot, of its state
  ORRERY_FIELDS(_, index, term, digest);
};
inline constexpr EventOf<LoggedEntry> kEntryAppended{"entry_appended", Tone::plain, Weight::detail,
                                                     "appends entry {index} of term {term}"};
// After log_recalled, where the log holds anything beyond its snapshot: its last entry. A truncation that the disk had
// not kept brings the old tail back, and only the term of its end tells which of the two it is.
inline constexpr EventOf<LoggedEntry> kEntryRecalled{"entry_recalled", Tone::plain, Weight::detail,
                                                     "recovers entry {index} of term {term} as its last log entry"};
// The state up to the entry is on the disk, and the log before it is discarded.
inline constexpr EventOf<LoggedEntry> kSnapshotTaken{"snapshot_taken", Tone::plain, Weight::detail,
                                                     "takes a snapshot up to entry {index} and compacts its log"};
// A leader's snapshot replaced this server's state. It covers the server's log up to the entry.
inline constexpr EventOf<LoggedEntry> kSnapshotInstalled{"snapshot_installed", Tone::plain, Weight::story,
                                                         "installs a snapshot up to entry {index}"};

struct AtEntry {
  std::int64_t index = 0;
  ORRERY_FIELDS(_, index, _, _);
};
// The later entries are gone: they conflicted with a leader's.
inline constexpr EventOf<AtEntry> kLogTruncated{
    "log_truncated", Tone::plain, Weight::detail,
    "truncates its log after entry {index}: conflict with the leader's log"};
// After entry_applied: the state machine did not execute the request, so a later entry still may.
inline constexpr EventOf<AtEntry> kEntryRefused{"entry_refused", Tone::plain, Weight::detail,
                                                "does not execute entry {index}: fenced or unsupported request"};

struct LogRecalled {
  std::int64_t last_index = 0;      // that the disk has kept
  std::int64_t snapshot_index = 0;  // the last that its snapshot covers; 0: none
  std::int64_t digest = 0;          // of the state in that snapshot
  ORRERY_FIELDS(_, last_index, snapshot_index, digest);
};
// After a restart. Later entries are gone; the state machine starts again from the snapshot.
inline constexpr EventOf<LogRecalled> kLogRecalled{
    "log_recalled", Tone::plain, Weight::detail,
    "recovers its log up to entry {last_index} and its snapshot up to entry {snapshot_index} from disk"};

struct EntriesCommitted {
  std::int64_t index = 0;
  std::int64_t term = 0;  // the leader's
  ORRERY_FIELDS(_, index, term, _);
};
// A leader learns that all entries up to the index are committed.
inline constexpr EventOf<EntriesCommitted> kEntriesCommitted{"entries_committed", Tone::plain, Weight::detail,
                                                             "commits the entries up to {index}"};

struct EntryApplied {
  NodeId client = kNoNode;  // kNoNode if the entry holds no client's request
  std::int64_t index = 0;
  std::int64_t request = 0;  // the number of the client's operation
  std::int64_t digest = 0;   // of the state that it leaves
  ORRERY_FIELDS(client, index, request, digest);
};
// The entry reaches the state machine. Entries without a client change no state and are recorded too.
inline constexpr EventOf<EntryApplied> kEntryApplied{"entry_applied", Tone::plain, Weight::detail,
                                                     "applies entry {index}"};

// EntryApplied starts with the same fields.
struct RequestEntry {
  NodeId client = kNoNode;
  std::int64_t index = 0, request = 0;
  ORRERY_FIELDS(client, index, request, _);
};
// The entry holds a request that has taken effect already, at an earlier index: it is answered and not carried out
// again. It is recorded after the entry's entry_applied.
inline constexpr EventOf<RequestEntry> kDuplicateSkipped{
    "duplicate_skipped", Tone::plain, Weight::detail,
    "skips entry {index}: request {request} from {client} is a duplicate"};

struct EntryKeyed {
  std::int64_t index = 0, idempotency_key = 0;
  ORRERY_FIELDS(_, index, idempotency_key, _);
};
// After entry_applied, if the entry's idempotency key is not the default one of its request: a service made the call,
// or a consumer may deliver it again. The key then identifies the effect.
inline constexpr EventOf<EntryKeyed> kEntryKeyed{"entry_keyed", Tone::plain, Weight::detail,
                                                 "identifies entry {index} by its idempotency key"};

struct ConfigurationAdopted {
  std::int64_t index = 0;    // of its entry; 0: the initial configuration
  std::int64_t members = 0;  // a bit for each position in the group
  ORRERY_FIELDS(_, index, _, members);
};
// The configuration that the server acts on from now on.
inline constexpr EventOf<ConfigurationAdopted> kConfigurationAdopted{
    "configuration_adopted", Tone::plain, Weight::detail, "adopts the cluster membership of log entry {index}"};

}  // namespace orrery::replicated_log
