#include "patterns/presets.h"

#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/settings.h"
#include "scenario/load.h"

namespace orrery::test {

using namespace literals;

namespace {

const std::string kProducer = "kind: publisher, like: kafka, publishes_to: bus, ";
const std::string kConsumer = "kind: consumer, like: kafka, subscribes_to: bus, ";
const std::string kElected = "kind: scheduled-job, election: { coordinator: store, like: client-go, ";

std::string with_group(const std::string& group) {
  return kHead + "system:\n  one: { " + group + " }\n  other: { kind: service, count: 3 }\n  store: { kind: etcd }\n" +
         "  bus: { kind: broker }\n";
}

ParameterValues preset_values(const std::string& group, const LoadOptions& options = {}) {
  const Scenario scenario = load(with_group(group), options);
  CHECK(texts_of(scenario.warnings).empty());
  return scenario.groups.front().values;
}

ParameterValues proxy_policies(const std::string& settings, const std::string& call = "{}") {
  return preset_values("kind: ambassador, " + settings + ", calls: { other: " + call + " }").calls().front().policies;
}

}  // namespace

TEST_CASE("every value of every preset is valid for its setting") {
  for (const Preset& preset : presets()) {
    CHECK(std::ranges::any_of(node_kinds(), [&](const NodeKind& kind) { return preset.fits(kind); }));
    for (const auto& [path, text] : preset_defaults(preset)) {
      INFO(preset.name << ": " << path << ": " << text);
      CHECK((text == "{}" || read_parameter(preset.target(path), text).has_value()));
    }
  }
}

TEST_CASE("a preset gives the product's defaults, and a group without one keeps its own") {
  CHECK(preset_values("kind: etcd").text("election_timeout") == "150ms..300ms");
  const ParameterValues old = preset_values("kind: etcd, like: etcd-3.4");
  CHECK(old.duration_range("election_timeout") == DurationRange{1_s, 2_s});
  CHECK(old.duration("heartbeat") == 100_ms);
  CHECK(old.integer("history") == 0);
  CHECK(old.integer("pipeline") == 512);
  CHECK_FALSE(old.boolean("pre_vote"));
  CHECK(preset_values("kind: etcd, like: etcd-3.5").boolean("pre_vote"));
  CHECK(preset_values("kind: broker, like: kafka").duration("flush") == 30_s);
  CHECK(preset_values("kind: quorum-store, count: 3, like: cassandra").duration("timeout") == 1_s);
  CHECK(preset_values("kind: quorum-store, count: 3, like: cassandra-4.1").duration("timeout") == 2_s);
}

TEST_CASE("a product's setting can have its own name and unit, or Orrery's, in the file or in an override") {
  const DurationRange silence{2500_ms, 2500_ms};
  for (const std::string tick : {"tickTime: 500", "tickTime: 0.5s", "tick_time: 500ms"})
    CHECK(preset_values("kind: zookeeper, like: zookeeper, " + tick).duration_range("election_timeout") == silence);
  CHECK(
      preset_values("kind: zookeeper, like: zookeeper", {"", {{"system.one.tickTime", "500"}}}).duration("heartbeat") ==
      250_ms);
  CHECK(preset_values("kind: broker, like: kafka", {"", {{"system.one.broker.session.timeout.ms", "6000"}}})
            .duration("session") == 6_s);
  CHECK(preset_values("kind: etcd, like: etcd-3.4, election-timeout: 2500, heartbeat-interval: 250")
            .duration("min_ttl") == 4_s);
  CHECK(preset_values("kind: database, count: 3, like: patroni, ttl: 40, fsync: off").duration("failover.after") ==
        40_s);
  CHECK(preset_values("kind: scheduled-job, election: { coordinator: store, like: client-go }")
            .duration("election.renew_deadline") == 12_s);
}

TEST_CASE("a proxy's preset fills in its call") {
  CHECK(proxy_policies("like: nginx").duration("timeout") == 60_s);
  CHECK(proxy_policies("like: nginx", "{ proxy_read_timeout: 2, max_fails: 3 }").duration("timeout") == 2_s);
  CHECK_FALSE(proxy_policies("like: nginx", "{ retry: none }").has("retry"));
  CHECK(proxy_policies("like: haproxy, retry-on: [conn-failure, 503]").word("retry.on") == "connect-failure 503");
  CHECK(proxy_policies("like: haproxy").integer("retry.max_attempts") == 4);
  CHECK_FALSE(proxy_policies("like: envoy").has("retry"));
  CHECK_FALSE(proxy_policies("like: envoy").has("outlier_detection"));
  CHECK(proxy_policies("like: envoy, consecutive_5xx: 2").has("outlier_detection"));
  CHECK(proxy_policies("like: envoy, retry_on: 5xx").integer("retry.max_attempts") == 2);
  CHECK(proxy_policies("like: envoy", "{ retry: {} }").duration_range("retry.backoff") == DurationRange{25_ms, 250_ms});
}

TEST_CASE("a preset names only settings, faults and events that exist") {
  for (const Preset& preset : presets()) {
    for (const ProductCondition& condition : preset.conditions)
      for (const std::string_view name : parts_between(condition.settings, ","))
        CHECK(preset.parameters().find(name) != nullptr);
    for (const Unmodelled& limit : preset.unmodelled)
      for (const std::string_view alternative : words(limit.when))
        for (std::string_view word : parts_between(alternative, "+")) {
          if (word.starts_with(kCallPath)) word.remove_prefix(kCallPath.size());
          INFO(preset.name << ": " << word);
          CHECK((find_fault_verb(word) != nullptr || find_event(name_id(word)) != nullptr));
        }
  }
}

TEST_CASE("a preset reads times and sizes in the product's syntax") {
  for (const std::string time : {"90", "1m30s", "1m 30s", "1.5min", "90000ms"})
    CHECK(proxy_policies("like: nginx, proxy_read_timeout: " + time).duration("timeout") == 90_s);
  CHECK(proxy_policies("like: haproxy, timeout server: 1d").duration("timeout") == 86400_s);
  CHECK(preset_values(kElected + "LeaseDuration: 1m0s }").duration("election.lease_duration") == 60_s);
  CHECK(preset_values("kind: database, count: 2, like: patroni, wal_keep_size: 1GB").size("log.keep") == 1 << 30);
}

TEST_CASE("a preset takes the product's values for off and for no limit") {
  for (const std::string zero : {"0", "0s", "0m"})
    CHECK(proxy_policies("like: haproxy, timeout server: " + zero).text("timeout") == "24h");
  for (const std::string forever : {"-1", "9223372036854775807"})
    CHECK(preset_values("kind: broker, like: kafka, retention.ms: " + forever).text("retention") == "8760h");
  CHECK(preset_values(kProducer + "batch.size: 0").size("batch_size") == 1);
  CHECK(preset_values(kConsumer + "max.poll.interval.ms: 2147483647").text("max_poll_interval") == "24h");
  CHECK(preset_values("kind: quorum-store, count: 3, like: cassandra-4.1, gc_grace_seconds: 0").duration("grace") ==
        1_ms);
  CHECK(
      proxy_policies("like: envoy, timeout: 0s, per_try_timeout: 0s, stream_idle_timeout: 0s, max_requests: 4294967295")
          .duration("timeout") == 86400_s);
  CHECK(proxy_policies("like: nginx, fail_timeout: 0").duration("fail_timeout") <= 1_ms);
  CHECK(preset_values("kind: database, count: 2, like: patroni, maximum_lag_on_failover: 0").size("failover.max_lag") <=
        1);
}

TEST_CASE("a preset adjusts the values that the product adjusts") {
  CHECK(preset_values("kind: broker, like: kafka, min.insync.replicas: 2").integer("min_in_sync") == 1);
  CHECK(preset_values(kProducer + "request.timeout.ms: 200000").duration("delivery_timeout") == 200005_ms);
  CHECK(preset_values(kProducer + "retry.backoff.ms: 5000").duration_range("retry_backoff") == DurationRange{1_s, 1_s});
  CHECK(preset_values(kConsumer + "session: 4s, group.min.session.timeout.ms: 1000").duration("session") == 4_s);
  CHECK(preset_values(kElected + "LeaseDuration: 15.9s }").duration("election.lease_duration") == 15_s);
  CHECK(preset_values("kind: quorum-store, count: 3, like: cassandra-4.1, write_request_timeout: 1")
            .duration("timeout") == 10_ms);
}

TEST_CASE("a setting that the product ignores causes a warning and sets nothing") {
  const Scenario scenario = load(with_group("kind: ambassador, like: haproxy, inter: 1s, calls: { other: {} }"));
  CHECK(scenario.warnings.str().find("'inter' has no effect without 'check'") != std::string::npos);
  CHECK_FALSE(scenario.groups.front().values.has("health_check"));
}

TEST_CASE("an objection is located at the setting that it is about, under either name") {
  for (const char* setting : {"delivery.timeout.ms: 1000", "delivery_timeout: 1s"}) {
    const auto scenario = try_load(with_group(kProducer + "linger.ms: 9,\n    " + setting));
    REQUIRE_FALSE(scenario);
    CHECK(scenario.error().size() == 1);
    CHECK(scenario.error().front().line == 6);
  }
}

TEST_CASE("the presets of clusters round and replace values as their products do") {
  CHECK(preset_values("kind: etcd, like: etcd-3.4, election-timeout: 570").duration_range("election_timeout") ==
        DurationRange{500_ms, 1_s});
  CHECK(preset_values("kind: etcd, like: etcd-3.4, snapshot-count: 0").integer("snapshot_after") == 100000);
  CHECK(preset_values("kind: zookeeper, like: zookeeper, snapCount: 0").integer("snapshot_after") == 2);
}

TEST_CASE("a product's common names set their counterparts, in the product's units") {
  const std::string broker = "kind: broker, like: kafka, ",
                    ring = "kind: quorum-store, count: 3, like: cassandra-4.1, ";
  const std::string patroni = "kind: database, count: 2, like: patroni, ", sync = patroni + "synchronous_mode: true, ";
  const std::string pooled = "kind: ambassador, calls: { other: {} }, like: haproxy, http-reuse: safe, ";
  const std::string strategy = kConsumer + "partition.assignment.strategy: ";
  for (const auto& [group, path, text] : std::vector<std::array<std::string, 3>>{
           {broker + "log.retention.hours: 2", "retention", "2h"},
           {broker + "log.retention.minutes: 5", "retention", "5min"},
           {broker + "log.retention.ms: -1", "retention", "8760h"},
           {broker + "log.flush.interval.ms: 200", "flush", "200ms"},
           {strategy + "org.apache.kafka.clients.consumer.CooperativeStickyAssignor", "assignor", "cooperative-sticky"},
           {strategy + "[RoundRobinAssignor, RangeAssignor]", "assignor", "round-robin"},
           {kConsumer + "group.instance.id: worker-1", "static_members", "true"},
           {"kind: etcd, like: etcd-3.5, auto-compaction-mode: revision, auto-compaction-retention: 50", "history",
            "50"},
           {patroni + "synchronous_commit: off", "flush_delay", "200ms"},
           {"kind: raft, like: mongodb, heartbeatTimeoutSecs: 4", "member_timeout", "4s"},
           {"kind: zookeeper, like: zookeeper, initLimit: 10, dataDir: /data", "activation_time", "170ms"},
           {patroni + "max_slot_wal_keep_size: 64", "slots.limit", "64MiB"},
           {sync + "synchronous_commit: on", "commit", "synchronous"},
           {sync + "synchronous_commit: remote_apply", "commit", "remote-apply"},
           {sync + "synchronous_commit: local", "commit", "asynchronous"},
           {patroni + "synchronous_commit: on", "commit", "asynchronous"},
           {ring + "write_request_timeout_in_ms: 300", "timeout", "300ms"},
           {ring + "read_request_timeout_in_ms: 400", "read_timeout", "400ms"},
           {ring + "read_repair: BLOCKING", "read_repair", "blocking"},
           {ring + "read_repair: NONE", "read_repair", "none"},
           {pooled + "pool-purge-delay: 2500", "connection_pool.purge_interval", "2500ms"},
           {pooled + "pool-purge-delay: 0", "connection_pool.max_requests_per_connection", "1"}}) {
    INFO(group);
    CHECK(preset_values(group).text(path) == text);
  }
  CHECK(proxy_policies("like: envoy, budget_percent: 25", "{ retry: {} }").has("retry_budget"));
  CHECK_FALSE(preset_values(patroni + "max_slot_wal_keep_size: -1").has("slots.limit"));
  for (const auto& [settings, path, text] : std::vector<std::array<std::string, 3>>{
           {"like: nginx, hash: $request_uri consistent", "balance", "ring-hash"},
           {"like: nginx, hash: $remote_addr", "balance", "client-hash"},
           {"like: nginx, random: true", "balance", "weighted-random"},
           {"like: nginx, random: two least_conn", "balance", "weighted-random choices=2"},
           {"like: nginx, random: true, weight: [3, 1]", "balance", "weighted-random"},
           {"like: haproxy, balance: source", "balance", "client-hash"},
           {"like: envoy, base_ejection_time: 10s", "outlier_detection.ejection", "10s..300s"},
           {"like: envoy, base_ejection_time: 400s", "outlier_detection.ejection", "400s..400s"},
           {"like: envoy, max_ejection_time: 60s", "outlier_detection.ejection", "30s..60s"},
           {"like: envoy, retry_on: 5xx, budget_percent: 25", "retry_budget", "share of=25% at_least=3"},
           {"like: envoy, retry_on: 5xx, budget_percent: { value: 5 }", "retry_budget", "share of=5% at_least=3"},
           {"like: envoy, slow_start_window: 30s", "slow_start", "30s"}}) {
    INFO(settings);
    CHECK(proxy_policies(settings).text(path) == text);
  }
}

TEST_CASE("a setting that the product itself ignores causes one warning at its place") {
  const std::string proxy = "kind: ambassador, calls: { other: {} }, like: ";
  for (const auto& [group, settings] : std::vector<std::pair<std::string, std::string>>{
           {proxy + "envoy, ", "budget_percent: 25;num_retries: 3;consecutive_gateway_failure: 3"},
           {proxy + "envoy, lb_policy: MAGLEV, ", "slow_start_window: 5s"},
           {proxy + "envoy, retry_on: 5xx, budget_percent: 10, ", "max_retries: 0"},
           {proxy + "haproxy, http-reuse: never, ", "pool-purge-delay: 1s"},
           {"kind: broker, like: kafka, log.retention.ms: 5000, ", "log.retention.hours: 168"},
           {"kind: database, count: 2, like: patroni, ", "synchronous_commit: remote_apply"}})
    for (const std::string_view setting : parts_between(settings, ";")) {
      INFO(group << setting);
      const Scenario scenario = load(with_group(std::string(group).append("\n    ").append(setting)));
      REQUIRE(scenario.warnings.size() == 1);
      CHECK(scenario.warnings.front().line == 6);
      CHECK_THAT(scenario.warnings.front().text, Catch::Contains(std::string(setting.substr(0, setting.find(':')))) &&
                                                     Catch::Contains("has no effect"));
    }
}

TEST_CASE("Envoy's sections set the same as its plain names, and overrides reach into them") {
  const std::string envoy =
      "kind: ambassador, like: envoy, calls: { other: {} }, "
      "retry_policy: { retry_on: '5xx,reset', num_retries: 4, retry_back_off: { base_interval: 0.1s } }, "
      "health_checks: [{ timeout: 2s, interval: 3s, unhealthy_threshold: 5, healthy_threshold: 6, "
      "tcp_health_check: {} }], outlier_detection: {}, "
      "circuit_breakers: { thresholds: [{ max_requests: 7, retry_budget: {} }] }, "
      "common_http_protocol_options: { idle_timeout: 4s, max_requests_per_connection: 8 }";
  const ParameterValues values = preset_values(envoy), call = values.calls().front().policies;
  CHECK(call.integer("retry.max_attempts") == 5);
  CHECK(call.duration_range("retry.backoff") == DurationRange{100_ms, 1_s});
  CHECK(call.has("outlier_detection"));
  CHECK(call.text("retry_budget") == "share of=20% at_least=3");
  for (const auto& [path, text] :
       std::vector<std::pair<std::string, std::string>>{{"health_check.timeout", "2s"},
                                                        {"health_check.interval", "3s"},
                                                        {"health_check.unhealthy", "5"},
                                                        {"health_check.healthy", "6"},
                                                        {"health_check.type", "tcp"},
                                                        {"health_check.fail_fast", "true"},
                                                        {"limits.requests", "7"},
                                                        {"connection_pool.idle_timeout", "4s"},
                                                        {"connection_pool.max_requests_per_connection", "8"}})
    CHECK(values.text(path) == text);
  CHECK(values.text("idle_timeout") == "1h");

  const auto changed = [&](const std::string& path, const std::string& text) {
    return preset_values(envoy, {"", {{"system.one." + path, text}}});
  };
  for (const std::string name : {"healthy_threshold", "health_checks.healthy_threshold"})
    CHECK(changed(name, "9").integer("health_check.healthy") == 9);
  CHECK(changed("outlier_detection.interval", "1s").calls().front().policies.text("outlier_detection.interval") ==
        "1s");
  CHECK_FALSE(changed("health_checks", "none").has("health_check"));
}

TEST_CASE("the usual settings of Kafka and its clients are accepted in silence, and the others refused") {
  const std::string broker = "kind: broker, like: kafka, ", transactional = kProducer + "transaction: 1s, ";
  for (const std::string& group :
       {broker + "node.id: 1, log.dirs: /data, num.io.threads: 8, offsets.topic.replication.factor: 1, "
                 "transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1, "
                 "log.segment.bytes: 1073741824, log.retention.check.interval.ms: 300000, log.retention.bytes: -1",
        kProducer + "client.id: shop, compression.type: none, buffer.memory: 33554432, retries: 2147483647",
        kProducer + "retries: 0, max.in.flight.requests.per.connection: 9",
        transactional + "transactional.id: shop, transaction.timeout.ms: 900000",
        transactional + "transaction.timeout.ms: 1200000, transaction.max.timeout.ms: 1200000",
        kConsumer + "group.id: mail, fetch.min.bytes: 1, fetch.max.wait.ms: 100, group.protocol: classic"})
    CHECK(texts_of(load(with_group(group)).warnings).empty());
  for (const auto& [group, message] : std::vector<std::pair<std::string, std::string>>{
           {broker + "cleanup.policy: compact", "is not modelled"},
           {broker + "log.flush.interval.messages: 1", "is not modelled"},
           {broker + "transaction.state.log.min.isr: 2", "is not modelled"},
           {kProducer + "transactional.id: shop", "is not modelled"},
           {kProducer + "buffer.memory: 1024", "is not modelled"},
           {kConsumer + "fetch.min.bytes: 1024", "is not modelled"},
           {kProducer + "retries: 0, enable.idempotence: true", "retries above 0"},
           {transactional + "transaction.timeout.ms: 1200000", "above 900s"}}) {
    INFO(group);
    const auto scenario = try_load(with_group(group));
    REQUIRE_FALSE(scenario);
    CHECK_THAT(scenario.error().str(), Catch::Contains(message));
  }
}

TEST_CASE("a knob takes the product's values") {
  const Scenario scenario = load(with_group("kind: broker, like: kafka") +
                                 "knobs:\n  - { path: system.one.retention.ms, values: [-1, 1000] }\n"
                                 "  - { path: system.one.flush.ms, range: 10..500 }\n");
  CHECK(scenario.knobs.front().values.front() == "-1");
  CHECK(scenario.knobs.back().high == "500ms");
}

TEST_CASE("a knob's default is the preset's") {
  const YamlNode root =
      parse_map(with_group("kind: etcd, like: etcd-3.4, election-timeout: 3000")).value_or(YamlNode());
  CHECK(find_setting(root, "system.one.election_timeout")->parameter->default_text == "3s..6s");
  CHECK(find_setting(root, "system.store.election_timeout")->parameter->default_text == "150ms..300ms");
}

TEST_CASE("a product's setting that is wrong or would be ignored is an error at its place") {
  const std::string call = ", calls: { other: {} }";
  for (const auto& [group, message] : std::vector<std::pair<std::string, std::string>>{
           {"kind: etcd, election-timeout: 1000", "it is a setting of `like: etcd-3.4`"},
           {"kind: etcd, like: etcd-3.4, election-timeout: soon", "election-timeout: expected a duration"},
           {"kind: etcd, like: etcd-3.4, election-timeout: 400", "at least 5 times"},
           {"kind: etcd, like: etcd-3.4, election-timeout: 900, election_timeout: 1s..2s", "also sets"},
           {"kind: etcd, like: redis", "etcd-3.4"},
           {"kind: etcd, like: etcd-3.5, auto-compaction-retention: 1h", "is not modelled"},
           {"kind: database, count: 2, like: patroni, failsafe_mode: true", "is not modelled"},
           {kProducer + "linger.ms: 1m", "ambiguous"},
           {kProducer + "linger.ms: unlimited", "expected a duration"},
           {"kind: broker, like: kafka, retention.ms: -2", "at least 0ms"},
           {kElected + "RenewDeadline: 15s }", "shorter than LeaseDuration"},
           {kElected + "renew_deadline: 15s }", "shorter than LeaseDuration"},
           {"kind: ambassador, like: haproxy, timeout server: 1m30s" + call, "one number with one unit"},
           {"kind: ambassador, like: haproxy, timeout server: 25d" + call, "at most"},
           {"kind: ambassador, like: nginx, proxy_next_upstream: http_418" + call, "'http_418' is not modelled"},
           {"kind: ambassador, like: envoy, retry_policy: { retry_on: 5xx, num_retrys: 2 }" + call, "unknown key"},
           {"kind: ambassador, like: envoy, health_checks: [{ interval: 1s }]" + call, "Envoy requires timeout"},
           {"kind: ambassador, like: envoy, retry_policy: 5xx" + call, "expected a map"},
           {"kind: ambassador, like: envoy, retry_on: 5xx, retry_policy: { retry_on: reset }" + call, "two spellings"},
           {"kind: ambassador, like: envoy, max_ejection_time: 1s" + call, "at least base_ejection_time"},
           {"kind: ambassador, like: nginx, random: three" + call, "expected true, two"},
           {"kind: ambassador, like: nginx, hash: $uri, least_conn: true" + call, "keep only one"},
           {kConsumer + "partition.assignment.strategy: com.example.Mine", "expected RangeAssignor"},
           {"kind: etcd, like: etcd-3.5, auto-compaction-mode: revision, auto-compaction-retention: 1h", "revisions"},
           {"kind: ambassador, like: haproxy, retries: 1, calls: { other: { retry: none } }", "also sets"}}) {
    INFO(group);
    const auto scenario = try_load(with_group(group));
    REQUIRE_FALSE(scenario);
    INFO(scenario.error().str());
    CHECK(scenario.error().begin()->text.find(message) != std::string::npos);
    CHECK(scenario.error().begin()->line == 5);
  }
}

}  // namespace orrery::test
