// Every row of the shipped alias table names something that exists and hides nothing else.
#include <algorithm>
#include <string>

#include <catch2/catch.hpp>

#include "patterns/registry.h"
#include "scenario/language/setting_aliases.h"

namespace orrery {
namespace {

bool is_declared(NameCategory category, std::string_view name) {
  if (category == NameCategory::kind) return std::ranges::count(node_kinds(), name, &NodeKind::name) > 0;
  if (category == NameCategory::metric) return std::ranges::count(metrics(), name, &Metric::name) > 0;
  if (category == NameCategory::fault)
    return std::ranges::any_of(fault_verbs(), [&](const FaultVerb& verb) { return verb.name.text() == name; });
  return std::ranges::any_of(node_kinds(), [&](const NodeKind& kind) {
    return std::ranges::count(kind.events, name, &DomainEvent::text) > 0;
  });
}

std::string_view parent_path(std::string_view path) { return path.substr(0, path.rfind('.') + 1); }

TEST_CASE("an alias has one meaning and leads to a declared name") {
  using enum NameCategory;
  for (const Alias& alias : aliases()) {
    INFO(alias.scope << " " << alias.spelling);
    CHECK(find_alias(alias.category, alias.spelling, alias.scope) == &alias);
    CHECK(find_alias(alias.category, alias.declared, alias.scope) == nullptr);
    if (alias.category != kind && alias.category != metric && alias.category != fault && alias.category != event)
      continue;
    CHECK(is_declared(alias.category, alias.declared));
    CHECK_FALSE(is_declared(alias.category, alias.spelling));
  }
}

TEST_CASE("the alias of a setting differs in its last key and has a valid default") {
  for (const Alias& alias : aliases()) {
    if (alias.category != NameCategory::setting) continue;
    INFO(alias.scope << " " << alias.spelling);
    CHECK(parent_path(alias.spelling) == parent_path(alias.declared));
    if (const NodeKind* kind = find_node_kind(alias.scope)) CHECK(kind->parameters->find(alias.spelling) == nullptr);
    const Parameter* parameter = alias_parameter(alias);
    REQUIRE(parameter != nullptr);
    if (!parameter->default_text.empty() && !is_optional(*parameter))
      CHECK(read_parameter(*parameter, parameter->default_text).has_value());
  }
}

}  // namespace
}  // namespace orrery
