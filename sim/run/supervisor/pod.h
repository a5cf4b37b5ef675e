// The processes that are created and removed together: an instance of a supervised group, and those beside it.
#pragma once

#include <list>

#include "run/supervisor/container.h"

namespace orrery::supervisor {

class Pod {
 public:
  Pod(World& world, Deployment& leader, NodeId node);
  // Before begin().
  void add_member(Deployment& deployment, NodeId node);
  // Before the run. The pod is either vacant or running.
  void begin(bool is_vacant);

  // As in Deployment.
  void create(int revision);
  void remove();

  // The machine fails with the node, until that is released.
  void fail_with(NodeId node, Duration machine_timeout);
  void release(NodeId node);

  std::vector<NodeId> nodes() const;
  bool is_announced() const { return is_announced_; }  // its first phase has been recorded
  bool is_vacant() const { return state_ == State::vacant; }
  bool is_terminating() const { return state_ == State::terminating; }
  bool is_ready() const;
  bool is_held() const;
  // Draws the consequences of a change in a container.
  void update();

 private:
  enum class State : std::uint8_t { vacant, provisioning, running, terminating };

  void announce();
  void launch_in_order();
  void stop_in_order();

  World& world_;
  std::list<Container> containers_;  // the application, then its sidecars in the order of the scenario
  Agenda agenda_;
  State state_ = State::vacant;
  bool is_announced_ = false;
};

}  // namespace orrery::supervisor
