// The rules of EventCalls: the calls for an event, their origins and idempotency keys, and their outcome.
#include "parts/events/event_calls.h"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/fencing_token.h"
#include "parts/services/component_fixture.h"
#include "scenario/loader.h"

namespace orrery::test::event_calls_rules {

using Request = Outgoing<ServiceCall>;
using Ends = std::vector<std::pair<std::uint64_t, CallsOutcome>>;

constexpr NodeId kSubscription{14}, kProducer{13};

Call call_to(const std::string& target, SettingTexts policies = {}) {
  Call call{target, {call_policies, policies}};
  REQUIRE(call.policies.set("timeout", "100ms"));
  return call;
}

// The values of a consumer that makes these calls to the groups below.
ParameterValues consumer_values(const std::vector<Call>& calls) {
  ScenarioText source;
  source.text = R"(
orrery: 1
title: Targets
run_for: 1s
system:
  store: { kind: service, data: key-value }
  mailer: { kind: service, count: 2 }
  news: { kind: broker }
  news-proxy: { kind: ambassador, calls: { news: { timeout: 1s } } }
  store-proxy: { kind: ambassador, calls: { store: { timeout: 1s } } }
)";
  const auto scenario = load_scenario_text(source);
  if (!scenario) FAIL(scenario.error().str());
  const auto owner = std::make_shared<const ParameterValues>(scenario->groups.front().values);
  ParameterValues values;
  values.set_system({owner, &system_of(*owner)}, nullptr);
  for (const Call& call : calls) values.add_call(call);
  return values;
}

StoredEvent deposit() {
  return {.what = "deposited", .key = 7, .version = 3, .value = 50, .origin = {kProducer, 900}, .effect = 1234};
}

struct ConsumerFixture final : ComponentFixture, EventCallsOwner {
  explicit ConsumerFixture(const std::vector<Call>& list) : values(consumer_values(list)), calls(values, *this) {
    for (const GroupSpec& group : system_of(values).groups()) ctx.groups[group.name] = group.nodes;
    calls.callers().start(ctx);
  }

  void on_calls_end(Context& /*ctx*/, std::uint64_t ticket, CallsOutcome outcome) override {
    ends.emplace_back(ticket, outcome);
    if (const auto next = std::exchange(follow_up, {})) calls.call(ctx, kSubscription, *next, ticket + 1);
  }
  // The number of the call is visible in the request.
  void before_call(Context& /*ctx*/, const steps::Step& step, Operation& operation) override {
    operation.expected = static_cast<std::int64_t>(step.call);
  }
  void after_call(Context& /*ctx*/, const steps::Step& /*step*/, NodeId target, const CallEnd& end) override {
    single_ends.emplace_back(target, end.is_ok);
  }

  Request deliver(const StoredEvent& event = deposit(), std::uint64_t ticket = 1) {
    calls.call(ctx, kSubscription, event, ticket);
    return next();
  }
  Request next() { return take_one<ServiceCall>(); }
  void respond(const Request& request, const Result& result = AnswerStatus::ok, bool is_full = true) {
    calls.callers().on_message(ctx, envelope_of(request.to, ServiceAnswer{request.message.from, result, is_full}));
  }
  void fire_timer() { CHECK(calls.callers().on_timer(ctx, expire_timer())); }
  // Delivers the event, lets all its calls succeed, and returns them.
  std::vector<ServiceCall> handle(const StoredEvent& event = deposit()) {
    std::vector<ServiceCall> made;
    calls.call(ctx, kSubscription, event, 1);
    for (auto sent = take_sent<ServiceCall>(); !sent.empty(); sent = take_sent<ServiceCall>()) {
      REQUIRE(sent.size() == 1);
      made.push_back(sent[0].message);
      respond(sent[0]);
    }
    return made;
  }
  NodeId first_of(const std::string& group) const { return ctx.groups.at(group).front(); }

  ParameterValues values;
  EventCalls calls;
  Ends ends;
  std::vector<std::pair<NodeId, bool>> single_ends;
  std::optional<StoredEvent> follow_up;  // delivered from within on_calls_end
};

TEST_CASE("an event without calls is done at once") {
  ConsumerFixture node({});
  CHECK(node.calls.empty());
  CHECK(node.handle().empty());
  CHECK(node.ends == Ends{{1, CallsOutcome::done}});
}

TEST_CASE("an event's calls are made one after the other, each as often as its times says") {
  ConsumerFixture node({call_to("store", {{"times", "2"}}), call_to("mailer")});
  Request request = node.deliver();
  for (const std::int64_t number : {0, 0, 1}) {
    CHECK(request.message.operation.expected == number);
    CHECK(node.ends.empty());
    node.respond(request);
    if (number == 0) request = node.next();
  }
  CHECK(node.ends == Ends{{1, CallsOutcome::done}});
  const NodeId store = node.first_of("store"), mailer = node.first_of("mailer");
  CHECK(node.single_ends == std::vector<std::pair<NodeId, bool>>{{store, true}, {store, true}, {mailer, true}});
}

TEST_CASE("the calls of several events are in flight at once, and end in any order") {
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  StoredEvent other = deposit();
  other.key = 8;
  const Request first = node.deliver(deposit(), 10);
  node.respond(node.deliver(other, 20));
  const Request second = node.next();
  CHECK(second.message.operation.key == 8);
  node.respond(second);
  node.respond(first, AnswerStatus::failed);
  CHECK(node.ends == Ends{{20, CallsOutcome::done}, {10, CallsOutcome::failed}});
}

TEST_CASE("the owner can deliver the next event while it is told that the calls of one have ended") {
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  node.follow_up = deposit();
  CHECK(node.handle().size() == 4);
  CHECK(node.ends == Ends{{1, CallsOutcome::done}, {2, CallsOutcome::done}});
}

TEST_CASE("an event's operation is the named one, publish to a broker, put to a store, or else the event's name") {
  const auto [target, named, expected] = GENERATE(table<std::string, std::string, std::string>({
      {"store", "add", "add"},
      {"mailer", "send", "send"},
      {"news", "", "publish"},
      {"news-proxy", "", "publish"},
      {"store", "", "put"},
      {"store-proxy", "", "put"},
      {"mailer", "", "deposited"},
  }));
  INFO(target << " " << named);
  const Call call = named.empty() ? call_to(target) : call_to(target, {{"operation", named}});
  ConsumerFixture node({call});
  const Operation operation = node.deliver().message.operation;
  CHECK(operation.what.text() == expected);
  CHECK(operation.key == 7);
  CHECK(operation.value == 50);
  // Validation is told the same, where it is known in advance.
  CHECK(EventCalls::sends(node.values, call) ==
        (expected == "deposited" ? std::vector<Name>() : std::vector<Name>{operation.what}));
}

TEST_CASE("a read for an event does not carry the event's value") {
  const auto [operation, value] =
      GENERATE(table<std::string, std::int64_t>({{"get", 0}, {"count", 0}, {"get-many", 10}}));
  ConsumerFixture node({call_to("store", {{"operation", operation}})});
  CHECK(node.deliver().message.operation.value == value);
}

TEST_CASE("an event that is published again keeps its content, and has the call's key as its effect") {
  ConsumerFixture node({call_to("news")});
  const ServiceCall call = node.deliver().message;
  const auto* message = call.operation.body.as<StoredEvent>();
  REQUIRE(message != nullptr);
  CHECK(message->what == Name("deposited"));
  CHECK(message->version == 3);
  CHECK(message->origin.client == kProducer);
  CHECK(message->effect == call.idempotency_key);
}

TEST_CASE("each call for an event is an operation of the consumer's own in the history") {
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  const Request first = node.deliver();
  node.respond(first, {AnswerStatus::ok, 51, 4});
  const std::vector<Request> requests{first, node.next()};
  const std::vector<Record> invoked = node.records(RecordKind::invoked);
  REQUIRE(invoked.size() == 2);
  for (std::size_t n = 0; n < invoked.size(); ++n) {
    const ServiceCall& call = requests[n].message;
    CHECK(call.origin.client == ConsumerFixture::kOwnNode);
    CHECK(call.origin.operation == invoked[n].a);
    CHECK(call.origin.answered_to == kRedeliverable);
    CHECK(invoked[n].name == call.operation.what.id());
    CHECK(invoked[n].peer == node.first_of(n == 0 ? "store" : "mailer"));
    CHECK(invoked[n].b == 7);
    CHECK(invoked[n].c == 50);
  }
  const std::vector<Record> completed = node.records(RecordKind::ok);
  REQUIRE(completed.size() == 1);
  CHECK(completed[0].a == invoked[0].a);
  CHECK(completed[0].b == 4);
  CHECK(completed[0].c == 51);
  CHECK(node.events(calls::kPartAnswered).empty());
}

TEST_CASE("each call for an event has its own idempotency key, which every instance repeats on redelivery") {
  const std::vector<Call> list{call_to("store", {{"times", "2"}}), call_to("mailer")};
  ConsumerFixture node(list), other(list);
  const auto keys_of = [](const std::vector<ServiceCall>& made) {
    std::vector<IdempotencyKey> keys;
    keys.reserve(made.size());
    for (const ServiceCall& call : made) keys.push_back(call.idempotency_key);
    return keys;
  };
  const std::vector<IdempotencyKey> keys = keys_of(node.handle());
  CHECK(std::set(keys.begin(), keys.end()).size() == 3);
  CHECK(keys_of(node.handle()) == keys);

  FakeContext instance(other.run, NodeId{12});
  instance.groups = other.ctx.groups;
  other.calls.call(instance, kSubscription, deposit(), 1);
  other.ctx.effects = std::move(instance.effects);
  CHECK(other.next().message.idempotency_key == keys.front());
}

TEST_CASE("an event's idempotency key differs by subscription, effect, entity and version") {
  std::set<IdempotencyKey> keys{EventCalls::key_of(kSubscription, deposit()), EventCalls::key_of(kProducer, deposit())};
  for (const auto field : {&StoredEvent::effect, &StoredEvent::key, &StoredEvent::version}) {
    StoredEvent event = deposit();
    ++(event.*field);
    keys.insert(EventCalls::key_of(kSubscription, event));
  }
  CHECK(keys.size() == 5);
}

TEST_CASE("a retry of an event's call has the same origin and idempotency key") {
  ConsumerFixture node({call_to("store", {{"retry.max_attempts", "2"}})});
  const Request first = node.deliver();
  node.respond(first, AnswerStatus::failed);
  CHECK(node.single_ends.empty());
  node.fire_timer();
  const Request retry = node.next();
  CHECK(retry.message.attempt == 2);
  CHECK(retry.message.origin.operation == first.message.origin.operation);
  CHECK(retry.message.idempotency_key == first.message.idempotency_key);
  node.respond(retry);
  CHECK(node.records(RecordKind::invoked).size() == 1);
  CHECK(node.ends == Ends{{1, CallsOutcome::done}});
}

TEST_CASE("a conflict refuses an event, an error or a stale token fails it, and no later call is made") {
  const auto [result, outcome] = GENERATE(table<Result, CallsOutcome>({
      {Result(AnswerStatus::conflict), CallsOutcome::refused},
      {Result(AnswerStatus::failed), CallsOutcome::failed},
      {Result(AnswerStatus::rejected), CallsOutcome::failed},
      {stale_token_result(2), CallsOutcome::failed},
  }));
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  node.respond(node.deliver(), result);
  CHECK(node.ends == Ends{{1, outcome}});
  CHECK(node.single_ends == std::vector{std::pair(node.first_of("store"), false)});
  CHECK(node.take_sent<ServiceCall>().empty());
  CHECK(node.records(RecordKind::failed).size() == 1);
}

TEST_CASE("an event's call that times out has an unknown outcome, and redelivery begins with the first call") {
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  const Request first = node.deliver();
  node.respond(first);
  const Request lost = node.next();
  node.fire_timer();
  CHECK(node.ends == Ends{{1, CallsOutcome::failed}});
  const std::vector<Record> unknown = node.records(RecordKind::info);
  REQUIRE(unknown.size() == 1);
  CHECK(unknown[0].a == lost.message.origin.operation);

  const Request again = node.deliver();
  CHECK(again.message.idempotency_key == first.message.idempotency_key);
  CHECK(again.message.origin.operation > lost.message.origin.operation);
}

TEST_CASE("a deduplicated call has no effect in the history, but the event's calls continue") {
  ConsumerFixture node({call_to("store"), call_to("mailer")});
  Result duplicate;
  duplicate.is_duplicate = true;
  node.respond(node.deliver(), duplicate);
  CHECK(node.records(RecordKind::failed).size() == 1);
  CHECK(node.records(RecordKind::ok).empty());
  node.respond(node.next());
  CHECK(node.ends == Ends{{1, CallsOutcome::done}});
}

TEST_CASE("a degraded response to an event's call is recorded, and counts as done") {
  ConsumerFixture node({call_to("mailer")});
  const Request request = node.deliver();
  node.respond(request, AnswerStatus::ok, false);
  const std::vector<Record> degraded = node.events(calls::kPartAnswered);
  REQUIRE(degraded.size() == 1);
  CHECK(degraded[0].a == request.message.origin.operation);
  CHECK(node.ends == Ends{{1, CallsOutcome::done}});
}

TEST_CASE("a call that is reserved for commands is not made for events") {
  ConsumerFixture node({call_to("store", {{"times", "2"}}), call_to("mailer")});
  node.calls.reserve_for_commands(0);
  const std::vector<ServiceCall> made = node.handle();
  REQUIRE(made.size() == 1);
  CHECK(made[0].operation.expected == 1);
}

}  // namespace orrery::test::event_calls_rules
