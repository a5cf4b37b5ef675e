// The fields and events of a node that competes for a lease, and the lease events of a coordination service.
#pragma once

#include "base/core/observed.h"

namespace orrery::election {

inline constexpr Word kFollower{"follower"};
inline constexpr Word kCandidate{"candidate", Standing::undecided};
inline constexpr Word kLeader{kLeaderRole, Standing::in_charge};

// The role is what the node believes, so two nodes can both show `leader`. follower: it waits for its turn. candidate:
// it is not yet registered with the coordinator.
inline constexpr Word kCandidateRoles[] = {kFollower, kCandidate, kLeader};
inline constexpr Field kCandidateRole{kRoleField, ValueType::name, kCandidateRoles};
// Positive while the node believes that it leads, otherwise 0. Each new leader has a higher token.
inline constexpr Field kFencingToken{"fencing_token", ValueType::integer, {}, Shown::as_epoch};

// a: its position in the queue, where the lowest leads (etcd: create revision; ZooKeeper: czxid), b: its lease or
// session. It stays in the queue, also after a crash, until the coordinator records kLeaseEnded for b.
inline constexpr DomainEvent kCandidateQueued{"candidate_queued", Tone::plain, Weight::detail,
                                              "joins the queue of candidates at revision {a}"};
// A waiting candidate is notified of a change and reads the queue again.
inline constexpr DomainEvent kCandidateWoken{"candidate_woken", Tone::plain, Weight::detail,
                                             "is notified of a change in the queue of candidates"};
// A candidate of a Kubernetes lease, which has no queue, tries to take over a lease that is free or has expired.
inline constexpr DomainEvent kTakeoverStarted{"takeover_started", Tone::undecided, Weight::detail,
                                              "tries to acquire the lease"};
// a: the fencing token.
inline constexpr DomainEvent kLeadershipAcquired{"leadership_acquired", Tone::in_charge, Weight::story,
                                                 "acquires the lease and becomes leader with fencing token {a}"};
// The coordinator confirmed a renewal; also recorded with the first grant. By the node's clock, in nanoseconds from
// now: a: until the lease can expire, b: until the node gives it up. c: the fencing token, 0 unless it leads.
inline constexpr DomainEvent kLeaseRenewed{"lease_renewed", Tone::plain, Weight::detail, "renews its lease"};
// Only with a renew_deadline above the lease duration.
inline constexpr DomainEvent kLeaseOutlived{"lease_outlived", Tone::failing, Weight::story,
                                            "keeps leading, although its lease may have expired"};
// a: the fencing token that it had, b: a StepDownReason.
enum class StepDownReason : std::uint8_t { renewal_failed, lease_lost, fenced, shutdown };
inline constexpr DomainEvent kLeadershipLost{
    "leadership_lost", Tone::undecided, Weight::story,
    "steps down and gives up fencing token {a}: {b|it could not renew its lease in time|its lease has expired|a store "
    "rejected the token|it is shutting down}"};

// Recorded by the coordinator's leader. peer: the owner, a: the lease or session.
// The lease was granted, renewed, or extended by a new leader of the coordinator. b: nanoseconds until it expires.
inline constexpr DomainEvent kLeaseExtended{"lease_extended", Tone::plain, Weight::detail,
                                            "extends the lease of {peer}"};
// b: 0 if the owner ended it, 1 if it expired.
inline constexpr DomainEvent kLeaseEnded{"lease_ended", Tone::undecided, Weight::story,
                                         "ends the lease of {peer}: {b|released|expired}"};

}  // namespace orrery::election
