// Read models and their checkers, in whole Worlds: the right one passes, and each planted bug is caught.
#include "patterns/cqrs/read_model.h"

#include "patterns/cqrs/read_model_mutants.h"
#include "patterns/cqrs/relay_mutants.h"
#include "support/measured_run.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

using Names = std::vector<std::string>;

// The source numbers its changes when they are begun, and everything crashes, over and over.
constexpr std::string_view kCrashes = R"(orrery: 1
title: A view of a store, and both crash
run_for: 12300ms
system:
  buyer:
    kind: client
    count: 5
    session: true
    arrivals: poisson rate=50/s
    keys: uniform items=20
    mix: { get: 50%, put: 20%, add: 30% }
    calls: { front: { timeout: 300ms, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  front: { kind: query-router, primary: stock, on_stale: WHEN_OLD, calls: { stock: { timeout: 100ms }, page: { timeout: 200ms } } }
  stock: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms, feed: { numbers: at-begin }, deduplicate: true }
  page: { kind: read-model, count: 2, PARTITIONED subscribes_to: stock, workers: 8, service_time: 1ms,
          projection: { service_time: exponential mean=3ms }, disk: { sync: uniform 5ms..15ms } }
faults:
  - { every: 2500ms, crash: stock-1, for: 100ms }
  - { every: 3300ms, crash: page-1, for: 300ms }
  - { every: 3100ms, crash: page-2, for: 200ms }
  - { at: 5s, rebuild: page, optional: true }
)";

std::string crashes(const std::string& when_old, bool is_partitioned = false) {
  std::string text(kCrashes);
  text.replace(text.find("WHEN_OLD"), 8, when_old);
  text.replace(text.find("PARTITIONED"), 11, is_partitioned ? "partitioned: true," : "");
  return text;
}

class GoesOnBehindHoles final : public ReadModel {
 public:
  using ReadModel::ReadModel;

 protected:
  Projector::Rules rules(Context& ctx) const override {
    Projector::Rules rules = ReadModel::rules(ctx);
    rules.holes.at = FeedHoles::Rule::At::skip;
    return rules;
  }
};

// Gets the changes of each answer in the wrong order.
class ReadsBackwards final : public ReadModel {
 public:
  using ReadModel::ReadModel;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* told = envelope.as<Fetched>();
    if (told == nullptr) return ReadModel::on_message(ctx, envelope);
    Fetched fetched = *told;
    fetched.events = std::make_shared<const std::vector<StoredEvent>>(told->events->rbegin(), told->events->rend());
    ReadModel::on_message(ctx, Envelope(envelope.from(), message_type<Fetched>, &fetched));
  }
};

// From the eighth second on it hears nothing of its source any more.
class FallsAsleep final : public ReadModel {
 public:
  using ReadModel::ReadModel;
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (envelope.as<Fetched>() == nullptr || ctx.clock().since_start() < Duration::seconds(8))
      ReadModel::on_message(ctx, envelope);
  }
};

// Counts how often somebody has looked, in the row that he looks at.
class CountsVisitors final : public Service {
 public:
  using Service::Service;

 protected:
  void serve(Context& ctx, std::uint32_t slot) override {
    if (request(slot).operation.what == client_history::kGet) request(slot).operation.what = client_history::kAdd;
    Service::serve(ctx, slot);
  }
};

}  // namespace

TEST_CASE(
    "a view is the fold of what its source has written, whoever crashes, and readers get what they were promised",
          "[slow]") {
  for (const std::string when_old : {"wait", "another", "primary"})
    CHECK(broken<ReadModel>("page", crashes(when_old)).empty());
  CHECK(broken<ReadModel>("page", crashes("another", true)).empty());
}

TEST_CASE("a view that loses a change or shows one twice is caught") {
  using Checkpoint = Projector::Checkpoint;
  CHECK(broken<GoesOnBehindHoles>("page", crashes("another")) ==
        Names{"no-lost-writes", "view-matches-source", "copies-agree"});
  // With this seed, no later write replaces the lost one.
  CHECK(broken<WritesItsPositionApart<Checkpoint::before_view>>("page", crashes("another"), false, 2) ==
        Names{"no-lost-writes", "view-matches-source"});
  CHECK(broken<WritesItsPositionApart<Checkpoint::after_view>>("page", crashes("another")) ==
        Names{"view-matches-source"});
}

TEST_CASE("a view that takes changes in the wrong order, misses the latest, or is served too soon is caught",
          "[slow]") {
  const auto has = [](const Names& names, std::string_view name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  CHECK(has(broken<ReadsBackwards>("page", crashes("another")), "entity-order"));
  CHECK(broken<FallsAsleep>("page", crashes("another")) == Names{"no-lost-writes"});
  CHECK(has(broken<ServesAnUnfinishedView>("page", crashes("another")), "rebuild-caught-up"));
  CHECK(has(broken<CountsVisitors>("stock", crashes("another")), "queries-change-nothing"));
}

constexpr std::string_view kRelays = R"(orrery: 1
title: A store whose changes are relayed, and everybody crashes
run_for: 12300ms
system:
  buyer: { kind: client, arrivals: poisson rate=100/s, keys: uniform items=20, mix: { put: 50%, add: 50% },
           calls: { stock: { timeout: 300ms, retry: { max_attempts: 5, backoff: 20ms..200ms } } } }
  stock: { kind: service, data: key-value, workers: 8, service_time: exponential mean=5ms, feed: { numbers: at-begin }, deduplicate: true }
  relay: { kind: relay, count: 2, subscribes_to: stock, publishes_to: news, RULES }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news, projection: { idempotent: true } }
faults:
  - { every: 2500ms, crash: stock-1, for: 100ms }
  - { every: 3300ms, crash: relay-1, for: 300ms }
)";

std::string relays(const std::string& rules) {
  std::string text(kRelays);
  text.replace(text.find("RULES"), 5, rules);
  return text;
}

TEST_CASE("relays bring every change of a store to a topic, whoever crashes") {
  for (const std::string reads : {"outbox", "capture"})
    CHECK(broken<Relay>("relay", relays("reads: " + reads)).empty());
}

namespace {

int all_but_one(const StoredEvent& event) { return event.key == 3 && event.version == 2 ? 0 : 1; }
int each_twice(const StoredEvent&) { return 2; }
using DropsAChange = MiscountingRelay<all_but_one>;
using PublishesTwice = MiscountingRelay<each_twice>;

class ConfirmsWhatIsNotSaved final : public Relay {
 public:
  explicit ConfirmsWhatIsNotSaved(const ParameterValues& values) : Relay(confirming_published(values)) {}

 private:
  static ParameterValues confirming_published(ParameterValues values) {
    values.set("confirms", "published");
    return values;
  }
};

// After two seconds it ignores every message.
class StopsListening final : public ReadModel {
 public:
  using ReadModel::ReadModel;
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (ctx.clock().since_start() < Duration::seconds(2)) ReadModel::on_message(ctx, envelope);
  }
};

std::string quiet_system(const std::string& groups) {
  return "orrery: 1\ntitle: No faults\nrun_for: 8s\nsystem:\n" + groups;
}

std::string relayed_store(const std::string& store, const std::string& broker) {
  return quiet_system(
      "  buyer: { kind: client, arrivals: constant rate=30/s, keys: uniform items=5, mix: { put: 100% },\n"
      "           calls: { stock: { timeout: 1s, balance: leader, retry: { max_attempts: 9 } } } }\n"
      "  stock: { kind: " +
      store +
      ", deduplicate: true }\n"
      "  relay: { kind: relay, subscribes_to: stock, publishes_to: news }\n"
      "  news: { kind: " +
      broker +
      " }\n"
      "  page: { kind: read-model, subscribes_to: news }\n");
}

}  // namespace

TEST_CASE("a relay that drops a change is caught, also while the faults go on") {
  for (const std::string reads : {"outbox", "capture"})
    CHECK(broken<DropsAChange>("relay", relays("reads: " + reads)) ==
          Names{"no-lost-writes", "view-matches-source"});
  CHECK(broken<DropsAChange>("relay", relayed_store("raft, count: 3", "topic")).size() == 2);
}

TEST_CASE("a relay that duplicates changes is caught by a view that applies them") {
  CHECK(broken<PublishesTwice>("relay", relayed_store("service, data: key-value", "broker")) ==
        Names{"view-matches-source"});
  CHECK(broken<PublishesTwice>("relay", relays("reads: capture")).empty());
}

TEST_CASE("a relay that confirms more than it has saved is caught") {
  const std::string text = relays("reads: capture, commit_every: 1h, confirm_every: 100ms");
  CHECK(broken<Relay>("relay", text).empty());
  CHECK(broken<ConfirmsWhatIsNotSaved>("relay", text) == Names{"confirmed-is-checkpointed"});
}

TEST_CASE("a view that stops reading its topic is caught, whatever feeds the topic") {
  for (const std::string broker : {"broker, partitions: 3", "topic", "mqtt-broker"})
    CHECK(broken<StopsListening>("page", relayed_store("raft, count: 3", broker)) == Names{"no-lost-writes"});
  const std::string published =
      quiet_system(R"(  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=30/s }
  news: { kind: broker }
  page: { kind: read-model, subscribes_to: news }
)");
  CHECK(broken<StopsListening>("page", published) == Names{"no-lost-writes"});
}

TEST_CASE("a copy that answers readers with less than they have seen is caught") {
  CHECK(broken<AnswersWhateverItHas>("page", crashes("another")) == Names{"read-your-writes", "monotonic-reads"});
}

TEST_CASE("how old a read was is counted from when the next version was known") {
  const std::string text = R"(orrery: 1
title: A copy that is always half a second late
run_for: 20s
system:
  writer: { kind: client, arrivals: constant rate=1/s, keys: uniform items=1, mix: { put: 100% }, calls: { stock: { timeout: 1s } } }
  reader: { kind: client, arrivals: poisson rate=200/s, keys: uniform items=1, mix: { get: 100% }, calls: { page: { timeout: 1s } } }
  stock: { kind: service, data: key-value, service_time: 1ms, feed: { delay: 500ms } }
  page: { kind: read-model, subscribes_to: stock, workers: 10, service_time: 1ms }
)";
  const Window window{Instant::at(Duration::seconds(2)), Instant::at(Duration::seconds(20))};
  const auto figures = measured_run(text, {{"stale_reads", "", "reader", window},
                                           {"staleness", "max", "reader", window},
                                           {"versions_behind", "max", "reader", window},
                                           {"projection_lag", "p50", "page", window}});
  CHECK(figures[0] == Approx(0.5).margin(0.03));
  CHECK(figures[1] == Approx(0.5e9).margin(0.01e9));
  CHECK(figures[2] == 1);
  CHECK(figures[3] == Approx(0.503e9).margin(0.005e9));
}

}  // namespace orrery::test
