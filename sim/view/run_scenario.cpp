#include "view/run_scenario.h"

#include <cstdlib>
#include <map>

#include "patterns/registry.h"

namespace orrery::view {

LayoutLink linkOf(const std::string& from, const std::string& to, LinkType type) {
  switch (type) {
    case LinkType::stores_in:
    case LinkType::calls: return {from, to, LayoutLink::What::calls};
    case LinkType::reads: return {to, from, LayoutLink::What::feeds};  // the source comes first, as a publisher does
    case LinkType::publishes:
    case LinkType::dead_letters:
    case LinkType::connects: return {from, to, LayoutLink::What::feeds};
    default: return {from, to, LayoutLink::What::knows};
  }
}

namespace {

// A run file calls a link "calls", "peers" or by its setting.
LayoutLink linkOf(const run_file::RunFile& file, const run_file::Link& link) {
  if (link.what.starts_with("peers")) return {link.from, link.to, LayoutLink::What::peers, setSizeOf(link)};
  const auto node = std::ranges::find(file.info().nodes, link.from, &RunInfo::NodeInfo::group);
  const NodeKind* kind = node != file.info().nodes.end() ? find_node_kind(node->kind) : nullptr;
  // A broker calls only its controller.
  if (link.what == "calls")
    return view::linkOf(link.from, link.to, kind != nullptr && is_broker(*kind) ? LinkType::uses : LinkType::calls);
  const Parameter* setting = kind != nullptr ? kind->parameters->find(link.what) : nullptr;
  return view::linkOf(link.from, link.to, setting != nullptr ? setting->link : LinkType::uses);
}

}  // namespace

std::size_t setSizeOf(const run_file::Link& link) {
  constexpr std::string_view kSets = "peers of ";
  return link.what.starts_with(kSets) ? std::strtoul(link.what.c_str() + kSets.size(), nullptr, 10) : 0;
}

SlowMotion slowMotionOf(const run_file::RunFile& file, const Show& show) {
  return {file, show.slow_motion, Hidden(show.hide.begin(), show.hide.end())};
}

std::vector<FacadeSystems> facadesIn(const Scenario& scenario) {
  std::vector<FacadeSystems> facades;
  for (const Group& group : scenario.groups) {
    if (!splits_traffic(spec_of(group.values))) continue;
    FacadeSystems& facade = facades.emplace_back();
    facade.group = group.name;
    for (const Call& call : group.values.calls()) facade.systems.push_back(call.target);
  }
  return facades;
}

LayoutInput layoutInputOf(const run_file::RunFile& file) {
  LayoutInput input;
  std::map<std::string, std::string> zones;
  for (const run_file::Host& host : file.hosts()) zones[host.name] = host.zone;
  for (const RunInfo::NodeInfo& node : file.info().nodes)
    input.nodes.push_back({node.name, node.group, node.host, zones[node.host]});
  for (const run_file::Link& link : file.links())
    if (link.what != "zones") input.links.push_back(linkOf(file, link));
  return input;
}

LayoutInput layoutInputOf(const Scenario& scenario) {
  LayoutInput input;
  std::map<std::string, std::string> zones;
  for (const HostSpec& host : scenario.platform.hosts) zones[host.name] = host.zone;
  for (const Scenario::Placement& node : scenario.placements)
    input.nodes.push_back({node.node, node.group, node.host, zones[node.host]});
  for (const Group& group : scenario.groups) {
    for (const Link& link : spec_of(group.values).links)
      if (link.names_group) input.links.push_back(linkOf(group.name, link.to->name, link.type));
    const std::int64_t replicas = replica_set_size(*group.kind, group.values);
    const bool hasSets = replicas > 1;
    const std::int64_t size = hasSets ? replicas : 0;
    if (hasSets || (!roles_of(*group.kind).empty() && group.count > 1))
      input.links.push_back({group.name, group.name, LayoutLink::What::peers, static_cast<std::size_t>(size)});
  }
  return input;
}

}  // namespace orrery::view
