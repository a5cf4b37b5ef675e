// The preset of Patroni.
#include "patterns/presets/preset_table.h"

namespace orrery::products {

namespace {

bool is_synchronous_mode(Product product) { return product.boolean("synchronous_mode"); }

bool defers_flush(Product product) { return product.word("synchronous_commit") == "off"; }

bool commits_locally(Product product) { return product.word("synchronous_commit") == "local" || defers_flush(product); }

// PostgreSQL waits only for the standbys that Patroni names in its synchronous mode.
std::string commit_mode(Product product) {
  if (!is_synchronous_mode(product) || commits_locally(product)) return {};
  return product.word("synchronous_commit") == "remote_apply" ? "remote-apply" : "synchronous";
}

// Later versions: config.py, _validate_and_adjust_timeouts. 3.0.2 takes any values.
bool has_adjusted_timers(Product product) {
  const double ttl = product.duration("ttl").seconds(), retry = product.duration("retry_timeout").seconds();
  return ttl < 20 || retry < 3 || product.duration("loop_wait").seconds() + 2 * retry > ttl;
}

}  // namespace

// Patroni 3.0.2: config.py, ha.py, postgresql/config.py, and utils.py for the units. A shutdown is noticed at a poll
// after 1s, and the standbys then wait up to 2s for the exiting Patroni.
Preset patroni() {
  return {"patroni",
          "database",
          "",
          "PostgreSQL under Patroni 3.0. Its configuration store never fails, unless `failover.store` names an `etcd` "
          "group. `failover.shutdown_time` and `failover.promotion_time` depend on the machine",
          {{"ttl", "30s", "s", "failover.after"},
           {"loop_wait", "10s", "s", "failover.loop_wait"},
           {"retry_timeout", "10s", "s", "failover.retry_timeout"},
           {"maximum_lag_on_failover", "1MiB", "B", "failover.max_lag", size, "0B.."},
           {"wal_keep_size", "128MiB", "MiB", "log.keep", size, "0B.."},
           {"max_slot_wal_keep_size", "none", "MiB", "slots.limit", size, "0B.. -1=none"},
           {"synchronous_commit", "on", "", "", choice, "on|off|local|remote_write|remote_apply true=on false=off"},
           {"use_slots", "true", "", "slots.standbys"},
           {"synchronous_mode", "false", "", "", boolean},
           {"synchronous_mode_strict", "false", "", "", boolean},
           {"synchronous_node_count", "1", "", "synchronous_standbys"},
           {"fsync", "true", "", "disk.fsync"},
           {"wal_writer_delay", "200ms", "ms", "", duration, "1ms..10s"},
           not_modelled("primary_start_timeout,master_start_timeout", "PostgreSQL and Patroni always fail together",
                        "ttl", "0|300"),
           not_modelled("failsafe_mode", "a primary that cannot reach the store always steps down", "retry_timeout",
                        "false"),
           not_modelled("use_pg_rewind", "a former primary always rewinds its log", "", "true"),
           harmless("scope,namespace,name,data_dir,bin_dir,listen,connect_address,pg_hba"),
           {"", "asynchronous", "", "commit"}},
          {{"commit", "synchronous_mode,synchronous_commit", commit_mode},
           {"synchronous_strict", "synchronous_mode_strict",
            [](Product product) -> std::string {
              return !commit_mode(product).empty() && !product.boolean("synchronous_mode_strict") ? "false" : "";
            }},
           {"flush_delay", "wal_writer_delay,synchronous_commit",
            [](Product product) {
              return defers_flush(product) ? duration_text(product.duration("wal_writer_delay")) : "";
            }},
           {"disk.sync", "fsync", [](Product product) -> std::string { return product.boolean("fsync") ? "" : "0ms"; }},
           {"peer_reset_after", "60s"},  // wal_receiver_timeout
           {"failover.arbiter", "store"},
           {"failover.poll_timeout", "2s"},
           {"failover.shutdown_time", "lognormal median=1500ms sigma=0.2"},
           // Standbys connect before their slots exist, and retry after wal_retrieve_retry_interval (logs of PostgreSQL
           // 15).
           {"failover.promotion_time", "",
            [](Product product) -> std::string {
              return product.boolean("synchronous_mode_strict") && product.boolean("use_slots") ? "5s" : "100ms";
            }}},
          [](Product product) -> Objections {
            return {error_if(product.size("wal_keep_size") < (16 << 20), "wal_keep_size",
                             "Patroni requires wal_keep_size to be at least 16MB"),
                    not_modelled_if(
                        is_synchronous_mode(product) && product.word("synchronous_commit") == "remote_write",
                        "synchronous_commit", "with remote_write, a commit here still waits for the standby's disk")};
          },
          {{"synchronous_mode_strict", "'synchronous_mode'", is_synchronous_mode},
           {"synchronous_node_count", "'synchronous_mode'",
            [](Product product) { return is_synchronous_mode(product) || product.word("commit") != "asynchronous"; }},
           {"synchronous_commit", "'synchronous_mode'",
            [](Product product) {
              const std::string& level = product.word("synchronous_commit");
              return is_synchronous_mode(product) || level == "on" || level == "off";
            }}},
          {{"how Patroni 3.2 and later adjust the timers to ttl >= 20, retry_timeout >= 3 and loop_wait + 2 * "
            "retry_timeout "
            "<= ttl",
            "", has_adjusted_timers},
           {"wal_sender_timeout, which ends the wait for a standby that reaches the store but not the primary",
            "partition bridge", is_synchronous_mode}},
          {"kB=1KiB MB=1MiB GB=1GiB TB=1024GiB"}};
}

}  // namespace orrery::products
