#include "bridges/export/traces/traced_nodes.h"

#include "parts/kit/node_kind.h"
#include "parts/kit/system_graph.h"

namespace orrery::traces {
namespace {

const std::string& service_name(const Scenario& scenario, const GroupSpec& spec) {
  const Group& group = *std::ranges::find(scenario.groups, spec.name, &Group::name);
  return group.label.empty() ? group.name : group.label;
}

std::string destination_name(const Scenario& scenario, const Link& link) {
  if (link.to == nullptr) return {};
  const std::string topic = is_broker(*link.to->kind) ? topic_or_first(*link.to, link.topic) : "";
  return topic.empty() ? service_name(scenario, *link.to) : topic;
}

TracedNode traced_group(const Scenario& scenario, const GroupSpec& spec) {
  TracedNode node{.instance = {},
                  .service = service_name(scenario, spec),
                  .kind = std::string(spec.kind->name),
                  .reads = destination_name(scenario, spec.link(LinkType::reads)),
                  .publishes = destination_name(scenario, spec.link(LinkType::publishes))};
  if (is_program(*spec.kind)) return node;
  if (spec.kind->store && !has_steps(*spec.kind)) node.role = TracedNode::Role::database;
  if (!is_broker(*spec.kind)) return node;
  node.role = TracedNode::Role::broker;
  node.topics = {destination_name(scenario, {.to = &spec})};
  // A call can name the topic before a proxy passes it on.
  for (const Group& caller : scenario.groups)
    for (const Link& link : spec_of(caller.values).links)
      if (!link.topic.empty()) node.topics.emplace_back(link.topic);
  return node;
}

}  // namespace

std::vector<TracedNode> traced_nodes(const Scenario& scenario) {
  std::vector<TracedNode> nodes;
  for (const Group& group : scenario.groups) {
    const GroupSpec& spec = spec_of(group.values);
    const TracedNode shared = traced_group(scenario, spec);
    for (const NodeId node : spec.nodes) nodes.emplace_back(shared).instance = scenario.placements[index(node)].node;
  }
  return nodes;
}

std::vector<TracedNode> traced_nodes(const RunInfo& info) {
  std::vector<TracedNode> nodes;
  nodes.reserve(info.nodes.size());
  for (const RunInfo::NodeInfo& node : info.nodes) nodes.push_back({node.name, node.group, node.kind});
  return nodes;
}

}  // namespace orrery::traces
