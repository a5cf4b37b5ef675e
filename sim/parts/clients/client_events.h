// What a client shows of itself: the names of its events and timers.
#pragma once

#include "parts/calls/call_events.h"

namespace orrery::client {

struct Retried {
  NodeId target = kNoNode;
  OperationNumber operation = 0;
  std::int64_t attempt = 0;  // 2 or more
  ORRERY_FIELDS(target, operation, attempt, _);
};
// A further attempt is made.
inline constexpr EventOf<Retried> kRetried{
    "retried", Tone::undecided, Weight::detail,
    "retries operation {operation} at {target}[ after {waited}]: attempt {attempt}"};
// Whether the event begins a retry, of a call or of a client that has a protocol of its own.
inline bool is_retry(const Record& event) {
  return event.name == calls::kAttempted.id() ? calls::kAttempted.of(event).attempt > 1 : event.name == kRetried.id();
}
using calls::kGaveUp;
using calls::kRedirected;

struct StartedLate {
  OperationNumber operation = 0;
  Duration delay = {};  // on the client's clock
  ORRERY_FIELDS(_, operation, delay, _);
};
// The operation was meant to begin earlier, but the client was paused. It comes right after the operation's `invoked`;
// latency is counted from the intended start.
inline constexpr EventOf<StartedLate> kStartedLate{"started_late", Tone::paused, Weight::detail,
                                                   "starts operation {operation} late because of a process pause"};
// A timer of a clock that drifts fires up to a few nanoseconds late; only what is later than this was held up.
inline constexpr Duration kLateness = Duration::microseconds(1);

inline constexpr Name kArrival{"arrival"};  // an operation of an open loop begins
inline constexpr Name kThought{"thought"};  // a user of a closed loop has thought
using calls::kPause;
using calls::kTimeout;

using calls::kBackoffDraws;

}  // namespace orrery::client
