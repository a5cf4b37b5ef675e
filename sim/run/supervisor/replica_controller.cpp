#include "run/supervisor/replica_controller.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/core/check.h"
#include "parts/deployment/deployment_events.h"

namespace orrery::supervisor {

bool is_removed_before(const Instance& one, const Instance& other) {
  if ((one.phase == Phase::pending) != (other.phase == Phase::pending)) return one.phase == Phase::pending;
  if (one.is_ready() != other.is_ready()) return other.is_ready();
  if (one.is_ready() && one.readiness_changed != other.readiness_changed)
    return one.readiness_changed > other.readiness_changed;
  if (one.restarts != other.restarts) return one.restarts > other.restarts;
  if (one.created != other.created) return one.created > other.created;
  return one.node > other.node;
}

ReplicaController::ReplicaController(WorldControl& world, Deployment& deployment, std::vector<std::string> zones)
    : world_(world),
      deployment_(deployment),
      settings_(deployment.group().values),
      strategy_(deployment::strategy(settings_)),
      min_ready_(deployment::min_ready(settings_)),
      zones_(std::move(zones)),
      replicas_(static_cast<int>(deployment.group().count())),
      plan_{{{replicas_, replicas_}}} {
  deployment.add_listener(*this);
}

void ReplicaController::set_replicas(int replicas) {
  if (replicas == replicas_) return;
  ORRERY_CHECK(deployment_.group().spares > 0, "only a group with spare nodes to be scaled");
  plan_.scale(deployment::rollout_bounds(settings_, replicas_), deployment::rollout_bounds(settings_, replicas));
  replicas_ = replicas;
  reconcile();
}

void ReplicaController::set_revision(int revision, std::function<void()> on_end) {
  ORRERY_CHECK(revision >= 1 && revision <= deployment_.latest_revision(), "a revision that has been added");
  end_rollout();
  plan_.sets.resize(deployment_.latest_revision());
  plan_.current = revision - 1;
  is_rolling_ = true;
  on_end_ = std::move(on_end);
  last_status_ = status();
  deployment_.record(deployment::kRolloutBegan, {.revision = revision});
  restart_deadline();
  reconcile();
}

void ReplicaController::on_instance_changed(const Instance& instance) {
  if (instance.is_ready() && !is_available(instance))
    world_.schedule(instance.readiness_changed + min_ready_, [this] { reconcile(); });
  // A StatefulSet also waits for its instances while it scales.
  if (is_rolling_ || !instance.is_active() || deployment::is_stateful_set(settings_)) reconcile();
}

void ReplicaController::reconcile() {
  if (deployment::is_stateful_set(settings_))
    keep_stateful_set();
  else if (strategy_ != deployment::Strategy::recreate || end_old_instances())
    deployment_.group().spares > 0 ? replace_with_surge() : replace_in_place();
  if (is_rolling_) track_progress();
}

// Returns whether all have ended. One on a failed machine has not. After rolloutRecreate in Kubernetes.
bool ReplicaController::end_old_instances() {
  bool have_ended = true;
  for (const Instance& instance : deployment_.instances()) {
    if (instance.phase == Phase::vacant || instance.revision == revision()) continue;
    have_ended = false;
    if (instance.is_active()) deployment_.remove(instance.node);
  }
  for (std::size_t i = 0; i < plan_.sets.size(); ++i)
    if (i != plan_.current) plan_.sets[i].resize(0);
  return have_ended;
}

// The instances are those at the first nodes. Scaling comes before a rollout, and unless the set is parallel, each step
// waits until they are all available. So one that never becomes ready also blocks a rollback. After updateStatefulSet
// in Kubernetes.
void ReplicaController::keep_stateful_set() {
  const bool is_ordered = strategy_ == deployment::Strategy::stateful_set;
  const std::span<const Instance> wanted = deployment_.instances().first(static_cast<std::size_t>(replicas_)),
                                  extra = deployment_.instances().subspan(wanted.size());
  for (const Instance& instance : wanted) {
    if (instance.phase == Phase::vacant && !deployment_.is_held(instance.node))
      deployment_.create(instance.node, revision());
    if (is_ordered && !is_available(instance)) return;
  }
  for (auto instance = extra.rbegin(); instance != extra.rend(); ++instance) {
    if (instance->is_active()) deployment_.remove(instance->node);
    if (is_ordered && instance->phase != Phase::vacant) return;
  }
  for (auto instance = wanted.rbegin(); instance != wanted.rend(); ++instance) {
    if (instance->is_active() && instance->revision != revision()) return deployment_.remove(instance->node);
    if (!is_available(*instance)) return;
  }
}

// The last instance goes first. An old one that is unavailable goes even earlier, so that a rollback is not blocked by
// the instance that it should repair. In Kubernetes, an operator has to delete that pod.
void ReplicaController::replace_in_place() {
  if (const auto vacant = deployment_.first_vacant()) return deployment_.create(*vacant, revision());
  const Instance* next = nullptr;
  for (const Instance& instance : deployment_.instances()) {
    const bool is_updated = instance.revision == revision();
    if (!instance.is_active() || (is_updated && !is_available(instance))) return;
    if (!is_updated && (next == nullptr || is_available(*next) || !is_available(instance))) next = &instance;
  }
  if (next != nullptr) deployment_.remove(next->node);
}

void ReplicaController::replace_with_surge() {
  for (ReplicaSet& set : plan_.sets) set.available = 0;
  for (const Instance& instance : deployment_.instances()) {
    if (!is_available(instance)) continue;
    ReplicaSet& set = plan_.sets[instance.revision - 1];
    set.available = std::min(set.available + 1, set.size);
  }
  const deployment::RolloutBounds bounds = deployment::rollout_bounds(settings_, replicas_);
  for (bool has_changed = true; has_changed;) has_changed = plan_.resize_current(bounds) || plan_.shrink_old(bounds);
  std::vector<int> active(plan_.sets.size());
  for (const Instance& instance : deployment_.instances())
    if (instance.is_active()) ++active[instance.revision - 1];
  for (int i = 0; i < std::ssize(active); ++i)
    if (active[i] > plan_.sets[i].size) remove_excess(i + 1, plan_.sets[i].size);
  for (int i = 0; i < std::ssize(active); ++i)
    if (active[i] < plan_.sets[i].size) create_missing(i + 1, plan_.sets[i].size);
}

void ReplicaController::remove_excess(int revision, int size) {
  std::vector<Instance> active;
  for (const Instance& instance : deployment_.instances())
    if (instance.is_active() && instance.revision == revision) active.push_back(instance);
  while (std::ssize(active) > size) {
    const auto first = std::ranges::min_element(active, is_removed_before);
    deployment_.remove(first->node);
    active.erase(first);
  }
}

// Spreads a revision's instances over the group's zones, as Kubernetes' scheduler does by default.
void ReplicaController::create_missing(int revision, int size) {
  const std::span<const Instance> instances = deployment_.instances();
  std::map<std::string, int> in_zone;
  int count = 0;
  for (std::size_t i = 0; i < instances.size(); ++i) {
    if (!instances[i].is_active() || instances[i].revision != revision) continue;
    ++in_zone[zones_[i]];
    ++count;
  }
  for (; count < size; ++count) {
    std::optional<std::size_t> best;
    for (std::size_t i = 0; i < instances.size(); ++i) {
      if (instances[i].phase != Phase::vacant || deployment_.is_held(instances[i].node)) continue;
      if (!best || in_zone[zones_[i]] < in_zone[zones_[*best]]) best = i;
    }
    if (!best) return;
    ++in_zone[zones_[*best]];
    deployment_.create(instances[*best].node, revision);
  }
}

void ReplicaController::track_progress() {
  const Status now = status(), before = std::exchange(last_status_, now);
  if (now.old == 0 && now.available == replicas_) {
    ++deadlines_;
    const auto is_old = [&](const Instance& one) {
      return one.phase != Phase::vacant && one.revision != revision() && !deployment_.is_held(one.node);
    };
    if (std::ranges::any_of(deployment_.instances(), is_old)) return;
    deployment_.record(deployment::kRolloutCompleted, {.revision = revision()});
    end_rollout();
  } else if (now.updated > before.updated || now.old < before.old || now.ready > before.ready ||
             now.available > before.available) {
    restart_deadline();
  }
}

// As in Kubernetes, a missed deadline is only reported. The rollout goes on if it can.
void ReplicaController::restart_deadline() {
  world_.schedule(world_.now() + deployment::progress_deadline(settings_), [this, deadline = ++deadlines_] {
    if (deadline == deadlines_) deployment_.record(deployment::kRolloutStalled, {.revision = revision()});
  });
}

void ReplicaController::end_rollout() {
  is_rolling_ = false;
  if (const std::function<void()> on_end = std::exchange(on_end_, {})) on_end();
}

bool ReplicaController::is_available(const Instance& instance) const {
  const bool was_always_ready = instance.is_initial && instance.readiness_changed == Instant::start();
  return instance.is_ready() && (was_always_ready || world_.now() - instance.readiness_changed >= min_ready_);
}

ReplicaController::Status ReplicaController::status() const {
  Status counts;
  for (const Instance& instance : deployment_.instances()) {
    if (!instance.is_active()) continue;
    ++(instance.revision == revision() ? counts.updated : counts.old);
    counts.ready += instance.is_ready() ? 1 : 0;
    counts.available += is_available(instance) ? 1 : 0;
  }
  return counts;
}

}  // namespace orrery::supervisor
