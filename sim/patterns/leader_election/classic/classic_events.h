// The fields and events of the elections in which the highest id wins: Bully and Chang-Roberts.
#pragma once

#include "parts/election/candidate_events.h"

namespace orrery::election {

inline constexpr Field kElectionId{"election_id", ValueType::integer};
inline constexpr Field kKnownLeader{"known_leader", ValueType::node};  // kNoNode during an election

inline constexpr EventOf<> kElectionCalled{"election_called", Tone::undecided, Weight::story, "starts an election"};

enum class Victory : std::uint8_t { highest_id, unanswered, round_trip };
struct DeclaredLeader {
  Victory victory = {};
  ORRERY_FIELDS(_, victory, _, _);
};
inline constexpr EventOf<DeclaredLeader> kDeclaredLeader{
    "declared_leader", Tone::in_charge, Weight::story,
    "declares itself leader: {victory|no node has a higher id|no node with a higher id answered|its id has travelled "
    "around the ring}"};

struct LeadershipYielded {
  NodeId higher_node = kNoNode;
  ORRERY_FIELDS(higher_node, _, _, _);
};
inline constexpr EventOf<LeadershipYielded> kLeadershipYielded{"leadership_yielded", Tone::serving, Weight::story,
                                                               "steps down: {higher_node} has a higher id"};

struct SuccessorSkipped {
  NodeId successor = kNoNode;
  ORRERY_FIELDS(successor, _, _, _);
};
inline constexpr EventOf<SuccessorSkipped> kSuccessorSkipped{"successor_skipped", Tone::plain, Weight::detail,
                                                             "skips {successor} in the ring: no acknowledgement"};

}  // namespace orrery::election
