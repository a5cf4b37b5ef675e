// Change data capture from a log that its store deletes behind the reader, as with a PostgreSQL replication slot.
#pragma once

#include <span>

#include "base/core/context.h"
#include "parts/kit/node_kind.h"

namespace orrery {

// The reader's next fetches may lie before the retained log. The store serves them from its tables, as in Debezium's
// snapshot, until the reader is back in the log. Has no response: a reader that still finds a gap sends it again.
struct BeginSnapshot {
  static constexpr Name name{"BeginSnapshot"};
  void describe(Description&) const {}
};

// The reader cannot go on. peer: the store, a: the position that it needs, b: the oldest that there is.
inline constexpr DomainEvent kLogPositionGone{"position_gone", Tone::failing, Weight::story,
                                              "needs position {a}, but its source's log now starts at {b}"};
// It goes on elsewhere. As position_gone; c: 1 with a snapshot, 0 at b.
inline constexpr DomainEvent kLogPositionReset{
    "position_reset", Tone::undecided, Weight::story,
    "finds that the log of {peer} starts at {b}, after position {a}, and {c|continues there|takes a snapshot}"};

// The group is a primary with standbys: one log on several nodes, with a replication slot for each capturing reader.
inline bool has_replication_slots(const GroupSpec& store) {
  return replication_of(*store.kind) == StoreRole::Replication::primary;
}
// The group's nodes capture the log of their source, if they fetch from it at all.
inline bool captures_log(const GroupSpec& reader) { return effect_of(*reader.kind) == ConsumerRole::Effect::relay; }

// Only the leader among the `replicas` acts on it.
template <Message M>
void send_to_replicas(Context& ctx, std::span<const NodeId> replicas, const M& message) {
  for (const NodeId node : replicas) ctx.send(node, message);
}

}  // namespace orrery
