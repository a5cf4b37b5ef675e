// A mistake in what a setting declares would only make a remedy or a phrase disappear silently.
#include <algorithm>
#include <set>

#include <catch2/catch.hpp>

#include "analysis/explain/explain.h"
#include "kit/phrase_text.h"
#include "patterns/registry.h"
#include "services/calls/policies.h"
#include "text/words.h"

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

}  // namespace
}  // namespace orrery
