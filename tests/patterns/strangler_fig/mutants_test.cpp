// Each checker of a migration catches, in a World, the facade whose bug it is there for, and lets the right one pass.
#include <algorithm>

#include <catch2/catch.hpp>

#include "patterns/strangler_fig/change_capture.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/mutants.h"
#include "support/mutant_run.h"
#include "support/suite.h"

namespace orrery::strangler {

namespace {

constexpr std::string_view kScenario = R"(orrery: 1
title: Something for each checker
run_for: 24s
system:
  browser:
    kind: client
    count: 2
    arrivals: poisson rate=100/s
    keys: uniform items=400
    mix: { get: 60%, put: 20%, add: 20% }
    calls: { facade: { timeout: 1s } }
  facade:
    kind: facade
    count: 2
    captures: capture
    calls: { shop: { timeout: 500ms }, cart: { timeout: 500ms }, search: { timeout: 500ms } }
  migration:
    kind: migration
    max_concurrent: 2
    plan: shadow, 10%, 40%, retired
    guards: { good: 2, comparisons: 50, requests: 20, differences: { tolerated: 50% } }
  capture:
    kind: change-capture
    lag: 100ms
    calls: { shop: { timeout: 500ms }, cart: { timeout: 500ms }, search: { timeout: 500ms } }
  shop: { kind: service, data: key-value, workers: 16, service_time: 5ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: 4ms, deduplicate: true }
  search: { kind: service, data: key-value, workers: 16, service_time: 4ms, deduplicate: true }
)";

// Few entities, so that each is written all the time while its user moves, and back.
constexpr std::string_view kUnderFaults = R"(orrery: 1
title: Users move while everything fails
run_for: 8s
system:
  browser:
    kind: client
    count: 3
    arrivals: poisson rate=80/s
    keys: uniform items=60
    mix: { get: 50%, put: 30%, add: 20% }
    calls: { facade: { deadline: 3s, timeout: 300ms, retry: { max_attempts: 10, backoff: 5ms..50ms, jitter: full } } }
  facade:
    kind: facade
    count: 2
    captures: capture
    calls: { shop: { timeout: 100ms }, cart: { timeout: 100ms }, search: { timeout: 100ms } }
  migration:
    kind: migration
    interval: 200ms
    max_concurrent: 2
    cutover_timeout: 400ms
    retry_after: 500ms
    plan: 10%, 20%, 30%, 40%, 50%, 60%, 70%, 80%, 90%, primary
    guards: { good: 2, requests: 5, errors: 10% }
  capture:
    kind: change-capture
    lag: 10ms
    calls: { shop: { timeout: 100ms }, cart: { timeout: 100ms }, search: { timeout: 100ms } }
  shop: { kind: service, data: key-value, workers: 16, service_time: 3ms, deduplicate: true }
  cart: { kind: service, data: key-value, workers: 16, service_time: 2ms, deduplicate: true }
  search: { kind: service, data: key-value, workers: 16, service_time: 2ms, deduplicate: true }
nemesis: { profile: hostile, during: 300ms..6s, of: facade and migration and capture and shop and cart and search, rate: 300/min, lasts: 20ms..300ms }
)";

// The stores are behind a router, and record their writes differently from a service.
constexpr std::string_view kIntoShards = R"(orrery: 1
title: Users move into shards
run_for: 5s
network: { preset: lan, latency: 20ms }
system:
  browser:
    kind: client
    arrivals: poisson rate=150/s
    keys: uniform items=100
    mix: { get: 20%, put: 80% }
    calls: { facade: { timeout: 2s } }
  facade: { kind: facade, captures: capture, calls: { shop: { timeout: 1s }, router: { timeout: 1s } } }
  migration: { kind: migration, interval: 500ms, plan: '50%, primary', guards: { good: 1, requests: 5, errors: 50% } }
  capture: { kind: change-capture, lag: 100ms, calls: { shop: { timeout: 1s }, router: { timeout: 1s } } }
  shop: { kind: service, data: key-value, workers: 16, service_time: 1ms }
  router: { kind: shard-router, directory: directory, calls: { shard: { timeout: 200ms, retry: { max_attempts: 3 } } } }
  shard: { kind: shard, count: 2, directory: directory, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, pieces: 4, items: 0 }
)";

class AnswersTwice final : public Facade {
 public:
  using Facade::Facade;

 protected:
  void answer(Context& ctx, NodeId to, const ServiceAnswer& answer) override {
    Facade::answer(ctx, to, answer);
    if (++answers_ % 10 == 0) Facade::answer(ctx, to, answer);
  }

 private:
  int answers_ = 0;
};

class WaitsForCopies final : public Facade {
 public:
  using Facade::Facade;

 protected:
  CopyWay copy_way() const override { return CopyWay::in_line; }
};

// Draws anew for each request, as weights of a load balancer do.
class SplitsRequests final : public Facade {
 public:
  using Facade::Facade;

 protected:
  Side choose(const Route& route, std::uint32_t user_hash) override {
    return Facade::choose(route, user_hash + 0x9e3779b9u * ++requests_);
  }

 private:
  std::uint32_t requests_ = 0;
};

// Gives the new system a tenth more of the users than it should.
class SendsTooMany final : public Facade {
 public:
  using Facade::Facade;

 protected:
  Side choose(const Route& route, std::uint32_t user_hash) override {
    Route larger = route;
    if (route.step.stage == Stage::canary) larger.step.share = std::min<Share>(kAll, route.step.share + 5000);
    return Facade::choose(larger, user_hash);
  }
};

class AsksTheRetired final : public Facade {
 public:
  using Facade::Facade;

 protected:
  Side choose(const Route& route, std::uint32_t user_hash) override {
    return route.step.stage == Stage::retired && user_hash % 16 == 0 ? Side::old_system
                                                                     : Facade::choose(route, user_hash);
  }
};

// Has the new system carry out the copies of writes, too.
class CopiesWrites final : public Facade {
 public:
  using Facade::Facade;

 protected:
  bool may_copy(const Operation&) const override { return true; }
};

using Names = std::vector<std::string>;
template <class Mutant>
Names broken(std::string_view text = kScenario, std::string_view group = "facade") {
  return test::broken<Mutant>(group, text);
}
bool has(const Names& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

// Messages that take long leave more time for a write at the wrong side, and few entities more chance to notice it. The
// copies of reads would differ by what is on its way, and the routes go back: there are none.
std::string far_apart() {
  std::string text(kScenario);
  text.replace(text.find("items=400"), 9, "items=40");
  text.replace(text.find("shadow, 10%"), 11, "10%");
  return text.replace(text.find("system:"), 7, "network: { preset: lan, latency: 20ms }\nsystem:");
}

// Half of the users are sent back to the old system, with all that they have written in the new one.
std::string with_way_back() {
  std::string text = far_apart();
  text.replace(text.find("10%, 40%, retired"), 17, "50%");
  text.replace(text.find("lag: 100ms"), 10, "lag: 300ms");
  return text + "faults:\n  - { at: 12s, set-route: migration, route: cart, state: legacy }\n"
                "  - { at: 12s, set-route: migration, route: search, state: legacy }\n";
}

}  // namespace

TEST_CASE("the right facade puts each checker of a migration to the test, and passes") {
  CHECK(test::broken<Facade>("facade", kScenario, true) == Names{});
  CHECK(broken<Facade>(far_apart()) == Names{});
}

TEST_CASE("users who ask for the new system, and users who move together, lose nothing either") {
  std::string text(kScenario);
  text.replace(text.find("    captures: capture"), 0, "    users: { first: 20, together: 4 }\n");
  CHECK(broken<Facade>(text) == Names{});
}

TEST_CASE("forty seeds of random faults while users move lose nothing (swept)") {
  for (std::uint64_t seed = 1; seed <= test::last_seed(40); ++seed) {
    INFO("seed " << seed);
    CHECK(test::broken<Facade>("facade", kUnderFaults, false, seed) == Names{});
  }
}

TEST_CASE("each checker of a migration catches its mutant", "[slow]") {
  CHECK(broken<AnswersTwice>() == Names{"one-answer"});
  CHECK(broken<WaitsForCopies>() == Names{"shadow-adds-no-latency"});
  CHECK(has(broken<CopiesWrites>(), "shadow-without-side-effects"));
  CHECK(has(broken<SplitsRequests>(), "sticky-canary"));
  CHECK(has(broken<SendsTooMany>(), "shares-hold"));
  CHECK(has(broken<AsksTheRetired>(), "retired-is-silent"));
  CHECK(has(broken<LetsMoversThrough>(far_apart()), "single-system-of-record"));
  CHECK(has(broken<CopiesTooLate>(kScenario, "capture"), "both-sides-agree"));
  CHECK(broken<ChangeCapture>(with_way_back(), "capture") == Names{});
  CHECK(has(broken<CopiesTooLate>(with_way_back(), "capture"), "linearizability"));
}

TEST_CASE("the checkers of a migration see the writes of shards") {
  CHECK(broken<Facade>(kIntoShards) == Names{});
  CHECK(has(broken<LetsMoversThrough>(kIntoShards), "single-system-of-record"));
  CHECK(has(broken<CopiesTooLate>(kIntoShards, "capture"), "both-sides-agree"));
}

}  // namespace orrery::strangler
