// The presets of products that elect a leader among their own servers.
#include <fmt/format.h>

#include "patterns/presets/preset_table.h"

namespace orrery::products {

namespace {

Objection error_below_millisecond(Product product, std::string_view name) {
  return error_if(product.duration(name) < Duration::milliseconds(1), name,
                  fmt::format("the product requires {} to be at least 1ms", name));
}

bool compacts_by_revision(Product product) { return product.word("auto-compaction-mode") == "revision"; }

// Empty unless the retention is a number of revisions.
std::string retained_revisions(Product product) {
  const auto count = read_integer(product.word("auto-compaction-retention"));
  return count && *count >= 0 ? std::to_string(*count) : "";
}

// A zero in either setting turns the check off.
bool counts_replicas(Product product) {
  return product.integer("min-replicas-to-write") > 0 && product.duration("min-replicas-max-lag") > Duration();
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
           not_modelled("quota-backend-bytes", "the store never fills up"),
           not_modelled("initial-election-tick-advance", "a member that starts waits a whole timeout",
                        "election-timeout", "false"),
           harmless("name,data-dir,wal-dir,listen-client-urls,listen-peer-urls,advertise-client-urls,"
                    "initial-advertise-peer-urls,initial-cluster,initial-cluster-token,log-level,log-outputs,logger")},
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
           {"disk.fsync", "unsafe-no-fsync",
            [](Product product) -> std::string { return product.boolean("unsafe-no-fsync") ? "false" : ""; }},
           {"ticks", "true"},
           {"forwarding", "true"},
           {"history", "auto-compaction-retention",
            [](Product product) { return compacts_by_revision(product) ? retained_revisions(product) : "0"; }},
           {"peer_reset_after", "5s"},  // rafthttp/peer.go
           {"pipeline", "512"}},
          [](Product product) -> Objections {
            return {error_if(product.duration("election-timeout") < product.duration("heartbeat-interval") * 5,
                             "election-timeout,heartbeat-interval",
                             "election-timeout must be at least 5 times heartbeat-interval, as in etcd"),
                    error_if(compacts_by_revision(product) && retained_revisions(product).empty(),
                             "auto-compaction-retention", "auto-compaction-retention: expected a number of revisions"),
                    not_modelled_if(!compacts_by_revision(product) && retained_revisions(product) != "0",
                                    "auto-compaction-retention", "etcd here compacts by revision, not by age",
                                    "auto-compaction-mode"),
                    error_below_millisecond(product, "heartbeat-interval")};
          },
          {},
          {{"the shorter first election timeout of a member that starts", "restart rolling-restart rolling-update"},
           {"a bug of etcd before 3.4.31 and 3.5.13, which can lose leases when the leader's disk stalls",
            "stall+lease_extended"},
           {"the interval between compactions (here old revisions are removed continuously)", "",
            [](Product product) { return compacts_by_revision(product) && retained_revisions(product) != "0"; }}}};
}

// ZooKeeper 3.8.0: zoo_sample.cfg, ZooKeeperServer, SyncRequestProcessor, Leader, Learner, FastLeaderElection.
Preset zookeeper_server() {
  return {"zookeeper",
          "zookeeper",
          "",
          "Apache ZooKeeper 3.8 with its sample configuration. `activation_time` depends on the machine",
          {{"tickTime", "2s", "ms", "tick_time", duration, "1ms..1h"},
           {"syncLimit", "5", "", "", integer, "1..1000000"},
           {"snapCount", "100000", "", "snapshot_after", integer, "0..2147483647 0=2 1=2"},
           {"forceSync", "true", "", "disk.fsync"},
           not_modelled("initLimit", "a follower may take any time to synchronise", "syncLimit", "10.."),
           not_modelled("minSessionTimeout,maxSessionTimeout", "a session lasts from 2 to 20 ticks", "tickTime", "-1"),
           not_modelled("maxClientCnxns", "a server accepts any number of connections", "", "0|60.."),
           harmless("dataDir,dataLogDir,clientPort,autopurge.snapRetainCount,autopurge.purgeInterval")},
          {{"election_timeout", "syncLimit",
            [](Product product) {
              const Duration silence = product.duration("tickTime") * product.integer("syncLimit");
              return range_text(silence, silence);
            }},
           {"heartbeat", "", [](Product product) { return duration_text(product.duration("tickTime") / 2); }},
           {"peer_reset_after", "",
            [](Product product) { return duration_text(product.duration("tickTime") * product.integer("syncLimit")); }},
           {"disk.sync", "forceSync",
            [](Product product) -> std::string { return product.boolean("forceSync") ? "" : "0ms"; }},
           {"ranked_election", "200ms"},
           {"activation_time", "170ms"}},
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
      "The elections of a MongoDB replica set, with retryable majority writes. Priorities, arbiters, chained "
      "replication and "
      "weaker write concerns are not modelled, and the first election waits for a timeout. `activation_time` "
      "depends on the machine",
      {{"electionTimeoutMillis", "10s", "ms", "", duration, "1ms.."},
       {"heartbeatIntervalMillis", "2s", "ms", "heartbeat"},
       {"heartbeatTimeoutSecs", "10s", "s", "member_timeout"},
       {"retryWrites", "true", "", "deduplicate"},
       not_modelled("catchUpTimeoutMillis", "a new primary fetches nothing from other members", "member_timeout", "-1"),
       not_modelled("chainingAllowed", "secondaries always replicate from the primary", "", "false"),
       not_modelled("w", "every write waits for a majority", "", "majority"),
       not_modelled("writeConcernMajorityJournalDefault", "every write waits for the journal", "disk.sync", "true"),
       harmless("replSetName,dbPath,bindIp,port")},
      {{"election_timeout", "electionTimeoutMillis",
        [](Product product) {
          const Duration timeout = product.duration("electionTimeoutMillis");
          return range_text(timeout, timeout + timeout * 15 / 100);
        }},
       {"pre_vote", "true"},
       {"check_quorum", "true"},
       {"activation_time", "uniform 400ms..1200ms"},
       {"peer_reset_after", "",
        [](Product product) { return duration_text(product.duration("heartbeatTimeoutSecs")); }},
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
      [](Product product) { return Objections{error_below_millisecond(product, "heartbeatIntervalMillis")}; },
      {},
      {{"a secondary that replicates from another secondary, which can shorten the outage after a primary falls silent",
        "pause crash isolate partition"}}};
}

// Redis 7.0.15: config.c and cluster.c.
Preset redis() {
  return {"redis",
          "shard",
          "",
          "Redis Cluster 7.0",
          {{"cluster-node-timeout", "15s", "ms", "node_timeout", duration, "0ms.."},
           {"cluster-replica-validity-factor", "10", "", "replica_validity_factor", integer, "0..2147483647"},
           {"shutdown-timeout", "10s", "s", "shutdown_timeout"},
           {"cluster-replicas", "0", "", "", integer, "0..99"},
           {"appendonly", "false", "", "", boolean},
           {"appendfsync", "everysec", "", "", choice, "always|everysec|no false=no"},
           {"save", "3600 1 300 100 60 10000"},
           also_named("min-slaves-to-write", {"min-replicas-to-write", "0", "", "", integer, "0..2147483647"}),
           also_named("min-slaves-max-lag", {"min-replicas-max-lag", "10s", "s", "", duration, "0s.."}),
           not_modelled("cluster-require-full-coverage", "the cluster requires all slots to be served", "", "true"),
           not_modelled("cluster-allow-reads-when-down", "a cluster that is down serves nothing", "", "false"),
           not_modelled("cluster-replica-no-failover", "every replica may be promoted", "", "false"),
           not_modelled("cluster-allow-replica-migration", "a replica stays with its shard", "", "false"),
           not_modelled("cluster-enabled", "the preset is a cluster", "", "true"),
           not_modelled("repl-diskless-sync-delay", "a full resynchronisation begins at once", "", "0"),
           not_modelled("repl-timeout", "a full resynchronisation is given 60s", "", "60"),
           not_modelled("hz", "the cron runs ten times a second", "", "10"),
           not_modelled("maxmemory", "nothing is evicted", "", "0"),
           harmless("bind,port,dir,dbfilename,appendfilename,cluster-config-file,logfile,loglevel,pidfile,daemonize")},
          {{"replication_factor", "cluster-replicas",
            [](Product product) { return std::to_string(product.integer("cluster-replicas") + 1); }},
           // clusterCron() drops a link that has been silent for half of the node timeout.
           {"peer_reset_after", "",
            [](Product product) { return duration_text(product.duration("cluster-node-timeout") / 2); }},
           {"hand_over", "redis"},
           {"persistence", "appendonly,appendfsync",
            [](Product product) -> std::string {
              if (!product.boolean("appendonly")) return "snapshots";
              return product.word("appendfsync") == "no" ? "unsynced" : product.word("appendfsync");
            }},
           {"save_points", "save",
            [](Product product) -> std::string {
              if (product.boolean("appendonly")) return "";
              return product.text("save").empty() ? "none" : std::string(product.text("save"));
            }},
           {"min_replicas", "min-replicas-to-write",
            [](Product product) {
              return counts_replicas(product) ? std::to_string(product.integer("min-replicas-to-write")) : "";
            }},
           {"min_replicas_lag", "min-replicas-max-lag",
            [](Product product) {
              return counts_replicas(product) ? duration_text(product.duration("min-replicas-max-lag")) : "";
            }}},
          nullptr,
          {{"appendfsync", "'appendonly: yes'", [](Product product) { return product.boolean("appendonly"); }}},
          {{"partial resynchronisation, or the time to load the data after a restart", "came_back_from_disk"},
           {"the reads that a master serves while it shuts down", "stop rolling-restart rolling-update"}}};
}

}  // namespace orrery::products
