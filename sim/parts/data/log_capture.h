// Change data capture from a log that its store deletes behind the reader, as with a PostgreSQL replication slot.
#pragma once

#include <cstdint>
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

struct LogPositionGone {
  NodeId store = kNoNode;
  std::int64_t position = 0;  // that the reader needs
  std::int64_t log_start = 0;
  ORRERY_FIELDS(store, position, log_start, _);
};
// The reader cannot go on.
inline constexpr EventOf<LogPositionGone> kLogPositionGone{
    "position_gone", Tone::failing, Weight::story,
    "needs position {position}, but its source's log now starts at {log_start}"};

struct LogPositionReset {
  NodeId store = kNoNode;
  std::int64_t position = 0;  // that the reader needs
  std::int64_t log_start = 0;
  bool has_snapshot = false;  // otherwise it continues at `log_start`
  ORRERY_FIELDS(store, position, log_start, has_snapshot);
};
// It goes on elsewhere.
inline constexpr EventOf<LogPositionReset> kLogPositionReset{
    "position_reset", Tone::undecided, Weight::story,
    "finds that the log of {store} starts at {log_start}, after position {position}, and "
    "{has_snapshot|continues there|takes a snapshot}"};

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
