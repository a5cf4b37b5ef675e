// The comparison of two runs, and the headline above each.
#include <algorithm>
#include <random>

#include <fmt/format.h>

#include "scenario/editing/run_changes.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/comparison/runs_compared.h"
#include "view/scene_checks.h"

namespace orrery::view {
namespace {

using ShopSettings = std::vector<std::pair<std::string, std::string>>;
using ShopChanges = std::vector<std::string>;

constexpr std::string_view kComparedShop = R"(orrery: 1
title: Shop
run_for: 2s
variants:
  - { id: small, title: Small, set: {} }
  - { id: large, title: Large, set: { system.shop.workers: 8 } }
expect:
  - { metric: success_rate, at_least: 99% }
  - { metric: latency, stat: p50, at_least: 1h }
system:
  users: { kind: client, arrivals: poisson rate=100/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, workers: 4, service_time: exponential mean=5ms }
)";

Scenario comparedShop(const ShopSettings& settings = {}, const std::string& more = {},
                      const std::string& variant = "small") {
  auto scenario =
      load_scenario_text(scenario_text_as(std::string(kComparedShop) + more, "shop.yaml"), {variant, settings});
  if (!scenario) FAIL(scenario.error().str());
  return *std::move(scenario);
}

ShopChanges shopChanges(const Scenario& before, const Scenario& after) {
  return editing::changesInWords(before, 1, after, 1);
}

struct ShopPair {
  ShopPair(const ShopSettings& first, const ShopSettings& second) {
    test::run_traced(comparedShop(first), 1, before);
    test::run_traced(comparedShop(second), 1, after);
    forward = compareRuns(before, after, [] { return true; }).value();
    backward = compareRuns(after, before, [] { return true; }).value();
  }

  const FigureChange& figure(std::string_view name) const {
    const auto found = std::ranges::find(forward.figures.all, name, &FigureChange::name);
    REQUIRE(found != forward.figures.all.end());
    return *found;
  }

  test::TemporaryFolder folder;
  std::string before = folder.file("before.orrery"), after = folder.file("after.orrery");
  RunsCompared forward, backward;
};

TEST_CASE("comparison: changed settings, variants and seeds are put into words") {
  const Scenario plain = comparedShop();
  CHECK(shopChanges(plain, plain).empty());
  CHECK(editing::changesInWords(plain, 1, comparedShop({}, {}, "large"), 2) ==
        ShopChanges{"Variant: Small → Large", "Seed: 1 → 2", "shop: workers 4 → 8"});
  CHECK(shopChanges(plain, comparedShop({{"system.users.calls.shop.timeout", "50ms"}, {"run_for", "3s"}})) ==
        ShopChanges{"Length of the run: 2 s → 3 s", "users calls shop: timeout 1 s → 50 ms"});
  CHECK(shopChanges(plain, comparedShop({{"system.users.calls.shop.retry", "{ max_attempts: 2 }"}})) ==
        ShopChanges{"users calls shop: retry off → on (max attempts 2)"});
  CHECK(shopChanges(plain, comparedShop({{"system.shop.count", "1"}})).empty());
}

TEST_CASE("comparison: added and removed groups, calls and faults are put into words") {
  const Scenario plain = comparedShop(), cached = comparedShop({}, "  cache: { kind: service }\n");
  CHECK(shopChanges(plain, cached) == ShopChanges{"Added: group cache (service)"});
  CHECK(shopChanges(cached, plain) == ShopChanges{"Removed: group cache (service)"});
  CHECK(shopChanges(cached, comparedShop({}, "  cache: { kind: service, calls: { shop: { timeout: 1s } } }\n")) ==
        ShopChanges{"Added: cache calls shop"});

  const std::string slow = "faults:\n  - { during: 1s..2s, slow: shop, factor: 4 }\n";
  const Scenario slowed = comparedShop({}, slow);
  CHECK(shopChanges(plain, slowed) == ShopChanges{"Added: slowdown of shop from 1 s to 2 s (factor 4)"});
  CHECK(shopChanges(slowed, comparedShop({{"faults.fault-1.factor", "9"}}, slow)) ==
        ShopChanges{"slowdown of shop: factor 4 → 9"});
  CHECK(shopChanges(slowed, comparedShop({{"faults.fault-1.enabled", "false"}}, slow)) == shopChanges(slowed, plain));
  const std::string crash = "  - { at: 200000001ns, crash: shop-1, for: 1s }\n";
  CHECK(shopChanges(comparedShop({}, slow + crash), comparedShop({}, "faults:\n" + crash)) ==
        shopChanges(slowed, plain));
  CHECK(shopChanges(slowed, comparedShop({}, slow + crash)) == ShopChanges{"Added: crash of shop-1 at 200 ms for 1 s"});
}

TEST_CASE("comparison: the verdict agrees with the failures in the run files, in both directions", "[slow]") {
  const auto failures = [](const std::string& path) {
    return std::ranges::count_if(test::open_run(path).events(RecordId{1}, 100'000), [](const run_file::Event& event) {
      return event.record.kind == RecordKind::failed || event.record.kind == RecordKind::info;
    });
  };
  std::mt19937 random(GENERATE(1U, 2U, 3U, 4U));
  const auto errors = [&](unsigned least) {
    return ShopSettings{{"system.shop.error_rate", fmt::format("{}%", least + random() % 20)}};
  };
  const ShopSettings many = errors(40), few = errors(5);
  const ShopPair pair(many, few);
  const auto before = failures(pair.before), after = failures(pair.after);
  CHECK(pair.forward.figures.conclusion == fmt::format("Better: failed requests fell from {} to {}.", before, after));
  CHECK(pair.backward.figures.conclusion == fmt::format("Worse: failed requests rose from {} to {}.", after, before));
  CHECK(pair.figure("success_rate of users").trend == Trend::better);
  CHECK(pair.forward.figures.leading.size() <= 5);
  CHECK(pair.forward.figures.charted.value_or(Expectation()).subject == "success_rate");
  for (const double width : {240, 360}) {
    const picture::Diagram chart = drawComparisonChart(pair.forward.chart, width, 140);
    CHECK(std::ranges::count(chart.shapes, true, &picture::Shape::is_dashed) >= 2);
    CHECK(test::unreadable_in(chart, {}) == test::Findings{});
  }
}

TEST_CASE("comparison: a latency is not better because slow requests fail, and a demonstration is no goal") {
  const ShopPair pair({}, {{"system.users.calls.shop.timeout", "5ms"}});
  CHECK(pair.forward.figures.trend == Trend::worse);
  CHECK(pair.figure("p99 latency of users").trend == Trend::neutral);
  CHECK(pair.figure("success_rate").after == "missed");
  CHECK(std::ranges::count(pair.forward.figures.all, "missed", &FigureChange::after) == 1);
}

TEST_CASE("comparison: a total is not worse because the run is longer") {
  const ShopPair pair(
      {{"system.shop.error_rate", "100%"}, {"system.users.arrivals", "constant rate=100/s"}},
      {{"system.shop.error_rate", "100%"}, {"system.users.arrivals", "constant rate=100/s"}, {"run_for", "4s"}});
  CHECK(pair.forward.figures.trend == Trend::neutral);
  CHECK(pair.figure("errors of shop").trend == Trend::neutral);
}

TEST_CASE("comparison: the same outage is not better in a longer run") {
  const ShopSettings brief{{"faults.down", "{ at: 500ms, outage: shop, for: 300ms }"},
                           {"system.users.arrivals", "constant rate=100/s"}};
  ShopSettings longer = brief;
  longer.emplace_back("run_for", "4s");
  const ShopPair pair(brief, longer);
  CHECK(pair.forward.figures.trend == Trend::neutral);
  CHECK(pair.figure("success_rate of users").trend == Trend::neutral);
}

TEST_CASE("header: the first sentence keeps its size however long it is") {
  for (const double width : {340, 683, 1366}) {
    const double size = scene::draw_header("Short.", {}, {}, width).shapes.at(0).text_size;
    for (std::string first = "first"; first.size() < 700; first += " first first first") {
      const std::string headline = first + ". second.";
      const picture::Diagram header =
          scene::draw_header(headline, {}, {}, width, {.rival = "Other", .rival_text = "differs."});
      CAPTURE(width, first.size());
      test::Findings flaws = test::unreadable_in(header, {});
      // A sentence of more than three lines ends in an ellipsis.
      if (first.size() > 140) std::erase_if(flaws, [](const std::string& flaw) { return flaw.starts_with("cut: "); });
      CHECK(flaws == test::Findings{});
      for (const picture::Shape& shape : header.shapes) {
        if (shape.text.starts_with("first")) CHECK(shape.text_size == size);
        if (shape.text.starts_with("second")) CHECK(shape.text_size < size);
        if (shape.text.ends_with("…")) CHECK(shape.tip == headline);
      }
    }
  }
}

}  // namespace
}  // namespace orrery::view
