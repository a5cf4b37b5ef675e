#include "run/supervisor/rollouts.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/core/check.h"

namespace orrery::supervisor {

namespace {

std::vector<std::string> zones_of_nodes(const Scenario& scenario, const GroupSpec& group) {
  std::map<std::string_view, std::string_view> zone_of_host;
  for (const HostSpec& host : scenario.platform.hosts) zone_of_host.emplace(host.name, host.zone);
  std::vector<std::string> zones;
  zones.reserve(group.nodes.size());
  for (const NodeId node : group.nodes) zones.emplace_back(zone_of_host[scenario.placements[index(node)].host]);
  return zones;
}

}  // namespace

// The groups that share pods. A revision has the same number in all of them.
struct Rollouts::Workload {
  struct Revision {
    std::vector<const GroupVersion*> versions;  // of each member; nullptr: the group's own settings
    const GroupVersion* introduced = nullptr;
    bool is_withdrawn = false;
  };

  Workload(const Scenario& scenario, Supervisor& supervisor, Deployment& leader)
      : controller(supervisor.world(), leader, zones_of_nodes(scenario, leader.group())) {
    for (const auto& member : supervisor.deployments())
      if (&member->leader() == &leader) members.push_back(member.get());
    revisions.push_back({std::vector<const GroupVersion*>(members.size())});
  }

  void switch_to(int revision, std::function<void()> on_end) {
    history.push_back(revision);
    controller.set_revision(revision, std::move(on_end));
  }

  ReplicaController controller;
  std::vector<Deployment*> members;
  std::vector<Revision> revisions;  // from revision 1, which is never withdrawn
  std::vector<int> history = {1};   // the current revision is last
};

Rollouts::Rollouts(const Scenario& scenario, Supervisor& supervisor) {
  for (const auto& one : supervisor.deployments())
    if (&one->leader() == one.get()) workloads_.push_back(std::make_unique<Workload>(scenario, supervisor, *one));
  supervisor.world().set_rollouts(this);
}

Rollouts::~Rollouts() = default;

Rollouts::Workload& Rollouts::workload_of(std::string_view group) const {
  const auto found = std::ranges::find_if(workloads_, [&](const auto& workload) {
    return std::ranges::any_of(workload->members, [&](const Deployment* one) { return one->group().name == group; });
  });
  ORRERY_CHECK(found != workloads_.end(), "a supervised group");
  return **found;
}

ReplicaController& Rollouts::controller(std::string_view group) { return workload_of(group).controller; }

int Rollouts::roll_out(std::string_view group, const GroupVersion* version, std::function<void()> on_end) {
  Workload& workload = workload_of(group);
  Workload::Revision next{workload.revisions[workload.history.back() - 1].versions, version};
  for (std::size_t i = 0; i < workload.members.size(); ++i) {
    Deployment& member = *workload.members[i];
    if (version != nullptr && member.group().name == group) next.versions[i] = version;
    if (next.versions[i] != nullptr)
      member.add_revision(next.versions[i]->values, next.versions[i]->policies);
    else
      member.add_revision(member.values_of_revision(1));
  }
  workload.revisions.push_back(std::move(next));
  workload.switch_to(static_cast<int>(workload.revisions.size()), std::move(on_end));
  return workload.history.back();
}

bool Rollouts::can_undo(std::string_view group) const { return workload_of(group).history.size() > 1; }

void Rollouts::undo(std::string_view group, std::function<void()> on_end) {
  ORRERY_CHECK(can_undo(group), "an earlier revision");
  Workload& workload = workload_of(group);
  workload.switch_to(workload.history[workload.history.size() - 2], std::move(on_end));
}

void Rollouts::withdraw(std::string_view group, int revision) {
  Workload& workload = workload_of(group);
  workload.revisions[revision - 1].is_withdrawn = true;
  if (const GroupVersion* version = workload.revisions[revision - 1].introduced)
    for (Workload::Revision& other : workload.revisions)
      if (std::ranges::count(other.versions, version) > 0) other.is_withdrawn = true;
  auto latest = workload.history.rbegin();
  while (workload.revisions[*latest - 1].is_withdrawn) ++latest;
  if (*latest != workload.history.back()) workload.switch_to(*latest, {});
}

}  // namespace orrery::supervisor
