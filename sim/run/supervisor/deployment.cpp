#include "run/supervisor/deployment.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/deployment/deployment_events.h"
#include "run/supervisor/pod.h"

namespace orrery::supervisor {

Deployment::Deployment(World& world, const GroupSpec& group)
    : world_(world), group_(group), places_(group.nodes.size()), revisions_{{&group.values, {}}} {
  for (const NodeId node : group.nodes) {
    const bool exists = instances_.size() < group.count();
    instances_.push_back({.node = node, .phase = exists ? Phase::ready : Phase::vacant, .is_initial = exists});
    endpoints_.is_listed.push_back(exists);
    Place& place = places_[position(node)];
    place.latest = place.known = exists ? Endpoint::ready : Endpoint::absent;
    place.is_registered = exists;
  }
}

std::optional<NodeId> Deployment::first_vacant() const {
  const auto found = std::ranges::find(instances_, Phase::vacant, &Instance::phase);
  return found == instances_.end() ? std::nullopt : std::optional(found->node);
}

bool Deployment::is_held(NodeId node) const { return places_[position(node)].pod->is_held(); }

int Deployment::add_revision(const ParameterValues& values, std::span<const ConfigurationChange> policies) {
  revisions_.push_back({&values, {policies.begin(), policies.end()}});
  return latest_revision();
}

const ParameterValues& Deployment::values_of_revision(int revision) const {
  ORRERY_CHECK(revision >= 1 && revision <= latest_revision(), "a revision that was added");
  return *revisions_[static_cast<std::size_t>(revision - 1)].values;
}

std::span<const ConfigurationChange> Deployment::policies(NodeId node) const {
  return revisions_[static_cast<std::size_t>(instance(node).revision - 1)].policies;
}

deployment::Lifecycle Deployment::settings(NodeId node) const {
  return deployment::lifecycle_of(values(node), leader_->values(leader_->group_.nodes[position(node)]));
}

void Deployment::create(NodeId node, int revision) { places_[position(node)].pod->create(revision); }
void Deployment::remove(NodeId node) { places_[position(node)].pod->remove(); }

void Deployment::renew(NodeId node, int revision) {
  const Instant now = world_.now();
  instances_[position(node)] = {
      .node = node, .revision = revision, .created = now, .started = now, .readiness_changed = now};
}

void Deployment::set_phase(NodeId node, Phase phase, Duration backoff) {
  Instance& instance = instances_[position(node)];
  const Phase before = std::exchange(instance.phase, phase);
  if (phase == Phase::not_ready && before == phase) return;
  if (phase == Phase::starting && before == Phase::pending)
    instance.started = instance.readiness_changed = world_.now();
  else if (phase == Phase::starting)
    ++instance.restarts;
  record_phase(instance, backoff);
  if (instance.is_ready() != (before == Phase::ready)) {
    instance.readiness_changed = world_.now();
    publish(node, instance.is_ready()           ? Endpoint::ready
                  : phase == Phase::terminating ? Endpoint::serving
                                                : Endpoint::absent);
  }
  if (phase == Phase::vacant) stop_serving(node);
  if (phase != before) notify(node);
}

void Deployment::notify(NodeId node) {
  world_.schedule(world_.now(), [this, node] {
    for (InstanceListener* listener : listeners_) listener->on_instance_changed(instance(node));
  });
}

void Deployment::record_phase(const Instance& instance, Duration backoff) {
  const NodeId node = instance.node;
  switch (instance.phase) {
    case Phase::vacant: return world_.record_event(node, deployment::kVacant);
    case Phase::pending: return world_.record_event(node, deployment::kPending, {.revision = instance.revision});
    case Phase::starting: return world_.record_event(node, deployment::kStarting, {.restarts = instance.restarts});
    case Phase::ready: return world_.record_event(node, deployment::kReady);
    case Phase::not_ready: return world_.record_event(node, deployment::kNotReady);
    case Phase::backing_off:
      return world_.record_event(node, deployment::kBackingOff,
                                 {.delay_ms = backoff / Duration::milliseconds(1), .restarts = instance.restarts});
    case Phase::terminating: return world_.record_event(node, deployment::kTerminating);
  }
}

void Deployment::stop_serving(NodeId node) {
  if (places_[position(node)].latest == Endpoint::serving) publish(node, Endpoint::absent);
}

// Callers know the state at the start of the run at once. Changes reach them in order, even if revisions differ in
// their delays.
void Deployment::publish(NodeId node, Endpoint endpoint) {
  Place& place = places_[position(node)];
  const deployment::Lifecycle delays = place.pod->is_announced() ? settings(node) : deployment::Lifecycle();
  place.latest = endpoint;
  place.published = std::max(place.published, world_.now() + delays.endpoint_delay);
  world_.schedule(place.published, [this, node, endpoint, registration = delays.registration_delay] {
    learn(node, endpoint, registration);
  });
}

void Deployment::learn(NodeId node, Endpoint endpoint, Duration registration) {
  Place& place = places_[position(node)];
  place.known = endpoint;
  const std::int64_t change = ++place.changes;
  if (endpoint != Endpoint::serving) place.is_registered = endpoint == Endpoint::ready && registration == Duration();
  // A removal can overtake a registration, and so cancels it.
  if (endpoint == Endpoint::ready && !place.is_registered)
    world_.schedule(world_.now() + registration, [this, &place, change] {
      if (place.changes != change) return;
      place.is_registered = true;
      update_list();
    });
  update_list();
}

// While no pod is ready, kube-proxy uses those that terminate but still serve. Additions come first, so that the list
// is never empty in between.
void Deployment::update_list() {
  const bool has_ready = std::ranges::count(places_, Endpoint::ready, &Place::known) > 0;
  const RecordId cause = world_.current_event();
  for (const bool is_listed : {true, false}) {
    for (const NodeId node : group_.nodes) {
      const Place& place = places_[position(node)];
      const bool is_usable = place.is_registered && place.known == (has_ready ? Endpoint::ready : Endpoint::serving);
      if (is_usable != is_listed) continue;
      world_.set_cause(cause);
      set_listed(node, is_listed);
    }
  }
}

void Deployment::set_listed(NodeId node, bool is_listed) {
  if (endpoints_.is_listed[position(node)] == is_listed) return;
  endpoints_.is_listed[position(node)] = is_listed;
  ++endpoints_.version;
  world_.record_event(node, is_listed ? deployment::kListed : deployment::kUnlisted,
                      {.listed = std::count(endpoints_.is_listed.begin(), endpoints_.is_listed.end(), true)});
}

}  // namespace orrery::supervisor
