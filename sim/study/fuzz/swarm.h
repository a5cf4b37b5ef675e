// The faults that one run may draw. Each run turns on a random subset of the kinds, because a few kinds in quick
// succession reach states that all kinds together do not (Groce et al., "Swarm Testing", 2012).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/random.h"
#include "study/fuzz/commands.h"

namespace orrery::fuzz {

// One general fault with the groups that it affects, or one admin command with its valid forms.
struct FaultKind {
  const FaultVerb* verb = nullptr;
  std::uint64_t weight = 1;
  std::vector<std::size_t> groups = {};  // positions in Scenario::groups
  std::vector<Command> commands = {};
};
// Those that can affect the scenario, which is the loaded draft.
std::vector<FaultKind> fault_kinds_of(const Draft& draft, const Scenario& scenario, bool destructive);

// The event that a fault follows.
struct Focus {
  NodeId node = kNoNode, peer = kNoNode;
};

// The role of the node that is in charge of the group, such as `leader`; empty if the kind has none.
std::string_view role_in_charge(const Group& group);

// Log-uniform, with two significant digits.
Duration draw_duration(RandomStream& random, Duration low, Duration high);

class Swarm {
 public:
  // The references must outlive it. No fault lasts much longer than half the window.
  Swarm(const Scenario& scenario, const std::vector<FaultKind>& kinds, bool destructive, Duration window,
        std::uint64_t seed);

  // A fault without id and time, or nothing if none fits. Equal streams give the same kind, aim and duration.
  std::optional<Command> draw(RandomStream random, const Focus& focus = {}) const;
  // A condition of the network that is meant to last for the whole window.
  std::optional<Command> draw_background(RandomStream random) const;
  // A fault that takes the node away from some or all others. It is drawn from all kinds, not only those that are on.
  std::optional<Command> draw_outage(RandomStream& random, NodeId node, Duration length) const;
  bool has_outages() const { return !outages_.empty(); }

 private:
  struct Victim {
    std::size_t group;
    std::int64_t number;  // from 1
  };

  std::optional<Command> make(const FaultKind& kind, RandomStream& random, const Focus& focus) const;
  std::optional<Victim> victim_of(NodeId node) const;
  std::optional<Victim> draw_victim(const FaultKind& kind, RandomStream& random, const Focus& focus) const;
  std::string name_of(const Victim& victim) const;
  std::string name_or_role(const Victim& victim, RandomStream& random, const Focus& focus) const;
  std::string several_with(const Victim& victim, std::int64_t most, RandomStream& random) const;
  std::string draw_nodes(const FaultVerb& verb, const Victim& victim, RandomStream& random, const Focus& focus) const;
  std::string draw_link(const FaultVerb& verb, const Victim& victim, RandomStream& random, const Focus& focus) const;
  // The groups, but for the one at this position.
  std::vector<std::string> groups_except(std::size_t group) const;
  void draw_options(Fault& fault, const Group& group, RandomStream& random) const;

  const Scenario& scenario_;
  const Duration window_;
  bool loses_disks_ = false;
  std::vector<const FaultKind*> kinds_;  // that are on, each as often as its weight
  std::vector<const FaultKind*> outages_;
  std::vector<std::uint64_t> group_weights_;
};

}  // namespace orrery::fuzz
