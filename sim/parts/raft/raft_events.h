// What a Raft server shows of itself: the names of its events, timers and orders.
#pragma once

#include "base/core/context.h"
#include "parts/election/election_events.h"
#include "parts/raft/log_events.h"

namespace orrery::raft {

using namespace election;
using namespace replicated_log;

// In every event a is the term that it belongs to.
// Asks whether an election could be won. a: the term that it would begin.
inline constexpr DomainEvent kPreVoteStarted{"pre_vote_started", Tone::undecided, Weight::detail,
                                             "requests pre-votes for term {a}"};
// No candidate won in time, most often because the votes were split. b: votes this candidate held.
inline constexpr DomainEvent kCampaignTimedOut{"campaign_timed_out", Tone::undecided, Weight::story,
                                               "fails to win term {a}[ within {waited}]: {b} vote{s}, no majority"};
// A leader has heard of a later term. a: the term it led, b: the later term, peer: who told.
inline constexpr DomainEvent kSteppedDown{"stepped_down", Tone::serving, Weight::story,
                                          "steps down from term {a}: {peer} reports term {b}"};
// A leader has not heard a majority for an election timeout, and steps down. b: members heard, itself included.
inline constexpr DomainEvent kQuorumLost{"quorum_lost", Tone::serving, Weight::story,
                                         "steps down from term {a}: only {b} member{s} reachable, including itself"};
// A leader that was removed has committed the configuration without it, and steps down.
inline constexpr DomainEvent kLeftCluster{"left_cluster", Tone::serving, Weight::story,
                                          "steps down from term {a}: removed from the cluster"};

// peer: who is to lead.
inline constexpr DomainEvent kTransferStarted{"transfer_started", Tone::undecided, Weight::story,
                                              "starts transferring leadership of term {a} to {peer}"};
inline constexpr DomainEvent kTransferAborted{"transfer_aborted", Tone::in_charge, Weight::story,
                                              "aborts the leadership transfer to {peer}"};

// A server that is to be added has come so close to the leader's log that it can be. peer: which, b: rounds it took.
inline constexpr DomainEvent kCaughtUp{"caught_up", Tone::plain, Weight::story,
                                       "brings {peer} up to date in {b} replication round{s}"};
// A server is not added: it did not catch up. peer: which, b: rounds begun.
inline constexpr DomainEvent kChangeAborted{"change_aborted", Tone::plain, Weight::story,
                                            "aborts the membership change for {peer} after {b} catch-up round{s}"};
// The configuration of the latest change is committed. b: its index, c: members.
inline constexpr DomainEvent kChangeCommitted{"change_committed", Tone::plain, Weight::story,
                                              "commits the membership change for {peer}"};
// An order that this server cannot carry out: it does not lead, another is under way, or it would change nothing.
// peer: whom the order is about.
inline constexpr DomainEvent kOrderRefused{"order_refused", Tone::plain, Weight::detail, "rejects the admin command"};

// A follower lacks what is discarded and is sent a snapshot. peer: which, b: the last index that it covers, c: bytes.
inline constexpr DomainEvent kSnapshotSent{"snapshot_sent", Tone::plain, Weight::story,
                                           "sends {peer} a snapshot up to entry {b}: {c} bytes"};

// MongoDB's waits for a silent server, which is the peer. These events have no term.
inline constexpr DomainEvent kMemberAwaited{"member_awaited", Tone::plain, Weight::story,
                                            "commits nothing until {peer} answers or counts as down"};
inline constexpr DomainEvent kSyncSourceSilent{"sync_source_silent", Tone::plain, Weight::story,
                                               "knows the new leader, but still waits for its sync source {peer}"};
inline constexpr DomainEvent kSyncSourceTimedOut{"sync_source_timed_out", Tone::plain, Weight::story,
                                                 "gives up fetching from {peer}, and replicates from the new leader"};

inline constexpr Name kElectionTimeout{"election-timeout"};  // a timer, and the random stream of its lengths
inline constexpr Name kHeartbeat{"heartbeat"};               // a timer
inline constexpr Name kQuorumCheck{"quorum-check"};          // a timer
inline constexpr Name kTransferTimeout{"transfer-timeout"};  // a timer
inline constexpr Name kFinalizeWait{"finalize-wait"};        // a timer
inline constexpr Name kActivation{"activation"};             // a timer, and the random stream of its lengths
inline constexpr Name kCampaignSync{"campaign-sync"};        // a timer, and the random stream of its lengths
inline constexpr Name kFetchTimeout{"fetch-timeout"};        // a timer
inline constexpr Name kPositionReport{"position-report"};    // a timer
inline constexpr Name kMemberWait{"member-wait"};            // a timer, and the random stream of its lengths

// Orders.
inline constexpr Name kTransferLeadership{"transfer-leadership"};  // peer: to whom; kNoNode: whoever is furthest
inline constexpr Name kAddServer{"add-server"};                    // peer: which; value: JoinAs
inline constexpr Name kPromoteLearner{"promote-learner"};          // peer: which
inline constexpr Name kRemoveServer{"remove-server"};              // peer: which

enum class JoinAs : std::uint8_t { caught_up, voter, learner };

}  // namespace orrery::raft
