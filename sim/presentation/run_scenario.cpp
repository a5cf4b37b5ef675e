#include "presentation/run_scenario.h"

#include <cstdlib>
#include <map>

#include "patterns/registry.h"
#include "scenario/system/replica_sets.h"

namespace orrery::gui {

namespace {

// By what the run file calls it: "calls", "peers", or the name of the parameter that names the other group.
LayoutLink linkOf(const std::string& from, const std::string& to, std::string_view what) {
  if (what == "calls") return {from, to, LayoutLink::What::calls};
  if (what.starts_with("peers")) return {from, to, LayoutLink::What::peers};
  // What one is told by stands before one, as a publisher does.
  const bool isTold = what == "subscribes_to" || what == "follows";
  const bool isStream = isTold || what == "publishes_to" || what == "dead_letters_to" || what == "connects_to";
  return {isTold ? to : from, isTold ? from : to, isStream ? LayoutLink::What::feeds : LayoutLink::What::knows};
}

}  // namespace

std::vector<std::string> crowdedGroups(const run_file::RunFile& file) {
  constexpr std::size_t kCrowd = 30;
  std::map<std::string, std::size_t> sizes;
  for (const RunInfo::NodeInfo& node : file.info().nodes) {
    const NodeKind* kind = find_node_kind(node.kind);
    if (kind != nullptr && kind->has_operations && !kind->serves) ++sizes[node.group];
  }
  std::vector<std::string> crowded;
  for (const auto& [group, size] : sizes)
    if (size > kCrowd) crowded.push_back(group);
  return crowded;
}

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
    if (!group.kind->migrates_routes) continue;
    FacadeSystems& facade = facades.emplace_back();
    facade.group = group.name;
    for (const Call& call : group.values.calls()) facade.systems.push_back(call.target);
  }
  return facades;
}

LayoutInput layoutInputOf(const run_file::RunFile& file, const std::string& wish, double aspect) {
  LayoutInput input;
  input.wish = wish;
  input.aspect = aspect;
  std::map<std::string, std::string> zones;
  for (const run_file::Host& host : file.hosts()) zones[host.name] = host.zone;
  for (const RunInfo::NodeInfo& node : file.info().nodes)
    input.nodes.push_back({node.name, node.group, node.host, zones[node.host]});
  for (const run_file::Link& link : file.links())
    if (link.what != "zones") {
      input.links.push_back(linkOf(link.from, link.to, link.what));
      input.links.back().setSize = setSizeOf(link);
    }
  return input;
}

LayoutInput layoutInputOf(const Scenario& scenario, double aspect) {
  LayoutInput input;
  input.wish = scenario.show.layout;
  input.aspect = aspect;
  std::map<std::string, std::string> zones;
  for (const HostSpec& host : scenario.platform.hosts) zones[host.name] = host.zone;
  for (const Scenario::Placement& node : scenario.placements)
    input.nodes.push_back({node.node, node.group, node.host, zones[node.host]});
  for (const Group& group : scenario.groups) {
    for (const Call& call : group.values.calls()) input.links.push_back(linkOf(group.name, call.target, "calls"));
    for (const Parameter& parameter : group.values.declared())
      if (parameter.type == ParameterType::group_name && group.values.has(parameter.path))
        input.links.push_back(linkOf(group.name, group.values.word(parameter.path), parameter.path));
    const std::int64_t replicas = replica_set_size(group.values);
    const bool hasSets = replicas > 1;
    const std::int64_t size = hasSets ? replicas : 0;
    if (hasSets || (!roles_of(*group.kind).empty() && group.count > 1))
      input.links.push_back({group.name, group.name, LayoutLink::What::peers, static_cast<std::size_t>(size)});
  }
  return input;
}

}  // namespace orrery::gui
