// The replica controllers of a run, and the history of revisions that they roll out.
#pragma once

#include <memory>
#include <vector>

#include "engine/faults/rollout_control.h"
#include "run/supervisor/replica_controller.h"
#include "run/supervisor/supervisor.h"

namespace orrery::supervisor {

class Rollouts final : public RolloutControl {
 public:
  // Before the run, which it must outlive.
  Rollouts(const Scenario& scenario, Supervisor& supervisor);
  ~Rollouts() override;

  // The controller of the pods to which a supervised group belongs.
  ReplicaController& controller(std::string_view group);

  int roll_out(std::string_view group, const GroupVersion* version, std::function<void()> on_end) override;
  bool can_undo(std::string_view group) const override;
  void undo(std::string_view group, std::function<void()> on_end) override;
  void withdraw(std::string_view group, int revision) override;

 private:
  struct Workload;
  Workload& workload_of(std::string_view group) const;

  std::vector<std::unique_ptr<Workload>> workloads_;
};

}  // namespace orrery::supervisor
