// Runs the processes of all supervised groups, as the kubelets of a cluster do.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "engine/world.h"
#include "run/supervisor/deployment.h"
#include "scenario/scenario.h"

namespace orrery::supervisor {

class Supervisor {
 public:
  // Before the run, which it must outlive.
  Supervisor(const Scenario& scenario, const SystemGraph& system, World& world);
  ~Supervisor();

  World& world() { return world_; }
  // One for each group that has the section `deployment` or is beside such a group, in the order of the scenario.
  std::span<const std::unique_ptr<Deployment>> deployments() const { return deployments_; }
  // nullptr if the group has none.
  Deployment* find(std::string_view group) const;

 private:
  void add_pod(Deployment& leader, std::size_t position);

  World& world_;
  std::vector<std::unique_ptr<Deployment>> deployments_;
  std::vector<std::unique_ptr<Pod>> pods_;
};

}  // namespace orrery::supervisor
