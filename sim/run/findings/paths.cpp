#include "run/findings/paths.h"

#include "parts/kit/node_kind.h"

namespace orrery::findings {

namespace {

void add_dependencies(const GroupSpec& group, GroupSet& groups) {
  if (!groups.insert(&group).second) return;
  for (const Link& link : group.links) add_dependencies(*link.to, groups);
}

}  // namespace

GroupSet dependencies_of(const GroupSpec& group) {
  GroupSet groups;
  add_dependencies(group, groups);
  return groups;
}

GroupSet sources_of(const GroupSpec& group, const SystemGraph& system) {
  GroupSet groups = dependencies_of(group);
  for (const GroupSpec* broker : dependencies_of(group))
    for (const GroupSpec* publisher : system.publishers_to(*broker))
      if (!publisher->kind->has_operations) add_dependencies(*publisher, groups);
  return groups;
}

GroupSet component_of(const GroupSpec& group, const SystemGraph& system) {
  GroupSet groups = dependencies_of(group);
  for (std::size_t known = 0; known != groups.size();) {
    known = groups.size();
    for (const GroupSpec& other : system.groups())
      for (const Link& link : other.links)
        if (groups.contains(link.to)) add_dependencies(other, groups);
  }
  return groups;
}

}  // namespace orrery::findings
