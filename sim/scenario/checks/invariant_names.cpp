#include "scenario/checks/invariant_names.h"

#include <algorithm>

#include "patterns/registry.h"
#include "scenario/checks/group_checks.h"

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

}  // namespace orrery
