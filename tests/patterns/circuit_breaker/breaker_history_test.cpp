// The periods of breakers, against the field `breaker` that each node exposes.
#include "parts/calls/breaker/breaker_history.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/calls/call_events.h"
#include "patterns/registry.h"
#include "run/child_process.h"
#include "run/hand_made_run.h"
#include "run/launch.h"
#include "run/metrics.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"
#include "support/suite.h"

namespace orrery::history_tests {
namespace {

using namespace literals;
using Cause = BreakerPeriod::Cause;

// Compares whenever time has passed, because a handler exposes the field and records its events in either order.
class FieldComparison final : public Sink {
 public:
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      advance(record.time);
      if (record.kind == RecordKind::state && record.name == calls::kBreaker.id())
        exposed_[record.node] = static_cast<BreakerState>(find_word(calls::kBreaker, record.a) - calls::kBreakerStates);
      if (record.kind == RecordKind::crashed) exposed_[record.node] = BreakerState::closed;
      for (const auto& [ended, begun] : history_.follow(record))
        if (ended.is_tripped()) ends.insert(begun.cause);
    }
  }
  void on_finish(Instant end) override { advance(end); }

  std::string difference;  // the first one
  std::set<Cause> ends;    // of open and half-open periods
  Duration open_time;      // according to the field

 private:
  BreakerState decoded(NodeId node) const {
    using enum BreakerState;
    for (const BreakerState state : {forced_open, open, half_open, disabled, metrics_only})
      for (const auto& [breaker, period] : history_.current())
        if (period.node == node && period.state == state) return state;
    return closed;
  }
  void advance(Instant time) {
    if (time == now_) return;
    for (const auto& [node, state] : exposed_) {
      if (state == BreakerState::open || state == BreakerState::forced_open) open_time += time - now_;
      if (state != decoded(node) && difference.empty())
        difference = fmt::format("at {} node {} exposes {}, but the history has {}", to_text(now_), index(node),
                                 breaker_state_text(state), breaker_state_text(decoded(node)));
    }
    now_ = time;
  }

  BreakerHistory history_;
  std::map<NodeId, BreakerState> exposed_;
  Instant now_;
};

struct RandomSystem {
  explicit RandomSystem(std::uint64_t seed) : random(seed, "test", "breakers") {
    const std::string per = one_of({"endpoint", "endpoint", "target", "caller"});
    const bool has_cache = !is_proxy && random.chance(0.4);
    has_one_breaker = per == "caller" || (per == "target" && !has_cache);
    const std::string policies =
        fmt::format("{{ timeout: 100ms, breaker: {{ per: {}, min_calls: 3, wait_open: {}, {} }} }}", per,
                    one_of({"300ms", "1s", "1min"}),
                    one_of({"like: hystrix", "window: { calls: 4 }",
                            "window: { calls: 4 }, half_open_wait: 200ms, automatic: true"}));
    yaml = fmt::format(R"(orrery: 1
title: Random breakers
run_for: 10s
system:
  user: {{ kind: client, arrivals: poisson rate=60/s, calls: {{ api: {{ timeout: 1s }} }} }}
  api: {{ kind: {}, count: {}, calls: {{ db: {}{} }}{} }}
  db: {{ kind: service, count: 2, service_time: 1ms{} }}
{}faults:
)",
                       is_proxy ? "ambassador" : "service", 1 + random.below(2), policies,
                       has_cache ? ", cache: " + policies : "", deployment(), deployment(),
                       has_cache ? "  cache: { kind: service, service_time: 1ms }\n" : "");
    for (int n = 0; n < 12; ++n)
      yaml += fmt::format("  - {{ at: {}ms, {} }}\n", 200 + 750 * n + random.below(700), fault());
  }

  RandomStream random;
  const bool is_proxy = random.chance(0.5);
  bool has_one_breaker = false;  // in each node
  std::string yaml;

 private:
  std::string one_of(std::initializer_list<const char*> texts) { return texts.begin()[random.below(texts.size())]; }
  std::string deployment() {
    return one_of({"",
                   ", deployment: { start_time: 200ms, endpoint_delay: 100ms, grace: 1s, readiness_probe: { period: "
                   "200ms, timeout: 100ms } }"});
  }
  std::string fault() {
    const std::string endpoint = one_of({"db-1", "db-2"});
    switch (random.below(is_proxy ? 10 : 7)) {
      case 0:
      case 1: return fmt::format("outage: {}, for: 1500ms", one_of({"db", "db-1", "db-2"}));
      case 2:
      case 3:
        return fmt::format("{}: {}, for: 700ms", one_of({"crash", "kill", "pause", "stop"}),
                           one_of({"api-1", "db-1", "db-2"}));
      case 4: return fmt::format("configure: api, set: {{ calls.db.timeout: {}ms }}", 50 + random.below(100));
      case 5:
        return "set-breaker: api, call: db, state: " + one_of({"forced-open", "disabled", "metrics-only", "closed"});
      case 6: return fmt::format("isolate: {}, for: 2s", endpoint);
      case 7: return "remove-endpoint: api, endpoint: " + endpoint;
      default: return "add-endpoint: api, endpoint: " + endpoint;
    }
  }
};

RunResult result_of_case(const std::string& name) {
  const auto scenario = load_scenario(ORRERY_SOURCE_DIR "/tests/patterns/circuit_breaker/cases/" + name);
  REQUIRE(scenario);
  const auto result = launch([&] { return run_scenario(*scenario, {}); });
  REQUIRE(result);
  CHECK(verdict_of(*result) == Verdict::held);
  return *result;
}

}  // namespace

TEST_CASE("on random runs the periods of breakers agree with the exposed state (sampled)", "[slow]") {
  std::set<Cause> ends;
  for (std::uint64_t seed = 1; seed <= test::last_seed(400); ++seed) {
    const RandomSystem system(seed);
    INFO("seed " << seed << "\n" << system.yaml);
    const auto scenario = load_scenario_text({system.yaml, "random.yaml", "random", ""});
    INFO((scenario ? "" : scenario.error().str()));
    REQUIRE(scenario);
    const auto result = launch_as<std::set<Cause>>([&]() -> tl::expected<std::set<Cause>, std::string> {
      std::vector<NodeId> nodes;
      for (const GroupSpec& group : system_of(scenario->groups.front().values).groups())
        nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
      Metrics metrics(nodes.size(), {{find_metric("breaker_open_time"), "", nodes, {}}});
      FieldComparison field;
      const auto run =
          run_scenario(*scenario, {.seed = seed, .until = {}, .sinks = {&field, &metrics}, .measures = false});
      if (!run) return tl::unexpected(run.error());
      if (!field.difference.empty()) return tl::unexpected(field.difference);
      // The field shows only one of a node's breakers.
      const double excess = metrics.figure(0).value() - static_cast<double>(field.open_time.nanoseconds());
      if (excess < 0 || (excess > 0 && system.has_one_breaker))
        return tl::unexpected(fmt::format("the open time is off by {} ns", excess));
      return field.ends;
    });
    INFO((result ? std::string() : result.error().text));
    REQUIRE(result);
    ends.insert(result->begin(), result->end());
  }
  for (const Cause cause : {Cause::rule, Cause::order, Cause::crash, Cause::update, Cause::removal})
    CHECK(ends.contains(cause));
}

TEST_CASE("the report ends an opening at a policy update, and lists the next one") {
  const RunResult result = result_of_case("open-at-update.yaml");
  REQUIRE(result.breakers.size() == 2);
  CHECK(result.breakers[0].closed == Instant::at(5_s));
  CHECK(result.breakers[1].opened > Instant::at(15_s));
  CHECK(!result.breakers[1].closed);
}

TEST_CASE("the report ends an opening when the breaker's endpoint is removed") {
  const RunResult result = result_of_case("open-at-removal.yaml");
  REQUIRE(result.breakers.size() == 1);
  CHECK(result.breakers[0].on == "db-2");
  CHECK(result.breakers[0].closed == Instant::at(5_s));
}

TEST_CASE("the removal of an endpoint ends only the period of that endpoint's own breaker") {
  test::HandMadeRun run(2);
  run.add_group("db", "service", 2);
  BreakerHistory history;
  const auto ended_by = [&](std::uint32_t node, Name event, std::uint32_t callee, std::int64_t c = 0) {
    return history.follow(run.add(RecordKind::event, node, event, 0, 0, c, NodeId{callee})).size();
  };
  ended_by(0, calls::kBreakerOpened, 2);
  ended_by(1, calls::kBreakerOpened, 2, calls::kEndpointsOwn);
  ended_by(1, calls::kBreakerOpened, 3, calls::kEndpointsOwn);
  CHECK(ended_by(0, calls::kHostUnlisted, 2) == 0);
  CHECK(ended_by(1, calls::kHostUnlisted, 2) == 1);
  CHECK(history.current().at({NodeId{0}, NodeId{2}}).is_open());
  CHECK(!history.current().at({NodeId{1}, NodeId{2}}).is_open());
  CHECK(history.current().at({NodeId{1}, NodeId{3}}).is_open());
}

}  // namespace orrery::history_tests
