#include "scenario/editing/overrides.h"

#include <random>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

#include "base/text/json.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/idle_removal.h"
#include "scenario/library.h"
#include "study/moves/catalogue.h"
#include "support/suite.h"

namespace orrery::moves {

namespace {

const std::string kCommented = R"(orrery: 1
title: Shop
run_for: 1s
system:
  user: { kind: client, calls: { api: { timeout: 1s } } }  # people
  api:
    kind: service  # ours
    calls:
      # the store
      db:
        timeout: 200ms  # agreed
  db: { kind: service }
)";
const std::string kDefaultAttempts = "call_defaults.retry.max_attempts";
const Overrides kThroughProxy{{"system.proxy", "{kind: ambassador, calls: {db: {timeout: 50ms}}}"},
                              {"system.api.calls", "{proxy: {timeout: 200ms}}"}};

std::string overridden(const std::string& text, const Overrides& overrides, const std::string& variant = {}) {
  const EditedText edited = editing::with_overrides({text, "shop.yaml", "shop", {}}, {variant, overrides});
  return edited ? *edited : edited.error();
}

std::string with_each(std::string text, const std::string& old, const std::string& now) {
  REQUIRE(text.find(old) != std::string::npos);
  for (std::size_t at = text.find(old); at != std::string::npos; at = text.find(old, at + now.size()))
    text.replace(at, old.size(), now);
  return text;
}

// The moves, the settings of all variants and knobs, and maps that are replaced, reordered or removed.
std::vector<Overrides> possible_overrides(const Scenario& scenario) {
  std::vector<Overrides> all{{{kDefaultAttempts, "2"}}, {{"system.added", "{kind: service}"}}};
  for (const Offer& offer : offers_for(scenario, {})) all.push_back(offer.overrides);
  for (const auto& variant : scenario.variants) all.push_back(variant.set);
  for (const Knob& knob : scenario.knobs) all.push_back({{knob.path, knob.values.empty() ? knob.low : knob.values[0]}});
  for (const Fault& fault : scenario.faults)
    all.insert(all.end(), {Overrides{{"faults." + fault.id, "none"}},
                           Overrides{{fmt::format("faults.{}.enabled", fault.id), "false"}}});
  const YamlNode tree = tree_of(scenario);
  for (YamlEntry group : child(tree, "system")->entries) {
    const auto add = [&](std::string_view path, const std::string& value) {
      all.push_back({{fmt::format("system.{}{}", group.key, path), value}});
    };
    all.push_back({{"faults.added", fmt::format("{{at: 50ms, pause: {}, for: 20ms}}", group.key)}});
    add(".arrivals.rate", "17/s");
    for (YamlEntry& entry : group.value.entries) {
      std::ranges::reverse(entry.value.entries);
      add("." + entry.key, entry.value.is_map() ? flow_yaml(entry.value) : "none");
    }
    std::ranges::reverse(group.value.entries);
    add("", flow_yaml(group.value));
  }
  return all;
}

std::string early_fingerprint(const Scenario& scenario) {
  const auto result = launch([&] {
    return run_scenario(scenario,
                        {.seed = 1, .until = Instant() + Duration::milliseconds(200), .sinks = {}, .measures = false});
  });
  return result ? result->fingerprint : "no run";
}

void check_random_overrides(const ScenarioText& source, std::mt19937& random) {
  const auto variants = load_scenario_text(source).value().variants;
  const std::size_t chosen = random() % (variants.size() + 1);
  LoadOptions options{chosen < variants.size() ? variants[chosen].id : "", {}};
  Scenario wanted = load_scenario_text(source, options).value();
  for (int step = 0; step < 4; ++step) {
    const std::vector<Overrides> all = possible_overrides(wanted);
    LoadOptions more = options;
    std::ranges::copy(all[random() % all.size()], std::back_inserter(more.overrides));
    if (const auto valid = load_scenario_text(source, more)) std::tie(options, wanted) = std::pair(more, *valid);
  }
  INFO(fmt::format("{} {} {}", source.name, options.variant, options.overrides));
  const EditedText text = editing::with_overrides(source, options);
  CHECK((text ? "" : text.error()) == "");
  if (!text) return;
  ScenarioText edited = source;
  edited.text = *text;
  const Scenario written = load_scenario_text(edited, {options.variant, {}}).value();
  // A setting that the overrides leave without an effect goes, with its comment.
  YamlNode flat = tree_of(wanted);
  for (const std::string_view key : {"variants", "knobs", "expect", "result", "show"}) erase(flat, key);
  ScenarioText flattened = source;
  flattened.text = document_yaml(flat);
  const bool keeps_all = idle_places(flattened).empty();
  if (keeps_all) CHECK(std::ranges::count(*text, '#') >= std::ranges::count(source.text, '#'));
  // New defaults make a policy that is switched off keep its `none`, which tree_of() does not show.
  if (keeps_all && std::ranges::count(options.overrides, kDefaultAttempts, &Overrides::value_type::first) == 0)
    CHECK(is_same_tree(*child(tree_of(written), "system"), *child(tree_of(wanted), "system"), {"system"}));
  CHECK(std::ranges::equal(written.faults, wanted.faults, {}, &Fault::id, &Fault::id));
  CHECK(early_fingerprint(written) == early_fingerprint(wanted));
}

}  // namespace

TEST_CASE("a mistyped name adds no group and no call") {
  CHECK(overridden(kCommented, {{"system.apy", "{workers: 3}"}}).starts_with("this scenario has no group 'apy'"));
  CHECK(overridden(kCommented, {{"system.apy.kind", "service"}}).starts_with("this scenario has no group 'apy'"));
  CHECK(
      overridden(kCommented, {{"system.api.calls.bd", "{timeout: 1s}"}}).starts_with("this scenario has no call 'bd'"));
  CHECK(overridden(kCommented, {{"system.user.calls.db.timeout", "1s"}}).starts_with("this scenario has no call 'db'"));
}

TEST_CASE("a redirected call keeps its comments, its knob, its variants and its line endings") {
  const std::string before = kCommented +
                             "knobs: [{ path: system.api.calls.db.timeout, range: 1s..2s }]\n"
                             "variants: [{ id: a, set: { system.api.calls.db.timeout: 1s } }]\n";
  std::string after = with_each(with_each(before, "      db:", "      proxy:"), ".db.", ".proxy.");
  after = with_each(after, "knobs:", "  proxy: { kind: ambassador, calls: { db: { timeout: 50ms } } }\nknobs:");
  CHECK(overridden(before, kThroughProxy) == after);
  CHECK(overridden(with_each(before, "\n", "\r\n"), kThroughProxy) == with_each(after, "\n", "\r\n"));
}

TEST_CASE("a setting that an override leaves without an effect is removed") {
  const std::string codel = with_each(kCommented, "db: { kind: service }",
                                      "db: { kind: service, queue: { discipline: codel, target: 9ms } }");
  CHECK(overridden(codel, {{"system.db.queue.discipline", "lifo"}}) == with_each(codel, "codel, target: 9ms", "lifo"));
}

TEST_CASE("a replaced map is edited only where it differs") {
  CHECK(overridden(kCommented, {{"system.api", "{calls: {db: {timeout: 9ms}}, kind: service}"}}) ==
        with_each(kCommented, "200ms", "9ms"));
  CHECK(overridden(kCommented, {{"system.log", "{kind: service}"},
                                {"system.api.calls", "{log: {timeout: 1s}, db: {timeout: 200ms}}"}}) ==
        with_each(kCommented, "# the store", "log: { timeout: 1s }\n      # the store") + "  log: { kind: service }\n");
}

TEST_CASE("a change goes into the variant that decides it") {
  const std::string text = kCommented +
                           "variants: [{ id: a, set: { system.log: { kind: service }, "
                           "system.db.calls.log: { timeout: 7s }, system.db.workers: 77 } }]\n";
  CHECK(overridden(text, {{"system.db.workers", "5"}}, "a") == with_each(text, "77", "5"));
  CHECK(overridden(text, {{"system.db.calls.log.timeout", "5s"}}, "a") == with_each(text, "7s", "5s"));
  CHECK(overridden(text, {{"system.api.calls.db.timeout", "5s"}}, "a") == with_each(text, "200ms", "5s"));
}

TEST_CASE("a form and an override write a change to the same place") {
  const std::string text = kCommented + R"(variants:
  - id: a
    set:
      system.log: { kind: service }
      system.user.arrivals: poisson rate=5/s
      system.db.workers: 77  # many
      system.api.calls.db.retry.max_attempts: 4
      faults.nap: { at: 5ms, pause: db, for: 9ms }
)";
  const auto [path, value, old, now] = GENERATE(table<std::string, std::string, std::string, std::string>({
      {"system.db.workers", "5", "77", "5"},
      {"system.api.calls.db.timeout", "5s", "200ms", "5s"},
      {"system.log.workers", "3", "log: { kind: service }", "log: { kind: service, workers: 3 }"},
      {"system.user.arrivals.rate", "7/s", "5/s", "7/s"},
      {"faults.nap.for", "8ms", "9ms", "8ms"},
      {"system.api.calls.db.retry.max_attempts", "2", "attempts: 4", "attempts: 2"},
  }));
  CHECK(overridden(text, {{path, value}}, "a") == with_each(text, old, now));
  CHECK(editing::withSetting(text, "a", path, value).value() == with_each(text, old, now));
}

TEST_CASE("a cleared field has its default in the variant, and a removed part takes the variant's settings along") {
  const std::string head = with_each(kCommented, "db: { kind: service }", "db: { kind: service, count: 2 }");
  const std::string retry = ", system.api.calls.db.retry.max_attempts: 4";
  const std::string text = head + "variants: [{ id: a, set: { system.db.count: 7" + retry + " } }]\n";
  CHECK(editing::withSetting(text, "a", "system.db.count", "").value() == with_each(text, "count: 7", "count: 1"));
  CHECK(editing::withSetting(text, "a", "system.api.calls.db.retry", "").value() == with_each(text, retry, ""));
  CHECK(overridden(text, {{"system.api.calls.db.retry", "none"}}, "a") == with_each(text, retry, ""));
  const std::string broken = with_each(text, retry, ", system.gone.count: 2");
  CHECK(editing::withSetting(broken, "a", "system.db.count", "3").value() == with_each(broken, "count: 7", "count: 3"));
}

TEST_CASE("a change that would break another variant stays in the chosen one") {
  const std::string text =
      kCommented + "variants:\n  - { id: a, set: { system.api.calls.db.timeout: 1s } }\n  - id: b\n";
  CHECK(overridden(text, {{"system.api.calls.db", "none"}}, "b") == text + "    set: { system.api.calls.db: none }\n");
}

TEST_CASE("a change of an anchor or a merged key reaches no other group") {
  const std::string text = kCommented + "  a: &x { kind: service, workers: 2 }\n  b: *x\n  c: { <<: *x }\n";
  for (const std::string changed : {"a", "b", "c"}) {
    const YamlNode root = parse_map(overridden(text, {{"system." + changed, "{kind: service}"}})).value_or(empty_map());
    for (const std::string group : {"a", "b", "c"})
      CHECK((yaml_at(root, {"system", group, "workers"}) == nullptr) == (group == changed));
  }
}

TEST_CASE("the other faults keep their names when one is removed") {
  const std::string first = "  - { at: 1ms, pause: db }\n", second = "  - { at: 2ms, pause: api }\n";
  const std::string text = kCommented + "faults:\n" + first + second;
  CHECK(overridden(text, {{"faults.fault-1", "none"}}) == with_each(text, first, "  - none\n"));
  CHECK(overridden(text, {{"faults.fault-2", "none"}}) == with_each(text, second, ""));
}

TEST_CASE("a JSON scenario stays JSON, and keeps a sentence about a removed part") {
  const std::string json = R"({"orrery": 1, "title": "Shop", "run_for": "1s", "result": "{requests of db}",
    "system": {"api": {"kind": "service", "calls": {"db": {"timeout": "200ms"}}}, "db": {"kind": "service"}}})";
  for (const Overrides& overrides :
       {kThroughProxy, Overrides{{"system.db.count", "2"}, {"system.db.service_time", "5ms"}},
        Overrides{{"faults.added", "{at: 50ms, pause: db, for: 20ms}"}, {kDefaultAttempts, "2"}},
        Overrides{{"system.api.calls.db", "none"}, {"system.db", "none"}}}) {
    const std::string text = overridden(json, overrides);
    INFO(text);
    REQUIRE(is_json(text));
    CHECK_THAT(text, Catch::Contains("{requests of db}"));
    CHECK(early_fingerprint(load_scenario_text(scenario_text_as(text, "shop.json")).value()) ==
          early_fingerprint(load_scenario_text(scenario_text_as(json, "shop.json"), {{}, overrides}).value()));
  }
}

TEST_CASE("a sentence about a removed part becomes a comment") {
  const std::string sentence = "result: \"{requests of log}\"\n";
  CHECK(overridden(kCommented + "  log: { kind: service }\n" + sentence, {{"system.log", "none"}}) ==
        kCommented + "\n# This refers to a part that was removed or replaced.\n# " + sentence);
}

TEST_CASE("an override upgrades a text of format 1 that has the setting's old name") {
  const std::string text = kCommented + "  log: { kind: event-store, delivery: { retries: 2 } }\n";
  CHECK(overridden(text, {{"system.log.delivery.max_attempts", "4"}}) ==
        with_each(with_each(text, "retries: 2", "max_attempts: 4"), "orrery: 1", "orrery: 2"));
}

TEST_CASE("the edited text of a shipped scenario runs as its random overrides do (sampled)", "[slow]") {
  std::mt19937 random(1);
  for (const LibraryEntry& entry : test::sample(test::one_in(4, library_entries(), 0), 5))
    check_random_overrides(read_scenario_text(entry.name).value(), random);
}

}  // namespace orrery::moves
