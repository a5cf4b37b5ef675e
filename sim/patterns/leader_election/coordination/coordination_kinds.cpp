#include "patterns/leader_election/coordination/coordination_kinds.h"

#include "parts/coordination/config_events.h"
#include "parts/data/fsync_setting.h"
#include "parts/election/candidate_events.h"
#include "patterns/leader_election/coordination/coordinator.h"
#include "patterns/leader_election/coordination/etcd_backend.h"
#include "patterns/leader_election/coordination/zookeeper_backend.h"

namespace orrery::coordination {

namespace {

constexpr FollowedProduct kEtcdFollows[] = {
    {.product = "etcd 3.4.23",
     .checked = "recorded traces of revisions, transactions, leases, watches, compaction and elections; public bug "
                "reports for its Raft",
     .not_modelled = "authentication; the storage quota and defragmentation; the limit of one learner and the strict "
                     "reconfiguration check. Without a preset, the timeouts are the Raft paper's, pre_vote is on as in "
                     "etcd 3.5, and `history` and `pipeline` are smaller than etcd's"}};
constexpr FollowedProduct kZooKeeperFollows[] = {
    {.product = "Apache ZooKeeper 3.8.0",
     .checked = "recorded traces of znodes, sessions, watches, reconnects and the election recipe",
     .not_modelled =
         "ZAB (the servers replicate with Raft); observers; access control lists; container and TTL nodes"}};

Parameters with_raft_parameters(bool is_etcd, std::vector<Parameter> list) {
  list.push_back(kDeduplicateParameter);
  for (Parameter parameter : Raft::parameters) {
    if (parameter.path == "pre_vote" || parameter.path == "check_quorum") parameter.default_text = "true";
    if (parameter.path == "snapshot_after") parameter.default_text = "100000";
    if (parameter.path == "snapshot_holds_log" || (is_etcd && parameter.path == "blocking_sync"))
      parameter.default_text = "true";
    if (is_etcd && parameter.path == "trailing_logs") parameter.default_text = "5000";
    list.push_back(parameter);
    if (parameter.path == "disk.sync") list.push_back(kFsyncParameter);
  }
  return Parameters(std::move(list));
}

template <class Notification>
NodeKind coordinator_kind(NodeKind kind) {
  kind.events.insert(kind.events.end(), {election::kLeaseExtended, election::kLeaseEnded, config::kConfigCommitted,
                                         config::kConfigPublished});
  kind.orders.push_back(config::kPublishConfig.text());
  for (const MessageType* message : message_types<Request, Response, Disconnect, Notification>())
    kind.messages.push_back(message);
  return kind;
}

}  // namespace

NodeKind etcd_kind(const NodeKind& raft) {
  static const Parameters parameters = with_raft_parameters(
      true,
      {{"min_ttl", ParameterType::duration, "2s", "10ms..1h",
        "Shortest time to live (TTL) of a lease. A client that asks for less gets this TTL"},
       {"expiry_check", ParameterType::duration, "500ms", "1ms..1h",
        "Interval at which the leader looks for expired leases, so a lease can outlast its TTL by up to this time"},
       {"forwarding", ParameterType::boolean, "false", "",
        "If true, a follower passes a client's call on to the leader, or holds it until there is one, as etcd does. A "
        "call that went to a failed leader then lasts until the client's timeout. If false, a follower redirects it"},
       {"history", ParameterType::integer, "10000", "0..1000000000",
        "Number of past revisions that automatic compaction keeps. A watcher that falls further behind must read the "
        "key again. 0 keeps all (etcd: --auto-compaction-retention with --auto-compaction-mode revision; by default "
        "etcd does not compact)"}});
  NodeKind kind = coordinator_kind<EtcdNotification>(raft);
  kind.name = "etcd";
  kind.messages.push_back(&message_type<ServiceCall>);
  kind.follows = kEtcdFollows;
  kind.help = "An etcd server: a key-value store on Raft with revisions, transactions, leases, watches and elections";
  kind.parameters = &parameters;
  kind.main_settings = {"min_ttl", "expiry_check", "history", "election_timeout", "heartbeat", "snapshot_after"};
  kind.make = [](const ParameterValues& values) {
    const EtcdBackend::Settings settings{values.duration("min_ttl"), values.duration("expiry_check"),
                                         values.duration_range("election_timeout").low, values.integer("history")};
    return std::make_unique<Coordinator>(values, std::make_unique<EtcdBackend>(settings));
  };
  return kind;
}

NodeKind zookeeper_kind(const NodeKind& raft) {
  static const Parameters parameters = with_raft_parameters(
      false,
      {{"tick_time", ParameterType::duration, "2s", "5ms..1h",
        "Interval at which the leader looks for expired sessions. A session's timeout is at least 2 and at most 20 "
        "ticks, whatever the client asks for (ZooKeeper: tickTime)"}});
  NodeKind kind = coordinator_kind<ZooKeeperNotification>(raft);
  kind.name = "zookeeper";
  kind.follows = kZooKeeperFollows;
  kind.help =
      "A ZooKeeper server: sessions, ephemeral and sequential nodes, and one-shot watches. It replicates with Raft; "
      "ZooKeeper's own protocol, ZAB, is not modelled";
  kind.parameters = &parameters;
  kind.main_settings = {"tick_time", "election_timeout", "heartbeat", "snapshot_after"};
  kind.make = [](const ParameterValues& values) {
    return std::make_unique<Coordinator>(values, std::make_unique<ZooKeeperBackend>(values.duration("tick_time")));
  };
  return kind;
}

}  // namespace orrery::coordination
