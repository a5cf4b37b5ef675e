#include "scenario/reference/catalog.h"

#include <set>

#include <catch2/catch.hpp>

#include "base/core/life_cycle.h"
#include "parts/kit/phrase_text.h"
#include "parts/kit/program_report.h"
#include "patterns/registry.h"
#include "run/invariants.h"
#include "scenario/loader.h"
#include "scenario/reference/help_text.h"
#include "scenario/reference/lookup.h"

namespace orrery::reference {

TEST_CASE("every entry is found by its name, and alone by its qualified name") {
  for (const Entry& entry : catalog()) {
    INFO(qualified_name(entry));
    CHECK(contains(lookup(entry.name), &entry));
    CHECK(lookup(qualified_name(entry)) == Entries{&entry});
  }
}

TEST_CASE("a kind whose help names a product states what it follows, how that was checked and what is not modelled") {
  for (const Entry* entry : entries_of(Category::kind)) {
    const NodeKind& kind = *find_node_kind(entry->name);
    INFO(kind.name);
    for (const Entry* product : entries_of(Category::product))
      if (kind.help.find(product->name) != std::string_view::npos) {
        INFO(product->name);
        CHECK(!kind.follows.empty());
      }
    for (const FollowedProduct& one : kind.follows) {
      CHECK(!one.checked.empty());
      CHECK(!one.not_modelled.empty());
    }
  }
}

TEST_CASE("every kind names main settings that exist") {
  for (const NodeKind& kind : node_kinds()) {
    INFO(kind.name);
    CHECK(kind.main_settings.empty() == kind.parameters->empty());
    CHECK(settings_of(kind).main.size() == kind.main_settings.size());
  }
}

TEST_CASE("an invariant's name stands for one claim, whatever the settings") {
  std::set<std::string> names;
  for (const Entry* invariant : entries_of(Category::invariant)) {
    INFO(invariant->name);
    CHECK(names.insert(invariant->name).second);
  }
  for (const char* name : {"no-duplicate-writes", "exactly-once-delivery", "key-order", "confirmed-is-checkpointed",
                           "committed-is-durable"})
    CHECK(names.contains(name));
}

TEST_CASE("the catalog has every invariant that a variant of a shipped scenario checks (long)") {
  for (const Entry& scenario : library_scenarios()) {
    INFO(scenario.name);
    const auto variants = ParsedScenario(read_scenario_text(scenario.name).value()).load_each();
    if (!variants) FAIL(variants.error().str());
    for (const Scenario& variant : *variants) {
      const Invariants invariants(variant);
      for (const auto& checker : invariants.checkers()) {
        INFO(checker->name());
        CHECK(lookup("invariant:" + checker->name()).size() == 1);
      }
    }
  }
}

TEST_CASE("the catalog has the events of every node and the invariant of programs, which no kind declares") {
  for (const DomainEvent& event : life_cycle::kEvents) {
    INFO(event.text());
    CHECK(lookup("event:" + std::string(event.text())).size() == 1);
  }
  const Entries found = lookup(kProgramInvariant);
  REQUIRE(found.size() == 1);
  CHECK(found.front()->category == Category::invariant);
  CHECK(found.front()->owners == std::vector<std::string>{"program"});
}

TEST_CASE("every event declares its fields, and its sentence names only those") {
  const std::set<std::string_view> derived{"from", "waited", "unanswered", "on", "slow", "reached"};
  for (const Entry* entry : entries_of(Category::event)) {
    INFO(entry->name);
    const DomainEvent* event = find_event(name_id(entry->name));
    REQUIRE(event != nullptr);
    REQUIRE(event->fields != nullptr);
    std::set<std::string_view> names;
    for (const FieldValue& field : field_values(*event->fields)) CHECK(names.insert(field.name).second);
    fill_phrase(event->told, [&](std::string_view gap) {
      INFO(gap);
      CHECK((names.contains(gap.substr(0, gap.find(':'))) || derived.contains(gap)));
      return std::optional<std::string>("0");
    });
  }
}

TEST_CASE("an event's outline spells out choices and placeholders") {
  CHECK(phrase_outline("has {a|joined|left} the ring of {b} node{s}") == "has (joined | left) the ring of N nodes");
  CHECK(phrase_outline("calls {peer}[ {c||again}][ after {waited}]") == "calls NODE again after DURATION");
  for (const Entry* event : entries_of(Category::event)) {
    INFO(event->summary);
    CHECK(event->summary.find_first_of("?{}") == std::string::npos);
  }
}

}  // namespace orrery::reference
