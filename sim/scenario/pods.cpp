#include "scenario/pods.h"

#include <algorithm>

#include "parts/deployment/deployment_settings.h"

namespace orrery {

const Group* pod_leader(const Scenario& scenario, std::string_view group) {
  const auto member = std::ranges::find(scenario.groups, group, &Group::name);
  if (member == scenario.groups.end()) return nullptr;
  const auto host = std::ranges::find(scenario.groups, member->beside, &Group::name);
  if (host != scenario.groups.end() && deployment::is_supervised(host->values)) return &*host;
  return deployment::is_supervised(member->values) ? &*member : nullptr;
}

}  // namespace orrery
