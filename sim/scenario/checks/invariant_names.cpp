#include "scenario/checks/invariant_names.h"

#include <algorithm>

#include "parts/kit/no_lost_writes.h"
#include "patterns/registry.h"
#include "scenario/checks/group_checks.h"

namespace orrery {

std::vector<std::string> invariant_names(const SystemGraph& system) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name) {
    if (std::ranges::count(names, name) == 0) names.push_back(name);
  };
  for (const GroupSpec& group : system.groups()) {
    // Another variant, or a setting, may give the group a direct client.
    for (const auto& checker : make_checkers(*group.kind, {group.name, group.nodes, &group.values}))
      add(checker->name());
    if (group.kind->store || group.kind->consumer) add(NoLostWrites({}).name());
    if (can_be_idempotent(*group.kind)) add(std::string(kEffectsOnce));
    if (group.kind->store) add(std::string(kCopiesAgree));
    if (!group.handlers.empty()) add(std::string(kAllOrUndone));
    const GroupChecks checks = checks_of(system, group);
    for (const auto& checker : checks.checkers) add(checker->name());
    for (const OmittedInvariant& omitted : checks.omitted) add(omitted.name);
  }
  add(std::string(kNoDamage));
  return names;
}

}  // namespace orrery
