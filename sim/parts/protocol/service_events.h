// What a service shows of itself. In every event, `client` and `operation` are those that caused the request.
#pragma once

#include <cstdint>

#include "base/core/context.h"
#include "parts/protocol/operation.h"

namespace orrery::service {

// Requests that wait for a worker.
inline constexpr Field kQueueLength{"queue_length", ValueType::integer, {}, Shown::as_load, "{} waiting"};
// Workers that work, or wait for the answers to their calls.
inline constexpr Field kBusyWorkers{"busy_workers", ValueType::integer, {}, Shown::as_load, "{} busy"};
// Requests begun and not answered; shown where workers do not wait for answers, since elsewhere it is busy_workers.
inline constexpr Field kInFlight{"in_flight"};

struct QueueFull {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t waiting = 0;  // requests in the queue
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, waiting, client);
};
// The request is rejected on arrival.
inline constexpr EventOf<QueueFull> kQueueFull{
    "queue_full", Tone::failing, Weight::detail,
    "rejects {caller}'s request for operation {operation}: the queue is full ({waiting} waiting)"};

// The end of a request's wait for a worker or a lock.
struct RequestWait {
  NodeId caller = kNoNode;  // none after a wait for a lock
  OperationNumber operation = 0;
  Duration wait = {};
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, wait, client);
};
// CoDel rejects the request at the head of the queue.
inline constexpr EventOf<RequestWait> kCodelDropped{
    "codel_dropped", Tone::failing, Weight::detail,
    "rejects {caller}'s request for operation {operation}: queueing delay is above the CoDel target"};
// A worker is free for the request, but nobody waits for the answer.
inline constexpr EventOf<RequestWait> kRequestExpired{
    "request_expired", Tone::failing, Weight::detail,
    "drops {caller}'s request for operation {operation}: the deadline has passed"};
inline constexpr EventOf<RequestWait> kLockAwaited{"lock_awaited", Tone::undecided, Weight::detail,
                                                   "gets the lock for operation {operation} after waiting"};

struct ErrorAnswered {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  bool is_outage = false;  // an outage causes the error
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, is_outage, client);
};
// The error is one of the service itself.
inline constexpr EventOf<ErrorAnswered> kErrorAnswered{"error_answered", Tone::failing, Weight::detail,
                                                       "returns an error to {caller} for operation {operation}"};

struct SideEffect {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t idempotency_key = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, idempotency_key, client);
};
// What the request asks for is done.
inline constexpr EventOf<SideEffect> kEffectApplied{"effect_applied", Tone::plain, Weight::detail,
                                                    "applies the side effect of operation {operation} for {caller}"};
// It had been done before, and is not done again.
inline constexpr EventOf<SideEffect> kEffectKnown{"effect_known", Tone::plain, Weight::detail,
                                                  "deduplicates operation {operation} from {caller}: already applied"};

inline constexpr Name kServed{"served"};  // the service time of a request is over

inline constexpr Name kServiceTimeDraws{"service-time"};
inline constexpr Name kErrorDraws{"errors"};
inline constexpr Name kOutageDraws{"outage"};
inline constexpr Name kHealthDraws{"health"};  // whether a health check meets an outage

}  // namespace orrery::service
