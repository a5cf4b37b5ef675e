// Edits of services that have `handles`, as an imported draft has. The loader and real runs judge them.
#include <catch2/catch.hpp>

#include "patterns/registry.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/stepped_value.h"
#include "scenario/idle_removal.h"
#include "study/builder/placements.h"

namespace orrery::builder::handler_tests {
namespace {

using PartType = ScenarioPart::Type;

const std::string kDraft = R"(orrery: 2
title: A draft
run_for: 5s
call_defaults: { timeout: none }  # assumed
system:
  users: { kind: client, arrivals: constant rate=2/s, operation: GET /trip, calls: { front: {} } }
  front:
    kind: service
    calls: { account: {}, maps: {} }
    handles:
      GET /trip:
        service_time: 1ms  # measured
        steps:
          - { call: account, operation: GET /account, delay: 2ms }  # measured
          - call: maps
            operation: GET /way
            times: 4  # measured
            at_once: 2  # inferred
  account:
    kind: service
    calls: { sql: {} }
    handles:
      GET /account:
        service_time: 1ms  # measured
        steps:
          - { call: sql, operation: SELECT a.b }  # measured
  sql:
    kind: service
    handles:
      SELECT a.b:
        service_time: 30ms  # measured
  maps:
    kind: service
    handles:
      GET /way:
        service_time: 5ms  # measured
)";
const std::string kFront = "system.front.handles.GET /trip.steps";

SystemBuilder draft(const std::string& text = kDraft, const std::string& variant = {}) {
  return {scenario_text_as(text, "draft.yaml"), variant};
}

// As the editor does, it also removes the settings that have lost their effect.
SystemBuilder after(const SystemBuilder& system, const EditedText& edited) {
  INFO((edited ? *edited : edited.error()));
  REQUIRE(edited.has_value());
  SystemBuilder changed = system.with(without_idle_settings(system.with(*edited).source()).text);
  CHECK(changed.errors() == std::vector<std::string>());
  return changed;
}

void check_run(const SystemBuilder& system, const std::string& expectations) {
  INFO(system.text() << expectations);
  const auto scenario = load_scenario_text(system.with(system.text() + "expect: [" + expectations + "]\n").source(),
                                           {system.variant(), {}});
  INFO((scenario ? "" : scenario.error().front().text));
  REQUIRE(scenario.has_value());
  for (const Diagnostic& warning : scenario->warnings) CHECK_THAT(warning.text, !Catch::Contains("no step"));
  const auto result = launch([&] { return run_scenario(*scenario, {.seed = 1, .until = {}, .sinks = {}}); });
  REQUIRE(result.has_value());
  CHECK(verdict_of(*result) == Verdict::held);
}

void check_traffic(const SystemBuilder& system, const std::string& group) {
  check_run(system, "success_rate of users == 100%, requests of " + group + " >= 1");
}

std::string steps_of_front(const SystemBuilder& system) {
  return editing::givenValue(system.root(), kFront).value_or("");
}

std::string front_with(const std::string& steps) {
  const std::size_t begin = kDraft.find("steps:"), end = kDraft.find("\n  account:");
  return std::string(kDraft).replace(begin, end - begin, "steps: " + steps);
}

Block block_labelled(const std::string& label) {
  const std::vector<Block> blocks = mainGroupBlocks();
  return *std::ranges::find(blocks, label, &Block::label);
}

SystemBuilder placed(const SystemBuilder& system, const std::string& label, const std::string& text) {
  const std::vector<PatternChoice> choices = placementsOf(system, block_labelled(label)).value();
  const auto choice = std::ranges::find(choices, text, &PatternChoice::text);
  INFO(text);
  REQUIRE(choice != choices.end());
  return after(system, choice->apply(system));
}

editing::SettingField field_labelled(const PartForm& form, const std::string& label) {
  const auto field = std::ranges::find(form.fields, label, &editing::SettingField::label);
  REQUIRE(field != form.fields.end());
  return *field;
}

TEST_CASE("the form of a service shows the time of its handler, and a new one changes the run") {
  const SystemBuilder system = draft();
  const ScenarioPart sql{PartType::group, "sql"};
  const PartForm form = formOf(system.root(), sql);
  CHECK(std::ranges::count(form.fields, "service_time", &editing::SettingField::path) == 0);
  const editing::SettingField time = field_labelled(form, "service time of SELECT a.b");
  CHECK(time.value == "30ms");
  check_run(system, "p50 latency of users <= 100ms");
  const SystemBuilder slower = after(system, system.withSetting(sql, {time.path, "200ms"}));
  CHECK_THAT(slower.text(), Catch::Contains("service_time: 200ms\n"));
  check_run(slower, "p50 latency of users >= 200ms");
  CHECK_THAT(after(system, system.withSetting(sql, {time.path, "30ms"})).text(),
             Catch::Contains("service_time: 30ms\n"));
  CHECK_FALSE(system.withSetting(sql, {time.path, "{ y: 1 }, z: { }"}));
}

TEST_CASE("the form of a call shows the values of its steps in place of their defaults") {
  const SystemBuilder system = draft();
  const ScenarioPart call{PartType::link, {}, {"front", {}, "maps"}};
  const PartForm form = formOf(system.root(), call);
  CHECK(std::ranges::count(form.fields, "times", &editing::SettingField::path) == 0);
  const editing::SettingField times = field_labelled(form, "step 2 of GET /trip: times");
  CHECK(times.value == "4");
  check_run(after(system, system.withSetting(call, {times.path, "40"})), "p50 latency of users >= 100ms");
}

TEST_CASE("a form offers a group's time exactly if the loader accepts it, and no `calling` beside steps") {
  const auto offers = [](const SystemBuilder& system, std::string_view path) {
    const PartForm form = formOf(system.root(), {PartType::group, "spare"});
    return std::ranges::count(form.fields, path, &editing::SettingField::path) > 0;
  };
  const std::string head = kDraft + "  spare:\n    kind: service\n    handles:\n      get: { service_time: 5ms }\n";
  const std::string data = "    data: key-value\n", other = "      other: { service_time: 1ms }\n";
  for (const std::string& more : {std::string(), other, std::string("      put: {}\n"), data, other + data}) {
    const SystemBuilder system = draft(head + more);
    INFO(more);
    REQUIRE(system.errors() == std::vector<std::string>());
    CHECK(offers(system, "service_time") == draft(head + more + "    service_time: 9ms\n").errors().empty());
    CHECK_FALSE(offers(system, "calling"));
  }
}

TEST_CASE("the buttons of a measured time scale all its percentiles, and a bare number replaces them") {
  const editing::SettingField field{"time",
                                    {"time", ParameterType::distribution, "", "", ""},
                                    "percentiles min=800us p50=400ms p99.9=800ms max=1.2s"};
  int cursor = 0;
  CHECK(editing::steppedValue(field, 1, cursor) == "percentiles min=1ms p50=500ms p99.9=1s max=1.5s");
  CHECK(editing::steppedValue(field, -1, cursor) == "percentiles min=600us p50=300ms p99.9=600ms max=900ms");
  CHECK(editing::changeOf(field, "70").yaml == "70us");
}

TEST_CASE("a call that a variant adds beside its own takes its step along, and leaves the original valid") {
  const SystemBuilder system = draft(kDraft + R"(variants:
  - id: more
    set:
      system.account.calls.maps: {}
      system.account.handles.GET /account.steps: [{ call: sql, operation: SELECT a.b }, { call: maps, operation: GET /way }]
)",
                                     "more");
  const SystemBuilder added = after(system, system.withGroup("log", *find_node_kind("service")));
  const SystemBuilder linked = after(added, added.withLink({"account", {}, "log"}));
  check_traffic(linked, "log");
  check_run(draft(linked.text()), "success_rate of users == 100%");
}

TEST_CASE("any service of a draft can be removed, and any of its calls disconnected") {
  const SystemBuilder system = draft();
  for (const ScenarioPart& part : partsOf(system.root())) {
    if (part.type == PartType::scenario || part.name == "users" || part.name == "front" || part.link.from == "users")
      continue;
    INFO(part.name << part.link.text());
    check_run(after(system, withPartTakenOut(system, part)), "success_rate of users == 100%");
  }
  CHECK(steps_of_front(after(system, withPartTakenOut(system, {PartType::group, "account"})))
            .starts_with("[{ call: sql, operation: SELECT a.b, delay: 2ms }, "));
}

TEST_CASE("a disconnected call takes its steps with it, wherever they are") {
  const auto [before, left] = GENERATE(table<std::string, std::string>(
      {{"[maps, account]", "[account]"},
       {"[{ parallel: [maps, { steps: [maps] }], at_once: 1 }, account]", "[account]"},
       {"[{ one_of: [account, { call: maps, weight: 3 }] }]", "[{ one_of: [account, { steps: [], weight: 3 }] }]"},
       {"[{ one_of: [maps, maps] }, account]", "[account]"},
       {"[{ call: account, on_failure: [maps], undo: [maps] }, account]", "[{ call: account }, account]"}}));
  std::string text = front_with(before);
  text.replace(text.find("{ account: {}, maps: {} }"), 25,
               "{ account: { operation: GET /account }, maps: { operation: GET /way } }");
  const SystemBuilder system = draft(text);
  REQUIRE(system.errors() == std::vector<std::string>());
  CHECK(steps_of_front(after(system, system.without({PartType::link, {}, {"front", {}, "maps"}}))) == left);
  CHECK(steps_of_front(after(system, system.withSetting({PartType::group, "maps"}, {"name", "ways"}))).find("maps") ==
        std::string::npos);
}

TEST_CASE("the variants, knobs and rolling updates of a draft follow a removed step") {
  const std::string both = "[{ call: maps, operation: GET /way }, { call: account, operation: GET /account }]";
  const SystemBuilder system =
      draft(kDraft + "knobs:\n  - { path: " + kFront + ".1.delay, values: [1ms] }\n  - { path: " + kFront +
            ".2.times, values: [3] }\nvariants:\n  - { id: a, set: { " + kFront + ": " + both + " } }\n" +
            "  - { id: b, set: { " + kFront + ".1.delay: 9ms, " + kFront + ".2.times: 9 } }\n" +
            "faults: [{ at: 1s, rolling-update: front, set: { handles: { GET /trip: { steps: " + both + " } } } }]\n");
  const YamlNode rest = system.with(system.without({PartType::link, {}, {"front", {}, "account"}}).value()).file();
  CHECK(flow_yaml(*child(rest, "knobs")) == "[{ path: " + kFront + ".2.times, values: [3] }]");
  CHECK(flow_yaml(*child(rest, "variants")) ==
        "[{ id: a, set: { " + kFront + ": [{ call: maps, operation: GET /way }, none] } }, { id: b, set: { " + kFront +
            ".2.times: 9 } }]");
  CHECK(flow_yaml(*child(rest, "faults")).find("account") == std::string::npos);
}

TEST_CASE("a call that only one variant has loses its steps only there") {
  const SystemBuilder system = draft(
      kDraft + "variants: [{ id: a, set: { system.front.calls: { account: {}, maps: { timeout: 1s } } } }]\n", "a");
  const SystemBuilder rest = after(system, system.without({PartType::link, {}, {"front", {}, "maps"}}));
  CHECK(steps_of_front(rest).find("maps") == std::string::npos);
  CHECK(steps_of_front(draft(rest.text())) == steps_of_front(draft()));
}

TEST_CASE("a group that a service of a draft calls gets its requests", "[slow]") {
  const SystemBuilder system = draft();
  const SystemBuilder stored = placed(system, "Database", "maps calls database");
  CHECK_THAT(stored.text(), Catch::Contains("steps:\n          - { call: database, operation: get }\n"));
  check_traffic(stored, "database");
  check_traffic(after(system, system.withLink({"maps", {}, "sql"})), "sql");
  const SystemBuilder longer = placed(system, "Service", "maps calls service");
  check_traffic(longer, "service");
  check_traffic(placed(longer, "Database", "service calls database"), "database");
  check_traffic(placed(system, "Client", "client calls sql"), "sql");
}

TEST_CASE("a cache, a proxy and a service fit into every call of a draft", "[slow]") {
  const SystemBuilder system = draft();
  const std::string label = GENERATE("Cache", "Proxy", "Service"), name = block_labelled(label).groupName();
  for (const ScenarioPart& part : partsOf(system.root())) {
    if (part.type != PartType::link) continue;
    const SystemBuilder larger = placed(system, label, name + " between " + part.link.from + " and " + part.link.to);
    CHECK(std::ranges::count(larger.text(), '#') == std::ranges::count(system.text(), '#'));
    check_traffic(larger, part.link.to);
  }
}

}  // namespace
}  // namespace orrery::builder::handler_tests
