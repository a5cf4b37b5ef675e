// What a store shows of itself. parts/data/commit_history.h decodes its writes and recoveries.
#pragma once

#include "base/core/context.h"

namespace orrery::store {

// A change went into the log. peer: the client whose operation it was, a: the event's position in the feed, from 0, b:
// the number of the operation, c: the entity, which has its next version from then on.
inline constexpr DomainEvent kStored{"event_stored", Tone::plain, Weight::detail,
                                     "stores operation {b} of {peer} as event {a}"};
// A replicated or sharded store that has consumers has committed a change. Any replica may record it, and more than
// once. peer: the client, a: the number of its operation, b: the entity, c: the entity's new version.
inline constexpr DomainEvent kCommitted{"write_committed", Tone::plain, Weight::detail,
                                        "commits version {version} of entity {b} for operation {op}"};
// With `data_audit`, after event_stored. peer: the caller, a: key, b: version, c: value.
inline constexpr DomainEvent kValueStored{"value_stored", Tone::plain, Weight::detail,
                                          "stores {c} as version {b} of key {a} for {peer}"};
// A part of what is copied to another store is there. peer: that store, a: the parts that it has, b: all that there
// are, c: what is copied, as it was asked for.
inline constexpr DomainEvent kPartCopied{"part_copied", Tone::plain, Weight::detail,
                                         "has copied {a} of {b} chunk{s} of its data to {peer}"};
// After a crash the state was made anew. a: of how many events.
inline constexpr DomainEvent kRecalled{"events_recalled", Tone::plain, Weight::story,
                                       "recovers its state by replaying {a} event{s} from disk"};
// An event store has restarted. a: the events on its disk; whatever was recorded after them is lost. b: their digest.
inline constexpr DomainEvent kLogRecovered{"log_recovered", Tone::plain, Weight::story,
                                           "recovers {a} event{s} from disk"};

}  // namespace orrery::store
