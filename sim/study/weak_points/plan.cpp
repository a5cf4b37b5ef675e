#include "study/weak_points/plan.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "scenario/editing/supervised_groups.h"
#include "scenario/pods.h"
#include "study/fuzz/swarm.h"
#include "view/actions/action_time.h"

namespace orrery::weak_points {

namespace {

// A trial begins with five steps: one before the fault, two with it and two after it. A mild overload fills a queue
// slowly, so a surge lasts longer.
constexpr std::int64_t kRunSteps = 5, kFaultSteps = 2, kSurgeSteps = 10;
// A step is a fifth of the scenario's run, unless a shorter one has all of these.
constexpr double kStepRequests = 100, kStepRecords = 20'000, kStepSeconds = 1;
// The spare Records are those of so many steps, but no fewer than this.
constexpr double kSpareRecords = 4e6, kSpareSteps = 200;
// The system gets at most so many steps to start.
constexpr std::int64_t kStartSteps = 10;
// A run waits for a supervisor for at most so many steps, or for as long as the scenario runs.
constexpr std::int64_t kSupervisorSteps = 100;

Duration from_seconds(double seconds) { return Duration::nanoseconds(std::max(1LL, std::llround(seconds * 1e9))); }

Duration with_one_digit(Duration time) {
  Duration unit = Duration::nanoseconds(1);
  while (time / unit >= 10) unit = unit * 10;
  return unit * ((time + unit / 2) / unit);
}

Duration whole_steps(Duration time, Duration step) { return step * ((time + step - Duration::nanoseconds(1)) / step); }

// The crash of a leader or a primary matters most. With several replica sets, a random one could be an empty spare.
std::vector<std::string> crashes_of(const GroupSpec& group) {
  const bool has_one_leader = group.count() > 1 && replication_of(*group.kind) != StoreRole::Replication::sets;
  std::vector<std::string> faults;
  for (const Field& field : group.kind->fields)
    for (const Word& role : field.words)
      if (field.id() == kRoleField.id() && role.standing == Standing::in_charge && has_one_leader)
        faults.push_back(fmt::format("crash: any {} of {}", role.text(), group.name));
  faults.push_back(fmt::format("crash: {}-1", group.name));
  return faults;
}

std::vector<std::string> faults_of(const GroupSpec& group, Stress stress) {
  if (stress == Stress::crashed) return crashes_of(group);
  if (stress == Stress::down) return {"kill: " + group.name};
  if (stress == Stress::hung) return {"pause: " + group.name};
  const std::string slow = fmt::format("slow: {}, factor: {}", group.name, kSlowdown);
  return {slow, slow + ", what: disk", slow + ", what: network"};
}

// A leader is cut off from its peers and its coordinator. Its clients still reach it, so it can go on accepting writes.
std::string aimed_fault(const GroupSpec& group, Stress stress, std::string_view node) {
  if (stress == Stress::power_lost) return fmt::format("crash: {}, disk: synced", group.name);
  if (stress != Stress::leader_cut_off) return fmt::format("{}: {}", stress == Stress::killed ? "kill" : "pause", node);
  std::string fault = fmt::format("partition: {} <-> others of {}", node, group.name);
  for (const Link& link : group.links)
    if (trials::is_for_coordination(link)) fault += " and " + link.to->name;
  return fault;
}

bool keeps_writes(const GroupSpec& group) {
  return (group.kind->store && executes_operations(group)) || is_broker(*group.kind);
}

// It keeps writes, processes their events, or makes them in steps of its own.
bool handles_writes(const GroupSpec& group) {
  const NodeKind& kind = *group.kind;
  const auto is_written = [](const Reach& reach) { return keeps_writes(*reach.group); };
  return keeps_writes(group) || kind.consumer || kind.runs_jobs ||
         (has_steps(kind) && std::ranges::any_of(group.reach, is_written));
}

// These probes get their faults from a moment. Only an idle leader is hit without one, by its role.
void add_aimed(const Scenario& scenario, std::vector<Probe>& probes) {
  for (const Group& declared : scenario.groups) {
    const GroupSpec& group = spec_of(declared.values);
    if (group.kind->has_operations) continue;
    const std::size_t count = group.count();
    const std::string_view role = fuzz::role_in_charge(declared);
    for (const Stress stress : {Stress::leader_cut_off, Stress::leader_paused}) {
      if (count == 1 || !leadership_of(group)) break;
      Probe& probe = probes.emplace_back(Probe{{group.name, stress, count}, {}, {{&group, 1}}});
      if (!role.empty()) probe.faults = {aimed_fault(group, stress, fmt::format("any {} of {}", role, group.name))};
    }
    if (handles_writes(group)) probes.push_back({{group.name, Stress::killed, count}, {}, {{&group, 1}}});
    // Replicas can hide that a write is on no disk, until all of them crash together.
    if (count > 1 && keeps_writes(group))
      probes.push_back({{group.name, Stress::power_lost, count}, {}, {{&group, count}}});
  }
}

// Its peers may take over its data, its role or its events, but only after a timeout.
bool can_be_replaced(const GroupSpec& group) {
  return group.count() > 1 && (!group.kind->server || executes_operations(group) || group.kind->consumer ||
                               is_broker(*group.kind) || can_lead(*group.kind));
}

// An instance that returns errors at once passes a shallow health check, and looks idle to a balancer.
void add_failing(const SystemGraph& system, std::vector<Probe>& probes) {
  for (const GroupSpec& group : system.groups())
    if (group.count() > 1 && group.kind->server && !can_be_replaced(group))
      probes.push_back({{group.name, Stress::failing, group.count()}, {"outage: " + group.name + "-1"}, {{&group, 1}}});
}

// The clients of a lost zone stay up: they stand for users, who still want an answer.
void add_zones(const Scenario& scenario, const SystemGraph& system, std::vector<Probe>& probes) {
  std::map<std::string, std::string> zone_of_host;
  for (const HostSpec& host : scenario.platform.hosts) zone_of_host.emplace(host.name, host.zone);
  std::map<std::string, std::map<const GroupSpec*, std::size_t>> zones;
  for (const Scenario::Placement& placement : scenario.placements)
    if (!placement.is_spare) ++zones[zone_of_host[placement.host]][system.find(placement.group)];
  if (zones.size() < 2) return;
  for (auto& [zone, hit] : zones) {
    const bool has_clients = std::erase_if(hit, [](const auto& one) { return one.first->kind->has_operations; }) > 0;
    if (hit.empty()) continue;
    std::vector<std::string> terms;
    terms.reserve(hit.size());
    for (const auto& [group, count] : hit) terms.push_back(fmt::format("{} in {}", group->name, zone));
    if (!has_clients) terms = {"zone " + zone};
    probes.push_back({{zone, Stress::zone_lost}, {fmt::format("crash: {}", fmt::join(terms, " and "))}, hit});
  }
}

// A sidecar is replaced together with its application. With spare nodes, no instance need be missing at any time.
void add_rollouts(const Scenario& scenario, std::vector<Probe>& probes) {
  for (const Group& group : scenario.groups) {
    if (pod_leader(scenario, group.name) != &group) continue;
    std::map<const GroupSpec*, std::size_t> hit;
    for (const Group& member : scenario.groups)
      if (&member == &group || member.beside == group.name) hit[&spec_of(member.values)] = group.spares > 0 ? 0 : 1;
    const auto count = static_cast<std::size_t>(group.count);
    probes.push_back({{group.name, Stress::rollout, count}, {editing::rolloutFault(group)}, hit});
    probes.push_back({{group.name, Stress::bad_version, count}, {editing::badVersionFault(group)}, hit});
  }
}

// A fault lasts until the supervisors have reacted to it, and the run until they have restored the instances.
Timing with_time_for_supervisors(Timing timing, const Scenario& scenario, const Probe& probe, Duration step) {
  const auto extend = [&](Duration& time, Duration needed) {
    if (needed == Duration()) return;
    time =
        std::max(time, whole_steps(std::min(needed, std::max(scenario.run_for, step * kSupervisorSteps)), step) + step);
  };
  const Stress stress = probe.cell.stress;
  for (const Group& group : scenario.groups) {
    const editing::SupervisorTimes times = editing::supervisorTimes(scenario, group.name);
    if (!is_rollout(stress)) {
      // A probe can also fail because of another group.
      extend(timing.fault, std::max(times.detection, stress == Stress::surge ? times.scale_up : Duration()));
      extend(timing.aftermath, times.restart);
    } else if (group.name == probe.cell.target) {
      extend(timing.fault, times.rollout);
      if (stress == Stress::bad_version) extend(timing.aftermath, times.rollout);
    }
  }
  return timing;
}

}  // namespace

std::vector<Probe> probes_of(const Scenario& scenario) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  std::vector<Probe> probes;
  std::vector<std::string> clients;
  for (const GroupSpec& group : system.groups()) {
    if (group.kind->has_operations) {
      clients.push_back(group.name);
      continue;
    }
    const std::size_t count = group.count();
    for (const Stress stress : kGroupStresses)
      probes.push_back(
          {{group.name, stress, count}, faults_of(group, stress), {{&group, stress == Stress::crashed ? 1 : count}}});
  }
  add_rollouts(scenario, probes);
  add_zones(scenario, system, probes);
  if (!clients.empty())
    probes.push_back(
        {{"", Stress::surge}, {fmt::format("overload: {}, factor: {}", fmt::join(clients, " and "), kSurge)}});
  // Scripts rely on the positions of the released cells, so newer ones come last.
  add_failing(system, probes);
  add_aimed(scenario, probes);
  return probes;
}

Scale scale_of(const Scenario& scenario, const Observation& pilot) {
  double requests = 0;
  std::map<std::string, double> first_successes;
  for (const auto& [key, tally] : pilot.tallies) {
    requests += static_cast<double>(tally.total);
    if (tally.first_success_seconds == 0) continue;
    double& first = first_successes.try_emplace(key.first, tally.first_success_seconds).first->second;
    first = std::min(first, tally.first_success_seconds);
  }
  const double length = pilot.length.seconds();
  const double per_record = length / std::max(1.0, static_cast<double>(pilot.records));
  const double enough =
      std::max({kStepSeconds, kStepRecords * per_record, kStepRequests * length / std::max(1.0, requests)});
  const Duration step = with_one_digit(from_seconds(std::min(enough, scenario.run_for.seconds() / kRunSteps)));

  Duration start = step;
  for (const auto& [client, first] : first_successes) start = std::max(start, from_seconds(first) + step / 2);
  // No request shows when consumers have formed their group.
  if (std::ranges::any_of(scenario.groups, [](const Group& group) { return group.kind->consumer.has_value(); }))
    start = std::max(start, scenario.run_for / kRunSteps);
  const double spare = std::max(kSpareRecords, kSpareSteps * step.seconds() / per_record);
  return {step, whole_steps(std::max(std::min(start, step * kStartSteps), scenario.warm_up), step), spare};
}

Timing timing_of(const Scenario& scenario, const Probe& probe, const Scale& scale) {
  const Stress stress = probe.cell.stress;
  const Duration usual = scale.step * kFaultSteps;
  std::vector<std::string> replaced;
  for (const auto& [group, count] : probe.hit)
    if (count < group->count() && can_be_replaced(*group)) replaced.push_back(group->name);
  const Duration takeover = whole_steps(view::reactionTime(scenario, replaced) * 2, scale.step);
  const Duration fault = stress == Stress::surge ? scale.step * kSurgeSteps : std::max(usual, takeover);
  return with_time_for_supervisors({scale.calm, fault, usual}, scenario, probe, scale.step);
}

std::vector<Moment> moments_for(const Probe& probe, const Moments& all) {
  const auto found = all.find(probe.cell.target);
  if (!is_aimed(probe.cell.stress) || found == all.end()) return {};
  // A node that is cut off goes on working, so it passes through all its moments anyway.
  return probe.cell.stress == Stress::leader_cut_off ? std::vector{found->second.front()} : found->second;
}

Probe aimed_at(const Moment& moment, Probe probe) {
  ORRERY_CHECK(is_aimed(probe.cell.stress), "a fault that is aimed at one group");
  probe.faults = {aimed_fault(*probe.hit.begin()->first, probe.cell.stress, moment.node)};
  return probe;
}

Timing aimed_at(const Moment& moment, Timing timing) {
  ORRERY_CHECK(moment.at >= timing.calm, "a moment after the system's start");
  return {moment.at, timing.fault, std::max(timing.aftermath - (moment.at - timing.calm), timing.aftermath / 2)};
}

Overrides calm_overrides(const Scenario& scenario, const Timing& timing) {
  return trials::followed_by(trials::without_faults(scenario), trials::length_overrides(scenario, timing));
}

Overrides fault_overrides(const Scenario& scenario, const Probe& probe, const Timing& timing) {
  Overrides overrides = calm_overrides(scenario, timing);
  const std::string lasts = probe.cell.stress == Stress::rollout ? "" : ", for: " + duration_text(timing.fault);
  overrides.emplace_back(trials::new_fault_path(scenario, "probe"),
                         fmt::format("{{ at: {}, {}{} }}", duration_text(timing.calm), probe.faults.front(), lasts));
  return overrides;
}

}  // namespace orrery::weak_points
