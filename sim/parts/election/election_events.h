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

struct InTerm {
  std::int64_t term = 0;
  ORRERY_FIELDS(_, term, _, _);
};
inline constexpr EventOf<InTerm> kCampaignStarted{
    "campaign_started", Tone::undecided, Weight::story,
    "starts an election for term {term}[ after {waited} without a heartbeat]"};

struct VoteGranted {
  NodeId candidate = kNoNode;  // may be the voter itself
  std::int64_t term = 0;
  ORRERY_FIELDS(candidate, term, _, _);
};
// A vote is durable and given.
inline constexpr EventOf<VoteGranted> kVoteGranted{"vote_granted", Tone::plain, Weight::detail,
                                                   "votes for {candidate} in term {term}"};

struct CampaignResult {
  std::int64_t term = 0;
  std::int64_t votes = 0;  // that the candidate holds
  ORRERY_FIELDS(_, term, votes, _);
};
inline constexpr EventOf<CampaignResult> kBecameLeader{
    "became_leader", Tone::in_charge, Weight::story,
    "becomes leader of term {term} with {votes} vote{s}[; deciding vote from {from}]"};

}  // namespace orrery::election
