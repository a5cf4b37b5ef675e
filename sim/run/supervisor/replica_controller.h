// Creates and removes a group's instances until it has the wanted number of the wanted revision, as a Kubernetes
// Deployment or StatefulSet does. A group without spare nodes cannot surge, so it is replaced in place.
//
// Unlike in Kubernetes, the controller reacts at once, and a rollout is complete only when the old processes have
// ended.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/core/world_control.h"
#include "run/supervisor/deployment.h"
#include "run/supervisor/replica_sets.h"

namespace orrery::supervisor {

class ReplicaController final : public InstanceListener {
 public:
  // `deployment` leads its pods. `zones` has the zone of each of its nodes.
  ReplicaController(WorldControl& world, Deployment& deployment, std::vector<std::string> zones);
  ReplicaController(const ReplicaController&) = delete;
  ReplicaController& operator=(const ReplicaController&) = delete;

  int replicas() const { return replicas_; }
  // Only for a group with spare nodes. If no node is vacant, a new instance waits until a removed one has ended.
  void set_replicas(int replicas);

  int revision() const { return static_cast<int>(plan_.current) + 1; }
  // Begins a rollout of a new or an earlier revision. See RolloutControl::roll_out for `on_end`.
  void set_revision(int revision, std::function<void()> on_end);

  void on_instance_changed(const Instance& instance) override;

 private:
  // Numbers of active instances.
  struct Status {
    int updated = 0, old = 0, ready = 0, available = 0;
  };

  void reconcile();
  bool end_old_instances();
  void keep_stateful_set();
  void replace_in_place();
  void replace_with_surge();
  void remove_excess(int revision, int size);
  void create_missing(int revision, int size);
  void track_progress();
  void restart_deadline();
  void end_rollout();
  bool is_available(const Instance& instance) const;
  Status status() const;

  WorldControl& world_;
  Deployment& deployment_;
  const ParameterValues& settings_;
  const deployment::Strategy strategy_;
  const Duration min_ready_;
  const std::vector<std::string> zones_;
  int replicas_;
  ReplicaSets plan_;

  bool is_rolling_ = false;
  std::function<void()> on_end_;
  Status last_status_;
  std::uint64_t deadlines_ = 0;  // only the latest one counts
};

// Whether a ReplicaSet removes `one` before `other`. After ActivePods in Kubernetes'
// pkg/controller/controller_utils.go.
bool is_removed_before(const Instance& one, const Instance& other);

}  // namespace orrery::supervisor
