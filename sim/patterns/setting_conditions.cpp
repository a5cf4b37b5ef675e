#include "patterns/setting_conditions.h"

namespace orrery {

// What a kind refuses as a contradiction needs no row.
std::span<const SettingCondition> setting_conditions() {
  constexpr std::string_view kRafts = "raft measured-raft etcd zookeeper replica-shard controller";
  static constexpr SettingCondition kConditions[] = {
      {"service read-model", "queue.target queue.interval", "queue.discipline: codel"},
      {"service read-model", "calling hold_worker", "calls"},
      {"service read-model", "idempotency_ttl", "idempotent"},
      {"service", "data_size deduplicate feed", "data"},
      {"service", "remembers_undo", "data or effects or calls"},
      {"service", "disk.sync", "data or election or config"},
      {"service read-model command-handler", "lock.max_holders", "lock.per: key"},
      {"client", "many session", "mix or arrivals: trace"},
      {"controller", "bytes_per_key", ""},
      {"replica-shard", "catch_up_rounds", ""},
      {kRafts, "clock_drift_bound", "reads: lease"},
      {kRafts, "snapshot_holds_log snapshot_retry trailing_logs", "snapshot_after"},
      {"read-model", "projection.gap_timeout", "projection.gaps: wait|remember"},
      {"read-model", "projection.gap_clock", "projection.gaps: remember"},
      {"read-model", "projection.gap_clock", "projection.gap_timeout"},
      {"read-model", "projection.on_poison", "projection.poison_key"},
      {"relay", "poll lock", "reads: auto|outbox"},
      {"relay", "lock", "shares: messages"},
      {"relay", "save_every confirm_every confirms on_missing_offset on_lost_position", "reads: auto|capture"},
      {"query-router", "on_stale max_wait", "reads: copies"},
      {"query-router", "max_wait", "on_stale: wait"},
      {"database", "synchronous_standbys synchronous_timeout", "commit: synchronous|remote-apply"},
      {"database", "failover.max_lag failover.fencing", "failover.mode: automatic"},
      {"database", "failover.retry_timeout", "failover.loop_wait"},
      {"database", "failover replay reads slots.standbys slots.failover feed.wait_for_standbys", "instances"},
      {"event-handler", "poison_time on_poison", "poison_key"},
      {"event-handler", "compensates entities", "calls"},
      {"broker", "leader_imbalance_check", "auto_leader_rebalance"},
      {"broker", "unclean_election lag_max", "instances"},
      {"publisher", "transaction_timeout", "transaction"},
      {"consumer", "commit_every", "commit: after"},
      {"subscriber", "max_outstanding max_lease extension extension_min extension_max", "delivery: pull"},
      {"subscriber", "extension_max", "extension: learned"},
      {"mqtt-broker", "autosave_interval autosave_on_changes disk.sync", "persistence"},
      {"mqtt-client", "will_delay", "announces"},
      {"mqtt-client", "will_delay", "session_expiry"},
      {"shard", "node_timeout replica_validity_factor cron", "hand_over: redis"},
      {"shard", "fetch_time", "counts: owned"},
      {"shard", "disk_time compacts", "memory"},
      {"shard-router", "topology_refresh.timeout", "topology_refresh.triggers"},
      {"shard-directory", "load_max", "placement: ring|rendezvous"},
      {"shard-directory", "large.size", "large.key"},
      {"facade", "fencing", "captures"},
      {"facade", "dual_writes", "a migration"},
      {"migration", "guards.window guards.on_breach", "guards.metrics"},
  };
  return kConditions;
}

}  // namespace orrery
