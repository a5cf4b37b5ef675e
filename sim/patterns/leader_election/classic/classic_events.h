// The fields and events of the elections in which the highest id wins: Bully and Chang-Roberts.
#pragma once

#include "parts/election/candidate_events.h"

namespace orrery::election {

inline constexpr Field kElectionId{"election_id", ValueType::integer};
inline constexpr Field kKnownLeader{"known_leader", ValueType::node};  // kNoNode during an election

inline constexpr DomainEvent kElectionCalled{"election_called", Tone::undecided, Weight::story, "starts an election"};
// a: a Victory.
enum class Victory : std::uint8_t { highest_id, unanswered, round_trip };
inline constexpr DomainEvent kDeclaredLeader{
    "declared_leader", Tone::in_charge, Weight::story,
    "declares itself leader: {a|no node has a higher id|no node with a higher id answered|its id has travelled around "
    "the ring}"};
inline constexpr DomainEvent kLeadershipYielded{"leadership_yielded", Tone::serving, Weight::story,
                                                "steps down: {peer} has a higher id"};
inline constexpr DomainEvent kSuccessorSkipped{"successor_skipped", Tone::plain, Weight::detail,
                                               "skips {peer} in the ring: no acknowledgement"};

}  // namespace orrery::election
