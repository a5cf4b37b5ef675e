// What a server that takes part in elections shows of itself. Any node that shows these fields and records these events
// can be held against the checkers of elections.
#pragma once

#include "base/core/observed.h"
#include "parts/election/candidate_events.h"

namespace orrery::election {

inline constexpr Word kPreCandidate{"pre-candidate", Standing::undecided};
inline constexpr Word kRoles[] = {kFollower, kPreCandidate, kCandidate, kLeader};

inline constexpr Field kRole{kRoleField, ValueType::name, kRoles};
inline constexpr Field kTerm{"term", ValueType::integer, {}, Shown::as_epoch};
inline constexpr Field kVotedFor{"voted_for", ValueType::node};  // kNoNode: no vote in this term

// In every event a is the term that it belongs to.
inline constexpr DomainEvent kCampaignStarted{"campaign_started", Tone::undecided, Weight::story,
                                              "starts an election for term {a}[ after {waited} without a heartbeat]"};
// A vote is durable and given. peer: the candidate, which may be the voter itself.
inline constexpr DomainEvent kVoteGranted{"vote_granted", Tone::plain, Weight::detail, "votes for {peer} in term {a}"};
// b: votes held.
inline constexpr DomainEvent kBecameLeader{"became_leader", Tone::in_charge, Weight::story,
                                           "becomes leader of term {a} with {b} vote{s}[; deciding vote from {from}]"};

}  // namespace orrery::election
