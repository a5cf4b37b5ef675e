// The content that needs no knowledge of a pattern. ContentReader calls these in the order of their declaration.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "parts/kit/node_kind.h"
#include "run/run_file/instances.h"
#include "view/cards/activity.h"
#include "view/cards/content.h"

namespace orrery::scene {

inline constexpr std::size_t kCalmGroups = 9;  // more make a scene busy enough without fillers

struct CardGroup {
  std::string name;
  const NodeKind* kind = nullptr;  // nullptr if this version does not know it
  std::vector<NodeId> nodes = {};
  std::int64_t workers = 0;     // of each node; 0: unknown
  NodeId pod_leader = kNoNode;  // see pod_leader_of(); kNoNode if the group has no supervisor
  bool has_resources = false;   // its scenario has the section `deployment.resources`

  bool are_clients() const { return kind != nullptr && kind->has_operations; }
};

// The events that CardPart::Type::tally counts.
using CardTallies = std::map<std::pair<NodeId, NameId>, std::vector<RecordId>>;

// The events link_saturated and link_recovered, by the name of their link.
using LinkChanges = std::map<std::string, std::vector<Record>>;

struct CardInput {
  const run_file::RunFile& file;
  const run_file::Frame& frame;
  const std::vector<CardGroup>& groups;
  const Activity& activity;
  std::vector<const view::FaultSpan*> faults;  // in force
  std::string_view claimed;                    // the claim's metric
  std::span<const RunFinding> findings;
  bool has_own_claim;
  std::map<NodeId, run_file::InstanceState> instances;  // of the supervised nodes

  const run_file::NodeState& state(NodeId node) const { return frame.state.nodes[index(node)]; }
  bool runs(NodeId node) const { return state(node).up && !state(node).paused; }
  bool is_in(NodeId node, run_file::InstancePhase phase) const {
    return instances.contains(node) && instances.at(node).phase == phase;
  }
  const CardGroup& group_of(NodeId node) const {
    return *std::ranges::find(groups, file.info().nodes[index(node)].group, &CardGroup::name);
  }
  // Without the vacant ones.
  std::vector<NodeId> members(const CardGroup& group) const {
    return group.pod_leader == kNoNode ? group.nodes : run_file::occupied(file, group.nodes, frame.event);
  }
};

// Walls, notes on degraded links, and a condition for each fault.
void add_faults(const CardInput& input, Content& content);
void add_traffic(const CardInput& input, Content& content);
void add_declared_cards(const CardInput& input, const CardTallies& tallies, Content& content);
void add_server_load(const CardInput& input, Content& content);
void add_client_requests(const CardInput& input, ActivityReader& reader, Content& content);
// `hidden` is the scenario's `show.hide`. `known` caches the flights of the previous frame.
void add_flights(const CardInput& input, const std::vector<std::string>& hidden, std::vector<Flight>& known,
                 Content& content);

// These follow the patterns' contributors.
void mark_harmed_paths(const CardInput& input, Content& content);
void fill_empty_cards(const CardInput& input, Content& content);
void add_resources(const CardInput& input, Content& content);
void add_instances(const CardInput& input, Content& content);
void mark_saturated_links(const CardInput& input, const LinkChanges& links, Content& content);
void mark_faulty_nodes(const CardInput& input, Content& content);
void add_steady_state(const CardInput& input, Content& content);

}  // namespace orrery::scene
