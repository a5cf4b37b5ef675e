// What a replicated log shows of itself; its checkers read the same words. A server records an event when the thing
// happens in its memory; a crash may take back what its disk had not kept, and then log_recalled says what is left.
#pragma once

#include "base/core/observed.h"

namespace orrery::replicated_log {

// a: index (from 1), b: term, c: digest of what the entry holds (not of where it stands).
inline constexpr DomainEvent kEntryAppended{"entry_appended", Tone::plain, Weight::detail,
                                            "appends entry {a} of term {b}"};
// Entries after a are gone: they conflicted with a leader's.
inline constexpr DomainEvent kLogTruncated{"log_truncated", Tone::plain, Weight::detail,
                                           "truncates its log after entry {a}: conflict with the leader's log"};
// After a restart. a: last index that the disk has kept, b: last index that its snapshot covers (0: none), c: digest of
// the state in that snapshot. Entries after a are gone; the state machine starts again from b.
inline constexpr DomainEvent kLogRecalled{
    "log_recalled", Tone::plain, Weight::detail,
    "recovers its log up to entry {a} and its snapshot up to entry {b} from disk"};
// After log_recalled, where the log holds anything beyond its snapshot: its last entry, as entry_appended. A truncation
// that the disk had not kept brings the old tail back, and only the term of its end tells which of the two it is.
inline constexpr DomainEvent kEntryRecalled{"entry_recalled", Tone::plain, Weight::detail,
                                            "recovers entry {a} of term {b} as its last log entry"};
// A leader learns that all entries up to index a are committed. b: the leader's term.
inline constexpr DomainEvent kEntriesCommitted{"entries_committed", Tone::plain, Weight::detail,
                                               "commits the entries up to {a}"};
// Entry a reaches the state machine. peer: the client whose request it is (kNoNode: no client's), b: the request's
// number, c: digest of the state that it leaves. Entries without a client change no state and are recorded too.
inline constexpr DomainEvent kEntryApplied{"entry_applied", Tone::plain, Weight::detail, "applies entry {a}"};
// Entry a holds a request that has taken effect already, at an earlier index: it is answered and not carried out again.
// It is recorded after the entry's entry_applied. peer: the client, b: the request's number.
inline constexpr DomainEvent kDuplicateSkipped{"duplicate_skipped", Tone::plain, Weight::detail,
                                               "skips entry {a}: request {b} from {peer} is a duplicate"};
// After entry_applied, if the entry's idempotency key is not the default one of its request: a service made the call,
// or a consumer may deliver it again. The key (b) then identifies the effect.
inline constexpr DomainEvent kEntryKeyed{"entry_keyed", Tone::plain, Weight::detail,
                                         "identifies entry {a} by its idempotency key"};
// After entry_applied: the state machine did not execute the request, so a later entry still may.
inline constexpr DomainEvent kEntryRefused{"entry_refused", Tone::plain, Weight::detail,
                                           "does not execute entry {a}: fenced or unsupported request"};
// The state up to index a is on the disk and the log before it is discarded. b: the term of entry a, c: its digest.
inline constexpr DomainEvent kSnapshotTaken{"snapshot_taken", Tone::plain, Weight::detail,
                                            "takes a snapshot up to entry {a} and compacts its log"};
// A leader's snapshot replaced this server's state: as snapshot_taken. Entries of its log up to a are covered by it.
inline constexpr DomainEvent kSnapshotInstalled{"snapshot_installed", Tone::plain, Weight::story,
                                                "installs a snapshot up to entry {a}"};
// The configuration that the server acts on from now on. a: index of its entry (0: the initial one), c: its members, a
// bit for each position in the group.
inline constexpr DomainEvent kConfigurationAdopted{"configuration_adopted", Tone::plain, Weight::detail,
                                                   "adopts the cluster membership of log entry {a}"};

}  // namespace orrery::replicated_log
