// The numbers, names and omissions that a student may choose in a part.
#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "shop.h"
#include "support/locations.h"
#include "support/suite.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/stage.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge::shop {

namespace {

const Challenge& with_own_parts() {
  static const Challenge read = read_challenge_text(replaced_all(kText, "parts:\n", R"(parts:
  - { id: ambassador, price: 2, at: [web -> ads] }
  - { id: small, name: Small queue, price: 1, at: [stock], set: { system.stock.queue.limit: 5 } }
  - { id: large, name: Large queue, price: 2, at: [stock], set: { system.stock.queue.limit: 50 } }
  - { id: again, name: Again, price: 1, at: [web], set: { system.web.calls.stock.retry: { max_attempts: 2, jitter: none } } }
  - { id: spare, name: Spare, price: 1, at: [web], set: { system.spare: { kind: service, count: 3, workers: 4 } } }
)"),
                                                    "shop.yaml")
                                    .value();
  return read;
}

// The design of the step, with one replacement in its text.
Design varied(std::string_view step, const std::string& from, const std::string& to) {
  const Challenge& challenge = with_own_parts();
  const std::string text = with_step(challenge, design_of(challenge, challenge.start), step).value();
  REQUIRE_THAT(text, Catch::Contains(from));
  return design_of(challenge, replaced_all(text, from, to));
}

}  // namespace

TEST_CASE("the numbers of a part are free, and the design runs with them") {
  const auto [step, from, to, price] = GENERATE(table<std::string, std::string, std::string, int>({
      {"ambassador", "5ms..50ms", "1ms..9ms, jitter: equal", 2},
      {"ambassador", "retries: 10", "retries: 77", 2},
      {"ambassador", "limits: { retries: 10 }", "", 2},
      {"ambassador", ", balance: own", "", 2},
      {"again", "max_attempts: 2", "max_attempts: 9", 1},
      {"again", "max_attempts: 2", "max_attempts: 2, backoff: 1ms..2ms", 1},
      {"spare", "count: 3", "count: 2", 1},
      {"spare", "count: 3", "count: 4", 1 + 3},
      {"small", "limit: 5", "limit: 6", 2},
  }));
  const Design design = varied(step, from, to);
  INFO(design.text);
  CHECK(problems_text(design).empty());
  CHECK(design.price == price);
  CHECK(design.notes.empty());
  CHECK(distance(normal_form(design.tree), normal_form(parse_map(design.text).value_or(empty_map()))) == 0);
}

TEST_CASE("the machines, the words and the waiting time of a part are limited") {
  const auto [step, from, to, says] = GENERATE(table<std::string, std::string, std::string, std::string>({
      {"cache", "service_time: 100us", "service_time: 1us", "may not change"},
      {"again", "jitter: none", "jitter: full", "jitter"},
      {"again", "max_attempts: 2", "max_attempts: 0", "cannot have this value"},
      {"ambassador", "ads: { timeout: 80ms", "ads: { timeout: 3s", "at most 2s"},
      {"ambassador", "kind: ambassador", "kind: ambassador\n    overhead: 1us", "may not be added"},
  }));
  const Design design = varied(step, from, to);
  INFO(design.text + problems_text(design));
  REQUIRE(design.problems.size() == 1);
  CHECK_THAT(design.problems.front().text, Catch::Contains(says));
  CHECK(design.has_forbidden_change);
  CHECK(design.placed.size() == 1);
}

TEST_CASE("a part brings a fixed value that the text leaves out, and says so") {
  const Design again = varied("again", ", jitter: none", "");
  CHECK(again.is_allowed());
  CHECK(again.notes == std::vector<std::string>{"“Again” also sets system.web.calls.stock.retry.jitter to none."});
  const Design cache = varied("cache", "service_time: 100us", "");
  CHECK(cache.is_allowed());
  CHECK(distance(cache.tree, after({"cache"}).tree) == 0);
}

TEST_CASE("a policy of the start stays fixed when a part redirects its call") {
  const std::string retry = "retry: { max_attempts: 9 }";
  const Challenge challenge =
      read_challenge_text(replaced_all(kText, "stock: { timeout: 2s }", "stock: { timeout: 2s, " + retry + " }"),
                          "shop.yaml")
          .value();
  const std::string text = with_step(challenge, design_of(challenge, challenge.start), "cache").value();
  REQUIRE_THAT(text, Catch::Contains(retry));
  for (const char* other : {"retry: { max_attempts: 2 }", "retry: none"})
    CHECK_FALSE(design_of(challenge, replaced_all(text, retry, other)).is_allowed());
}

TEST_CASE("a new group can have any name, and its stage, forms and edits follow it") {
  const std::string name = GENERATE("memo", "cache", "ads-proxy");
  const Challenge& challenge = with_own_parts();
  const Design design = varied("cache", "stock-cache", name);
  REQUIRE(problems_text(design).empty());
  CHECK(design.placed.front().groups == std::vector{name});
  CHECK_THAT(stage_text(challenge, challenge.stages.front(), design).text, Catch::Contains("crash: " + name));
  CHECK(open_fields(challenge, design).back().path == fmt::format("system.{}.ttl", name));
  CHECK_FALSE(with_value(challenge, design, {fmt::format("system.{}.ttl", name), "1h"}));

  Design more = design;
  for (const std::string& step :
       {"circuit-breaker at web -> " + name, "more-workers at " + name, std::string("ambassador")})
    more = design_of(challenge, with_step(challenge, more, step).value());
  CHECK(problems_text(more).empty());
  CHECK(more.price == 5 + 2 + 1 + 2);
  CHECK(has_spot(more.tree, {"web", name}));
  while (!more.placed.empty()) more = design_of(challenge, without_part(challenge, more, 0).value());
  CHECK(more.price == 0);
}

TEST_CASE("a name that is also a word of a fault does not change that fault", "[slow]") {
  const Challenge challenge = read_challenge("challenges/exchange-rates").value();
  const std::string text = with_step(challenge, design_of(challenge, challenge.start), "leader-election").value();
  const Design design = design_of(
      challenge, replaced_all(replaced_all(text, "etcd:", "leader:"), "coordinator: etcd", "coordinator: leader"));
  CHECK(problems_text(design).empty());
  CHECK(stage_text(challenge, challenge.stages[1], design).text ==
        stage_text(challenge, challenge.stages[1], design_of(challenge, text)).text);
}

TEST_CASE("a new name must be valid, and be used everywhere") {
  const Design misnamed = varied("cache", "stock-cache", "My_Cache");
  REQUIRE(misnamed.problems.size() == 1);
  CHECK(misnamed.problems[0].text == "The group 'My_Cache' has an invalid name. Call it my-cache everywhere.");
  CHECK_FALSE(misnamed.has_forbidden_change);
  CHECK_FALSE(varied("cache", "stock-cache", "web-1").is_allowed());
  CHECK_FALSE(varied("cache", "  stock-cache:\n", "  memo:\n").is_allowed());
}

TEST_CASE("a part with other numbers is not charged for what cheaper parts give", "[slow]") {
  const Challenge challenge = read_challenge("challenges/exchange-rates").value();
  Design design = design_of(challenge, challenge.start);
  for (const char* step : {"lock-server", "fencing"})
    design = design_of(challenge, with_step(challenge, design, step).value());
  CHECK(design.price == 4);
}

TEST_CASE("a design that leaves out a decision of a move runs without it", "[slow]") {
  const Challenge challenge = read_challenge("challenges/friday-night").value();
  const std::string text = with_step(challenge, design_of(challenge, challenge.start), "standby").value();
  const Design design = design_of(challenge, replaced_all(text, "commit: synchronous", ""));
  CHECK(problems_text(design).empty());
  CHECK(design.price == 4);
  CHECK(yaml_at(design.tree, {"system", "database", "commit"}) == nullptr);
}

TEST_CASE("each free value of a stored design has a field in its part's form (sampled)", "[slow]") {
  for (const auto& file : test::sample(test::files_in(ORRERY_SOURCE_DIR "/tests/teaching/challenge/designs"), 4)) {
    const Challenge challenge = read_challenge("challenges/" + file.stem().string()).value();
    const Design design = design_of(challenge, file_text(file).value());
    for (const Placed& placed : design.placed) {
      const std::vector<editing::SettingField> fields = fields_of(design, placed);
      for (const std::string& path : placed.tunable) {
        INFO(path);
        CHECK(
            std::ranges::any_of(fields, [&](const editing::SettingField& field) { return overlap(field.path, path); }));
      }
    }
  }
}

TEST_CASE("the range of a list applies to each of its numbers") {
  const Parameter plan{"plan", ParameterType::text, "", kCommaSeparated, ""};
  CHECK(is_between(&plan, "shadow, 10%, 50%, primary", "1%", "80%"));
  CHECK(is_between(&plan, "[shadow, 10%]", "1%", "80%"));
  CHECK_FALSE(is_between(&plan, "[shadow, 99%]", "1%", "80%"));
  CHECK_FALSE(is_between(&plan, "10%, 0.9, primary", "1%", "80%"));
  const Parameter backoff{"backoff", ParameterType::duration_range, "", "", ""};
  CHECK(is_between(&backoff, "10ms..1s", "1ms", "1s"));
  CHECK_FALSE(is_between(&backoff, "10ms..2s", "1ms", "1s"));
}

TEST_CASE("allowed values that are lists can be told apart") {
  CHECK(OpenSetting{"plan", "Steps", {"primary", "5%, primary"}}.allowed_text() == "“primary” or “5%, primary”");
}

}  // namespace orrery::challenge::shop
