// A mistake in what a setting declares would only make a remedy or a phrase disappear silently.
#include <algorithm>
#include <set>

#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "parts/kit/phrase_text.h"
#include "patterns/registry.h"
#include "study/explain/explain.h"
#include "study/explain/other_values.h"
#include "study/moves/design_settings.h"

namespace orrery {
namespace {

const ScenarioText kFailingSystem{R"(orrery: 1
title: A service fails
run_for: 1s
system:
  user: { kind: client, calls: { api: { timeout: 1s } } }
  api: { kind: service, count: 2, error_rate: 20% }
)",
                                  "failing.yaml", "failing", ""};

void check_effects(const Parameters& settings) {
  for (const Parameter& setting : settings) {
    INFO(setting.path);
    const auto is_valid = [&](std::string_view value) {
      return (value == "none" && is_optional(setting)) || read_parameter(setting, value).has_value();
    };
    CHECK(setting.effects.safer.empty() == (setting.effects.bears_on == 0));
    for (const std::string_view value : parts_between(setting.effects.safer, "|")) {
      if (value.starts_with('<'))
        CHECK(settings.find(value.substr(1, value.find_first_of("*/+") - 1)) != nullptr);
      else if (!value.empty() && setting.type != ParameterType::section)
        CHECK(is_valid(value));
    }
    for (const std::string_view entry : parts_between(setting.effects.does, "|"))
      if (const auto parts = parts_between(entry, ": "); parts.size() > 1 && setting.forms == nullptr)
        CHECK(is_valid(parts[0]));
    if (!setting.effects.gives_up.empty()) CHECK(is_valid(parts_between(setting.effects.gives_up, ": ")[0]));
  }
}

TEST_CASE("safer values, phrases and risks name settings and values that exist") {
  check_effects(call_policies);
  for (const NodeKind& kind : node_kinds()) {
    INFO(kind.name);
    check_effects(*kind.parameters);
    for (const Risk& risk : kind.risks) CHECK((risk.setting.empty() || kind.parameters->find(risk.setting) != nullptr));
  }
}

TEST_CASE("a setting's other values follow from its type, its default and its range") {
  const auto values = [](ParameterType type, std::string_view initial, std::string_view range, std::string_view now) {
    std::string texts;
    for (const explain::OtherValue& value : explain::other_values({"x", type, initial, range, "Help"}, now))
      texts += (texts.empty() ? "" : " ") + value.text;
    return texts;
  };
  using enum ParameterType;
  CHECK(values(boolean, "false", "", "false") == "true");
  CHECK(values(choice, "b", "a|b|c", "c") == "b a");
  CHECK(values(integer, "1", "1..1000", "16") == "64 4");
  CHECK(values(integer, "1", "3..20", "8") == "20 3");
  CHECK(values(integer, "1", "1..", "1") == "4");
  CHECK(values(duration, "none", "1ms..1h", "2s") == "none 8s 500ms");
  CHECK(values(duration, "1s", "1s..1h", "1000ms") == "4s");
  CHECK(values(duration, "none", "", "none").empty());
  CHECK(values(duration_range, "1s..2s", "", "1s..2s") == "4s..8s 250ms..500ms");
  CHECK(values(percent, "50%", "", "50%") == "100% 12.5%");
  CHECK(values(text, "none", "", "/health") == "none");
}

TEST_CASE("each setting that describes the problem is declared") {
  for (const std::string_view given : moves::given_settings()) {
    INFO(given);
    const auto is_given = [&](const Parameter& setting) {
      return setting.path == given || setting.path.starts_with(std::string(given) + ".");
    };
    const auto declares = [&](const NodeKind& kind) { return std::ranges::any_of(*kind.parameters, is_given); };
    CHECK((std::ranges::any_of(call_policies, is_given) || std::ranges::any_of(node_kinds(), declares)));
  }
}

TEST_CASE("a remedy changes the design, and not the load, the work or the faults") {
  const Scenario scenario = ParsedScenario(kFailingSystem).load({}).value();
  const auto is_design = [&](std::string_view path, std::string_view value) {
    return moves::changes_design(system_of(scenario.groups.front().values), path, value);
  };
  for (const std::string_view path : {"system.api.workers", "system.api.count", "system.user.calls.api.timeout",
                                      "call_defaults.timeout", "system.api.deployment.grace"})
    CHECK(is_design(path, "2"));
  for (const std::string_view path : {"system.user.count", "system.user.arrivals.rate", "system.api.error_rate",
                                      "system.api.handles.get.service_time", "system.user.calls.api.times",
                                      "faults.one.for", "run_for", "network.preset"})
    CHECK_FALSE(is_design(path, "2"));
  CHECK_FALSE(is_design("system.api", "none"));
  CHECK_FALSE(is_design("system.api.deployment", "none"));
}

TEST_CASE("clues name distinct events and known gaps") {
  const auto gaps = parts_between(
      "node nodes peer peers group target a b time one duration several stopped timeout expired crowd", " ");
  std::set<NameId> events;
  for (const Pattern* pattern : patterns())
    for (const Clue& clue : pattern->clues) {
      INFO(clue.told);
      CHECK(events.insert(clue.event.id()).second);
      fill_phrase(clue.told, [&](std::string_view gap) {
        const auto declares = [&](const NodeKind& kind) {
          return kind.parameters->find(gap.substr(0, gap.find('=', 1)).substr(1)) != nullptr;
        };
        CHECK((gap.find_first_of("=>") == 0 ? std::ranges::any_of(node_kinds(), declares)
                                            : std::ranges::count(gaps, gap) == 1));
        return "0";
      });
    }
}

TEST_CASE("a cancelled explanation stops at once and says so") {
  explain::Request request;
  request.on_progress = [](std::size_t done, std::size_t) { return done < 2; };
  const explain::Report report = explain::explain_scenario(kFailingSystem, request).value();
  CHECK(report.runs == 2);
  CHECK(report.is_cut_short);
}

TEST_CASE("an explanation that is interrupted in its first run gives no all-clear") {
  explain::Request request;
  request.runner.is_cancelled = [] { return true; };
  const explain::Report report = explain::explain_scenario(kFailingSystem, request).value();
  CHECK(report.is_cut_short);
  CHECK(report.summary == "The search was interrupted after 0 runs, so it cannot say whether anything goes wrong.");
}

}  // namespace
}  // namespace orrery
