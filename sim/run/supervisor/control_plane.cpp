#include "run/supervisor/control_plane.h"

#include "run/supervisor/autoscaler.h"

namespace orrery::supervisor {

ControlPlane::ControlPlane(const Scenario& scenario, const SystemGraph& system, World& world)
    : supervisor_(scenario, system, world), rollouts_(scenario, supervisor_) {
  for (const std::unique_ptr<Deployment>& one : supervisor_.deployments())
    if (deployment::is_autoscaled(one->group().values))
      autoscalers_.push_back(std::make_unique<Autoscaler>(supervisor_, *one, rollouts_.controller(one->group().name)));
}

ControlPlane::~ControlPlane() = default;

}  // namespace orrery::supervisor
