// The presets of Kafka and its clients.
#include <algorithm>

#include "base/text/words.h"
#include "patterns/presets/preset_table.h"

namespace orrery::products {

namespace {

// In the order of their precedence: a topic's setting overrides the broker's, and a finer unit overrides a coarser one.
constexpr std::string_view kRetentionNames = "retention.ms,log.retention.ms,log.retention.minutes,log.retention.hours";
constexpr std::string_view kFlushNames = "flush.ms,log.flush.interval.ms";

// The first of the names that the scenario gives, or else the first one, which has the default.
std::string_view deciding_name(Product product, std::string_view names) {
  const std::vector<std::string_view> all = parts_between(names, ",");
  const auto given = std::ranges::find_if(all, [&](std::string_view name) { return product.is_given(name); });
  return given != all.end() ? *given : all.front();
}

constexpr std::string_view kAssignors =
    "RangeAssignor=range RoundRobinAssignor=round-robin StickyAssignor=sticky "
    "CooperativeStickyAssignor=cooperative-sticky";

// All members of a group have the same list of classes, so they agree on its first one.
std::string preferred_assignor(Product product) {
  const std::vector<std::string> classes = listed(product.word("partition.assignment.strategy"));
  return classes.empty() ? "" : classes.front().substr(classes.front().rfind('.') + 1);
}

constexpr std::string_view kClientNames =
    "bootstrap.servers,client.id,security.protocol,sasl.mechanism,sasl.jaas.config,ssl.truststore.location,"
    "ssl.truststore.password,ssl.keystore.location,ssl.keystore.password";

// Transactions share the partition of the offsets.
Objection differs_from_offsets(Product product, std::string_view name, std::string_view modelled) {
  return not_modelled_if(product.is_given(name) && product.integer(name) != product.integer(modelled), name,
                         "transactions are stored with the offsets", modelled);
}

Objection unknown_assignor(Product product) {
  const std::string name = preferred_assignor(product);
  return error_if(
      translated(name, kAssignors) == name, "partition.assignment.strategy",
      "partition.assignment.strategy: " +
          unexpected("RangeAssignor, RoundRobinAssignor, StickyAssignor or CooperativeStickyAssignor", name).text);
}

}  // namespace

// The configuration reference of Kafka 4.1. In the source of 4.0, LogConfig.java has the ranges, and Partition.scala
// limits min.insync.replicas to the number of replicas. GroupCoordinatorConfig.java has the retention of offsets, and
// logRetentionTimeMillis in KafkaConfig.scala has that of messages.
Preset kafka_broker() {
  return {
      "kafka",
      "broker",
      "",
      "An Apache Kafka 4.1 broker on Linux, which writes its page cache back after 30s",
      {{"num.partitions", "1", "", "partitions"},
       {"default.replication.factor", "1", "", "replication_factor"},
       {"offsets.topic.replication.factor", "3", "", "offsets_replication"},
       {"min.insync.replicas", "1", "", "min_in_sync", integer, "1.."},
       {"unclean.leader.election.enable", "false", "", "unclean_election"},
       {"retention.ms", "168h", "ms", "retention", duration, "0ms.. -1=unlimited"},
       {"log.retention.ms", "168h", "ms", "", duration, "0ms.. -1=unlimited"},
       {"log.retention.minutes", "168h", "min", "", duration, "0ms.. -1=unlimited"},
       {"log.retention.hours", "168h", "h", "", duration, "0ms.. -1=unlimited"},
       {"log.retention.check.interval.ms", "5min", "ms", "retention_check"},
       also_named("log.segment.bytes", {"segment.bytes", "1GiB", "B", "segment_size", size, "1MiB..2GiB"}),
       also_named("log.roll.ms", {"segment.ms", "168h", "ms", "segment_time"}),
       {"offsets.retention.minutes", "168h", "min", "offsets_retention", duration, "1min.."},
       {"offsets.retention.check.interval.ms", "10min", "ms", "offsets_retention_check"},
       {"auto.leader.rebalance.enable", "true", "", "auto_leader_rebalance"},
       {"leader.imbalance.check.interval.seconds", "300s", "s", "leader_imbalance_check"},
       {"controlled.shutdown.enable", "true", "", "controlled_shutdown"},
       {"replica.lag.time.max.ms", "30s", "ms", "lag_max"},
       {"broker.heartbeat.interval.ms", "2s", "ms", "heartbeat"},
       {"broker.session.timeout.ms", "9s", "ms", "session"},
       {"group.initial.rebalance.delay.ms", "3s", "ms", "initial_delay"},
       {"flush.ms", "30s", "ms", "flush", duration, "0ms.."},
       {"log.flush.interval.ms", "30s", "ms", "", duration, "0ms.."},
       {"transaction.state.log.replication.factor", "3", "", "", integer, "1.."},
       {"transaction.state.log.min.isr", "2", "", "", integer, "1.."},
       not_modelled("retention.bytes,log.retention.bytes", "messages are deleted only by age", "retention.ms", "-1"),
       not_modelled("cleanup.policy,log.cleanup.policy", "no log is compacted", "retention.ms", "delete"),
       not_modelled("flush.messages,log.flush.interval.messages", "a broker flushes only at intervals", "flush.ms",
                    "9223372036854775807"),
       not_modelled("log.roll.hours", "a segment's age is given in milliseconds", "segment.ms", "168"),
       not_modelled("message.max.bytes,max.message.bytes,socket.request.max.bytes", "no message is too large", "",
                    "1048576.."),
       not_modelled("compression.type", "a broker stores what it receives", "", "producer|uncompressed"),
       not_modelled("broker.rack", "the replicas are on consecutive brokers"),
       not_modelled("offsets.topic.num.partitions", "one partition holds all offsets", "", "1"),
       harmless(
           "process.roles,node.id,broker.id,controller.quorum.voters,controller.quorum.bootstrap.servers,listeners,"
           "advertised.listeners,inter.broker.listener.name,controller.listener.names,listener.security.protocol.map,"
           "log.dirs,log.dir,num.network.threads,num.io.threads,num.recovery.threads.per.data.dir,"
           "socket.send.buffer.bytes,socket.receive.buffer.bytes,auto.create.topics.enable,delete.topic.enable,"
           "share.coordinator.state.topic.replication.factor,share.coordinator.state.topic.min.isr")},
      {{"min_in_sync", "min.insync.replicas",
        [](Product product) {
          return std::to_string(
              std::min(product.integer("min.insync.replicas"), product.integer("default.replication.factor")));
        }},
       {"retention", kRetentionNames,
        [](Product product) { return std::string(product.text(deciding_name(product, kRetentionNames))); }},
       {"flush", kFlushNames,
        [](Product product) {
          return duration_text(std::min(product.duration(deciding_name(product, kFlushNames)), Duration::seconds(30)));
        }}},
      [](Product product) -> Objections {
        return {differs_from_offsets(product, "transaction.state.log.replication.factor",
                                     "offsets.topic.replication.factor"),
                differs_from_offsets(product, "transaction.state.log.min.isr", "min.insync.replicas")};
      },
      {{"leader.imbalance.check.interval.seconds", "'auto.leader.rebalance.enable'",
        [](Product product) { return product.boolean("auto.leader.rebalance.enable"); }},
       {"log.retention.ms,log.retention.minutes,log.retention.hours", "'retention.ms' or 'retention'",
        [](Product product) { return !product.is_given("retention.ms"); }, "beside"},
       {"log.retention.minutes,log.retention.hours", "'log.retention.ms'",
        [](Product product) { return !product.is_given("log.retention.ms"); }, "beside"},
       {"log.retention.hours", "'log.retention.minutes'",
        [](Product product) { return !product.is_given("log.retention.minutes"); }, "beside"},
       {"log.flush.interval.ms", "'flush.ms' or 'flush'", [](Product product) { return !product.is_given("flush.ms"); },
        "beside"}}};
}

// Kafka 4.0: ProducerConfig.java, KafkaProducer.configureDeliveryTimeout and ExponentialBackoff.java. Metadata.java
// waits for the backoff between two updates. The limit of a transaction is the broker's (TransactionCoordinator.scala).
Preset kafka_producer() {
  static constexpr std::string_view kMaxInFlight = "max.in.flight.requests.per.connection";
  static constexpr auto attempt = [](Product product) {
    return product.duration("linger.ms") + product.duration("request.timeout.ms");
  };
  return {
      "kafka",
      "publisher",
      "",
      "The Java producer of Apache Kafka 4.1",
      {{"acks", "all", "", "acks", text, "0=none 1=leader -1=all"},
       {"enable.idempotence", "true", "", "idempotent"},
       {"retries", "2147483647", "", "retries"},
       {"linger.ms", "5ms", "ms", "linger"},
       {"batch.size", "16KiB", "B", "batch_size", size, "0B..2147483647B"},
       {kMaxInFlight, "5", "", "in_flight", integer, "1..2147483647"},
       {"request.timeout.ms", "30s", "ms", "request_timeout"},
       {"delivery.timeout.ms", "120s", "ms", "delivery_timeout"},
       {"transaction.timeout.ms", "60s", "ms", "transaction_timeout"},
       {"metadata.max.age.ms", "5min", "ms", "metadata_age", duration, "0=100ms"},
       {"max.block.ms", "60s", "ms", "metadata_timeout"},
       {"retry.backoff.ms", "100ms", "ms", "", duration, "0ms.."},
       {"retry.backoff.max.ms", "1s", "ms", "", duration, "0ms.."},
       {"transaction.max.timeout.ms", "15min", "ms", "", duration, "1ms.."},
       {"transactional.id", "none"},
       {"", "0ms", "", "transaction"},
       not_modelled("buffer.memory", "the producer's buffer has no limit", "", "33554432.."),
       not_modelled("max.request.size", "no message is too large", "batch.size", "1048576.."),
       not_modelled("compression.type", "a message keeps its size", "message_size"),
       not_modelled("partitioner.class,partitioner.ignore.keys", "the key decides the partition", "keys", "false"),
       not_modelled("reconnect.backoff.ms,reconnect.backoff.max.ms", "a producer reconnects when it retries",
                    "retry.backoff.ms"),
       harmless(kClientNames),
       harmless("key.serializer,value.serializer")},
      // Unless idempotence is asked for, `acks` and `retries` can turn it off.
      {{"idempotent", "enable.idempotence",
        [](Product product) {
          return std::string(product.is_given("enable.idempotence") ? product.text("enable.idempotence") : "");
        }},
       {"retries", "retries",
        [](Product product) {
          return std::string(product.integer("retries") < 2147483647 ? product.text("retries") : "");
        }},
       {"delivery_timeout", "delivery.timeout.ms",
        [](Product product) {
          const Duration timeout = product.duration("delivery.timeout.ms");
          return duration_text(product.is_given("delivery.timeout.ms") ? timeout : std::max(timeout, attempt(product)));
        }},
       {"retry_backoff", "retry.backoff.ms,retry.backoff.max.ms",
        [](Product product) {
          const Duration longest = product.duration("retry.backoff.max.ms");
          return range_text(std::min(product.duration("retry.backoff.ms"), longest), longest);
        }}},
      [](Product product) -> Objections {
        const bool allows_idempotence = product.word("acks") == "all" && product.integer("retries") > 0;
        const bool is_idempotent =
            product.is_given("enable.idempotence") ? product.boolean("enable.idempotence") : allows_idempotence;
        const bool has_transactions = product.duration("transaction") > Duration();
        const Duration longest = product.duration("transaction.max.timeout.ms");
        return {
            error_if(is_idempotent && !allows_idempotence, "enable.idempotence",
                     "Kafka requires acks: all and retries above 0 with enable.idempotence"),
            error_if(is_idempotent && product.integer(kMaxInFlight) > 5, kMaxInFlight,
                     "Kafka requires enable.idempotence: false for more than 5 requests in flight; an idempotent "
                     "producer sends at most 5"),
            error_if(
                product.is_given("delivery.timeout.ms") && product.duration("delivery.timeout.ms") < attempt(product),
                "delivery.timeout.ms",
                "Kafka requires delivery.timeout.ms to be at least linger.ms plus request.timeout.ms (" +
                    duration_text(attempt(product)) + ")"),
            error_if(has_transactions && product.duration("transaction.timeout.ms") > longest, "transaction.timeout.ms",
                     "a broker refuses a transaction.timeout.ms above " + duration_text(longest) +
                         "; if yours has another transaction.max.timeout.ms, add it here"),
            not_modelled_if(!has_transactions && product.word("transactional.id") != "none", "transactional.id",
                            "an id alone begins no transaction", "transaction")};
      },
      {},
      {{"reconnect.backoff.ms, or that one timeout fails all requests to that broker", "retried"},
       {"buffer.memory, or that send() blocks the application while it waits", "gave_up"}}};
}

// Kafka 4.0: ConsumerConfig.java. The two limits of a session are the broker's, from GroupCoordinatorConfig.java.
Preset kafka_consumer() {
  static constexpr auto commits = [](Product product) {
    return product.boolean("enable.auto.commit") && product.word("commit") == "after";
  };
  return {
      "kafka",
      "consumer",
      "",
      "The Java consumer of Apache Kafka 4.1, with the classic group protocol",
      {{"auto.offset.reset", "latest", "", "start_from"},
       {"enable.auto.commit", "true", "", "", boolean},
       {"auto.commit.interval.ms", "5s", "ms", "", duration, "0ms.."},
       {"max.poll.records", "500", "", "batch", integer, "1..2147483647"},
       {"max.poll.interval.ms", "5min", "ms", "max_poll_interval"},
       {"session.timeout.ms", "45s", "ms", "session"},
       {"group.min.session.timeout.ms", "6s", "ms", "", duration, "0ms.."},
       {"group.max.session.timeout.ms", "30min", "ms", "", duration, "0ms.."},
       {"heartbeat.interval.ms", "3s", "ms", "heartbeat"},
       {"isolation.level", "read-uncommitted", "", "isolation", text,
        "read_committed=read-committed read_uncommitted=read-uncommitted"},
       {"request.timeout.ms", "30s", "ms", "request_timeout"},
       {"metadata.max.age.ms", "5min", "ms", "metadata_age", duration, "0=100ms"},
       {"partition.assignment.strategy", "RangeAssignor"},
       {"group.instance.id", "none"},
       not_modelled("fetch.min.bytes", "a fetch returns as soon as there is a message", "", "0..1"),
       not_modelled("fetch.max.bytes,max.partition.fetch.bytes", "a fetch counts only messages", "max.poll.records",
                    "1048576.."),
       not_modelled("group.protocol", "groups use the classic protocol", "partition.assignment.strategy", "classic"),
       not_modelled("client.rack", "a consumer reads only from leaders"),
       harmless(kClientNames),
       harmless("group.id,key.deserializer,value.deserializer,fetch.max.wait.ms,allow.auto.create.topics,check.crcs"),
       {"", "after", "", "commit"}},
      {{"assignor", "partition.assignment.strategy",
        [](Product product) { return translated(preferred_assignor(product), kAssignors); }},
       // The id itself does not matter: each instance has one of its own.
       {"static_members", "group.instance.id",
        [](Product product) -> std::string { return product.word("group.instance.id") == "none" ? "" : "true"; }},
       {"commit_every", "enable.auto.commit,auto.commit.interval.ms",
        [](Product product) { return std::string(commits(product) ? product.text("auto.commit.interval.ms") : ""); }}},
      [](Product product) -> Objections {
        const Duration least = product.duration("group.min.session.timeout.ms"),
                       most = product.duration("group.max.session.timeout.ms");
        const Duration session = product.duration("session.timeout.ms");
        return {unknown_assignor(product),
                error_if(session < least || session > most, "session.timeout.ms",
                         "a broker refuses a session.timeout.ms outside " + range_text(least, most) +
                             "; if yours has another group.min.session.timeout.ms or group.max.session.timeout.ms, "
                             "add it here")};
      },
      {{"auto.commit.interval.ms", "'enable.auto.commit' and 'commit: after'", commits}}};
}

// PostgresConnectorConfig and CommonConnectorConfig; ChangeEventQueue.poll waits for at most 5s. In Kafka Connect,
// WorkerConfig and Worker.baseProducerConfigs.
Preset debezium() {
  return {
      "debezium",
      "relay",
      "",
      "The PostgreSQL connector of Debezium 3.4 in Kafka Connect",
      {{"max.batch.size", "2048", "", "batch", integer, "1..2147483647"},
       {"poll.interval.ms", "500ms", "ms", "batch_wait", duration, "1ms.."},
       {"producer.override.enable.idempotence", "false", "", "idempotent"},
       {"producer.override.max.in.flight.requests.per.connection", "1", "", "in_flight"},
       {"offset.flush.interval.ms", "60s", "ms", "commit_every", duration, "0ms.."},
       {"snapshot.mode", "initial", "", "", choice, "initial|no_data|when_needed"},
       not_modelled("connector.class", "only the PostgreSQL connector exists", "",
                    "io.debezium.connector.postgresql.PostgresConnector"),
       not_modelled("max.queue.size", "the queue has no limit", "max.batch.size", "8192.."),
       not_modelled("slot.drop.on.stop", "the slot outlives the connector", "on_lost_position", "false"),
       not_modelled("heartbeat.interval.ms", "the connector sends no heartbeats", "confirm_every", "0"),
       not_modelled("skipped.operations,transforms,table.exclude.list", "every change is published as it is", "", "t"),
       harmless("name,tasks.max,database.hostname,database.port,database.user,database.password,database.dbname,"
                "topic.prefix,plugin.name,slot.name,publication.name,schema.include.list,table.include.list,"
                "key.converter,value.converter")},
      {{"reads", "capture"},
       {"delivery_timeout", "24h"},
       {"batch_wait", "poll.interval.ms",
        [](Product product) {
          return duration_text(std::min(product.duration("poll.interval.ms"), Duration::seconds(5)));
        }},
       {"on_missing_offset", "snapshot.mode",
        [](Product product) -> std::string {
          return product.word("snapshot.mode") == "no_data" ? "slot" : "snapshot";
        }},
       {"on_lost_position", "snapshot.mode", [](Product product) -> std::string {
          return product.word("snapshot.mode") == "when_needed" ? "snapshot" : "";
        }}}};
}

}  // namespace orrery::products
