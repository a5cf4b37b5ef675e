// What the contract tests ask of a kind. No other file in this folder reads the roles of a NodeKind.
#pragma once

#include "kit/node_kind.h"

namespace orrery::test::traits {

inline bool serves(const NodeKind& kind) { return kind.serves; }
inline bool calls(const NodeKind& kind) { return kind.calls; }
inline bool records_history(const NodeKind& kind) { return kind.has_operations; }
inline bool routes_by_own_rule(const NodeKind& kind) { return kind.chooses; }
inline bool is_event_source(const NodeKind& kind) { return kind.make_reader != nullptr; }
inline bool is_broker(const NodeKind& kind) { return kind.is_broker; }
inline bool is_read_replica(const NodeKind& kind) { return kind.is_read_replica; }
inline bool has_event_log(const NodeKind& kind) { return kind.has_event_log; }

}  // namespace orrery::test::traits
