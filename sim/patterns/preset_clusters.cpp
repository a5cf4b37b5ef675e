// The presets of products that elect a leader among their own servers.
#include <fmt/format.h>

#include "patterns/preset_table.h"

namespace orrery::products {

namespace {

Objection warning_below_millisecond(Product product, std::string_view name) {
  return warning_if(product.duration(name) < Duration::milliseconds(1), name,
                    fmt::format("the product requires {} to be at least 1ms", name));
}

bool compacts_by_revision(Product product) { return product.word("auto-compaction-mode") == "revision"; }

// Empty unless the retention is a number of revisions.
std::string retained_revisions(Product product) {
  const auto count = read_integer(product.word("auto-compaction-retention"));
  return count && *count >= 0 ? std::to_string(*count) : "";
}

}  // namespace

// etcd 3.4.23: embed/config.go (Validate, ElectionTicks), embed/etcd.go (parseCompactionRetention), etcdserver/raft.go
// and server.go, lease/lessor.go. The change log has the fixes of leases: pull requests 17465 and 17425.
Preset etcd_version(std::string_view name, std::string_view help, std::string_view pre_vote) {
  return {name,
          "etcd",
          "",
          help,
          {{"election-timeout", "1s", "ms", "", duration, "5ms..50s"},
           {"heartbeat-interval", "100ms", "ms", "heartbeat"},
           {"pre-vote", pre_vote, "", "pre_vote"},
           {"snapshot-count", "100000", "", "snapshot_after", integer, "0.. 0=100000"},
           {"unsafe-no-fsync", "false", "", "", boolean},
           {"auto-compaction-mode", "periodic", "", "", choice, "periodic|revision"},
           {"auto-compaction-retention", "0"},
           without_effect("quota-backend-bytes", "the storage quota is not modelled")},
          {{"election_timeout", "election-timeout",
            [](Product product) {
              const Duration tick = product.duration("heartbeat-interval");
              const Duration least = tick * (product.duration("election-timeout") / tick);
              return range_text(least, least * 2);
            }},
           {"min_ttl", "election-timeout",
            [](Product product) {
              const Duration tick = product.duration("heartbeat-interval");
              const Duration least = tick * (product.duration("election-timeout") / tick * 3 / 2);
              return fmt::format("{}s", (least - Duration::nanoseconds(1)) / Duration::seconds(1) + 1);
            }},
           {"disk.sync", "unsafe-no-fsync",
            [](Product product) -> std::string { return product.boolean("unsafe-no-fsync") ? "0ms" : ""; }},
           {"ticks", "true"},
           {"forwarding", "true"},
           {"random_phase", "true"},
           {"history", "auto-compaction-retention", retained_revisions},
           {"peer_reset_after", "5s"},  // rafthttp/peer.go
           {"pipeline", "512"}},
          [](Product product) -> Objections {
            return {error_if(product.duration("election-timeout") < product.duration("heartbeat-interval") * 5,
                             "election-timeout,heartbeat-interval",
                             "election-timeout must be at least 5 times heartbeat-interval, as in etcd"),
                    error_if(compacts_by_revision(product) && retained_revisions(product).empty(),
                             "auto-compaction-retention", "auto-compaction-retention: expected a number of revisions"),
                    warning_below_millisecond(product, "heartbeat-interval")};
          },
          {{"auto-compaction-retention", "'auto-compaction-mode: revision', because compaction by age is not modelled",
            compacts_by_revision}},
          {{"the shorter first election timeout of a member that starts", "restart rolling-restart rolling-update"},
           {"a bug of etcd before 3.4.31 and 3.5.13, which can lose leases when the leader's disk stalls",
            "stall+lease_extended"},
           {"the interval between compactions (here old revisions are removed continuously)", "",
            [](Product product) { return retained_revisions(product) != "0"; }}}};
}

// ZooKeeper 3.8.0: zoo_sample.cfg, ZooKeeperServer, SyncRequestProcessor, Leader, Learner, FastLeaderElection.
Preset zookeeper_server() {
  return {
      "zookeeper",
      "zookeeper",
      "",
      "Apache ZooKeeper 3.8 with its sample configuration. `activation_time` depends on the machine: the preset has "
      "that of two overloaded cores, and idle ones need about 170ms",
      {{"tickTime", "2s", "ms", "tick_time", duration, "1ms..1h"},
       {"syncLimit", "5", "", "", integer, "1..1000000"},
       {"snapCount", "100000", "", "snapshot_after", integer, "0..2147483647 0=2 1=2"},
       {"forceSync", "true", "", "", boolean},
       without_effect("initLimit", "a follower may take any time to synchronise"),
       without_effect("minSessionTimeout", "a session lasts at least 2 ticks, as by default"),
       without_effect("maxSessionTimeout", "a session lasts at most 20 ticks, as by default")},
      {{"election_timeout", "syncLimit",
        [](Product product) {
          const Duration silence = product.duration("tickTime") * product.integer("syncLimit");
          return range_text(silence, silence);
        }},
       {"peer_reset_after", "",
        [](Product product) { return duration_text(product.duration("tickTime") * product.integer("syncLimit")); }},
       {"heartbeat", "", [](Product product) { return duration_text(product.duration("tickTime") / 2); }},
       {"disk.sync", "forceSync",
        [](Product product) -> std::string { return product.boolean("forceSync") ? "" : "0ms"; }},
       {"ranked_election", "200ms"},
       {"activation_time", "lognormal median=550ms sigma=0.4"},
       {"random_phase", "true"}},
      nullptr,
      {},
      {{"the random interval of snapshots, from half of snapCount", "snapshot_taken"},
       {"initLimit, which limits the time to load a snapshot", "snapshot_sent"}}};
}

// repl_set_config.idl at commit 09ecabb7, and the server parameter replElectionTimeoutOffsetLimitFraction.
// oplog_fetcher.cpp: a fetch waits for half an election timeout, at most 30s, and its one retry for 2s. The socket
// allows each 5s more. sync_source_feedback.cpp: a report follows after half an election timeout, and waits for 30s.
Preset mongodb() {
  return {
      "mongodb",
      "raft replica-shard",
      "",
      "The elections of a MongoDB replica set, with majority writes. Priorities, arbiters, chained replication and "
      "weaker write concerns are not modelled, and the first election waits for a timeout. `activation_time` "
      "depends on the machine",
      {{"electionTimeoutMillis", "10s", "ms", "", duration, "1ms.."},
       {"heartbeatIntervalMillis", "2s", "ms", "heartbeat"},
       without_effect("heartbeatTimeoutSecs", "`member_timeout` sets how long a new primary waits for a silent member"),
       without_effect("catchUpTimeoutMillis", "a new primary fetches nothing from other members"),
       without_effect("chainingAllowed", "secondaries always replicate from the primary")},
      {{"election_timeout", "electionTimeoutMillis",
        [](Product product) {
          const Duration timeout = product.duration("electionTimeoutMillis");
          return range_text(timeout, timeout + timeout * 15 / 100);
        }},
       {"pre_vote", "true"},
       {"check_quorum", "true"},
       {"activation_time", "uniform 400ms..1200ms"},
       {"member_timeout", "10s"},
       {"peer_reset_after", "10s"},  // heartbeatTimeoutSecs
       {"sync_source.fetch_timeout", "electionTimeoutMillis",
        [](Product product) {
          constexpr Duration kRetry = Duration::seconds(2), kSocketMargin = Duration::seconds(5);
          const Duration first = std::min(product.duration("electionTimeoutMillis") / 2, Duration::seconds(30));
          return duration_text(first + kSocketMargin + kRetry + kSocketMargin);
        }},
       {"sync_source.report_timeout", "electionTimeoutMillis",
        [](Product product) {
          return duration_text(product.duration("electionTimeoutMillis") / 2 + Duration::seconds(30));
        }}},
      [](Product product) { return Objections{warning_below_millisecond(product, "heartbeatIntervalMillis")}; },
      {},
      {{"a secondary that replicates from another secondary, which can shorten the outage after a primary falls silent",
        "pause crash isolate partition"}}};
}

// Redis 7.0.15: config.c and cluster.c.
Preset redis() {
  return {"redis",
          "shard",
          "",
          "Redis Cluster 7.0 with appendfsync everysec",
          {{"cluster-node-timeout", "15s", "ms", "node_timeout", duration, "0ms.."},
           {"cluster-replica-validity-factor", "10", "", "replica_validity_factor", integer, "0..2147483647"},
           {"shutdown-timeout", "10s", "s", "shutdown_timeout"},
           {"cluster-replicas", "0", "", "", integer, "0..99"},
           without_effect("appendonly", "the preset always has an append-only file"),
           without_effect("appendfsync", "the preset always syncs every second"),
           without_effect("cluster-require-full-coverage", "the cluster always requires all slots to be served"),
           without_effect("min-replicas-to-write", "a master accepts writes however few replicas it has")},
          {{"replication_factor", "cluster-replicas",
            [](Product product) { return std::to_string(product.integer("cluster-replicas") + 1); }},
           // clusterCron() drops a link that has been silent for half of the node timeout.
           {"peer_reset_after", "",
            [](Product product) { return duration_text(product.duration("cluster-node-timeout") / 2); }},
           {"hand_over", "redis"},
           {"cron", "100ms"}},
          nullptr,
          {},
          {{"the default `appendonly no`, or partial resynchronisation after a restart", "came_back_from_disk"},
           {"the reads that a master serves while it shuts down", "stop rolling-restart rolling-update"}}};
}

}  // namespace orrery::products
