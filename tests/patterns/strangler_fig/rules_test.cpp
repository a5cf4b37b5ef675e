// Single rules of the controller, the facade and the change capture, each node alone.
#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/data/key_value.h"
#include "parts/data/store_copy.h"
#include "parts/protocol/fence.h"
#include "patterns/registry.h"
#include "patterns/strangler_fig/change_capture.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/migration.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "support/fake_context.h"

namespace orrery::strangler {

namespace {

using test::FakeNode;
using test::FakeRun;

constexpr NodeId kUser{0}, kOne{1}, kOther{2}, kController{3}, kShop{4}, kCart{5}, kCapture{6};
constexpr NodeId kCaptures[] = {kCapture};

FakeRun nodes() { return FakeRun({"user", "facade-1", "facade-2", "migration", "shop", "cart", "capture"}); }

template <class Kind>
std::function<std::unique_ptr<Node>()> maker(
    std::initializer_list<std::pair<std::string_view, std::string_view>> texts = {}) {
  ParameterValues values(Kind::parameters, texts);
  if constexpr (!std::is_same_v<Kind, Migration>)
    for (const char* target : {"shop", "cart"})
      values.add_call({target, ParameterValues(call_policies, {{"timeout", "1s"}})});
  if constexpr (std::is_same_v<Kind, ChangeCapture>) {
    const NodeKind* service = find_node_kind("service");
    const ParameterValues store(*service->parameters, {{"data", "key-value"}});
    const auto system = std::make_shared<const SystemGraph>(
        std::vector<GroupSpec>{{"others", service, store, std::vector<NodeId>(index(kShop))},
                               {"shop", service, store, {kShop}},
                               {"cart", service, store, {kCart}},
                               {"capture", find_node_kind("change-capture"), values, {kCapture}}});
    values.set_system(system, system->find("capture"));
  }
  return [values] { return Kind::make(values); };
}

void know_groups(FakeNode& node) {
  node.ctx.groups["facade"] = {kOne, kOther};
  node.ctx.groups["shop"] = {kShop};
  node.ctx.groups["cart"] = {kCart};
  node.ctx.groups["capture"] = {kCapture};
}

RouteReport report(const Route& route, std::span<const NodeId> captures = {}) {
  std::vector<RouteReport::Of> routes{{kCart, route, {}}};
  return {std::make_shared<const std::vector<RouteReport::Of>>(std::move(routes)), captures};
}

// What the latest handler told the facades of the one route.
Route told(const FakeNode& node) {
  const auto news = node.sent<RouteNews>();
  REQUIRE(!news.empty());
  return news.front().second.routes->front();
}

ServiceCall ask(std::int64_t operation, Name what, std::int64_t key) {
  const Origin origin{kUser, operation};
  return {{operation, 0, 0}, origin, idempotency_key(origin), {what, key, 1}};
}

}  // namespace

TEST_CASE("a controller begins when it has heard every facade, and waits for none after that") {
  FakeRun run = nodes();
  FakeNode node(run, kController, maker<Migration>({{"plan", "shadow, 10%"}}));
  know_groups(node);
  node.start();
  node.receive(kOne, report({}));
  node.fire(kInterval);
  CHECK(told(node).step.stage == Stage::legacy);
  node.receive(kOther, report({}));
  node.fire(kInterval);
  const Route shadowed = told(node);
  CHECK(shadowed.step.stage == Stage::shadow);
  // Whoever goes by an older epoch is told at once.
  node.receive(kOther, report({}));
  const auto news = node.sent<RouteNews>();
  REQUIRE(news.size() == 1);
  CHECK(news.front().first == kOther);
  CHECK(news.front().second.routes->front().epoch == shadowed.epoch);
}

TEST_CASE("an attempt that timed out leaves the outcome unknown, even if the facade routes the request again") {
  FakeRun run = nodes();
  ParameterValues values(Facade::parameters, {{"captures", "capture"}, {"overhead", "0ms"}});
  for (const char* target : {"shop", "cart"})
    values.add_call({target, ParameterValues(call_policies, {{"timeout", "1s"}, {"retry.max_attempts", "2"}})});
  FakeNode node(run, kOne, [values] { return Facade::make(values); });
  const auto respond = [&](const Result& result) {
    node.receive(kShop, ServiceAnswer{node.sent<ServiceCall>().at(0).second.from, result});
  };
  know_groups(node);
  node.start();
  node.receive(kUser, ask(1, KeyValueStore::kPut, 1));
  node.fire(calls::kTimeout);
  node.fire(calls::kPause);
  Route later;
  later.epoch = 5;
  respond({AnswerStatus::redirected, 0, 0, {kNoNode, later.epoch}});
  node.receive(kController, RouteNews{std::make_shared<const std::vector<Route>>(1, later)});
  respond(AnswerStatus::rejected);
  node.fire(calls::kPause);
  respond(AnswerStatus::rejected);
  CHECK(node.sent<ServiceAnswer>().at(0).second.has_effect);
}

TEST_CASE("users change sides when their data are alike") {
  FakeRun run = nodes();
  FakeNode node(run, kController, maker<Migration>({{"plan", "10%"}}));
  know_groups(node);
  node.start();
  for (const NodeId facade : {kOne, kOther}) node.receive(facade, report({}, kCaptures));
  node.receive(kCapture, Backfilled{1});
  node.fire(kInterval);
  const auto drains = node.sent<Drain>();
  const Route pausing = told(node);
  CHECK(pausing.step == Step::at(Stage::legacy));
  CHECK(pausing.next == Step::at(Stage::canary, 1000));
  REQUIRE(drains.size() == 1);
  CHECK(drains.front().second.epoch == pausing.epoch);
  node.receive(kCapture, Drained{0, pausing.epoch});
  CHECK(told(node).step == Step::at(Stage::canary, 1000));
  CHECK(told(node).epoch > pausing.epoch);
}

TEST_CASE("a cutover needs a timely report of a small backlog") {
  FakeRun run = nodes();
  FakeNode node(run, kController, maker<Migration>({{"plan", "10%"}, {"cutover_max_backlog", "5"}}));
  know_groups(node);
  node.start();
  for (const NodeId facade : {kOne, kOther}) node.receive(facade, report({}, kCaptures));
  node.receive(kCapture, Backfilled{1});
  const auto cuts_over = [&](std::int64_t backlog, Duration age) {
    node.fire(kInterval);
    CHECK(node.sent<Drain>().empty());
    node.receive(kCapture, BacklogReport{node.sent<BacklogQuery>().at(0).second.asked - age, backlog});
    return !node.sent<Drain>().empty();
  };
  CHECK_FALSE(cuts_over(6, {}));
  CHECK_FALSE(cuts_over(0, Duration::seconds(2)));
  CHECK(cuts_over(5, {}));
}

TEST_CASE("a step is put off where the data are not alike in time, and a way back is tried again") {
  FakeRun run = nodes();
  FakeNode node(run, kController, maker<Migration>({{"plan", "10%, retired"}}));
  know_groups(node);
  node.start();
  for (const NodeId facade : {kOne, kOther}) node.receive(facade, report({}, kCaptures));
  node.receive(kCapture, Backfilled{1});
  node.fire(kInterval);
  const Route pausing = told(node);
  node.fire(kHandoverOver);
  CHECK(told(node).step == Step::at(Stage::legacy));
  CHECK(told(node).next == Step::at(Stage::legacy));
  node.receive(kCapture, Drained{0, pausing.epoch});
  CHECK(node.sent<RouteNews>().empty());

  const auto order = [&](const Step& step) { node.order(kSetRoute, kCart, step.number()); };
  order(Step::at(Stage::retired));
  node.receive(kCapture, Drained{0, told(node).epoch});
  CHECK(told(node).step == Step::at(Stage::retired));
  order(Step::at(Stage::legacy));
  node.fire(kHandoverOver);
  CHECK(told(node).step == Step::at(Stage::primary));
  node.fire(kInterval);
  const Route again = told(node);
  CHECK(again.next == Step::at(Stage::legacy));
  node.receive(kCapture, Drained{0, again.epoch});
  CHECK(told(node).step == Step::at(Stage::legacy));
}

TEST_CASE("a request that a store refuses for its old epoch is passed on again by the next") {
  FakeRun run = nodes();
  FakeNode node(run, kOne, maker<Facade>({{"overhead", "0ns"}, {"captures", "capture"}}));
  know_groups(node);
  node.start();
  const auto tell = [&](const Route& route) {
    node.receive(kController, RouteNews{std::make_shared<const std::vector<Route>>(std::vector<Route>{route})});
  };
  tell({{}, {}, 1});
  node.receive(kUser, ask(1, "put", 7));
  auto calls = node.sent<ServiceCall>();
  REQUIRE(calls.size() == 1);
  CHECK(calls.front().first == kShop);
  CHECK(calls.front().second.operation.body.as<Fence>()->epoch == 1);
  const Result refusal{AnswerStatus::redirected, 0, 0, {kNoNode, 2}};
  node.receive(kShop, ServiceAnswer{calls.front().second.from, refusal});
  CHECK(node.sent<ServiceAnswer>().empty());
  CHECK(node.sent<RouteReport>().size() == 1);
  const Step moved = Step::at(Stage::primary);
  tell({moved, moved, 3});
  calls = node.sent<ServiceCall>();
  REQUIRE(calls.size() == 1);
  CHECK(calls.front().first == kCart);
  CHECK(calls.front().second.operation.body.as<Fence>()->epoch == 3);
}

TEST_CASE("a request that expired while its user was moved is no error of the new system") {
  FakeRun run = nodes();
  FakeNode node(run, kOne, maker<Facade>({{"overhead", "0ns"}, {"captures", "capture"}}));
  know_groups(node);
  node.start();
  const auto tell = [&](const Route& route) {
    node.receive(kController, RouteNews{std::make_shared<const std::vector<Route>>(std::vector<Route>{route})});
  };
  const Step moved = Step::at(Stage::primary);
  tell({{}, moved, 1});
  ServiceCall call = ask(1, "put", 7);
  call.left = Duration::milliseconds(100);
  node.receive(kUser, call);
  CHECK(node.sent<ServiceCall>().empty());
  run.now += Duration::milliseconds(200);
  tell({moved, moved, 2});
  REQUIRE(node.sent<ServiceAnswer>().size() == 1);
  CHECK(node.sent<ServiceAnswer>().front().second.result.status == AnswerStatus::failed);
  REQUIRE(node.sent<RouteReport>().size() == 1);
  CHECK(node.sent<RouteReport>().front().second.routes->front().seen.failed == 0);
}

TEST_CASE("a facade that has lost its map serves nobody until a controller speaks") {
  FakeRun run = nodes();
  FakeNode node(run, kOne, maker<Facade>({{"overhead", "0ns"}}));
  know_groups(node);
  node.start();
  node.receive(kUser, ask(1, "get", 7));
  CHECK(node.sent<ServiceCall>().size() == 1);
  node.crash();
  node.restart(false);
  node.receive(kUser, ask(2, "get", 7));
  REQUIRE(node.sent<ServiceAnswer>().size() == 1);
  CHECK(node.sent<ServiceAnswer>().front().second.result.status == AnswerStatus::rejected);
  node.receive(kController, RouteNews{std::make_shared<const std::vector<Route>>()});
  node.receive(kUser, ask(3, "get", 7));
  CHECK(node.sent<ServiceCall>().size() == 1);
}

TEST_CASE("a change is written on condition of the version before it, and as the user's own operation") {
  FakeRun run = nodes();
  FakeNode node(run, kCapture, maker<ChangeCapture>({{"lag", "0ns"}}));
  know_groups(node);
  node.start();
  node.receive(kShop, KeysCopied{0, 0});
  const StoredEvent event{.what = "add", .key = 7, .version = 3, .value = 42, .origin = {kUser, 5}, .effect = 99};
  const auto events = std::make_shared<const std::vector<StoredEvent>>(std::vector<StoredEvent>{event});
  node.receive(kShop, Fetched{.from = 0, .next = 1, .end = 1, .events = events, .places = {{0, {}}}});
  node.fire(kLag);
  const auto written = node.sent<ServiceCall>();
  REQUIRE(written.size() == 1);
  CHECK(written.front().first == kCart);
  CHECK(written.front().second.operation.what == KeyValueStore::kPut);
  CHECK(written.front().second.operation.value == 42);
  CHECK(written.front().second.operation.expected == 2);
  CHECK(written.front().second.idempotency_key == 99);
  // The other side has version 1 alone: what is missing there is written over.
  node.receive(kCart, ServiceAnswer{written.front().second.from, {AnswerStatus::conflict, 10, 1}});
  node.fire("retry-due");
  node.fire(kLag);
  REQUIRE(node.sent<ServiceCall>().size() == 1);
  CHECK(node.sent<ServiceCall>().front().second.operation.expected == 1);
  // It has a newer one: that stays.
  node.receive(kCart, ServiceAnswer{node.sent<ServiceCall>().front().second.from, {AnswerStatus::conflict, 50, 4}});
  CHECK(node.sent<ServiceCall>().empty());
  CHECK(node.ctx.fields.at(kChangesOpen.id()) == 0);
}

TEST_CASE("a deposit is copied as a deposit, and is never forced over a missing version") {
  FakeRun run = nodes();
  FakeNode node(run, kCapture, maker<ChangeCapture>({{"lag", "0ns"}}));
  know_groups(node);
  node.start();
  node.receive(kShop, KeysCopied{0, 0});
  const StoredEvent event{.what = "deposited", .key = 7, .version = 3, .value = 42, .origin = {kUser, 5}};
  const auto events = std::make_shared<const std::vector<StoredEvent>>(1, event);
  node.receive(kShop, Fetched{.from = 0, .next = 1, .end = 1, .events = events, .places = {{0, {}}}});
  for (const NodeId writer : {kUser, kCapture}) {
    if (writer == kCapture) node.fire("retry-due");
    node.fire(kLag);
    const ServiceCall call = node.sent<ServiceCall>().at(0).second;
    CHECK(call.origin.client == writer);
    CHECK(call.operation.what == Name("deposit"));
    CHECK(call.operation.value == 42);
    CHECK(call.operation.expected == 2);
    node.receive(kCart, ServiceAnswer{call.from, {AnswerStatus::conflict, 10, 1}});
  }
  CHECK(std::ranges::count(run.records, kChangeBlocked.id(), &Record::name) == 1);
  CHECK(node.ctx.fields.at(kChangesOpen.id()) == 1);
}

TEST_CASE("keys are copied in parallel, and the changes of one key in order after a single lag") {
  FakeRun run = nodes();
  FakeNode node(run, kCapture, maker<ChangeCapture>({{"lag", "50ms"}}));
  know_groups(node);
  node.start();
  node.receive(kShop, KeysCopied{0, 0});
  const auto events = std::make_shared<const std::vector<StoredEvent>>(
      std::vector<StoredEvent>{{.what = "put", .key = 7, .version = 1, .origin = {kUser, 1}},
                               {.what = "put", .key = 7, .version = 2, .origin = {kUser, 2}},
                               {.what = "put", .key = 8, .version = 1, .origin = {kUser, 3}}});
  node.receive(kShop, Fetched{.from = 0, .next = 3, .end = 3, .events = events, .places = {{0, {}}, {1, {}}, {2, {}}}});
  const Instant read = run.now;
  const auto written = [&](std::int64_t operation, std::int64_t milliseconds) {
    node.fire(kLag);
    const ServiceCall call = node.sent<ServiceCall>().at(0).second;
    CHECK(call.origin.operation == operation);
    CHECK((run.now - read).nanoseconds() == milliseconds * 1'000'000);
    return call.from;
  };
  const auto first = written(1, 50);
  written(3, 50);
  node.receive(kCart, ServiceAnswer{first, AnswerStatus::failed});
  node.fire("retry-due");
  node.receive(kCart, ServiceAnswer{written(1, 150), {AnswerStatus::ok, 0, 1}});
  written(2, 150);
}

TEST_CASE("a change that came while the copy was made is written only where it is not in the copy") {
  FakeRun run = nodes();
  FakeNode node(run, kCapture, maker<ChangeCapture>({{"lag", "0ns"}}));
  know_groups(node);
  node.start();
  REQUIRE(node.sent<CopyKeys>().size() == 1);
  CHECK(node.sent<CopyKeys>().front().second.to == kCart);
  std::vector<StoredEvent> events;
  for (std::int64_t n = 0; n < 3; ++n)
    events.push_back({.what = "put", .key = 10 + n, .version = 1, .value = n, .origin = {kUser, n + 1}, .effect = n});
  node.receive(kShop, Fetched{.from = 0,
                              .next = 3,
                              .end = 3,
                              .events = std::make_shared<const std::vector<StoredEvent>>(std::move(events)),
                              .places = {{0, {}}, {1, {}}, {2, {}}}});
  CHECK(node.ctx.fields.at(kChangesOpen.id()) == 0);
  node.receive(kShop, KeysCopied{0, 2});
  CHECK(node.ctx.fields.at(kChangesOpen.id()) == 1);
  node.fire(kLag);
  REQUIRE(node.sent<ServiceCall>().size() == 1);
  CHECK(node.sent<ServiceCall>().front().second.operation.key == 12);
}

}  // namespace orrery::strangler
