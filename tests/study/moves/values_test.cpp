// The values that moves choose, and the places where they are not offered.
#include <algorithm>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "run/launch.h"
#include "run/run.h"
#include "study/moves/catalogue.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

Scenario system_with(const std::string& groups, const Overrides& overrides = {}) {
  auto scenario = load_scenario_text({"orrery: 1\ntitle: Moves\nrun_for: 5s\nsystem:" + groups + "\n", "test", "", ""},
                                     {"", overrides});
  INFO((scenario ? "" : scenario.error().front().text));
  REQUIRE(scenario);
  return *std::move(scenario);
}

// The first offer of the move at the group, which must load, as one line. Empty if there is none.
std::string first_offer(std::string_view move, std::string_view group, const std::string& groups,
                        Overrides earlier = {}) {
  const GroupFigures figures{.rate = 100,
                             .mean = Duration::milliseconds(20),
                             .p99 = Duration::milliseconds(70),
                             .p90 = Duration::milliseconds(35),
                             .longest = Duration::milliseconds(90)};
  std::string text;
  for (const Offer& offer : offers_for(system_with(groups, earlier), {{"back", figures}})) {
    if (offer.move->id != move || offer.group != group) continue;
    for (const auto& [path, value] : offer.overrides)
      text += fmt::format("{}{}={}", text.empty() ? "" : " ", path.substr(path.starts_with("system.") ? 7 : 0), value);
    earlier.insert(earlier.end(), offer.overrides.begin(), offer.overrides.end());
    CHECK(system_with(groups, earlier).warnings.empty());
    break;
  }
  return text;
}

// user → api → back
std::string tiers(std::string_view api = "kind: service, workers: 64", std::string_view call = "timeout: 2s",
                  std::string_view back = "kind: service, workers: 4, service_time: 20ms") {
  return fmt::format(R"(
  user: {{ kind: client, arrivals: constant rate=100/s, mix: {{ get: 100% }}, calls: {{ api: {{ timeout: 1s }} }} }}
  api: {{ {}, calls: {{ back: {{ {} }} }} }}
  back: {{ {} }})",
                     api, call, back);
}

std::string tiers_to(std::string_view back) { return tiers("kind: service", "timeout: 2s", back); }

}  // namespace

TEST_CASE("values are rounded as a person would write them") {
  for (const auto& [count, down, up] :
       {std::array{0, 1, 1}, {7, 6, 8}, {9, 8, 10}, {11, 10, 15}, {150, 150, 150}, {2'000'000, 1'000'000, 1'000'000}}) {
    CHECK(rounded_down(count) == down);
    CHECK(rounded_up(count) == up);
  }
  CHECK(time_text(rounded_up(Duration::milliseconds(300))) == "300 ms");
  CHECK(rounded_up(Duration::max()) == Duration::seconds(86'400));
}

TEST_CASE("the figures of a run agree with what its client measures") {
  const Scenario scenario =
      system_with(tiers() + "\nnetwork: { preset: wan, regions: [us-east, eu-west] }",
                  {{"system.user.on", "eu-west"}, {"system.api.on", "us-east"}, {"system.back.on", "us-east"}});
  const auto result = launch([&] {
    Outline outline;
    outline.sentence.figures = figure_probes(scenario);
    RunRequest request;
    request.outline = &outline;
    return run_scenario(scenario, request);
  });
  REQUIRE(result);
  const Figures figures = figures_of(scenario, *result);
  CHECK(std::abs(figures.at("back").rate - 100) < 2);
  CHECK(std::abs(figures.at("back").utilisation - 0.5) < 0.02);
  const auto seen = std::ranges::find_if(result->metrics, [](const MetricFinding& metric) {
    return metric.name == "latency" && metric.statistic == "p99";
  });
  REQUIRE(seen != result->metrics.end());
  CHECK(std::abs(figures.at("api").p99.seconds() * 1e9 / seen->figure.value_or(1) - 1) < 0.05);
}

TEST_CASE("limits follow from the healthy figures") {
  CHECK(first_offer("timeout", "api", tiers()) == "api.calls.back.timeout=150ms");
  CHECK(first_offer("timeout", "api", tiers("kind: service", "timeout: 200ms")).empty());
  CHECK(first_offer("retry", "api", tiers()) == "api.calls.back.retry={ max_attempts: 5, backoff: 100ms..1s }");
  // 7 calls are in flight at the p99.
  CHECK(first_offer("bulkhead", "api", tiers()) == "api.calls.back.bulkhead={ max_concurrent: 20, max_pending: 0 }");
  CHECK(first_offer("bulkhead", "api", tiers("kind: service, workers: 20")).empty());
  // It serves 98 requests in half of the user's spare time.
  CHECK(first_offer("queue-limit", "back", tiers()) == "back.queue.limit=80");
  CHECK(first_offer("hedging", "api", tiers_to("kind: service, count: 2")) == "api.calls.back.hedge={ delay: 80ms }");
}

TEST_CASE("a fallback is offered only for reads behind a service") {
  const std::string store = tiers_to("kind: database");
  const Overrides writes{{"system.user.mix", "{ get: 99%, put: 1% }"}};
  CHECK(first_offer("fallback", "api", store) ==
        "api.calls.back.fallback={ answer: static } api.calls.back.timeout=150ms");
  CHECK(first_offer("fallback", "user", store).empty());
  CHECK(first_offer("fallback", "api", tiers("kind: ambassador")).empty());
  CHECK(first_offer("fallback", "api", store, writes).empty());
  CHECK(first_offer("fallback", "api", tiers(), writes).empty());
  CHECK(first_offer("fallback", "api", tiers_to("kind: service, effects: true")).empty());
  const std::string deep = tiers_to("kind: service, calls: { db: { timeout: 1s } }") + "\n  db: { kind: database }";
  CHECK(first_offer("fallback", "api", deep, {{"system.back.calls.db.operation", "put"}}).empty());
  CHECK(!first_offer("fallback", "api", deep, {writes[0], {"system.api.calls.back.operation", "get"}}).empty());
}

TEST_CASE("a move changes a setting where the scenario gives it") {
  CHECK(first_offer("timeout", "api", tiers("kind: ambassador, like: nginx, proxy_read_timeout: 5s", ""))
            .starts_with("api.proxy_read_timeout=150ms"));
  CHECK(first_offer("timeout", "api", tiers("kind: ambassador, like: envoy, per_try_timeout: 5s", ""))
            .starts_with("api.per_try_timeout=150ms"));
  CHECK(first_offer("retry-elsewhere", "api", tiers("kind: ambassador, like: haproxy, retries: 0", ""))
            .starts_with("api.retries=2"));
  CHECK(first_offer("synchronous-replication", "back",
                    tiers_to("kind: database, count: 3, like: patroni, synchronous_mode: false"))
            .starts_with("back.synchronous_mode=true"));
  const std::string defaults = tiers("kind: service", "") + "\ncall_defaults: { timeout: 2s }";
  CHECK(first_offer("timeout", "api", defaults) == "call_defaults.timeout=150ms");
  CHECK(first_offer("timeout", "api", defaults, {{"system.user.calls.api", "{}"}}) == "api.calls.back.timeout=150ms");
  CHECK(first_offer("circuit-breaker", "api", tiers("kind: service", "timeout: 150ms, retry: {}, order: retry"))
            .ends_with("order=retry breaker"));
}

TEST_CASE("a breaker for each instance is offered only if the call's other policies allow it") {
  const auto breakers = [](std::string_view call) {
    const Scenario scenario = system_with(tiers("kind: service", call, "kind: service, count: 2"));
    return std::ranges::count_if(offers_for(scenario, {}), [](const Offer& offer) {
      return offer.move->id == "circuit-breaker" && offer.group == "api";
    });
  };
  CHECK(breakers("timeout: 2s") == 2);
  CHECK(breakers("timeout: 2s, host_limit: { requests: 5 }") == 1);
}

TEST_CASE("a proxy is offered a breaker only if it has one process") {
  CHECK_FALSE(first_offer("circuit-breaker", "api", tiers("kind: ambassador")).empty());
  CHECK(first_offer("circuit-breaker", "api", tiers("kind: ambassador, processes: 2")).empty());
}

TEST_CASE("instances are added only where they share the work") {
  CHECK(first_offer("more-instances", "back", tiers()) == "back.count=2");
  CHECK(first_offer("more-instances", "back", tiers_to("kind: service, data: key-value")).empty());
  CHECK(first_offer("more-instances", "back", tiers("kind: service", "timeout: 1s, balance: own")) ==
        "back.count=2 api.count=2");
  const std::string raft = tiers_to("kind: raft, count: 3");
  CHECK(first_offer("more-instances", "back", raft) == "back.count=5");
  CHECK(first_offer("more-instances", "back", raft + "\nfaults: [{ at: 1s, partition: back-1 <-> back-2 }]").empty());
}

TEST_CASE("a store becomes a database unless an expectation depends on its kind") {
  const std::string store = tiers_to("kind: service, data: key-value");
  CHECK(first_offer("standby", "back", store).starts_with("back.kind=database"));
  CHECK(first_offer("standby", "back", store + "\nexpect: [{ event: event_stored, of: back, at_least: 1 }]").empty());
}

TEST_CASE("a group spreads to the zones that can hold servers") {
  const std::string wan = "\nnetwork: { preset: wan }";
  CHECK(first_offer("spread-zones", "back", tiers_to("kind: raft, count: 3, on: eu-west") + wan) ==
        "back.on=[eu-west, us-east, us-west]");
  CHECK(first_offer("spread-zones", "back", tiers_to("kind: raft, count: 3") + wan).empty());
  const std::string custom = tiers_to("kind: service, on: a") + R"(
network: { zones: { a: {}, b: {} }, links: [{ between: a <-> b, latency: 1ms, bandwidth: 1Gbit/s }] })";
  CHECK(first_offer("spread-zones", "back", custom) == "back.on=[a, b] back.count=2");
  CHECK(first_offer("spread-zones", "back", custom, {{"system.user.on", "b"}}).empty());
}

TEST_CASE("a call prefers its zone only if the target has instances inside and outside it") {
  const auto offer = [](const std::string& zones) {
    return first_offer("prefer-zone", "api",
                       tiers_to("kind: service, count: 2, on: " + zones) + "\nnetwork: { preset: wan }");
  };
  CHECK(offer("[us-east, us-west]") == "api.calls.back.prefer_zone=true");
  CHECK(offer("[us-east]").empty());
  CHECK(offer("[us-west, eu-west]").empty());
}

TEST_CASE("a database excludes the zones other than that of its first primary") {
  const auto offer = [](const std::string& zones) {
    return first_offer("exclude-from-failover", "back",
                       tiers_to("kind: database, count: 3, on: " + zones) + "\nnetwork: { preset: wan }");
  };
  CHECK(offer("[eu-west, eu-west, us-east, us-west]") == "back.failover.exclude=us-east");
  CHECK(offer("[eu-west]").empty());
}

TEST_CASE("the crash of a single machine does not spread to new instances") {
  const std::string faulty = tiers() + "\nfaults: [{ at: 1s, outage: back }, { id: down, at: 2s, crash: back }]";
  CHECK(first_offer("more-instances", "back", faulty) == "back.count=2 faults.down.crash=back-1");
  CHECK(first_offer("more-instances", "back", faulty, {{"system.back.count", "2"}}) == "back.count=4");
}

TEST_CASE("only bursts are paced") {
  CHECK(first_offer("pacing", "user", tiers()).empty());
  CHECK(first_offer("pacing", "user", tiers(), {{"system.user.arrivals", "burst rate=500/s size=40 every=2s"}}) ==
        "user.calls.api.rate_limit=token-bucket rate=30/s wait=2s");
}

TEST_CASE("moves take their values from a deployment, and do not count its spare nodes") {
  const auto offer = [](std::string_view move, std::string_view deployment) {
    return first_offer(move, "api",
                       tiers(fmt::format("kind: service, count: 2, workers: 8, deployment: {{ {} }}", deployment)),
                       {{"run_for", "60s"}});
  };
  CHECK(offer("more-instances", "autoscale: { max: 5 }") == "api.count=4 api.deployment.autoscale.min=4");
  CHECK(offer("autoscale", "") == "api.deployment.autoscale={ min: 2, max: 8, workers: 50% }");
  CHECK(offer("autoscale-max", "autoscale: { max: 5 }") == "api.deployment.autoscale.max=15");
  CHECK(offer("autoscale-cap", "autoscale: { max: 5 }") == "api.deployment.autoscale.max=2");
  CHECK(offer("cpu-limit", "resources: { limits: { cpu: 300m } }, autoscale: { max: 5 }") ==
        "api.deployment.resources.limits.cpu=1200m api.deployment.resources.requests.cpu=300m");
  CHECK(offer("memory-queue", "resources: { limits: { memory: 100Mi } }, memory: { per_request: 20Mi }") ==
        "api.queue.limit=2 api.workers=2");
  CHECK(offer("pre-stop", "endpoint_delay: 4s") == "api.deployment.pre_stop=5s");
  CHECK(offer("pre-stop", "pre_stop: 2s").empty());
  CHECK(first_offer("autoscale", "api", tiers("kind: service, count: 2, workers: 8"), {{"run_for", "60s"}}) ==
        "api.deployment={ start_time: 10s, pre_stop: 2s, readiness_probe: { period: 1s, queued: false }, "
        "autoscale: { min: 2, max: 8, workers: 50% } }");
  CHECK(first_offer("autoscale", "api", tiers(), {{"run_for", "60s"}, {"system.user.calls.api.balance", "leader"}})
            .empty());
  CHECK(first_offer("autoscale", "api", tiers(), {{"run_for", "20s"}}).empty());
}

TEST_CASE("calls become non-blocking only where a worker waits for them, and has no further work") {
  const auto offer = [](const std::string& settings) {
    return first_offer("non-blocking", "api", tiers("kind: service, " + settings));
  };
  CHECK(offer("workers: 4") == "api.hold_worker=false");
  CHECK(offer("handles: { get: { steps: [back, { work: 1ms, wait: false }] } }") == "api.hold_worker=false");
  CHECK(offer("handles: { get: { steps: [back, { work: 1ms }] } }").empty());
  CHECK(offer("handles: { get: { steps: [{ call: back, on_failure: [{ work: 1ms }] }] } }").empty());
  CHECK(offer("workers: unlimited").empty());
  CHECK(offer("hold_worker: false").empty());
  CHECK(first_offer("non-blocking", "back", tiers()).empty());
}

TEST_CASE("a second offer makes a whole cycle non-blocking") {
  const Scenario scenario = system_with(R"(
  user: { kind: client, operation: order, calls: { gate: { timeout: 1s } } }
  gate: { kind: service, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, calls: { bank: { timeout: 1s } }, handles: { order: { steps: [bank] }, paid: { steps: [] } } }
  bank: { kind: service, calls: { shop: { timeout: 1s, operation: paid } } })");
  std::vector<Overrides> offered;
  for (const Offer& offer : offers_for(scenario, {}))
    if (offer.move->id == "non-blocking" && offer.group == "shop") offered.push_back(offer.overrides);
  const Overrides::value_type shop{"system.shop.hold_worker", "false"}, bank{"system.bank.hold_worker", "false"};
  CHECK(offered == std::vector<Overrides>{{shop}, {shop, bank}});
}

TEST_CASE("a change sets all that its pattern needs") {
  CHECK(first_offer("idempotency-keys", "back",
                    tiers("kind: service", "timeout: 1s, idempotent: false", "kind: service, effects: true")) ==
        "back.idempotent=true api.calls.back.idempotent=true");
  CHECK(first_offer("standby", "back", tiers_to("kind: database")) ==
        "back.failover.after=1s api.calls.back.balance=leader back.count=3 back.commit=synchronous");
  CHECK(first_offer("deadline-propagation", "back", tiers()) ==
        "back.queue.drop_expired=true user.calls.api.propagate_deadline=true");
  CHECK(first_offer("undo", "api", R"(
  user: { kind: client, operation: put, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    calls: { stock: { timeout: 1s }, bank: { timeout: 1s } }
    handles: { put: { steps: [stock, { parallel: [{ call: bank, operation: withdraw }] }] } }
  stock: { kind: database }
  bank: { kind: database, data: accounts })") ==
        "api.handles.put.steps.1={ call: stock, undo: delete } stock.remembers_undo=true "
        "api.handles.put.steps.2.parallel.1.undo=deposit bank.remembers_undo=true");
}

}  // namespace orrery::moves
