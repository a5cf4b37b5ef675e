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

struct CandidateQueued {
  std::int64_t revision = 0;  // its position; the lowest leads (etcd: create revision; ZooKeeper: czxid)
  std::int64_t lease = 0;     // or session
  ORRERY_FIELDS(_, revision, lease, _);
};
// It stays in the queue, also after a crash, until the coordinator records kLeaseEnded for its lease.
inline constexpr EventOf<CandidateQueued> kCandidateQueued{"candidate_queued", Tone::plain, Weight::detail,
                                                           "joins the queue of candidates at revision {revision}"};
// A waiting candidate is notified of a change and reads the queue again.
inline constexpr EventOf<> kCandidateWoken{"candidate_woken", Tone::plain, Weight::detail,
                                           "is notified of a change in the queue of candidates"};
// A candidate of a Kubernetes lease, which has no queue, tries to take over a lease that is free or has expired.
inline constexpr EventOf<> kTakeoverStarted{"takeover_started", Tone::undecided, Weight::detail,
                                            "tries to acquire the lease"};

struct LeadershipAcquired {
  std::int64_t token = 0;
  ORRERY_FIELDS(_, token, _, _);
};
inline constexpr EventOf<LeadershipAcquired> kLeadershipAcquired{
    "leadership_acquired", Tone::in_charge, Weight::story,
    "acquires the lease and becomes leader with fencing token {token}"};

// The durations are by the node's clock.
struct LeaseRenewed {
  Duration expires_in = {};   // until the lease can expire
  Duration gives_up_in = {};  // until the node gives it up
  std::int64_t token = 0;     // 0 unless it leads
  ORRERY_FIELDS(_, expires_in, gives_up_in, token);
};
// The coordinator confirmed a renewal; also recorded with the first grant.
inline constexpr EventOf<LeaseRenewed> kLeaseRenewed{"lease_renewed", Tone::plain, Weight::detail, "renews its lease"};
// Only with a renew_deadline above the lease duration.
inline constexpr EventOf<> kLeaseOutlived{"lease_outlived", Tone::failing, Weight::story,
                                          "keeps leading, although its lease may have expired"};

enum class StepDownReason : std::uint8_t { renewal_failed, lease_lost, fenced, shutdown };
struct LeadershipLost {
  std::int64_t token = 0;
  StepDownReason reason = {};
  ORRERY_FIELDS(_, token, reason, _);
};
inline constexpr EventOf<LeadershipLost> kLeadershipLost{
    "leadership_lost", Tone::undecided, Weight::story,
    "steps down and gives up fencing token {token}: {reason|it could not renew its lease in time|its lease has "
    "expired|a store rejected the token|it is shutting down}"};

// The coordinator's leader records the next two events.
struct LeaseExtended {
  NodeId owner = kNoNode;
  std::int64_t lease = 0;  // or session
  Duration expires_in = {};
  ORRERY_FIELDS(owner, lease, expires_in, _);
};
// The lease was granted, renewed, or extended by a new leader of the coordinator.
inline constexpr EventOf<LeaseExtended> kLeaseExtended{"lease_extended", Tone::plain, Weight::detail,
                                                       "extends the lease of {owner}"};

struct LeaseEnded {
  NodeId owner = kNoNode;
  std::int64_t lease = 0;    // or session
  bool has_expired = false;  // otherwise the owner ended it
  ORRERY_FIELDS(owner, lease, has_expired, _);
};
inline constexpr EventOf<LeaseEnded> kLeaseEnded{"lease_ended", Tone::undecided, Weight::story,
                                                 "ends the lease of {owner}: {has_expired|released|expired}"};

}  // namespace orrery::election
