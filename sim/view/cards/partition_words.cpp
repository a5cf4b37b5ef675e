#include "view/cards/partition_words.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "view/cards/phrases.h"

namespace orrery::scene {

namespace {

std::vector<NodeId> nodes_on(const std::vector<NodeId>& side, const CardGroup& group) {
  std::vector<NodeId> nodes = group.nodes;
  std::erase_if(nodes, [&](NodeId node) { return std::ranges::find(side, node) == side.end(); });
  return nodes;
}

// "servers", but "kafka nodes", since a group's name need not be a noun.
std::string plural_name(const CardGroup& group) {
  constexpr std::string_view kNouns[] = {"backend", "broker", "client", "node",
                                         "replica", "router", "server", "worker"};
  return group.name + (std::ranges::count(kNouns, group.name) > 0 ? "s" : " nodes");
}

std::string side_name(const CardInput& input, const std::vector<NodeId>& side) {
  if (side.size() <= 2) return phrase::nodes(input.file, side);
  std::vector<std::string> parts;
  for (const CardGroup& group : input.groups) {
    const std::vector<NodeId> nodes = nodes_on(side, group);
    if (nodes.empty()) continue;
    parts.push_back(nodes.size() == 1 ? phrase::node(input.file, nodes[0])
                    : nodes == input.members(group)
                        ? "the " + plural_name(group)
                        : fmt::format("{} of {} {}", nodes.size(), input.members(group).size(), plural_name(group)));
  }
  return parts.size() > 2 ? phrase::nodes(input.file, side) : fmt::to_string(fmt::join(parts, " and "));
}

// Empty unless all clients are on the near side, and the far side is a part of one group that they use.
std::string reach_of_clients(const CardInput& input, const std::vector<NodeId>& near, const std::vector<NodeId>& far) {
  const auto target = std::ranges::find_if(input.groups, [&](const CardGroup& group) {
    return nodes_on(far, group).size() == far.size() && far.size() < input.members(group).size();
  });
  if (target == input.groups.end()) return {};
  const std::vector<run_file::Link> links = input.file.links();
  std::size_t clients = 0;
  bool is_used = false;
  for (const CardGroup& group : input.groups) {
    if (group.kind == nullptr || !group.kind->has_operations || group.kind->consumer) continue;
    if (nodes_on(near, group) != group.nodes) return {};
    clients += group.nodes.size();
    is_used |= std::ranges::any_of(
        links, [&](const run_file::Link& link) { return link.from == group.name && link.to == target->name; });
  }
  const auto reached = std::ranges::count_if(
      target->nodes, [&](NodeId node) { return input.state(node).up && std::ranges::count(far, node) == 0; });
  if (!is_used || reached == 0) return {};
  return fmt::format("The {} only {} of {} {} during a partition", clients == 1 ? "client reaches" : "clients reach",
                     reached, input.members(*target).size(), plural_name(*target));
}

}  // namespace

std::string partition_sentence(const CardInput& input, const view::FaultSpan& fault) {
  const bool is_from_smaller = fault.fromSide.size() <= fault.toSide.size();
  const std::vector<NodeId>&smaller = is_from_smaller ? fault.fromSide : fault.toSide,
        &larger = is_from_smaller ? fault.toSide : fault.fromSide;
  // Another cut could take more nodes out of the clients' reach.
  if (std::ranges::count(input.faults, true, &view::FaultSpan::cuts) == 1)
    for (const std::string& reach :
         {reach_of_clients(input, smaller, larger), reach_of_clients(input, larger, smaller)})
      if (!reach.empty()) return reach;
  const std::size_t both = smaller.size() + larger.size();
  const std::size_t existing = std::ranges::count(input.frame.state.nodes, false, &run_file::NodeState::vacant);
  std::string others = larger.size() > 2 && both == existing ? "all other nodes" : side_name(input, larger);
  for (const CardGroup& group : input.groups)
    if (larger.size() > 1 && both == input.members(group).size() &&
        nodes_on(smaller, group).size() + nodes_on(larger, group).size() == both)
      others = fmt::format("the other {} {}", larger.size(), plural_name(group));
  return phrase::fitting(fmt::format("A partition cuts {} off from {}", side_name(input, smaller), others),
                         fmt::format("A partition cuts {} nodes off from {} others", smaller.size(), larger.size()));
}

}  // namespace orrery::scene
