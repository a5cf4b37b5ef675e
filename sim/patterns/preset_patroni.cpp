// The preset of Patroni.
#include "patterns/preset_table.h"

namespace orrery::products {

// config.py, ha.py and postgresql/config.py. A shutdown is noticed at a poll after 1s, and the standbys then wait up to
// 2s for the exiting Patroni.
Preset patroni() {
  return {
      "patroni",
      "database",
      "",
      "PostgreSQL under Patroni 3.0. The servers' votes stand in for the configuration store, so a group of three "
      "or more needs a majority of them. `failover.shutdown_time` and `failover.promotion_time` depend on the machine",
      {{"ttl", "30s", "s", "failover.after"},
       {"loop_wait", "10s", "s", "failover.loop_wait"},
       {"retry_timeout", "10s", "s", "failover.retry_timeout"},
       {"maximum_lag_on_failover", "1MiB", "B", "failover.max_lag"},
       {"wal_keep_size", "128MiB", "MiB", "log.keep"},
       {"use_slots", "true", "", "slots.standbys"},
       {"synchronous_mode", "false", "", "", boolean},
       {"synchronous_mode_strict", "false", "", "", boolean},
       {"synchronous_node_count", "1", "", "synchronous_standbys"},
       {"fsync", "true", "", "", boolean}},
      {{"commit", "synchronous_mode",
        [](Product product) -> std::string { return product.boolean("synchronous_mode") ? "synchronous" : ""; }},
       {"disk.sync", "fsync", [](Product product) -> std::string { return product.boolean("fsync") ? "" : "0ms"; }},
       {"failover.poll_timeout", "2s"},
       {"failover.shutdown_time", "lognormal median=2s sigma=0.2"},
       {"failover.promotion_time", "100ms"}},
      [](Product product) -> std::string {
        if (product.boolean("synchronous_mode") == product.boolean("synchronous_mode_strict")) return {};
        return "synchronous_mode is modelled only together with synchronous_mode_strict: set both";
      }};
}

}  // namespace orrery::products
