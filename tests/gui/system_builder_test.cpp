#include "study/builder/system_builder.h"

#include <algorithm>

#include <catch2/catch.hpp>

#include "models/templates.h"
#include "models/variant_edit.h"
#include "patterns/registry.h"
#include "study/builder/system_sketch.h"
#include "support/yaml_edits.h"

namespace orrery::gui {
namespace {

struct SystemInTheMaking {
  builder::SystemBuilder builder() const { return {scenario_text_as(text, "mine.yaml"), variant}; }
  void take(const EditedText& edited) {
    if (!edited) FAIL(edited.error());
    text = *edited;
  }
  void add(const std::string& name, std::string_view kind) { take(builder().withGroup(name, *find_node_kind(kind))); }
  bool offers(const builder::GroupLink& link) const {
    return std::ranges::count(builder().possibleLinks(link.from, link.target()), link) > 0;
  }
  void connect(const builder::GroupLink& link) {
    INFO(link.from << " " << link.setting << " " << link.to << "\n" << text);
    REQUIRE(offers(link));
    take(builder().withLink(link));
  }
  std::string errors() const {
    const auto scenario = load_scenario_text(scenario_text_as(text, "mine.yaml"));
    return scenario ? "" : scenario.error().str();
  }

  std::string text = starterTemplates().front().text.toStdString();
  std::string variant = {};
};

TEST_CASE("a client, an ambassador and a service are connected in either order") {
  SystemInTheMaking system;
  system.add("app", "client");
  system.add("proxy", "ambassador");
  system.add("web", "service");
  system.add("other", "service");
  std::vector<builder::GroupLink> links{{"app", "", "proxy"}, {"proxy", "", "web"}};
  if (GENERATE(false, true)) std::ranges::reverse(links);
  for (const builder::GroupLink& link : links) {
    CHECK_FALSE(system.offers({"web", "", "app"}));
    CHECK_FALSE(system.offers({"web", "publishes_to", "other"}));
    system.connect(link);
    if (link.from == "proxy") CHECK_FALSE(system.offers({"proxy", "", "other"}));
  }
  CHECK(system.errors().empty());
  CHECK_FALSE(system.offers({"web", "", "proxy"}));
}

TEST_CASE("the sketch asks for a connection only where one is missing") {
  SystemInTheMaking system;
  system.add("web", "service");
  system.add("app", GENERATE("client", "ambassador", "consumer"));
  CHECK_THAT(builder::adviceFor(system.builder()), Catch::Matchers::StartsWith("app needs a connection"));
  system.take(system.builder().without({builder::ScenarioPart::Type::group, "app"}));
  system.take(test::with_value(system.text, {"system", "web", "workers"}, "calls"));
  CHECK_THAT(builder::adviceFor(system.builder()), Catch::Matchers::StartsWith("The system cannot run yet"));
  CHECK_THAT(builder::sketchOf(system.builder(), {900, 400}).summary, Catch::Contains("incomplete"));
}

TEST_CASE("a call's form shows the default policies, and switches one off") {
  SystemInTheMaking system;
  system.add("app", "client");
  system.add("web", "service");
  system.take(system.builder().withSetting({builder::ScenarioPart::Type::scenario}, {"call_defaults.timeout", "70ms"}));
  system.take(system.builder().withSetting({builder::ScenarioPart::Type::scenario}, {"call_defaults.retry", "{}"}));
  const builder::ScenarioPart call{builder::ScenarioPart::Type::link, {}, {"app", "", "web"}};
  system.connect(call.link);
  const auto field = [&](const std::string& path) {
    const builder::PartForm form = builder::formOf(system.builder().root(), call);
    return *std::ranges::find(form.fields, path, &editing::SettingField::path);
  };
  CHECK(field("timeout").value.empty());
  CHECK(std::string(field("timeout").parameter.default_text) == "70ms");
  CHECK(field("retry").value == "{}");
  const std::string before = system.text;
  system.take(system.builder().withSetting(call, {"retry", ""}));
  CHECK(field("retry").value.empty());
  const std::vector<editing::SettingDifference> changes = editing::settingDifferences(before, system.text, {});
  REQUIRE(changes.size() == 1);
  CHECK(editing::wordsOf(changes[0], system.builder().root()).before == "on");
  CHECK(editing::wordsOf(changes[0], system.builder().root()).after == "off");
  system.take(withVariant(system.text, {}, "Plain", changes));
  CHECK(field("retry").value == "{}");
  system.variant = "plain";
  CHECK(field("retry").value.empty());
  CHECK(system.errors().empty());
}

TEST_CASE("groups that need each other are connected one link at a time") {
  SystemInTheMaking system;
  system.add("user", "client");
  system.add("router", "shard-router");
  system.add("shard", "shard");
  system.add("map", "shard-directory");
  CHECK_FALSE(system.offers({"shard", "directory", "router"}));
  for (const builder::GroupLink& link : std::vector<builder::GroupLink>{{"user", "", "router"},
                                                                        {"router", "", "shard"},
                                                                        {"router", "directory", "map"},
                                                                        {"shard", "directory", "map"},
                                                                        {"map", "shards", "shard"}})
    system.connect(link);
  CHECK(system.errors() == "");
}

TEST_CASE("a facade gets its calls one at a time, and a relay only a source of events") {
  SystemInTheMaking system;
  system.add("front", "facade");
  system.add("old", "service");
  system.add("new", "service");
  system.connect({"front", "", "old"});
  system.connect({"front", "", "new"});
  CHECK(system.errors() == "");
  system.add("relay", "relay");
  system.add("store", "event-store");
  CHECK_FALSE(system.offers({"relay", "subscribes_to", "old"}));
  CHECK_FALSE(system.offers({"relay", "publishes_to", "store"}));
  CHECK(system.offers({"relay", "subscribes_to", "store"}));
}

TEST_CASE("every link that is offered in a starter leaves it valid (long)") {
  const std::vector<Template> starters = starterTemplates();
  REQUIRE(starters.size() > 8);
  for (const Template& starter : std::span(starters).subspan(1, 8)) {
    SystemInTheMaking system{starter.text.toStdString()};
    system.add("extra", "service");
    const builder::SystemBuilder builder = system.builder();
    for (const std::string& group : builder.groups())
      for (const std::string& other : builder.groups())
        for (const builder::GroupLink& link : builder.possibleLinks(group, other))
          CHECK(SystemInTheMaking{builder.withLink(link).value_or("")}.errors() == "");
  }
}

TEST_CASE("forms show and change the settings of groups and calls, as the variant has them") {
  SystemInTheMaking system{R"(orrery: 1
title: Mine
run_for: 1s
system:
  app:
    kind: client
    calls:
      web:
        timeout: 1s  # patience
  web: { kind: service, workers: 2, count: 2 }  # small
variants:
  - { id: wide, set: { system.web.workers: 8 } }
)",
                           "wide"};
  const builder::ScenarioPart web{builder::ScenarioPart::Type::group, "web"},
      call{builder::ScenarioPart::Type::link, {}, {"app", "", "web"}};
  const builder::PartForm form = builder::formOf(system.builder().root(), web);
  CHECK(std::ranges::find(form.fields, "workers", &editing::SettingField::path)->value == "8");
  CHECK_THAT(system.builder().withSetting(web, {"workers", "many"}).error(), Catch::Matchers::StartsWith("expected"));
  for (const editing::SettingChange& change :
       {editing::SettingChange{"count", ""}, {"workers", "9"}, {"data", "key-value"}})
    system.take(system.builder().withSetting(web, change));
  CHECK_THAT(system.text, Catch::Contains("web: { kind: service, workers: 2, data: key-value }  # small") &&
                              Catch::Contains("system.web.workers: 9"));
  system.take(system.builder().withSetting(call, {"retry.max_attempts", "2"}));
  CHECK_THAT(system.text, Catch::Contains("1s  # patience\n        retry: { max_attempts: 2 }\n"));
  std::vector<std::string> main;
  for (const editing::SettingField& field : builder::formOf(system.builder().root(), call).fields)
    if (field.isMain && field.path.find('.') == std::string::npos) main.push_back(field.path);
  CHECK(main == std::vector<std::string>{"timeout", "retry", "breaker"});
  CHECK(system.errors() == "");
  CHECK_THAT(system.builder().newError(system.builder().without(web).value_or("")), !Catch::Matchers::Equals(""));
  CHECK_FALSE(system.builder().withGroup("web", *find_node_kind("service")));
  CHECK_FALSE(system.builder().withGroup("a: b", *find_node_kind("service")));
}

TEST_CASE("every kind can be added, and its form has all its settings", "[slow]") {
  for (const NodeKind& kind : node_kinds()) {
    INFO(kind.name);
    SystemInTheMaking system;
    const std::string name = system.builder().freeName(std::string(kind.name));
    system.add(name, kind.name);
    const auto fields = builder::formOf(system.builder().root(), {builder::ScenarioPart::Type::group, name}).fields;
    for (const Parameter& parameter : *kind.parameters)
      CHECK(std::ranges::count(fields, parameter.path, &editing::SettingField::path) == 1);
  }
}

}  // namespace
}  // namespace orrery::gui
