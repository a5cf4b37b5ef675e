// The supervisor of a run, together with the controllers that act through it.
#pragma once

#include <memory>
#include <vector>

#include "run/supervisor/rollouts.h"
#include "run/supervisor/supervisor.h"

namespace orrery::supervisor {

class Autoscaler;

class ControlPlane {
 public:
  // Before the run, which it must outlive.
  ControlPlane(const Scenario& scenario, const SystemGraph& system, World& world);
  ~ControlPlane();

  Supervisor& supervisor() { return supervisor_; }

 private:
  Supervisor supervisor_;
  Rollouts rollouts_;
  std::vector<std::unique_ptr<Autoscaler>> autoscalers_;
};

}  // namespace orrery::supervisor
