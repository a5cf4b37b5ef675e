// Each checker of topics catches, in a World, the node whose bug it is there for, and lets the right one pass.
#include <algorithm>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "patterns/publish_subscribe/cloud_pubsub/handout_topic.h"
#include "patterns/publish_subscribe/delivery_mutants.h"
#include "patterns/publish_subscribe/kafka/broker.h"
#include "patterns/publish_subscribe/kafka/group_inbox.h"
#include "patterns/publish_subscribe/mqtt/mqtt_broker.h"
#include "patterns/publish_subscribe/mqtt/mqtt_client.h"
#include "support/locations.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

// A consumer dies in a batch, another is held up for longer than its session, and a leader is cut off from the others.
constexpr std::string_view kTopic = R"(orrery: 1
title: Something for each checker of topics
run_for: 14s
system:
  shop: { kind: publisher, count: 2, publishes_to: broker, arrivals: poisson rate=60/s, request_timeout: 500ms }
  controller: { kind: controller, count: 3 }
  broker:
    kind: broker
    count: 3
    partitions: 4
    replication_factor: 3
    heartbeat: 100ms
    session: 500ms
    initial_delay: 100ms
    calls: { controller: { timeout: 200ms, balance: leader } }
  mailer:
    kind: consumer
    count: 3
    subscribes_to: broker
    start_from: earliest
    commit: COMMIT
    service_time: 10ms
    batch: 20
    session: 1s
    heartbeat: 200ms
    max_poll_interval: 3s
    request_timeout: 500ms
faults:
  - { at: 3s, crash: mailer-2, for: 4s }
  - { at: 5s, pause: mailer-1, for: 2s }
  - { at: 8s, partition: broker-1 <-> others of broker, for: 2s }
  - { at: 8s, partition: broker-1 <-> controller, for: 2s }
  - { at: 11s, crash: broker-2, for: 1s }
  - { at: 12500ms, add-partitions: broker, partitions: 6 }
)";

// Subscribers of whom one dies with messages, and work that now and then outlasts the deadline.
constexpr std::string_view kHandedOutTopic = R"(orrery: 1
title: Something for the checker of delivery-limits
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=60/s }
  orders: { kind: topic }
  packer:
    kind: subscriber
    count: 2
    subscribes_to: orders
    service_time: exponential mean=40ms
    workers: 2
    max_in_flight: 5
    ack_deadline: 200ms
    max_lease: 0ms
faults:
  - { at: 3s, crash: packer-2, for: 2s }
  - { at: 6s, crash: orders, for: 500ms }
)";

// Billers whose invoices the post reads: one dies in a batch, another is held up for longer than its session and its
// transaction.
constexpr std::string_view kResults = R"(orrery: 1
title: Something for the checkers of transactions
run_for: 12s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=100/s, transaction: 50ms }
  orders: { kind: broker, partitions: 4, initial_delay: 100ms }
  biller:
    kind: consumer
    count: 3
    subscribes_to: orders
    start_from: earliest
    isolation: read-committed
    publishes_to: invoices
    commit: with-results
    service_time: 25ms
    batch: 20
    session: 1s
    heartbeat: 200ms
    transaction_timeout: 1500ms
    request_timeout: 500ms
  invoices: { kind: broker, partitions: 3, initial_delay: 100ms }
  post: { kind: consumer, subscribes_to: invoices, start_from: earliest, isolation: read-committed }
faults:
  - { at: 3s, crash: biller-2, for: 4s }
  - { at: 5s, pause: biller-1, for: 3s }
  - { at: 9s, pause: biller-3, for: 1200ms }
)";

// A topic that keeps its messages for a moment, and a consumer that cannot do some of them and is away for longer.
constexpr std::string_view kShortMemory = R"(orrery: 1
title: Messages that nobody can do, and some that nobody was there for
run_for: 30s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=100/s, keys: uniform items=500 }
  orders: { kind: broker, partitions: 3, initial_delay: 100ms, retention: 2s }
  biller:
    kind: consumer
    count: 2
    subscribes_to: orders
    start_from: FROM
    service_time: 5ms
    batch: 20
    session: 1s
    heartbeat: 200ms
    poison_rate: 2%
    max_attempts: 3
    retry_backoff: 5ms..10ms
    dead_letters_to: unreadable
  unreadable: { kind: broker, initial_delay: 100ms }
  clerk: { kind: consumer, subscribes_to: unreadable, start_from: earliest }
faults:
  - { every: 7s, crash: biller-1, for: 1500ms }
  - { at: 12s, crash: biller, for: 6s }
  - { at: 22s, crash: unreadable, for: 1s }
)";

// A dashboard whose connection to the broker is cut now and then, with messages under way.
constexpr std::string_view kSessions = R"(orrery: 1
title: Something for the checker of sessions
run_for: 20s
system:
  sensor: { kind: mqtt-client, count: 3, connects_to: mosquitto, topic: "home/{n}", qos: QOS, arrivals: poisson rate=40/s }
  mosquitto: { kind: mqtt-broker }
  dashboard:
    kind: mqtt-client
    count: 2
    connects_to: mosquitto
    filter: home/+
    qos: QOS
    session_expiry: 1min
    keep_alive: 1s
network: { preset: lan, latency: 50ms }
faults:
  - { every: 4s, partition: dashboard-1 <-> mosquitto, for: 2s }
)";

// Orders of few customers, each of which is to be packed behind the one before it; some cannot be done at once.
constexpr std::string_view kOrdered = R"(orrery: 1
title: Something for the checker of keys
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=60/s, keys: uniform items=5 }
  orders: { kind: topic }
  packer:
    kind: subscriber
    count: 2
    subscribes_to: orders
    ordering: true
    service_time: exponential mean=15ms
    workers: 3
    ack_deadline: 200ms
    max_lease: 0ms
faults:
  - { at: 3s, crash: packer-2, for: 2s }
  - { at: 6s, crash: orders, for: 500ms }
)";

std::string with(std::string_view text, std::string_view word, std::string_view value) {
  std::string changed(text);
  for (std::size_t at = changed.find(word); at != std::string::npos; at = changed.find(word))
    changed.replace(at, word.size(), value);
  return changed;
}

// Which invariants a node with that bug breaks in place of the right one; all are put to the test.
// A redelivery repeats work in a correct design too.
std::vector<std::string> but_repeats(std::vector<std::string> names) {
  std::erase(names, "no-duplicate-writes");
  return names;
}

template <class Mutant>
std::vector<std::string> broken_by(std::string_view group, std::string_view commit = "after") {
  return broken<Mutant>(group, group == "orders" ? std::string(kHandedOutTopic) : with(kTopic, "COMMIT", commit), true);
}

bool holds(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

// Whether it is caught at one of a few seeds: whose batch a crash finds open differs from seed to seed.
template <class Mutant>
bool is_caught(std::string_view checker, std::string_view group, const std::string& text) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed)
    if (holds(broken<Mutant>(group, text, false, seed), checker)) return true;
  return false;
}

// Gives each partition to everybody.
class GivesAllToAll final : public Broker {
 public:
  using Broker::Broker;

 protected:
  pubsub::Assignment shared_out(const pubsub::Assignment& assignment) const override {
    std::set<pubsub::TopicPartition> all;
    for (const auto& [member, partitions] : assignment) all.insert(partitions.begin(), partitions.end());
    pubsub::Assignment shared = assignment;
    for (auto& [member, partitions] : shared) partitions = all;
    return shared;
  }
};

// Takes the second of a batch before the first.
class HasFavourites final : public GroupInbox {
 public:
  using GroupInbox::GroupInbox;

 protected:
  std::size_t next_in_batch(std::size_t size) override { return size > 1 ? 1 : 0; }
};

// Gives a subscriber more than it asks for.
class KnowsNoLimit final : public HandoutTopic {
 public:
  using HandoutTopic::HandoutTopic;

 protected:
  std::int64_t capacity_of(const pubsub::Subscribe& subscribe) const override { return subscribe.outstanding_max * 2; }
};

// Says that a message is acknowledged, and hands it out again.
class ForgetsAcknowledgements final : public HandoutTopic {
 public:
  using HandoutTopic::HandoutTopic;

 protected:
  bool forgets(Context& ctx, NodeId subscriber, const pubsub::Acknowledge& acknowledge) override {
    if (acknowledge.verdict != pubsub::Acknowledge::Verdict::ack || ++count_ % 10 != 0) return false;
    tell_acknowledged(ctx, subscriber, acknowledge);
    return true;
  }

 private:
  int count_ = 0;
};

// Offers one message in fifty to nobody.
class PassesSomeBy final : public HandoutTopic {
 public:
  using HandoutTopic::HandoutTopic;

 protected:
  bool passes_by(pubsub::Offset offset) const override { return offset % 50 == 49; }
};

// Knows no keys: each message goes on its own.
class KnowsNoKeys final : public HandoutTopic {
 public:
  using HandoutTopic::HandoutTopic;

 protected:
  std::int64_t ordering_key(const StoredEvent& message) const override { return message.value; }
};

// Leaves to the client what the last connection has cost it.
class NeverSendsAgain final : public MqttBroker {
 public:
  using MqttBroker::MqttBroker;

 protected:
  bool sends_again() const override { return false; }
};

// Shows readers of committed messages what is not.
class ShowsEverything final : public Broker {
 public:
  using Broker::Broker;

 protected:
  pubsub::Isolation isolation_of(const pubsub::FetchMessages&) const override {
    return pubsub::Isolation::read_uncommitted;
  }
};

// Commits its position by itself, when its results are out but no transaction holds them together.
class CommitsApart final : public GroupInbox {
 public:
  using GroupInbox::GroupInbox;

 protected:
  bool commits_with_results() const override { return false; }
};

}  // namespace

TEST_CASE("positions that are committed with results bring one result of each message, whoever dies or is held up",
          "[slow]") {
  CHECK(broken<Broker>("orders", kResults, true).empty());
  CHECK(holds(broken<ConsumerWith<CommitsApart>>("biller", kResults), "exactly-once-delivery"));
  CHECK(holds(broken<FencesNobody>("orders", kResults), "exactly-once-delivery"));
}

TEST_CASE("what is put aside or was deleted breaks no promise of a consumer, wherever it goes on", "[slow]") {
  for (const std::string from : {"earliest", "latest"}) {
    const std::string text = with(kShortMemory, "FROM", from);
    // The messages that retention deletes are lost, but not through the consumer.
    const RunResult result = mutant_result<ConsumerWith<GroupInbox>>("biller", text);
    const auto account = std::ranges::find(result.data.accounts, "biller", &DataAccount::group);
    REQUIRE(account->lost > 0);
    for (const DataIncident& loss : account->losses) CHECK(loss.setting.contains("retention"));
  }
}

TEST_CASE("a broker that shows messages of open transactions is caught") {
  CHECK(holds(broken<ShowsEverything>("invoices", kResults), "committed-reads"));
}

TEST_CASE("sessions of MQTT keep their promises over lost connections, and those that do not are caught") {
  const std::string once = with(kSessions, "QOS", "1"), exactly = with(kSessions, "QOS", "2");
  // The session's queue overflows, so messages are lost with the right nodes too.
  CHECK(but_repeats(broken<MqttClient>("dashboard", once, true)) == std::vector<std::string>{"no-lost-writes"});
  CHECK(broken<MqttClient>("dashboard", exactly, true) == std::vector<std::string>{"no-lost-writes"});
  CHECK(broken<ForgetsPacketIds>("dashboard", exactly) ==
        std::vector<std::string>{"session-delivery", "no-lost-writes", "no-duplicate-writes"});
  // What is never acknowledged fills the window: nothing comes any more, which takes a while to tell from a slow way.
  for (const std::string& text : {once, exactly})
    CHECK(broken<NeverSendsAgain>("mosquitto", with(text, "every: 4s", "at: 3s")) ==
          std::vector<std::string>{"session-delivery", "no-lost-writes"});
}

TEST_CASE("a topic that is asked to keep the order within a key does, and one that does not is caught") {
  CHECK(but_repeats(broken<HandoutTopic>("orders", std::string(kOrdered), true)).empty());
  CHECK(but_repeats(broken<KnowsNoKeys>("orders", std::string(kOrdered))) == std::vector<std::string>{"key-order"});
}

TEST_CASE("a topic that hands out too many messages, or one that was acknowledged, is caught") {
  CHECK(but_repeats(broken_by<HandoutTopic>("orders")).empty());
  CHECK(but_repeats(broken_by<KnowsNoLimit>("orders")) == std::vector<std::string>{"delivery-limits"});
  CHECK(but_repeats(broken_by<ForgetsAcknowledgements>("orders")) == std::vector<std::string>{"delivery-limits"});
  CHECK(but_repeats(broken_by<PassesSomeBy>("orders")) ==
        std::vector<std::string>{"no-lost-writes"});
}

TEST_CASE("the right broker and consumer pass the checkers that the mutants fail, whichever way they commit") {
  CHECK(broken_by<Broker>("broker").empty());
  CHECK(broken_by<Broker>("broker", "before").empty());
}

TEST_CASE("a leader that commits what its followers lack is caught when another leads") {
  CHECK(holds(broken_by<CommitsAlone>("broker"), "committed-is-durable"));
}

TEST_CASE("a leader that takes a timeout for a refusal is caught, also if it commits only after it was deposed") {
  std::ostringstream text;
  text << std::ifstream(ORRERY_SOURCE_DIR "/tests/patterns/publish_subscribe/cases/late-in-sync-reply.yaml").rdbuf();
  CHECK(broken<Broker>("broker", text.str()).empty());
  CHECK(holds(broken<ForgetsProposedFollowers>("broker", text.str()), "committed-is-durable"));
  const std::string late = with(text.str(), "id: late-answers,", "during: 18s..40s, pause: shop }\n  - {");
  CHECK(holds(broken<ForgetsProposedFollowers>("broker", late), "committed-is-durable"));
}

TEST_CASE("a coordinator that takes positions of former owners, or names several owners, is caught") {
  CHECK(is_caught<FencesNobody>("partition-owner", "broker", with(kTopic, "COMMIT", "after")));
  CHECK(holds(broken_by<GivesAllToAll>("broker"), "partition-owner"));
}

TEST_CASE("a consumer that commits at the wrong end of its work breaks its promise in a crash") {
  CHECK(
      is_caught<ConsumerWith<CommitsTheOtherWay>>("no-lost-writes", "mailer", with(kTopic, "COMMIT", "after")));
  CHECK(
      is_caught<ConsumerWith<CommitsTheOtherWay>>("no-duplicate-writes", "mailer", with(kTopic, "COMMIT", "before")));
}

TEST_CASE("a consumer that does not keep to the order of the log is caught") {
  CHECK(holds(broken_by<ConsumerWith<HasFavourites>>("mailer"), "partition-order"));
}

TEST_CASE("a message that outlives a crash of its topic without a sync is not taken for one that was left out",
          "[slow]") {
  const std::string text = R"(orrery: 1
title: The topic crashes again and again
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: poisson rate=2000/s }
  orders: { kind: topic }
  packer: { kind: subscriber, subscribes_to: orders, service_time: 100us }
faults:
  - { every: 2300ms, crash: orders, for: 1ms }
)";
  for (std::uint64_t seed = 1; seed <= 8; ++seed) CHECK(but_repeats(broken<HandoutTopic>("orders", text, false, seed)).empty());
}

}  // namespace orrery::test
