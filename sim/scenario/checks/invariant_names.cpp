#include "scenario/checks/invariant_names.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/quoted.h"
#include "patterns/registry.h"
#include "scenario/checks/group_checks.h"
#include "scenario/diagnostics.h"

namespace orrery {

std::vector<std::string> invariant_names(const SystemGraph& system, const GroupSpec* scope) {
  std::vector<std::string> names;
  const auto add = [&](std::string_view name) {
    if (std::ranges::count(names, name) == 0) names.emplace_back(name);
  };
  for (const GroupSpec& group : system.groups()) {
    if (scope != nullptr && &group != scope) continue;
    // Another variant, or a setting, may give the group a direct client.
    for (const auto& checker : make_checkers(*group.kind, {group.name, group.nodes, &group.values}))
      add(checker->name());
    if (has_account(*group.kind)) {
      add(kNoLostWrites);
      add(kNoDuplicateWrites);
    }
    if (group.kind->store || is_view(*group.kind)) add(kCopiesAgree);
    if (!group.handlers.empty()) add(kAllOrUndone);
    const GroupChecks checks = checks_of(system, group);
    for (const auto& checker : checks.checkers) add(checker->name());
    for (const OmittedInvariant& omitted : checks.omitted) add(omitted.name);
  }
  if (scope == nullptr) add(kNoDamage);
  return names;
}

std::optional<ScopeError> scope_error(const SystemGraph& system, std::string_view invariant, const Selector& scope) {
  std::vector<std::string_view> checked;
  for (const GroupSpec& group : system.groups())
    if (std::ranges::count(invariant_names(system, &group), invariant) > 0) checked.push_back(group.name);
  const auto is_checked = [&](const Selector* term) {
    Selector whole;
    whole.group = term->group;
    whole.more = term->more;
    return term->text() == whole.text() && std::ranges::count(checked, term->group) > 0;
  };
  if (std::ranges::all_of(scope.terms(), is_checked)) return std::nullopt;
  return ScopeError{fmt::format("the invariant {} cannot be limited to {}", invariant, in_quotes(scope.text())),
                    checked.empty() ? "it applies only to the whole run"
                                    : fmt::format("name whole groups at which it is checked: {}", one_of(checked))};
}

}  // namespace orrery
