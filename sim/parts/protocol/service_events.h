// What a service shows of itself. In every event peer is the caller, a the number of the client's operation and c that
// client, if nothing else is said.
#pragma once

#include "base/core/context.h"

namespace orrery::service {

// Requests that wait for a worker.
inline constexpr Field kQueueLength{"queue_length", ValueType::integer, {}, Shown::as_load, "{} waiting"};
// Workers that work, or wait for the answers to their calls.
inline constexpr Field kBusyWorkers{"busy_workers", ValueType::integer, {}, Shown::as_load, "{} busy"};
// Requests begun and not answered; shown where workers do not wait for answers, since elsewhere it is busy_workers.
inline constexpr Field kInFlight{"in_flight"};

// Sent away as it came: the queue was full. b: how many waited.
inline constexpr DomainEvent kQueueFull{"queue_full", Tone::failing, Weight::detail,
                                        "rejects {peer}'s request for operation {op}: the queue is full ({b} waiting)"};
// Sent away from the head of the queue by CoDel. b: how long it had waited, in nanoseconds.
inline constexpr DomainEvent kCodelDropped{
    "codel_dropped", Tone::failing, Weight::detail,
    "rejects {peer}'s request for operation {op}: queueing delay is above the CoDel target"};
// Thrown away when a worker was free for it: nobody waits for the answer. b: how long it had waited, in nanoseconds.
inline constexpr DomainEvent kRequestExpired{"request_expired", Tone::failing, Weight::detail,
                                             "drops {peer}'s request for operation {op}: the deadline has passed"};
// An error of the service itself is answered. b: 1 where an outage makes it, 0 otherwise.
inline constexpr DomainEvent kErrorAnswered{"error_answered", Tone::failing, Weight::detail,
                                            "returns an error to {peer} for operation {op}"};
// What the request asks for is done. b: its IdempotencyKey.
inline constexpr DomainEvent kEffectApplied{"effect_applied", Tone::plain, Weight::detail,
                                            "applies the side effect of operation {op} for {peer}"};
// It had been done before, and is not done again. b: its IdempotencyKey.
inline constexpr DomainEvent kEffectKnown{"effect_known", Tone::plain, Weight::detail,
                                          "deduplicates operation {op} from {peer}: already applied"};

// b: how long it has waited, in nanoseconds.
inline constexpr DomainEvent kLockAwaited{"lock_awaited", Tone::undecided, Weight::detail,
                                          "gets the lock for operation {op} after waiting"};

inline constexpr Name kServed{"served"};  // the service time of a request is over

inline constexpr Name kServiceTimeDraws{"service-time"};
inline constexpr Name kErrorDraws{"errors"};
inline constexpr Name kOutageDraws{"outage"};
inline constexpr Name kHealthDraws{"health"};  // whether a health check meets an outage

}  // namespace orrery::service
