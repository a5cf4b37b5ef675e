// No open setting supplies what a part sells, and a frozen challenge keeps the rules of its version.
#include "teaching/challenge/owners.h"

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "shop.h"
#include "support/suite.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/sample.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge::shop {

namespace {

Challenge shop_with(const std::string& part, const std::string& setting) {
  const std::string text = replaced_all(kText, "parts:\n", part.empty() ? "parts:\n" : "parts:\n  - " + part + "\n");
  return read_challenge_text(replaced_all(text, "settings:\n", "settings:\n  - " + setting + "\n"), "shop.yaml")
      .value();
}

Design written(const Challenge& challenge, const Overrides& values) {
  return design_of(challenge, document_yaml(overridden(challenge.start_tree, values).value()));
}

}  // namespace

TEST_CASE("a design can have a setting that a part has left without an effect") {
  const Challenge challenge = read_challenge_text(kText, "shop.yaml").value();
  const YamlNode tree = overridden(challenge.start_tree, {{"system.web.queue.target", "9ms"}}).value();
  CHECK_FALSE(load_scenario_text(scenario_text_as(document_yaml(tree), "design.yaml")).has_value());
  CHECK(load_tree(tree).has_value());
}

TEST_CASE("a setting inside a priced part costs that part") {
  struct Case {
    std::string part, path, allowed, value;
    int price = 0;
  };
  const std::string retry = "system.web.calls.stock.retry";
  const Case one = GENERATE_COPY(values<Case>({
      {"", "system.web.calls.stock.breaker.window.calls", "range: 5..50", "30", 2},
      {"{ id: retry, price: 4 }", retry + ".max_attempts", "range: 1..9", "4", 4},
      {"{ id: retry, price: 4 }", retry + ".max_attempts", "range: 1..9, price: 1", "2", 4},
      {"{ id: again, name: Again, price: 6, at: [web], set: { " + retry + ".backoff: 1ms..2ms } }",
       retry + ".max_attempts", "values: [2, 4]", "4", 6},
      // The move fits only after another part.
      {"{ id: outlier-detection, price: 5, at: [web -> ads] }\n"
       "  - { id: twin, name: Twin, price: 1, at: [ads], set: { system.ads.count: 2 } }",
       "system.web.calls.ads.outlier_detection.consecutive", "range: 1..9", "4", -1},
      {"", "system.stock.service_time", "values: [2ms, 4ms]", "2ms", 7},
      {"{ id: quick, name: Quick, price: 3, at: [web], set: { system.web.workers: 16 } }", "system.web.workers",
       "range: 1..32", "20", 3},
      {"{ id: rude, name: Rude, price: 3, at: [web], set: { system.web.hold_worker: false } }",
       "system.web.hold_worker", "values: [true, false]", "false", 3},
  }));
  const Challenge challenge = shop_with(one.part, fmt::format("{{ path: {}, label: It, {} }}", one.path, one.allowed));
  const Design design = written(challenge, {{one.path, one.value}});
  INFO(one.path << "\n" << problems_text(design));
  if (one.price < 0) {
    CHECK_THAT(problems_text(design), Catch::Contains("it needs the part “Outlier detection”"));
  } else {
    CHECK(design.is_allowed());
    CHECK(design.price == one.price);
  }
  const std::vector<editing::SettingField> fields = open_fields(challenge, design_of(challenge, challenge.start));
  CHECK(std::ranges::count(fields, one.path, &editing::SettingField::path) == 0);
}

TEST_CASE("a setting that replaces no priced part needs none") {
  const auto [part, path, allowed, value] = GENERATE(table<std::string, std::string, std::string, std::string>({
      {"", "system.web.calls.stock.retry.max_attempts", "range: 1..9", "4"},
      {"{ id: retry, price: 0 }", "system.web.calls.stock.retry.max_attempts", "range: 1..9", "4"},
      // A breaker only brings a timeout, and the move `timeout` is free here.
      {"", "system.web.calls.stock.timeout", "range: 10ms..2s", "1s"},
      {"", "system.stock.service_time", "values: [3ms, 4ms]", "3ms"},
      {"{ id: big, name: Big, price: 3, at: [web], set: { system.web.workers: 16, system.web.service_time: 1ms } }",
       "system.web.workers", "range: 1..32", "16"},
  }));
  const Challenge challenge = shop_with(part, fmt::format("{{ path: {}, label: It, {} }}", path, allowed));
  const Design design = written(challenge, {{path, value}});
  INFO(path << "\n" << problems_text(design));
  CHECK(design.is_allowed());
  CHECK(design.price == 0);
  CHECK(needed_part_text(challenge, challenge.settings.front()).empty());
}

TEST_CASE("a target needs its own autoscaler, and goes with it", "[slow]") {
  const Challenge challenge = read_challenge("challenges/election-night").value();
  const std::string autoscale = "system.site.deployment.autoscale";
  CHECK(written(challenge, {{autoscale, "{ cpu: 35%, scale_down: { stabilization: 30s } }"}}).price == 2);
  CHECK(written(challenge, {{autoscale, "{ workers: 35% }"}}).price == 1);
  const Design both = written(challenge, {{autoscale, "{ min: 2, max: 8, period: 5s, workers: 95%, cpu: 35% }"}});
  CHECK((!both.is_allowed() || both.price == 1 + 2));

  Design design = design_of(challenge, challenge.start);
  CHECK(open_fields(challenge, design).empty());
  for (const std::string& step : {std::string("cpu-autoscaler"), autoscale + ".cpu = 35%"})
    design = design_of(challenge, with_step(challenge, design, step).value());
  CHECK(open_fields(challenge, design).size() == 2);
  const Design removed = design_of(challenge, without_part(challenge, design, 0).value());
  CHECK(distance(normal_form(removed.tree), normal_form(challenge.start_tree)) == 0);
}

// This compares prices, and does not ask which part owns a setting.
TEST_CASE("the open settings of a shipped challenge never make a part cheaper (swept)", "[slow]") {
  std::vector<Challenge> challenges = shipped_challenges();
  std::erase_if(challenges, [](const Challenge& one) { return one.settings.empty(); });
  for (const Challenge& challenge : test::sample(challenges, 8)) {
    Challenge closed = challenge;
    closed.settings.clear();
    for (const Sample::Use& use : sample_of(challenge).uses) {
      const auto is_open = [&](const auto& change) {
        return std::ranges::any_of(challenge.settings,
                                   [&](const OpenSetting& open) { return overlap(open.path, change.first); });
      };
      if (use.part->move != nullptr && use.before > 0) continue;
      if (std::ranges::none_of(use.choice.overrides, is_open)) continue;
      const std::string text = document_yaml(use.after);
      INFO(challenge.name << ": " << use.choice.text);
      CHECK(design_of(challenge, text).price == design_of(closed, text).price);
    }
  }
}

TEST_CASE("in a challenge of version 0.4, only the policies of moves are free") {
  const std::string text = replaced_all(kText, "parts:\n", R"(parts:
  - { id: ambassador, price: 2, at: [web -> ads] }
  - { id: again, name: Again, price: 1, at: [web], set: { system.web.calls.stock.retry: { max_attempts: 2 } } }
)");
  const auto [step, from, to, was_free] = GENERATE(table<std::string, std::string, std::string, bool>({
      {"again", "max_attempts: 2", "max_attempts: 9", false},
      {"ambassador", "retries: 10", "retries: 77", false},
      {"circuit-breaker at web -> stock", "calls: 20", "calls: 11", true},
  }));
  for (const std::string version : {"0.4.0", "0.5.0"}) {
    const Challenge challenge =
        read_challenge_text(fmt::format("{}{}: {}\n", text, kFrozenByKey, version), "a.yaml").value();
    const std::string placed = with_step(challenge, design_of(challenge, challenge.start), step).value();
    REQUIRE_THAT(placed, Catch::Contains(from));
    const Design design = design_of(challenge, replaced_all(placed, from, to));
    INFO(version << design.text << problems_text(design));
    CHECK(design.is_allowed() == (was_free || version != "0.4.0"));
  }
}

}  // namespace orrery::challenge::shop
