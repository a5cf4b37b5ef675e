// What an operator tells command handlers and event stores, as verbs of faults.
//
//   - { at: 10s, upgrade: shop }
//   - { at: 20s, truncate-stream: ledger, stream: 7, keep: 10 }
#pragma once

#include "engine/faults/fault_effects.h"

namespace orrery {

namespace event_sourcing {

inline constexpr Name kUpgrade{"upgrade"}, kReplayParked{"replay-parked"}, kTruncateStream{"truncate-stream"},
    kDeleteStream{"delete-stream"};

// Which stream an order is about, and how many of its latest events stay. An order bears one number.
struct StreamOrder {
  static constexpr std::int64_t kKeepMax = 999'999;
  std::int64_t stream = 0, keep = 0;
  static StreamOrder of(std::int64_t number) { return {number / (kKeepMax + 1), number % (kKeepMax + 1)}; }
  std::int64_t number() const { return stream * (kKeepMax + 1) + keep; }
};
inline constexpr Parameter kStreamOption{"stream", ParameterType::integer, "", "0..1000000000000",
                                         "Key of the aggregate whose event stream is affected"};
inline const Parameters truncate_options{
    kStreamOption, {"keep", ParameterType::integer, "", "1..999999", "Number of most recent events to retain"}};
inline const Parameters bury_options{kStreamOption};

inline FaultUndo tell(FaultEffects& effects, const FaultHit& hit, Name order, std::int64_t value = 0) {
  for (const NodeId node : hit.nodes) effects.world().order(node, {order, kNoNode, value});
  return {};
}
inline FaultUndo strike_upgrade(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return tell(effects, hit, kUpgrade);
}
inline FaultUndo strike_replay_parked(FaultEffects& effects, const FaultHit& hit, const ParameterValues&) {
  return tell(effects, hit, kReplayParked);
}
inline FaultUndo strike_truncate_stream(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  return tell(effects, hit, kTruncateStream, StreamOrder{options.integer("stream"), options.integer("keep")}.number());
}
inline FaultUndo strike_delete_stream(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  return tell(effects, hit, kDeleteStream, StreamOrder{options.integer("stream")}.number());
}

}  // namespace event_sourcing

}  // namespace orrery
