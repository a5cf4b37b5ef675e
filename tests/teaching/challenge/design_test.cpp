#include <fmt/format.h>

#include "base/core/random.h"
#include "scenario/document/yaml_nodes.h"
#include "shop.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge::shop {

TEST_CASE("a handwritten policy is recognised and priced") {
  const Design design =
      edited(after({}), "ads: { timeout: 2s }", "ads: { breaker: { failure_rate: 9% }, timeout: 77ms }");
  CHECK(problems_text(design).empty());
  REQUIRE(design.placed.size() == 1);
  CHECK(design.placed.front().text() == "Circuit breaker and timeout on web → ads");
  CHECK(design.price == 2);
  CHECK(edited(after({}), "ads: { timeout: 2s }", "ads: { timeout: 77ms }").price == 0);
}

TEST_CASE("a forbidden change is named with its line, and never reaches the design") {
  const Design cached = after({"cache"});
  const auto [from, to, says] = GENERATE(table<std::string, std::string, std::string>({
      {"rate=20/s", "rate=1/s", "system.buyers.arrivals may not change"},
      {"timeout: 3s", "timeout: 1h", "It must be 3s."},
      {"workers: 2", "workers: 400", "it must be 1 to 4"},
      {"workers: 4", "workers: 12", "system.ads.workers may not change"},
      {"workers: 8", "workers: 9000000000000000000", "it must be 8 to"},
      {"service_time: 7ms", "service_time: samples secret.csv", "may not change"},
      {"service_time: 100us", "service_time: 1us", "system.stock-cache.service_time may not change"},
      {"ttl: 30s", "ttl: 1h", "it must be 1s or 30s"},
      {"service_time: 5ms", "service_time: 1ms", "“Faster machine” changes it"},
      {"run_for: 2s", "system.web.count: 2\nrun_for: 2s", "is a path"},
      {"ads: { timeout: 2s }", "ads: { timeout: 9s }", "at most 2s"},
      {"kind: client", "kind: program", "may not change"},
      {"ads: { timeout: 2s }", "ads: { timeout: soon }", "expected a duration"},
      {"ads: { timeout: 2s }", "ads: { timeout: 2s, cache: {} }", "may not be added"},
      {"run_for: 2s", "faults: [{ at: 1s, crash: ads }]\nrun_for: 2s", "faults may not be added"},
  }));
  const Design design = edited(cached, from, to);
  INFO(problems_text(design));
  REQUIRE(design.problems.size() == 1);
  CHECK_THAT(design.problems.front().text, Catch::Contains(says));
  CHECK(design.problems.front().line == 1 + std::ranges::count(design.text.substr(0, design.text.find(to)), '\n'));
  CHECK(distance(design.tree, cached.tree) == 0);
  CHECK_FALSE(with_step(rules(), design, "circuit-breaker"));
}

TEST_CASE("another spelling of a value is no change") {
  for (const Design& design :
       {edited(after({}), "timeout: 2s", "timeout: 2000ms"), edited(after({}), "timeout: 3s", "timeout: 3000ms"),
        edited(after({}), "workers: 4", "workers: 4\n    count: 1")}) {
    CHECK(problems_text(design).empty());
    CHECK(design.placed.empty());
  }
}

TEST_CASE("a text that is no design has a problem") {
  for (const std::string text : {"", "[", "- a", "system: 3", "system: { web: [] }", "system: { web: { calls: x } }"})
    CHECK_FALSE(design_of(rules(), text).is_allowed());
  CHECK_THAT(problems_text(edited(after({}), "ads:", "adverts:")), Catch::Contains("may not be removed or renamed"));
}

TEST_CASE("comments, a title and the places of cards survive edits") {
  const Design design = edited(after({}), "title: Shop", "title: Mine # first try\nshow: { places: { web: 20% 30% } }");
  REQUIRE(problems_text(design).empty());
  CHECK(edited(after({}), "title: Shop", "").is_allowed());
  const std::string text = with_step(rules(), design, "cache").value();
  CHECK_THAT(text, Catch::Contains("Mine # first try") && Catch::Contains("web: 20% 30%"));
}

TEST_CASE("a design above the budget can be edited, but is not allowed") {
  const Design design = after({"faster", "cache", "more-instances at web", "system.web.count = 4"});
  CHECK(problems_text(design) == "design.yaml: The design costs 21, but the budget is 20.\n");
  CHECK(design_of(rules(), without_part(rules(), design, 0).value()).is_allowed());
}

TEST_CASE("a part fits only where the challenge allows it") {
  for (const char* step : {"more-workers at ads", "circuit-breaker at buyers -> web", "fallback at web -> stock"})
    CHECK_FALSE(with_step(rules(), after({}), step));
  CHECK_FALSE(with_step(rules(), after({"faster"}), "faster"));
}

TEST_CASE("a new part never removes another") {
  Challenge challenge = rules();
  challenge.parts.push_back(
      {"best", "Best machine", "", 9, {{"stock"}}, nullptr, {{"system.stock.service_time", "1ms"}}});
  const EditedText text = with_step(challenge, design_of(challenge, after({"faster"}).text), "best");
  REQUIRE_FALSE(text);
  CHECK(text.error() == "“Best machine” would replace “Faster machine at stock”. Remove that part first.");
}

TEST_CASE("the forms have only what may change") {
  const Design design = after({"circuit-breaker at web -> ads"});
  const std::vector<editing::SettingField> fields = fields_of(design, design.placed.front());
  CHECK(std::ranges::count(fields, "system.web.calls.ads.breaker.wait_open", &editing::SettingField::path) == 1);
  CHECK(std::ranges::count(fields, "system.web.calls.ads.retry", &editing::SettingField::path) == 0);
  CHECK(open_fields(rules(), design).size() == 1);
  CHECK(open_fields(rules(), after({"cache"})).size() == 2);
}

namespace {

// Counts what the loaded scenario has, without the search that rebuilds it.
std::int64_t counted_price(const Design& design) {
  const Scenario scenario = load_scenario_text(scenario_text_as(design.text, "design.yaml")).value();
  std::int64_t price = 0;
  for (const Group& group : scenario.groups) {
    price += std::int64_t{3} * (group.count - 1);
    if (group.name == "web") price += (group.values.integer("workers") / 8 - 1) * group.count;
    if (group.name == "stock-cache") price += 5 + ((group.values.integer("workers") - 1) * group.count);
    if (group.name == "stock" && group.values.text("service_time") == "2ms") price += 7;
    for (const Call& call : group.values.calls())
      price += (call.policies.has("breaker") ? 2 : 0) + (call.policies.has("fallback") ? 1 : 0);
  }
  return price;
}

}  // namespace

TEST_CASE("random designs have the counted price, and removing all parts gives the start", "[slow]") {
  RandomStream random(GENERATE(range<std::uint64_t>(1, 9)), 0);
  Design design = after({});
  for (int i = 0; i < 8; ++i) {
    const Part& part = rules().parts[random.below(rules().parts.size())];
    if (const auto choices = choices_for(rules(), design, part))
      design = design_of(rules(), with_part(rules(), design, part, (*choices)[random.below(choices->size())]).value());
    INFO(design.text);
    REQUIRE(design.price == counted_price(design));
  }
  for (int i = 0; i < 16 && !design.placed.empty(); ++i)
    design = design_of(rules(), without_part(rules(), design, random.below(design.placed.size())).value());
  CHECK(distance(design.tree, after({}).tree) == 0);
}

}  // namespace orrery::challenge::shop
