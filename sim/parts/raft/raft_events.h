// What a Raft server shows of itself: the names of its events, timers and orders.
#pragma once

#include "base/core/context.h"
#include "parts/election/election_events.h"
#include "parts/raft/log_events.h"

namespace orrery::raft {

using namespace election;
using namespace replicated_log;

// Asks whether an election could be won. The term is the one that it would begin.
inline constexpr EventOf<InTerm> kPreVoteStarted{"pre_vote_started", Tone::undecided, Weight::detail,
                                                 "requests pre-votes for term {term}"};
// No candidate won in time, most often because the votes were split.
inline constexpr EventOf<CampaignResult> kCampaignTimedOut{
    "campaign_timed_out", Tone::undecided, Weight::story,
    "fails to win term {term}[ within {waited}]: {votes} vote{s}, no majority"};
// A leader that was removed has committed the configuration without it, and steps down.
inline constexpr EventOf<InTerm> kLeftCluster{"left_cluster", Tone::serving, Weight::story,
                                              "steps down from term {term}: removed from the cluster"};

struct SteppedDown {
  NodeId reporter = kNoNode;
  std::int64_t term = 0;  // that it led
  std::int64_t later_term = 0;
  ORRERY_FIELDS(reporter, term, later_term, _);
};
// A leader has heard of a later term.
inline constexpr EventOf<SteppedDown> kSteppedDown{"stepped_down", Tone::serving, Weight::story,
                                                   "steps down from term {term}: {reporter} reports term {later_term}"};

struct QuorumLost {
  std::int64_t term = 0;
  std::int64_t reachable = 0;  // members heard, itself included
  ORRERY_FIELDS(_, term, reachable, _);
};
// A leader has not heard a majority for an election timeout, and steps down.
inline constexpr EventOf<QuorumLost> kQuorumLost{
    "quorum_lost", Tone::serving, Weight::story,
    "steps down from term {term}: only {reachable} member{s} reachable, including itself"};

// The server that an order is about. In a transfer it is the one that is to lead.
struct OrderSubject {
  NodeId server = kNoNode;
  std::int64_t term = 0;
  ORRERY_FIELDS(server, term, _, _);
};
inline constexpr EventOf<OrderSubject> kTransferStarted{"transfer_started", Tone::undecided, Weight::story,
                                                        "starts transferring leadership of term {term} to {server}"};
inline constexpr EventOf<OrderSubject> kTransferAborted{"transfer_aborted", Tone::in_charge, Weight::story,
                                                        "aborts the leadership transfer to {server}"};
// An order that this server cannot carry out: it does not lead, another is under way, or it would change nothing.
inline constexpr EventOf<OrderSubject> kOrderRefused{"order_refused", Tone::plain, Weight::detail,
                                                     "rejects the admin command"};

struct CatchUpRounds {
  NodeId server = kNoNode;
  std::int64_t term = 0;
  std::int64_t rounds = 0;  // begun so far
  ORRERY_FIELDS(server, term, rounds, _);
};
// A server that is to be added has come so close to the leader's log that it can be.
inline constexpr EventOf<CatchUpRounds> kCaughtUp{"caught_up", Tone::plain, Weight::story,
                                                  "brings {server} up to date in {rounds} replication round{s}"};
// A server is not added: it did not catch up.
inline constexpr EventOf<CatchUpRounds> kChangeAborted{
    "change_aborted", Tone::plain, Weight::story,
    "aborts the membership change for {server} after {rounds} catch-up round{s}"};

struct MembershipCommitted {
  NodeId server = kNoNode;
  std::int64_t term = 0;
  std::int64_t index = 0;    // of the configuration's entry
  std::int64_t members = 0;  // a bit for each position in the group
  ORRERY_FIELDS(server, term, index, members);
};
// The configuration of the latest change is committed.
inline constexpr EventOf<MembershipCommitted> kChangeCommitted{"change_committed", Tone::plain, Weight::story,
                                                               "commits the membership change for {server}"};

struct SnapshotSent {
  NodeId follower = kNoNode;
  std::int64_t term = 0;
  std::int64_t index = 0;  // the last that it covers
  std::int64_t bytes = 0;
  ORRERY_FIELDS(follower, term, index, bytes);
};
// A follower lacks what is discarded and is sent a snapshot.
inline constexpr EventOf<SnapshotSent> kSnapshotSent{"snapshot_sent", Tone::plain, Weight::story,
                                                     "sends {follower} a snapshot up to entry {index}: {bytes} bytes"};

// Of MongoDB's waits for a silent server.
struct SilentServer {
  NodeId server = kNoNode;
  ORRERY_FIELDS(server, _, _, _);
};
inline constexpr EventOf<SilentServer> kMemberAwaited{"member_awaited", Tone::plain, Weight::story,
                                                      "commits nothing until {server} answers or counts as down"};
inline constexpr EventOf<SilentServer> kSyncSourceSilent{
    "sync_source_silent", Tone::plain, Weight::story,
    "knows the new leader, but still waits for its sync source {server}"};
inline constexpr EventOf<SilentServer> kSyncSourceTimedOut{
    "sync_source_timed_out", Tone::plain, Weight::story,
    "gives up fetching from {server}, and replicates from the new leader"};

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
