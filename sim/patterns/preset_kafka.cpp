// The presets of Kafka and its clients.
#include "patterns/preset_table.h"

namespace orrery::products {

// The configuration reference of Kafka 4.1.
Preset kafka_broker() {
  return {"kafka",
          "broker",
          "",
          "An Apache Kafka 4.1 broker on Linux, which writes its page cache back after 30s",
          {{"num.partitions", "1", "", "partitions"},
           {"default.replication.factor", "1", "", "replication_factor"},
           {"min.insync.replicas", "1", "", "min_in_sync"},
           {"unclean.leader.election.enable", "false", "", "unclean_election"},
           {"retention.ms", "168h", "ms", "retention"},
           {"auto.leader.rebalance.enable", "true", "", "auto_leader_rebalance"},
           {"leader.imbalance.check.interval.seconds", "300s", "s", "leader_imbalance_check"},
           {"controlled.shutdown.enable", "true", "", "controlled_shutdown"},
           {"replica.lag.time.max.ms", "30s", "ms", "lag_max"},
           {"broker.heartbeat.interval.ms", "2s", "ms", "heartbeat"},
           {"broker.session.timeout.ms", "9s", "ms", "session"},
           {"group.initial.rebalance.delay.ms", "3s", "ms", "initial_delay"},
           {"flush.ms", "30s", "ms", "flush"}}};
}

Preset kafka_producer() {
  return {"kafka",
          "publisher",
          "",
          "The Java producer of Apache Kafka 4.1",
          {{"acks", "all", "", "acks", text, "0=none 1=leader -1=all"},
           {"enable.idempotence", "none", "", "idempotent"},
           {"linger.ms", "5ms", "ms", "linger"},
           {"batch.size", "16KiB", "B", "batch_size"},
           {"max.in.flight.requests.per.connection", "5", "", "in_flight"},
           {"request.timeout.ms", "30s", "ms", "request_timeout"},
           {"delivery.timeout.ms", "120s", "ms", "delivery_timeout"},
           {"transaction.timeout.ms", "60s", "ms", "transaction_timeout"},
           {"metadata.max.age.ms", "5min", "ms", "metadata_age"}}};
}

Preset kafka_consumer() {
  return {"kafka",
          "consumer",
          "",
          "The Java consumer of Apache Kafka 4.1, with the classic group protocol",
          {{"auto.offset.reset", "latest", "", "start_from"},
           {"enable.auto.commit", "true", "", "", boolean},
           {"auto.commit.interval.ms", "5s", "ms", "", duration, "1ms..1h"},
           {"max.poll.records", "500", "", "poll_max"},
           {"max.poll.interval.ms", "5min", "ms", "max_poll_interval"},
           {"session.timeout.ms", "45s", "ms", "session"},
           {"heartbeat.interval.ms", "3s", "ms", "heartbeat"},
           {"isolation.level", "read-uncommitted", "", "isolation", text,
            "read_committed=read-committed read_uncommitted=read-uncommitted"},
           {"request.timeout.ms", "30s", "ms", "request_timeout"},
           {"metadata.max.age.ms", "5min", "ms", "metadata_age"},
           {"", "after", "", "commit"}},
          {{"commit_every", "enable.auto.commit,auto.commit.interval.ms",
            [](Product product) {
              const bool is_automatic = product.boolean("enable.auto.commit") && product.word("commit") == "after";
              return std::string(is_automatic ? product.text("auto.commit.interval.ms") : "");
            }}},
          [](Product product) -> std::string {
            const bool is_used = product.boolean("enable.auto.commit") && product.word("commit") == "after";
            if (is_used || product.text("auto.commit.interval.ms") == "5s") return {};
            return "auto.commit.interval.ms needs enable.auto.commit and commit: after";
          }};
}

// PostgresConnectorConfig and CommonConnectorConfig; WorkerConfig of Kafka Connect.
Preset debezium() {
  return {"debezium",
          "relay",
          "",
          "The PostgreSQL connector of Debezium 3.4 in Kafka Connect",
          {{"max.batch.size", "2048", "", "batch"},
           {"offset.flush.interval.ms", "60s", "ms", "save_every"},
           {"snapshot.mode", "initial", "", "", choice, "initial|no_data|when_needed"}},
          {{"reads", "capture"},
           {"on_missing_offset", "snapshot.mode",
            [](Product product) -> std::string {
              return product.word("snapshot.mode") == "no_data" ? "slot" : "snapshot";
            }},
           {"on_lost_position", "snapshot.mode", [](Product product) -> std::string {
              return product.word("snapshot.mode") == "when_needed" ? "snapshot" : "";
            }}}};
}

}  // namespace orrery::products
