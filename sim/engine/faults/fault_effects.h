// What faults have done to the world and not yet undone. Faults of one kind may overlap on a node, and end in any
// order: a node is down while any crash holds it, slow or overloaded by the product of the factors in force, and so on.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/core/observed.h"
#include "base/core/world_control.h"
#include "engine/faults/fault.h"
#include "engine/faults/fault_contacts.h"

namespace orrery {

// How many configurations a node has refused since it started, where it refuses any (Envoy's `update_rejected`).
inline constexpr Field kUpdatesRejected{"updates_rejected"};

// One strike of a fault, its target resolved.
struct FaultHit {
  StrikeId strike{};
  std::string owner;             // names the draws of the conditions that it sets
  std::vector<NodeId> nodes;     // of a fault on nodes
  std::vector<NodeId> from, to;  // of a fault on a link
  NodeId peer = kNoNode;                          // of Fault::to
  std::span<const ConfigurationChange> set = {};  // of Fault::set
  const LinkSelector* link = nullptr;             // of a fault on a link
  const GroupVersion* version = nullptr;          // of Fault::version
  std::function<void()> finish = {};              // of a rollout: ends the strike without undoing it
  // The vacant nodes that the target means. `from` and `to` include them, but `nodes` does not.
  std::vector<NodeId> vacant = {};

  // For a condition that also applies to the instances that are created while it lasts.
  std::vector<NodeId> with_vacant() const;
  bool has_end = true;                            // the scenario says when the fault is over
};

// How a fault ends a process.
struct Takedown {
  enum class How : std::uint8_t { crash, kill, stop };
  How how = How::crash;
  bool keep_disk = true;
  Duration grace = {};  // of a stop
  bool has_end = true;  // otherwise a supervisor restarts the process after a kill or a stop
};

class FaultEffects {
 public:
  explicit FaultEffects(WorldControl& world);
  FaultEffects(const FaultEffects&) = delete;
  FaultEffects& operator=(const FaultEffects&) = delete;

  WorldControl& world() { return world_; }
  const WorldControl& world() const { return world_; }
  FaultContacts& contacts() { return contacts_; }
  const FaultContacts& contacts() const { return contacts_; }
  RolloutControl& rollouts() const {
    ORRERY_CHECK(world_.rollouts() != nullptr, "a rollout only in a run with a supervisor");
    return *world_.rollouts();
  }

  // Holds the node down. One that is down already, and not by a fault, is not held. Its pauses end with its process.
  void take_down(StrikeId strike, NodeId node, const Takedown& takedown);
  // Restarts the node when no other strike holds it; its disk is lost if any of those that held it took the disk.
  void bring_back(StrikeId strike, NodeId node);
  bool is_held_down(NodeId node) const { return crashed_.contains(node); }
  // Before the run: the node does not run until start().
  void hold_back(NodeId node);
  void start(NodeId node);
  // Starts the node whatever holds it down; those crashes no longer have anything to undo.
  void restart(NodeId node, bool keep_disk);

  // A node that is down is not paused.
  void pause(StrikeId strike, NodeId node);
  void end_pause(StrikeId strike, NodeId node);
  bool is_paused(NodeId node) const { return paused_.contains(node); }

  void stall(NodeId node);
  void end_stall(NodeId node);
  bool is_stalled(NodeId node) const { return stalls_.contains(node); }

  void slow(StrikeId strike, NodeId node, Resource resource, double factor);
  void end_slow(StrikeId strike, NodeId node, Resource resource);

  void overload(StrikeId strike, NodeId node, double factor);
  void end_overload(StrikeId strike, NodeId node);

  // Overlapping outages are independent: what gets past one may meet the next. The latest gives the status.
  void fail(StrikeId strike, NodeId node, double share, int status);
  void end_fail(StrikeId strike, NodeId node);

  // What a control plane tells its proxies (Envoy's xDS): a node that is down or paused learns it when it is back, and
  // one that restarts learns anew, at once and before anything reaches it, what it had accepted.
  void configure(NodeId node, std::span<const ConfigurationChange> changes);
  // An order that holds, over restarts too, until the next about the same peer: of those with a value one with a value.
  void tell_lastingly(NodeId node, const Order& order);

  // What several faults do to one clock adds up, within bounds that keep it going forward.
  void add_drift(NodeId node, std::int64_t parts_per_billion);
  void add_skew(NodeId node, Duration skew);

 private:
  struct Crashed {
    std::vector<StrikeId> strikes;
    bool keep_disk = true;
    bool is_machine_down = false;
  };
  using Changes = std::vector<ConfigurationChange>;
  // What a control plane has set at a node.
  struct Configured {
    Changes accepted;              // of each setting the newest
    std::vector<Changes> unheard;  // while it was down or paused, in order
    std::vector<Order> orders;     // the lasting ones, of each about a peer the newest
    bool is_behind = false;        // with its orders
  };
  void take_down_supervised(StrikeId strike, NodeId node, const Takedown& takedown);
  void hold_down(StrikeId strike, NodeId node, const Takedown& takedown);
  void on_started(NodeId node);
  void start_again(NodeId node, bool keep_disk);
  void tell_all(NodeId node);
  // What it has not heard so far.
  void catch_up(NodeId node);
  // False where the node does not hear it.
  bool tell(NodeId node, Configured& configured, const Changes& changes);

  // The factors in force on one thing, each with the strike that set it.
  using Factors = std::vector<std::pair<StrikeId, double>>;
  static double without(Factors& factors, StrikeId strike);
  static double product(const Factors& factors);

  WorldControl& world_;
  FaultContacts contacts_{world_};
  std::map<NodeId, Crashed> crashed_;
  std::set<NodeId> unstarted_;
  std::map<NodeId, std::vector<StrikeId>> paused_;
  std::map<NodeId, Configured> configured_;
  std::map<NodeId, int> stalls_;  // 1 or more
  std::map<std::pair<NodeId, Resource>, Factors> slowed_;
  std::map<NodeId, Factors> overloaded_;
  std::map<NodeId, Factors> failing_;  // the shares that get past
  std::map<StrikeId, int> outage_statuses_;
  std::map<NodeId, std::int64_t> drifts_;
  __extension__ using Skew = __int128;  // nanoseconds: a sum of years
  std::map<NodeId, Skew> skews_;
};

}  // namespace orrery
