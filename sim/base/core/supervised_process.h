// The process of one or more nodes, which a supervisor starts and restarts. Faults and the engine report to it here.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "base/core/context.h"
#include "base/core/life_cycle.h"

namespace orrery {

class SupervisedProcess {
 public:
  virtual ~SupervisedProcess() = default;

  virtual std::span<const NodeId> nodes() const = 0;
  virtual std::vector<NodeId> pod_nodes() const = 0;  // including its own
  virtual bool is_vacant() const = 0;
  virtual const EndpointList& endpoints(NodeId node) const = 0;  // of the node's group

  // The process does not start again until each node that holds it is released.
  virtual void hold(NodeId node) = 0;
  // Unless another node holds it, a process that has ended or is stopping starts at once.
  virtual void release(NodeId node) = 0;
  // Ends the process, even if it is still starting. `how` is crash, kill or stop; only a stop uses `grace`.
  // A crash ends the whole pod, which `node` then holds.
  virtual void end(NodeId node, life_cycle::End how, Duration grace) = 0;
  // The listener hears of each node that has started, before any message reaches it.
  virtual void set_start_listener(std::function<void(NodeId)> listener) = 0;

  // The run begins, and the node is vacant. No node has started yet.
  virtual void record_vacancy(NodeId node) = 0;
  // The engine has taken the node down.
  virtual void on_down(NodeId node, life_cycle::End how) = 0;
  // A message from the node to itself arrives. True if it was for the supervisor, and the node must not handle it.
  virtual bool intercepts(Context& ctx, const Envelope& envelope) = 0;
};

}  // namespace orrery
