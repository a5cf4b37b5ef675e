#include "view/deployments.h"

#include <algorithm>

#include "parts/deployment/deployment_events.h"
#include "scenario/pods.h"

namespace orrery::scene {

NodeId pod_leader_of(const run_file::RunFile& file, const Scenario* scenario, NodeId first) {
  if (scenario == nullptr) return first;
  const auto& nodes = file.info().nodes;
  const Group* leader = pod_leader(*scenario, nodes[index(first)].group);
  if (leader == nullptr) return first;
  const auto found = std::ranges::find(nodes, leader->name, &RunInfo::NodeInfo::group);
  return found != nodes.end() ? static_cast<NodeId>(found - nodes.begin()) : first;
}

std::int64_t wanted_instances(const run_file::RunFile& file, NodeId pod_leader, RecordId until) {
  const Record up = run_file::latest_event(file, deployment::kScaledUp, pod_leader, until),
               down = run_file::latest_event(file, deployment::kScaledDown, pod_leader, until);
  if (up.id != down.id) return deployment::kScaledUp.of(up.id > down.id ? up : down).replicas;
  // The spare nodes are the last of the group, and the first to be recorded as vacant.
  const auto& nodes = file.info().nodes;
  const std::string& group = nodes[index(pod_leader)].group;
  for (const auto& [record, details] : file.events_of(RecordKind::event, deployment::kVacant.id(), {}, nodes.size()))
    if (index(record.node) < nodes.size() && nodes[index(record.node)].group == group &&
        !run_file::instance_at(file, record.node, RecordId{number(record.id) - 1}))
      return index(record.node) - index(pod_leader);
  return std::ranges::count(nodes, group, &RunInfo::NodeInfo::group);
}

picture::Ink phase_ink(run_file::InstancePhase phase) {
  using enum picture::Ink;
  constexpr picture::Ink kInks[] = {quiet, undecided, undecided, serving, refusing, refusing, down};
  return kInks[static_cast<std::size_t>(phase)];
}

picture::Colour revision_colour(std::int64_t revision) {
  constexpr std::int64_t kHues[] = {11, 6, 10, 8};  // the first revision is blue, as any ready instance is
  return {picture::Ink::owner, kHues[static_cast<std::uint64_t>(revision) % std::size(kHues)]};
}

std::string_view restart_reason(const run_file::RunFile& file, const run_file::InstanceState& instance,
                                RecordId until) {
  constexpr std::pair<Name, std::string_view> kReasons[] = {{deployment::kOutOfMemory, "out of memory"},
                                                            {deployment::kLivenessFailed, "liveness probe failed"},
                                                            {deployment::kStartupFailed, "startup probe failed"},
                                                            {deployment::kSharedProcessEnded, "shared process ended"}};
  const NodeId node = instance.began.node;
  // The process that has ended began with the latest start, unless its successor has started already.
  RecordId from = run_file::latest_event(file, deployment::kStarting, node, until).id;
  if (instance.phase != run_file::InstancePhase::backing_off) {
    if (instance.restarts == 0) return {};
    until = RecordId{number(from) - 1};
    from = run_file::latest_event(file, deployment::kStarting, node, until).id;
  }
  for (const auto& [event, text] : kReasons)
    if (run_file::latest_event(file, event, node, until).id > from) return text;
  return {};
}

}  // namespace orrery::scene
