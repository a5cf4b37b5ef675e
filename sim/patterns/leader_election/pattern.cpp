// Leader election: servers of Raft, which elect a leader and replicate a log by it.
#include "kit/linearizability.h"
#include "kit/pattern.h"
#include "patterns/leader_election/commit_liveness.h"
#include "patterns/leader_election/election_liveness.h"
#include "patterns/leader_election/election_safety.h"
#include "patterns/leader_election/exactly_once.h"
#include "patterns/leader_election/leader_completeness.h"
#include "patterns/leader_election/leadership_metrics.h"
#include "patterns/leader_election/lost_candidacy.h"
#include "patterns/leader_election/log_matching.h"
#include "patterns/leader_election/measured_raft.h"
#include "patterns/leader_election/membership_orders.h"
#include "patterns/leader_election/one_vote_per_term.h"
#include "patterns/leader_election/raft.h"
#include "patterns/leader_election/raft_checkers.h"
#include "patterns/leader_election/state_machine_safety.h"
#include "services/data/key_value.h"

namespace orrery {

std::vector<std::unique_ptr<Checker>> raft_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers;
  checkers.push_back(std::make_unique<ElectionSafety>(group.nodes));
  checkers.push_back(std::make_unique<OneVotePerTerm>(group.nodes));
  checkers.push_back(std::make_unique<LogMatching>(group.nodes));
  checkers.push_back(std::make_unique<LeaderCompleteness>(group.nodes));
  checkers.push_back(std::make_unique<StateMachineSafety>(group.nodes));
  checkers.push_back(std::make_unique<ExactlyOnce>(
      group.nodes, group.has_plain_ways ? group.origins : std::vector<NodeId>(), group.keys));
  if (group.has_plain_ways)
    checkers.push_back(std::make_unique<Linearizability>(group.origins, Linearizability::kLimit, group.keys));
  checkers.push_back(std::make_unique<ElectionLiveness>(
      group.nodes, election_liveness_bound(group.values->duration_range("election_timeout"))));
  checkers.push_back(std::make_unique<CommitLiveness>(
      group.nodes, commit_liveness_bound(group.values->duration_range("election_timeout"))));
  return checkers;
}

namespace {

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds = [] {
    const NodeKind raft{
        .name = "raft",
        .pattern = "leader-election",
        .help = "a server of Raft: a key-value store, replicated by a log of an elected leader's",
        .parameters = &Raft::parameters,
        .fields = Raft::fields,
        .events = Raft::events,
        .messages = message_types<raft::RequestVote, raft::RequestVoteReply, raft::PreVote, raft::PreVoteReply,
                                  raft::AppendEntries, raft::AppendEntriesReply, raft::InstallSnapshot,
                                  raft::InstallSnapshotReply, raft::TimeoutNow, ServiceAnswer>(),
        .make = Raft::make,
        .make_checkers = raft_checkers,
        .contradiction = Raft::contradiction,
        .serves = true,
        .answers = [](const ParameterValues&) { return KeyValueStore::operations(); },
        .orders = Raft::orders};
    NodeKind measured = raft;
    measured.name = "measured-raft";
    measured.help = "a server of Raft as its paper measures elections: some logs are too short to be elected";
    measured.parameters = &MeasuredRaft::all_parameters();
    measured.make = MeasuredRaft::make;
    return std::vector{raft, measured};
  }();
  return kinds;
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "transfer",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &transfer_options,
              .help = "orders the nodes to hand their leadership over, to `to` or to whom they choose",
              .strike = strike_transfer,
              .may_draw = runs,
              .objection = objection_to_transfer,
              .order = raft::kTransferLeadership,
              .example = "leader of server"},
    FaultVerb{.name = "join",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "orders the leader of the group to make the nodes members",
              .strike = strike_join,
              .may_draw = runs,
              .objection = objection_to_change,
              .order = raft::kAddServer,
              .example = "server-4"},
    FaultVerb{.name = "leave",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "orders the leader of the group to remove the nodes, itself perhaps, from its members",
              .strike = strike_leave,
              .may_draw = is_any,
              .objection = objection_to_change,
              .order = raft::kRemoveServer,
              .example = "any follower of server"}};

}  // namespace

const Pattern& leader_election_pattern() {
  static const Pattern pattern{
      .name = "leader-election",
      .explanation =
          {.title = "Leader election",
           .everyday =
               "A class elects its speaker. Each pupil has one vote a ballot, and more than half of the class must "
               "agree, so there are never two speakers at once. When the speaker falls ill the others notice the "
               "silence and vote again.",
           .does =
               "Several servers agree on one of them that leads. The leader alone takes writes, puts them into a log "
               "and sends it to the others; what a majority has kept is committed and survives the loss of any "
               "minority.",
           .good_for =
               "data that must not be lost and must not be decided twice: configuration, locks, the metadata of "
               "databases and schedulers.",
           .costs = "Each write waits for a majority. For the time between the loss of a leader and the next election "
                    "nobody writes, and without a majority nobody does at all.",
           .systems = "Raft in etcd (Kubernetes), Consul, CockroachDB and Kafka's KRaft; ZooKeeper's Zab and Google's "
                      "Paxos in Chubby do the same in other ways.",
           .first = "leader-election/first-election",
           .also = "consensus, quorum, Raft, Paxos, replicated log, split brain"},
      .terms = {{"term",
                 "a numbered period with at most one leader. Every election begins a new term, and a server that hears "
                 "of a higher term gives way"},
                {"quorum",
                 "enough nodes that any two such sets have a node in common; in Raft a majority of the servers"},
                {"candidate",
                 "a server that has heard no leader for its election timeout, and asks the others for their votes"},
                {"follower", "a server that copies the leader's log, and votes in elections"},
                {"linearizable",
                 "every operation seems to take effect at one instant between its request and its answer, as if there "
                 "were one copy of the data"}},
      .kinds = kinds(),
      .metrics = {&leadership_metrics},
      .orders = kOrders,
      .make_narrator = [](const RunInfo& info) -> std::unique_ptr<PatternNarrator> {
        return std::make_unique<LostCandidacy>(info);
      }};
  return pattern;
}

}  // namespace orrery
