// Leader election: servers of Raft, which elect a leader and replicate a log by it.
#include "engine/faults/command_offers.h"
#include "parts/kit/linearizability.h"
#include "parts/kit/pattern.h"
#include "patterns/leader_election/classic/classic_kinds.h"
#include "parts/raft/checks/commit_liveness.h"
#include "patterns/leader_election/config/config_checkers.h"
#include "patterns/leader_election/config/config_metrics.h"
#include "patterns/leader_election/config/config_publisher.h"
#include "patterns/leader_election/coordination/coordination_kinds.h"
#include "parts/raft/checks/election_liveness.h"
#include "patterns/leader_election/election_traffic.h"
#include "patterns/leader_election/leadership_metrics.h"
#include "patterns/leader_election/lease/lease_checkers.h"
#include "patterns/leader_election/lease/lease_metrics.h"
#include "patterns/leader_election/lease/scheduled_job.h"
#include "patterns/leader_election/lost_candidacy.h"
#include "patterns/leader_election/membership_orders.h"
#include "parts/raft/raft.h"
#include "parts/raft/raft_checkers.h"
#include "parts/raft/raft_events.h"
#include "parts/raft/raft_leadership.h"
#include "parts/data/machines.h"
#include "parts/election/candidate_events.h"
#include "parts/events/feed_source.h"
#include "parts/protocol/health_probe.h"

namespace orrery {

namespace {

constexpr FollowedProduct kRaftFollows[] = {
    {.product = "Raft (Ongaro 2014), with the options of etcd 3.5",
     .checked = "rule tests from the paper and the dissertation, and public bug reports; no recorded traces",
     .not_modelled = "joint consensus; forwarding of requests by followers; etcd's limit of one learner and its strict "
                     "reconfiguration check. The defaults are the paper's"}};

std::unique_ptr<EventReader> make_raft_reader(const ReaderSettings& settings, EventSink& sink) {
  return make_replicated_feed_reader(settings, sink, settings.source->nodes.size());
}

// The last two reproduce the election benchmark of the Raft paper (section 9.3, figure 16).
const Parameters& raft_kind_parameters() {
  static const Parameters all = [] {
    std::vector<Parameter> list(Raft::store_parameters().begin(), Raft::store_parameters().end());
    list.push_back({"short_logs", ParameterType::integer, "none", "0..1000000",
                    "Number of servers that are treated as lacking log entries, so that the others refuse to vote for "
                    "them; 2 means the first two servers"});
    list.push_back({"campaign_sync", ParameterType::distribution, "none", "0ms..1min",
                    "Time a candidate takes to write its vote for itself to disk. If unset, `disk.sync` applies, as "
                    "for any other vote"});
    return Parameters(std::move(list));
  }();
  return all;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds = [] {
    const NodeKind raft{
        .name = "raft",
        .pattern = "leader-election",
        .help =
            "A Raft server, as in etcd: the group elects a leader, which replicates a key-value store through a log",
        .parameters = &raft_kind_parameters(),
        .uses = {.disk = true},
        .fields = Raft::fields,
        .events = Raft::events,
        .messages = message_types<raft::RequestVote, raft::RequestVoteReply, raft::PreVote, raft::PreVoteReply,
                                  raft::AppendEntries, raft::AppendEntriesReply, raft::InstallSnapshot,
                                  raft::InstallSnapshotReply, raft::TimeoutNow, ServiceAnswer, HealthReport, Fetched,
                                  raft::SyncSourceProbe>(),
        .make = Raft::make,
        .make_checkers = raft_checkers,
        .contradiction = Raft::contradiction,
        .server =
            ServerRole{.operations = [](const ParameterValues& values) { return machine_operations(data_of(values)); }},
        .store = StoreRole{.replication = StoreRole::Replication::consensus, .checks_fencing_tokens = true},
        .source = SourceRole{.make_reader = make_raft_reader},
        .orders = Raft::orders,
        .main_settings = {"election_timeout", "heartbeat", "pre_vote", "check_quorum", "reads", "disk.sync",
                          "snapshot_after"},
        .follows = kRaftFollows,
        .rule = "elects the first to time out and win a majority[, whatever its id]",
        .count = against(harms::kStalls | harms::kLoss, "<count+2>"),
        .conditions = {{"clock_drift_bound", "reads: lease"},
                       {"snapshot_holds_log snapshot_retry trailing_logs", "snapshot_after"}},
        .leadership = raft_leadership,
        .needs = majority_of};
    std::vector all{raft, coordination::etcd_kind(raft), coordination::zookeeper_kind(raft)};
    all.insert(all.end(), {ScheduledJob::kind(), bully_kind(), ring_kind()});
    return all;
  }();
  return kinds;
}

std::vector<std::unique_ptr<Checker>> coordination_client_checkers(const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers = lease_checkers(group);
  for (auto& checker : config::config_checkers(group)) checkers.push_back(std::move(checker));
  return checkers;
}

constexpr CommandOffers kTransferOffers{{.label = "Transfer leadership to {name}",
                                         .option = "to",
                                         .receiver_role = "leader",
                                         .members_setting = "initial_members"}};
constexpr CommandOffers kJoinOffers{{.label = "Add {name} to the cluster",
                                     .membership = CommandMembership::joins,
                                     .members_setting = "initial_members",
                                     .add_label = "Add a server"}};
// Only a server that began outside the cluster is likely to be a learner.
std::optional<std::string> if_servers_can_join(const CommandMoment& moment) {
  return moment.values.integer("initial_members") > 0 ? std::optional(std::string()) : std::nullopt;
}
constexpr CommandOffers kPromoteLearnerOffers{
    {.label = "Promote the learner {name} to a voter", .preset_at = if_servers_can_join}};
constexpr CommandOffers kLeaveOffers{{.label = "Remove {name} from the cluster",
                                      .membership = CommandMembership::leaves,
                                      .members_setting = "initial_members"}};

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = "transfer",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &transfer_options,
              .help = "Makes a Raft leader transfer leadership to the server named by `to` (etcdctl move-leader)",
              .strike = strike_transfer,
              .may_draw = runs,
              .objection = objection_to_transfer,
              .order = raft::kTransferLeadership,
              .example = "leader of server",
              .offers = &kTransferOffers},
    FaultVerb{.name = "join",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &join_options,
              .help =
                  "Makes the Raft leader add the server named in this command to the cluster, by default once it has "
                  "copied the log. A leader makes one membership change at a time",
              .strike = strike_join,
              .may_draw = runs,
              .objection = objection_to_change,
              .order = raft::kAddServer,
              .example = "server-4",
              .offers = &kJoinOffers},
    FaultVerb{.name = raft::kPromoteLearner,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "Makes the Raft leader give a learner a vote. The leader refuses while the learner has less than "
                      "90% of its log (etcdctl member promote)",
              .strike = strike_promote_learner,
              .may_draw = runs,
              .objection = objection_to_change,
              .order = raft::kPromoteLearner,
              .example = "server-5",
              .offers = &kPromoteLearnerOffers},
    FaultVerb{.name = "leave",
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "Makes the Raft leader remove the server named in this command from the cluster; a leader can "
                      "remove itself (etcdctl member remove)",
              .strike = strike_leave,
              .may_draw = is_any,
              .objection = objection_to_change,
              .order = raft::kRemoveServer,
              .example = "any follower of server",
              .offers = &kLeaveOffers},
    config::kPublishConfigVerb};

std::vector<Clue> leader_election_clues() {
  using namespace harms;
  return {{raft::kQuorumLost, Clue::origin, kStalls, "the leader {node} lost its quorum at {time}"},
          {raft::kCampaignTimedOut, Clue::origin, kStalls, "an election in {group} found no majority"},
          {raft::kSyncSourceSilent, Clue::reaction, kStalls,
           "{nodes} kept waiting for the old leader {peer} as sync source"},
          {raft::kMemberAwaited, Clue::reaction, kStalls, "the new leader {node} waited for the silent {peer}"},
          {election::kLeaseOutlived, Clue::origin, kStalls | kWrong | kRepeats,
           "{node} kept leading after its lease[ ({=election.renew_deadline})]"},
          {election::kLeaseEnded, Clue::failure, kStalls | kWrong,
           "{peer} held its lease until it expired at {time}[ ({>election.lease_duration})]",
           [](const Record& record) {
             const auto ended = election::kLeaseEnded.of(record);
             return ended.has_expired && ended.owner != kNoNode;
           }},
          {election::kLeadershipLost, Clue::failure, kStalls,
           "{node} {b|could not renew its lease|outlived its lease|was fenced off}",
           [](const Record& lost) {
             return election::kLeadershipLost.of(lost).reason <= election::StepDownReason::fenced;
           }},
          {election::kLeadershipAcquired, Clue::recovery, kStalls, "{node} acquired the lease at {time}[ ({timeout})]"},
          {election::kBecameLeader, Clue::recovery, kStalls, "{node} was elected leader at {time}"}};
}

}  // namespace

const Pattern& leader_election_pattern() {
  static const Pattern pattern{
      .name = "leader-election",
      .explanation = {.title = "Leader election",
                      .everyday =
                          "A class elects a representative. Each student has one vote and the winner needs a majority, "
                          "so a ballot cannot have two winners. If the representative leaves, the class votes again.",
                      .does = "A cluster of servers elects one leader. The leader appends writes to a log and "
                              "replicates the log to the followers. An entry is committed once a majority has stored "
                              "it, so it survives the failure of any minority.",
                      .good_for = "Data that must be durable and strongly consistent: configuration, locks, and the "
                                  "metadata of databases and schedulers.",
                      .costs = "Each write waits for a majority. The cluster is unavailable between a leader's failure "
                               "and the next election, and whenever no majority is connected.",
                      .systems = "etcd (Kubernetes), Consul, CockroachDB and Kafka's KRaft use Raft. ZooKeeper uses "
                                 "Zab, and Chubby uses Paxos.",
                      .first = "leader-election/first-failover"},
      .kinds = kinds(),
      .metrics = {&leadership_metrics, &election_traffic_metrics, &candidate_metrics, &job_metrics,
                  &config::config_metrics},
      .orders = kOrders,
      .make_checkers = coordination_client_checkers,
      .make_narrator = [](const RunInfo& info) -> std::unique_ptr<PatternNarrator> {
        return std::make_unique<LostCandidacy>(info);
      },
      .clues = leader_election_clues()};
  return pattern;
}

}  // namespace orrery
