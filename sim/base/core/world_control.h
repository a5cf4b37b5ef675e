// What faults may do to a running world, and what selectors may ask of it. The engine's World implements it; tests use
// a fake one.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/description.h"
#include "base/core/ids.h"
#include "base/core/network_spec.h"
#include "base/core/parameters.h"
#include "base/core/record.h"
#include "base/core/time.h"

namespace orrery {

class RolloutControl;     // engine/faults/rollout_control.h
class SupervisedProcess;  // base/core/supervised_process.h

enum class ConditionId : std::uint32_t {};

// What a slow-down acts on.
enum class Resource : std::uint8_t { service, cpu, disk, network };

// Where a fault can act on a node. The first four are the uses of each Resource.
enum class Contact : std::uint8_t {
  service,     // a service time begins, or a message is held in its place
  cpu,         // a computation begins
  disk,        // a sync, read or write begins
  network,     // the node sends or is sent a message, while its network is slow
  held_sync,   // a sync waits for a stalled disk
  request,     // the node decides whether a request fails
  arrival,     // a client draws the time of its next request
  wall_clock,  // it is read
  clock,       // a clock that has drifted is read, or a timer is set by it
};

class WorldControl {
 public:
  virtual ~WorldControl() = default;

  virtual Instant now() const = 0;
  virtual Instant end() const = 0;
  virtual std::uint64_t seed() const = 0;
  // Runs `action` at `when`, before every other event of that instant; actions of one instant in the order of the
  // calls. What it does has the cause that the call has.
  virtual void schedule(Instant when, std::function<void()> action) = 0;

  virtual std::size_t node_count() const = 0;
  virtual const std::string& node_name(NodeId node) const = 0;
  virtual std::optional<NodeId> find_node(std::string_view name) const = 0;
  virtual std::span<const NodeId> group(std::string_view name) const = 0;
  virtual bool is_up(NodeId node) const = 0;
  // It has exited with an error, and its supervisor will restart it.
  virtual bool awaits_restart(NodeId) const { return false; }
  // The node is a spare place of a deployment, which no instance occupies now.
  virtual bool is_vacant(NodeId) const { return false; }
  // nullptr if the node has no supervisor. Otherwise faults end and start its process through this.
  virtual SupervisedProcess* supervised(NodeId) const { return nullptr; }
  // nullptr if no group has a supervisor.
  virtual RolloutControl* rollouts() { return nullptr; }
  // The value of an exposed field; nothing where the node has not exposed it since it last started.
  virtual std::optional<std::int64_t> field(NodeId node, NameId field) const = 0;

  // Before the run: the node refuses connections and does not start until restart() is called.
  virtual void hold_back(NodeId node) = 0;
  // The machine fails: peers hear nothing until the restart, and unsynced writes can be lost.
  virtual void crash(NodeId node) = 0;
  // The process dies: its connections are reset and new ones refused. Nothing if it is down.
  virtual void kill(NodeId node) = 0;
  // The process exits once it has drained, and is killed after `grace`. It is up until then. Nothing if it is down.
  virtual void shut_down(NodeId node, Duration grace) = 0;
  // Nothing if it is up, unless it is shutting down: then it is killed first.
  virtual void restart(NodeId node, bool keep_disk) = 0;
  // The node's next restart will be without its disk, even if the run ends before it.
  virtual void condemn_disk(NodeId) {}
  // The crash that follows at this instant keeps none of the node's unsynced writes.
  virtual void condemn_unsynced(NodeId) {}
  virtual void pause(NodeId node) = 0;  // pauses nest
  virtual void resume(NodeId node) = 0;
  // Sets by how much (> 0) the resource is slower than it should be; 1 is its own speed.
  virtual void set_slowness(NodeId node, Resource resource, double factor) = 0;
  virtual void set_drift(NodeId node, std::int64_t parts_per_billion) = 0;
  virtual std::int64_t drift(NodeId node) const = 0;
  virtual void set_skew(NodeId node, Duration skew) = 0;
  virtual Duration skew(NodeId node) const = 0;
  virtual void stall_disk(NodeId node, bool stalled) = 0;  // stalls nest
  // Sets by how much (> 0) the node offers more load than it was set to, where it is a client; 1 is what it was set to.
  virtual void set_load(NodeId node, double factor) = 0;
  // Sets the share (0 to 1) of requests that the node answers with an error, where it is a service.
  virtual void set_outage(NodeId node, double share, int status) = 0;
  // Gives the node an admin command. False if the node is down or paused: it gets the command when it runs again.
  virtual bool order(NodeId node, const Order& order) = 0;
  // The same, but after false it is the caller who gives the command again.
  virtual bool offer(NodeId node, const Order& order) = 0;
  // Changes the node's configuration, on the terms of offer().
  virtual bool configure(NodeId node, std::span<const ConfigurationChange> changes) = 0;

  // Holds for messages from any of `from` to any of `to`, but for a node's own to itself, until it is removed. `owner`
  // (a fault's id, say) names the draws that it asks for, so that another condition more or less changes none of them.
  virtual ConditionId add_condition(std::string_view owner, std::vector<NodeId> from, std::vector<NodeId> to,
                                    LinkCondition condition) = 0;
  virtual void remove_condition(ConditionId condition) = 0;

  // Running totals, from which each fault gets the count of what it has met.
  virtual std::int64_t contacts(NodeId, Contact) const { return 0; }
  virtual std::int64_t contacts(ConditionId) const { return 0; }  // also after its removal
  virtual std::int64_t accepted_commands() const { return 0; }    // including those that wait for their node

  // Emits fault_began or fault_ended; what the world does until the action ends has it as its cause. `whom` is told to
  // every sink as the Record's description: of faults on nodes one item "hit" a node; of faults on a link the items
  // "from" and "to", each a node or, where all of it is meant, a group, and "way": "->" or "<->". A fault
  // that cannot strike hits nobody, and has the item "reason".
  virtual void record_fault(RecordKind kind, Name fault, Name verb, std::span<const NodeId> hit, Description whom) = 0;
};

}  // namespace orrery
