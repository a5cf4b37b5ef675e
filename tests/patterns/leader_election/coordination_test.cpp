// Planted bugs in configuration watching, and fencing tokens in stores.
#include <algorithm>

#include "parts/coordination/config_watcher.h"
#include "parts/data/data.h"
#include "parts/data/key_value.h"
#include "parts/protocol/fencing_token.h"
#include "parts/server/service.h"
#include "support/mutant_run.h"

namespace orrery::test {
namespace {

std::string watching_scenario(const std::string& kind) {
  return R"(orrery: 1
title: Watchers
run_for: 40s
network: { preset: lan, stream: { retransmit_limit: 400ms } }
system:
  store: { kind: )" +
         kind + R"(, count: 3, heartbeat: 100ms }
  api: { kind: service, config: { from: store }, calls: { database: { timeout: 100ms } } }
  database: { kind: service }
faults:
  - { at: 1s, publish-config: store, key: api, set: { calls.database.timeout: 200ms } }
  - { at: 2s, partition: api <-> store, for: 2s }
  - { at: 2500ms, publish-config: store, key: api, set: { calls.database.timeout: 300ms } }
  - { at: 3s, publish-config: store, key: api, set: { calls.database.timeout: 400ms } }
)";
}

class ServiceWatcher : public config::Watcher {
 public:
  explicit ServiceWatcher(const ParameterValues& values) : Watcher(values, Service::make(values)) {}
};

class ForgetsToWatchAgain final : public ServiceWatcher {
 public:
  using ServiceWatcher::ServiceWatcher;

 private:
  void on_zookeeper_event(Context&, const zookeeper::WatchEvent&) override {}
};

class AppliesNewestFirst final : public ServiceWatcher {
 public:
  using ServiceWatcher::ServiceWatcher;

 private:
  void on_etcd_events(Context& ctx, const etcd::WatchEvents& batch) override {
    etcd::WatchEvents reversed = batch;
    std::reverse(reversed.events.begin(), reversed.events.end());
    Watcher::on_etcd_events(ctx, reversed);
  }
};

TEST_CASE("config-convergence catches a watcher that does not set its one-shot watch again") {
  CHECK(broken<ServiceWatcher>("api", watching_scenario("zookeeper")).empty());
  CHECK(broken<ForgetsToWatchAgain>("api", watching_scenario("zookeeper")) ==
        std::vector<std::string>{"config-convergence"});
}

TEST_CASE("config-order catches a watcher that applies missed versions newest first") {
  CHECK(broken<ServiceWatcher>("api", watching_scenario("etcd")).empty());
  CHECK(broken<AppliesNewestFirst>("api", watching_scenario("etcd")) ==
        std::vector<std::string>{"config-order", "config-convergence"});
}

TEST_CASE("a store rejects a lower fencing token, also after recovery from its events or a snapshot") {
  const auto new_store = [] { return Data(std::make_unique<KeyValueStore>(1)); };
  std::vector<StoredEvent> events;
  OperationNumber number = 0;
  const auto put = [&](Data& store, std::string_view election, std::int64_t token) {
    const Origin origin{NodeId{0}, ++number};
    const Operation operation{KeyValueStore::kPut, number, 1, kAnyVersion, fencing_token(election, token)};
    return store.carry_out(origin, idempotency_key(origin), operation, events);
  };
  Data store = new_store();
  REQUIRE(put(store, "job", 7).status == AnswerStatus::ok);
  Data replayed = new_store();
  replayed.evolve(events.front());
  Data restored = new_store();
  restored.join(store.part().state);

  for (Data* data : {&store, &replayed, &restored}) {
    const Result stale = put(*data, "job", 6);
    CHECK(is_stale_token(stale));
    CHECK(stale.redirect.epoch == 7);
    CHECK(data->read({KeyValueStore::kGet, number}).version == 0);
    CHECK(put(*data, "job", 7).status == AnswerStatus::ok);
    CHECK(put(*data, "other", 1).status == AnswerStatus::ok);
  }
}

}  // namespace
}  // namespace orrery::test
