#include "run/supervisor/pod.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::supervisor {

Pod::Pod(World& world, Deployment& leader, NodeId node) : world_(world), agenda_(world) {
  containers_.emplace_back(world, *this).add_node(leader, node);
}

void Pod::add_member(Deployment& deployment, NodeId node) {
  Container& container =
      deployment.settings(node).is_same_process ? containers_.front() : containers_.emplace_back(world_, *this);
  container.add_node(deployment, node);
}

void Pod::begin(bool is_vacant) {
  agenda_.after({}, [this] { announce(); });
  state_ = is_vacant ? State::vacant : State::running;
  for (Container& container : containers_) {
    if (is_vacant)
      for (const NodeId node : container.nodes()) world_.hold_back(node);
    else
      container.adopt();
  }
}

void Pod::announce() {
  for (Container& container : containers_) {
    world_.set_cause(kNoCause);
    if (!is_vacant()) container.announce();
  }
  is_announced_ = true;
}

void Pod::create(int revision) {
  ORRERY_CHECK(is_vacant(), "a pod to be created at a vacant node");
  const RecordId cause = world_.current_event();
  state_ = State::provisioning;
  for (Container& container : containers_) container.create(revision);
  agenda_.after(containers_.front().settings().provision_time, [this] {
    state_ = State::running;
    update();
  });
  world_.set_cause(cause);
}

void Pod::remove() {
  ORRERY_CHECK(!is_vacant() && !is_terminating(), "the pod that is removed to be active");
  const RecordId cause = world_.current_event();
  state_ = State::terminating;
  agenda_.clear();
  for (Container& container : containers_) {
    const deployment::Lifecycle& own = container.settings();
    container.terminate(own.is_native ? std::max(own.grace, containers_.front().settings().grace) : own.grace);
    world_.set_cause(cause);
  }
  update();
}

void Pod::fail_with(NodeId node, Duration machine_timeout) {
  const RecordId crash = world_.current_event();
  for (Container& container : containers_) {
    if (std::ranges::count(container.nodes(), node) == 0) container.fail_with(node, machine_timeout);
    world_.set_cause(crash);
  }
}

void Pod::release(NodeId node) {
  for (Container& container : containers_) container.end_hold(node);
}

std::vector<NodeId> Pod::nodes() const {
  std::vector<NodeId> all;
  for (const Container& one : containers_) all.insert(all.end(), one.nodes().begin(), one.nodes().end());
  return all;
}

bool Pod::is_ready() const {
  return std::ranges::all_of(containers_,
                             [](const Container& one) { return one.is_ready() || !one.settings().is_supervised; });
}

bool Pod::is_held() const { return std::ranges::any_of(containers_, &Container::is_held); }

void Pod::update() {
  if (is_terminating()) agenda_.after({}, [this] { stop_in_order(); });
  if (state_ != State::running && !is_terminating()) return;
  if (!is_terminating()) launch_in_order();
  const RecordId cause = world_.current_event();
  for (Container& container : containers_) {
    container.set_pod_ready(is_ready());
    world_.set_cause(cause);
  }
}

void Pod::launch_in_order() {
  for (const bool is_native : {true, false}) {
    for (Container& container : containers_) {
      if (container.settings().is_native != is_native) continue;
      container.launch(&container == &containers_.front() ? Duration() : container.settings().provision_time);
      if (is_native && !container.has_started()) return;
    }
  }
}

// Native sidecars stop last, in reverse order. A node that a fault holds down cannot take a new instance.
void Pod::stop_in_order() {
  bool is_any_alive = false;
  for (const bool is_native : {false, true}) {
    for (auto container = containers_.end(); container != containers_.begin();) {
      if ((--container)->settings().is_native != is_native) continue;
      if (!is_native || !is_any_alive) container->take_turn();
      is_any_alive = is_any_alive || container->is_alive();
    }
  }
  if (is_any_alive || is_held()) return;
  agenda_.clear();
  state_ = State::vacant;
  for (Container& container : containers_) container.vacate();
}

}  // namespace orrery::supervisor
