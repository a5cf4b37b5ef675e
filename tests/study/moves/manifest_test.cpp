// Changes of a group that is written as a Kubernetes manifest, as a remedy and as a form makes them.
#include <algorithm>
#include <map>
#include <random>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "scenario/editing/overrides.h"
#include "support/locations.h"
#include "support/suite.h"

namespace orrery::moves {
namespace {

using TextsByPath = std::map<std::string, std::string>;

ScenarioText manifest_file(const std::string& name) {
  return read_scenario_text(ORRERY_SOURCE_DIR "/tests/run/supervisor/data/" + name + ".yaml").value();
}

void add_scalars(TextsByPath& scalars, const std::string& path, const YamlNode& node) {
  if (node.is_text()) scalars[path] = node.text;
  for (const YamlEntry& entry : node.entries) add_scalars(scalars, path + "/" + entry.key, entry.value);
  for (std::size_t i = 0; i < node.items.size(); ++i)
    add_scalars(scalars, fmt::format("{}/{}", path, i), node.items[i]);
}

// The paths of the scalars that the second text has changed or lost.
std::vector<std::string> changed_scalars(const std::string& before, const std::string& after) {
  TextsByPath old, now;
  add_scalars(old, "", parse_map(before).value_or(empty_map()));
  add_scalars(now, "", parse_map(after).value_or(empty_map()));
  std::vector<std::string> changed;
  for (const auto& [path, text] : old)
    if (!now.contains(path) || now[path] != text) changed.push_back(path);
  return changed;
}

TextsByPath loaded_deployments(const Scenario& scenario) {
  TextsByPath settings;
  for (const Group& group : scenario.groups) {
    settings[group.name + ".count"] = std::to_string(group.count);
    if (!group.values.has("deployment")) continue;
    for (const Parameter& setting : deployment::settings()) {
      if (!group.values.has(setting.path)) continue;
      settings[fmt::format("{}.{}", group.name, setting.path)] =
          setting.type == ParameterType::duration ? fmt::format("{}", group.values.duration(setting.path).seconds())
                                                  : std::string(group.values.text(setting.path));
    }
  }
  return settings;
}

// Most settings refuse most of these, so the test draws until one fits.
const std::vector<std::string> kValuesToDraw{"none", "{}",  "0",     "1",     "2",    "7",        "0s",      "3s",
                                             "1min", "40%", "250ms", "150m",  "tcp",  "exec",     "request", "min",
                                             "pod",  "web", "200Mi", "false", "true", "3 per 20s"};

TEST_CASE("a random change of a manifest runs like the override, and keeps the other keys (swept)", "[slow]") {
  std::vector<std::string> paths{"count"};
  for (const Parameter& setting : deployment::settings()) paths.emplace_back(setting.path);
  for (std::uint64_t seed = 1; seed <= test::last_seed(30); ++seed) {
    std::mt19937_64 random(seed);
    const auto draw = [&](const std::vector<std::string>& from) { return from[random() % from.size()]; };
    ScenarioText file = manifest_file(draw({"manifest", "manifest-printed", "manifest-remedy", "manifest-list"}));
    file.text += "x-generated: true\n";  // a random setting may have no effect
    for (int changes = 0; changes < 8;) {
      const std::string group = file.text.find("beside") != std::string::npos ? draw({"web", "proxy"}) : "web";
      const std::string path = draw(paths), value = draw(kValuesToDraw),
                        whole = fmt::format("system.{}.{}", group, path);
      const Parameter* setting = deployment::settings().find(path);
      const bool is_section = setting != nullptr && setting->type == ParameterType::section;
      const bool removes = value == "none" || value == "{}";
      if (path == "deployment" || (!removes && (is_section || (setting && !read_parameter(*setting, value))))) continue;
      const LoadOptions options{{}, {{whole, value}}};
      const auto wanted = load_scenario_text(file, options);
      if (!wanted) continue;
      INFO("seed " << seed << ": " << whole << "=" << value << " in\n" << file.text);
      const EditedText by_remedy = editing::with_overrides(file, options),
                       by_form = editing::withSetting(file.text, {}, whole, value);
      const std::string before = file.text;
      for (const EditedText& edited : {by_form, by_remedy}) {
        REQUIRE((edited ? "" : edited.error()) == "");
        file.text = *edited;
        INFO(file.text);
        const auto loaded = load_scenario_text(file);
        REQUIRE((loaded ? "" : loaded.error().str()) == "");
        REQUIRE(loaded_deployments(*loaded) == loaded_deployments(*wanted));
        // A policy that Kubernetes cannot express leaves its list.
        const std::vector<std::string> changed = changed_scalars(before, file.text);
        const auto is_outside_policies = [](const std::string& key) { return key.find("/policies/") == key.npos; };
        if (!removes) REQUIRE(std::ranges::count_if(changed, is_outside_policies) <= 1);
      }
      ++changes;
    }
  }
}

TEST_CASE("a change of a manifest has the spelling of Kubernetes") {
  const auto changed = [](const std::string& path, const std::string& value) {
    return editing::with_overrides(manifest_file("manifest-remedy"), {{}, {{"system.web.deployment." + path, value}}})
        .value();
  };
  const auto has = [](const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; };
  CHECK(has(changed("readiness_probe.period", "1min"), "periodSeconds: 60\n"));
  CHECK(has(changed("readiness_probe.period", "500ms"), "period: 500ms"));
  CHECK_FALSE(has(changed("readiness_probe.period", "500ms"), "periodSeconds"));
  CHECK(has(changed("grace", "40s"), "\n          terminationGracePeriodSeconds: 40\n"));
  CHECK(has(changed("readiness_probe", "{ timeout: 2s }"),
            "httpGet: { path: /ready, port: 8080 }\n                timeoutSeconds: 2\n"));
  CHECK(has(changed("readinessProbe", "{ tcpSocket: { port: 81 } }"), "tcpSocket: { port: 81 }"));
  const std::string without_probe = changed("readiness_probe", "none");
  CHECK_FALSE(has(without_probe, "/ready"));
  CHECK(has(without_probe, "LOG_LEVEL"));
}

TEST_CASE("a form changes a manifest that a variant sets") {
  const std::string head =
      "system:\n  web: { kind: service, deployment: {} }\nvariants:\n  - id: probed\n    set:\n"
      "      system.web.deployment.livenessProbe: { grpc: { port: 90 }, periodSeconds: ";
  CHECK(editing::withSetting(head + "5 }\n", "probed", "system.web.deployment.liveness_probe.period", "2s").value() ==
        head + "2 }\n");
}

}  // namespace
}  // namespace orrery::moves
