// The rules of CallerSet: routing to its callers, and configuration updates.
#include "parts/calls/caller_set.h"

#include <algorithm>
#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "engine/faults/fault_effects.h"
#include "parts/calls/breaker/breaker_events.h"
#include "parts/calls/call_events.h"
#include "parts/calls/call_stack.h"
#include "parts/calls/policies.h"
#include "parts/protocol/health_probe.h"
#include "parts/services/component_fixture.h"

namespace orrery::test::caller_set_rules {

using namespace literals;
using Request = Outgoing<ServiceCall>;
using Tickets = std::vector<std::uint64_t>;

// One name is a prefix of the other.
constexpr std::size_t kShop = 0, kShopAudit = 1;
constexpr NodeId kShopNode{0}, kAuditNode{1};

class InspectedSet final : public CallerSet {
 public:
  using CallerSet::CallerSet;
  std::ptrdiff_t live_callers() const {
    return std::ranges::count_if(callers(), [](const auto& caller) { return caller != nullptr; });
  }
};

struct SetFixture final : ComponentFixture, CallOwner {
  explicit SetFixture(SettingTexts shop = {{"timeout", "100ms"}}, SettingTexts audit = {{"timeout", "300ms"}})
      : set(std::vector<Call>{{"shop", {call_policies, shop}}, {"shop-audit", {call_policies, audit}}}, *this) {
    ctx.groups = {{"shop", {kShopNode}}, {"shop-audit", {kAuditNode}}};
    set.start(ctx);
  }

  void on_call_end(Context& /*ctx*/, std::uint64_t ticket, const CallEnd& end) override {
    (end.is_ok ? succeeded : failed).push_back(ticket);
  }
  void begin(std::size_t number, std::uint64_t ticket) {
    set[number].call(ctx, {.origin = {kOwnNode, static_cast<OperationNumber>(ticket)}, .operation = {"get"}}, ticket);
  }
  Request call(std::size_t number, std::uint64_t ticket) {
    begin(number, ticket);
    return take_one<ServiceCall>();
  }
  void respond(const Request& request, AnswerStatus status = AnswerStatus::ok) {
    CHECK(set.on_message(ctx, envelope_of(request.to, ServiceAnswer{request.message.from, status})));
  }
  void fire_timer() { CHECK(set.on_timer(ctx, expire_timer())); }
  bool configure(const std::vector<ConfigurationChange>& changes) { return set.configure(ctx, changes); }
  // Makes a call, which succeeds unless a breaker refuses it.
  bool lets_through(std::size_t number) {
    begin(number, 0);
    const std::vector<Request> sent = take_sent<ServiceCall>();
    for (const Request& request : sent) respond(request);
    return !sent.empty();
  }

  InspectedSet set;
  Tickets succeeded, failed;
};

TEST_CASE("a caller set numbers its calls in order, each with its own target and policies") {
  SetFixture node;
  CHECK(node.set.size() == 2);
  CHECK(node.set.policies(kShopAudit).duration("timeout") == 300_ms);
  const Request shop = node.call(kShop, 1), audit = node.call(kShopAudit, 2);
  CHECK(shop.to == kShopNode);
  CHECK(shop.message.left == 100_ms);
  CHECK(audit.to == kAuditNode);
  CHECK(audit.message.left == 300_ms);
}

TEST_CASE("a caller set routes a response to the caller that sent the request") {
  SetFixture node;
  const Request shop = node.call(kShop, 1), audit = node.call(kShopAudit, 2);
  // Only the caller's number distinguishes the two.
  REQUIRE(shop.message.from.number == audit.message.from.number);
  REQUIRE(shop.message.from.slot == audit.message.from.slot);
  node.respond(audit);
  CHECK(node.succeeded == Tickets{2});
  node.respond(shop, AnswerStatus::failed);
  CHECK(node.failed == Tickets{1});
}

TEST_CASE("a caller set consumes a response for a caller that it does not have") {
  SetFixture node;
  Request request = node.call(kShop, 1);
  request.message.from.caller = 2;
  node.respond(request);
  CHECK(node.succeeded.empty());
}

TEST_CASE("a caller set leaves other messages and timers to its owner") {
  SetFixture node;
  node.call(kShop, 1);
  CHECK_FALSE(node.set.on_message(node.ctx, envelope_of(kShopNode, HealthReport{})));
  CHECK_FALSE(node.set.on_timer(node.ctx, node.ctx.set_timer(calls::kTimeout, 1_ms)));
  CHECK(node.set[kShop].in_flight() == 1);
}

TEST_CASE("a caller set routes a timer to the caller that set it") {
  SetFixture node({{"timeout", "100ms"}}, {{"timeout", "30ms"}, {"retry.max_attempts", "2"}});
  node.call(kShop, 1);
  node.call(kShopAudit, 2);
  node.fire_timer();
  CHECK(node.failed.empty());
  while (node.set[kShopAudit].in_flight() + node.set[kShop].in_flight() > 0) node.fire_timer();
  const Request retry = node.take_one<ServiceCall>();
  CHECK(retry.to == kAuditNode);
  CHECK(retry.message.attempt == 2);
  CHECK(node.failed.size() == 2);
  CHECK(node.ctx.timers.empty());
}

TEST_CASE("a connection reset ends a caller set's calls to that peer only") {
  SetFixture node;
  node.call(kShop, 1);
  node.call(kShopAudit, 2);
  node.call(kShopAudit, 3);
  node.set.on_reset(node.ctx, kAuditNode);
  CHECK_THAT(node.failed, Catch::Matchers::UnorderedEquals(Tickets{2, 3}));
  CHECK(node.set[kShop].in_flight() == 1);
}

TEST_CASE("a caller set passes an admin command to the call whose target it names") {
  const SettingTexts with_breaker{{"timeout", "100ms"}, {"breaker.window.calls", "4"}};
  SetFixture node(with_breaker, with_breaker);
  if (GENERATE(false, true)) node.configure({{"calls.shop.timeout", "50ms"}});
  node.set.on_order(node.ctx, {calls::kForceBreakerOpen, kAuditNode});
  CHECK(node.lets_through(kShop));
  CHECK_FALSE(node.lets_through(kShopAudit));
}

TEST_CASE("an update of a caller set applies to new calls, while those in flight keep their policies") {
  SetFixture node({{"timeout", "100ms"}, {"retry.max_attempts", "2"}});
  const Request old = node.call(kShop, 1);
  CHECK(node.configure({{"calls.shop.timeout", "900ms"}, {"calls.shop.retry.max_attempts", "1"}}));
  CHECK(node.set.policies(kShop).duration("timeout") == 900_ms);
  const Request fresh = node.call(kShop, 2);
  CHECK(fresh.message.left == 900_ms);

  node.respond(fresh, AnswerStatus::failed);
  node.respond(old, AnswerStatus::failed);
  CHECK(node.failed == Tickets{2});
  node.fire_timer();
  const Request retry = node.take_one<ServiceCall>();
  CHECK(retry.message.left == 100_ms);
  node.respond(retry);
  CHECK(node.succeeded == Tickets{1});
}

TEST_CASE("a caller set frees a replaced caller when its last call ends, and ignores what comes later") {
  SetFixture node;
  const Request old = node.call(kShop, 1);
  node.configure({{"calls.shop.timeout", "900ms"}});
  CHECK(node.set.live_callers() == 3);
  SECTION("by a response") { node.respond(old); }
  SECTION("by a timeout") { node.fire_timer(); }
  SECTION("by a reset") { node.set.on_reset(node.ctx, kShopNode); }
  CHECK(node.set.live_callers() == 2);

  node.call(kShop, 2);
  node.respond(old);
  node.set.on_reset(node.ctx, kAuditNode);
  CHECK(node.succeeded.size() + node.failed.size() == 1);
  node.fire_timer();
  CHECK(node.failed.back() == 2);
}

TEST_CASE("an update replaces only the callers that it changes, each once") {
  SetFixture node;
  node.call(kShop, 1);
  CHECK(node.configure({{"calls.shop-audit.timeout", "50ms"}, {"calls.shop-audit.deadline", "1s"}}));
  CHECK(node.set.live_callers() == 2);
  CHECK(node.set[kShop].in_flight() == 1);
  CHECK(node.call(kShop, 2).message.left == 100_ms);
  CHECK(node.call(kShopAudit, 3).message.left == 50_ms);
}

TEST_CASE("an update of other settings leaves a caller set alone") {
  SetFixture node;
  node.call(kShop, 1);
  CHECK(node.configure({{"service_time", "1ms"}}));
  CHECK(node.set[kShop].in_flight() == 1);
  CHECK(node.events(calls::kPoliciesSet).empty());
}

TEST_CASE("an update of any call of a caller set resets the breakers of all") {
  SetFixture node({{"timeout", "100ms"}, {"breaker.window.calls", "1"}});
  node.respond(node.call(kShop, 1), AnswerStatus::failed);
  REQUIRE_FALSE(node.lets_through(kShop));
  node.configure({{"calls.shop-audit.timeout", "50ms"}});
  CHECK(node.lets_through(kShop));
}

TEST_CASE("the breakers that a caller set's updates replace do not accumulate") {
  SetFixture node({{"timeout", "100ms"}, {"breaker.window.calls", "1"}});
  for (const char* timeout : {"10ms", "20ms", "30ms"}) node.configure({{"calls.shop.timeout", timeout}});
  // The board assigns the lowest free number, and one breaker is in use.
  const BreakerSettings settings = CallStack(node.set.policies(kShop)).breaker.value_or(BreakerSettings());
  CHECK(node.breakers().add(node.ctx, settings, kAuditNode) == 1);
}

TEST_CASE("a caller set rejects a whole update if the policies of one call would conflict") {
  SetFixture node({{"timeout", "100ms"}, {"deadline", "1s"}});
  for (const std::int64_t count : {1, 2}) {
    CHECK_FALSE(node.configure({{"calls.shop.timeout", "2s"}, {"calls.shop-audit.timeout", "50ms"}}));
    CHECK(node.ctx.fields.at(kUpdatesRejected.id()) == count);
  }
  CHECK(node.events(calls::kPoliciesRefused).size() == 2);
  CHECK(node.events(calls::kPoliciesSet).empty());
  CHECK(node.call(kShop, 1).message.left == 100_ms);
  CHECK(node.call(kShopAudit, 2).message.left == 300_ms);
  // The changes of one update are judged together.
  CHECK(node.configure({{"calls.shop.timeout", "2s"}, {"calls.shop.deadline", "3s"}}));
}

TEST_CASE("a caller set rejects an update that gives a shared breaker two settings") {
  const SettingTexts shared{{"timeout", "100ms"}, {"breaker.per", "caller"}, {"breaker.wait_open", "1s"}};
  SetFixture node(shared, shared);
  CHECK_FALSE(node.configure({{"calls.shop.breaker.wait_open", "2s"}}));
  CHECK(node.configure({{"calls.shop.breaker.wait_open", "2s"}, {"calls.shop-audit.breaker.wait_open", "2s"}}));
}

TEST_CASE("a caller set records an update, and whether breaker and budget differ from the initial ones") {
  SetFixture node({{"timeout", "100ms"}, {"retry.max_attempts", "3"}, {"breaker.wait_open", "1s"}});
  const auto record_of = [&](const std::string& path, const std::string& text) {
    REQUIRE(node.configure({{"calls.shop." + path, text}}));
    return node.events(calls::kPoliciesSet).back();
  };
  const Record first = record_of("deadline", "2s");
  CHECK(first.a == (2_s).nanoseconds());
  CHECK(first.b == 3);
  CHECK(first.c == 1);
  CHECK(record_of("breaker.wait_open", "5s").c == 1 + calls::kBreakerChanged);
  CHECK(record_of("timeout", "50ms").c == 1 + calls::kBreakerChanged);
  CHECK(record_of("breaker.wait_open", "1s").c == 1);
  CHECK(record_of("retry_budget", "limit max=2").c == 1 + calls::kBudgetChanged);
}

}  // namespace orrery::test::caller_set_rules
