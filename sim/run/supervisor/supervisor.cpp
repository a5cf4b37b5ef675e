#include "run/supervisor/supervisor.h"

#include <algorithm>

#include "base/core/check.h"
#include "run/supervisor/pod.h"
#include "scenario/pods.h"

namespace orrery::supervisor {

Supervisor::Supervisor(const Scenario& scenario, const SystemGraph& system, World& world) : world_(world) {
  for (const Group& group : scenario.groups)
    if (pod_leader(scenario, group.name) != nullptr)
      deployments_.push_back(std::make_unique<Deployment>(world, *system.find(group.name)));
  for (const Group& group : scenario.groups)
    if (const Group* leader = pod_leader(scenario, group.name)) find(group.name)->leader_ = find(leader->name);
  for (const auto& deployment : deployments_)
    for (const auto& other : deployments_)
      if (other->leader_ == deployment->leader_)
        deployment->endpoints_.pod_groups.push_back(other->group().nodes.front());
  for (const auto& deployment : deployments_)
    if (deployment->leader_ == deployment.get())
      for (std::size_t position = 0; position < deployment->instances().size(); ++position)
        add_pod(*deployment, position);
}

Supervisor::~Supervisor() = default;

void Supervisor::add_pod(Deployment& leader, std::size_t position) {
  const Instance& instance = leader.instances()[position];
  Pod& pod = *pods_.emplace_back(std::make_unique<Pod>(world_, leader, instance.node));
  for (const auto& member : deployments_) {
    if (member->leader_ != &leader) continue;
    ORRERY_CHECK(member->instances().size() == leader.instances().size(),
                 "the groups of a pod to have equally many nodes");
    member->places_[position].pod = &pod;
    if (member.get() != &leader) pod.add_member(*member, member->instances()[position].node);
  }
  pod.begin(instance.phase == Phase::vacant);
}

Deployment* Supervisor::find(std::string_view group) const {
  const auto found = std::ranges::find_if(deployments_, [&](const auto& one) { return one->group().name == group; });
  return found == deployments_.end() ? nullptr : found->get();
}

}  // namespace orrery::supervisor
