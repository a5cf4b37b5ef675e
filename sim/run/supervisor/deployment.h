// The instances of one group, as controllers see and change them.
#pragma once

#include <optional>
#include <span>
#include <type_traits>
#include <vector>

#include "base/core/endpoint_list.h"
#include "base/core/observed.h"
#include "engine/world.h"
#include "parts/deployment/lifecycle_settings.h"
#include "parts/kit/system_graph.h"
#include "run/supervisor/instance.h"

namespace orrery::supervisor {

class Pod;

class InstanceListener {
 public:
  virtual ~InstanceListener() = default;
  // The instance has changed its phase, perhaps more than once. This is a separate event at the same instant, so the
  // listener may create and remove instances.
  virtual void on_instance_changed(const Instance& instance) = 0;
};

class Deployment {
 public:
  Deployment(World& world, const GroupSpec& group);

  const GroupSpec& group() const { return group_; }
  // By the position in the group, including the vacant ones.
  std::span<const Instance> instances() const { return instances_; }
  const Instance& instance(NodeId node) const { return instances_[position(node)]; }
  std::optional<NodeId> first_vacant() const;
  // A fault keeps a member of the node's pod down. Listeners hear when that ends for a vacant node.
  bool is_held(NodeId node) const;
  const EndpointList& endpoints() const { return endpoints_; }
  // The deployment whose pods this group joins with `beside`, or else itself.
  Deployment& leader() { return *leader_; }

  // Returns the number of the new revision. Revision 1 has the group's own values. `values` must outlive the run.
  // Each of its processes also receives the changed call `policies` as a command, which checkers follow.
  int add_revision(const ParameterValues& values, std::span<const ConfigurationChange> policies = {});
  int latest_revision() const { return static_cast<int>(revisions_.size()); }
  const ParameterValues& values_of_revision(int revision) const;
  // The settings with which the instance runs.
  const ParameterValues& values(NodeId node) const { return values_of_revision(instance(node).revision); }
  deployment::Lifecycle settings(NodeId node) const;

  // Creates a pod at a vacant node. All its groups must have the revision.
  void create(NodeId node, int revision);
  // Begins to remove the pod of an active instance. All its members become vacant at once, in a later event.
  void remove(NodeId node);

  // It must outlive the run.
  void add_listener(InstanceListener& listener) { listeners_.push_back(&listener); }
  // Records an event about the whole group. It is the cause of what the caller does next.
  template <class Fields>
  void record(const EventOf<Fields>& event, const std::type_identity_t<Fields>& fields = {}) {
    world_.record_event(group_.nodes.front(), event, fields);
  }

 private:
  friend class Container;
  friend class Supervisor;

  struct Revision {
    const ParameterValues* values;
    std::vector<ConfigurationChange> policies;
  };
  // The conditions of an endpoint in an EndpointSlice. `serving`: it terminates, but its pod is still ready.
  enum class Endpoint : std::uint8_t { absent, serving, ready };
  struct Place {
    Pod* pod = nullptr;
    Endpoint latest = Endpoint::absent, known = Endpoint::absent;  // now, and as callers know it
    Instant published;                                             // when callers learn of `latest`
    std::int64_t changes = 0;                                      // of `known`
    bool is_registered = false;                                    // at the load balancer
  };

  std::size_t position(NodeId node) const { return index(node) - index(group_.nodes.front()); }
  std::span<const ConfigurationChange> policies(NodeId node) const;
  void renew(NodeId node, int revision);
  // Its Record is the cause of what follows.
  void set_phase(NodeId node, Phase phase, Duration backoff);
  void notify(NodeId node);
  void record_phase(const Instance& instance, Duration backoff);
  void stop_serving(NodeId node);
  void publish(NodeId node, Endpoint endpoint);
  void learn(NodeId node, Endpoint endpoint, Duration registration);
  void update_list();
  void set_listed(NodeId node, bool is_listed);

  World& world_;
  const GroupSpec& group_;
  Deployment* leader_ = this;
  std::vector<Instance> instances_;
  std::vector<Place> places_;  // of each instance
  std::vector<Revision> revisions_;
  EndpointList endpoints_;
  std::vector<InstanceListener*> listeners_;
};

}  // namespace orrery::supervisor
