// The incidents of groups that lack a leader or a quorum, have two leaders, or cannot work when the run ends.
#include <algorithm>

#include "run/findings/incident.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

using Attendance = LeaderWatch::Attendance;

Sighting shortage_of(const GroupSpec& group, const Attendance& attendance) {
  const Name of_none = replica_set_nodes(group) < group.nodes.size() ? kSetDown : kNoneLeft;
  const Name of_some = attendance.needed == attendance.members / 2 + 1 ? kMinority : kTooFew;
  return {.clue = clue_named(attendance.present == 0 ? of_none : of_some),
          .node = group.nodes[0],
          .amount = attendance.present,
          .detail = attendance.members};
}

const Strike* cause_of_period(const LeaderWatch::Period& period, const GroupSpec& group, const RunFacts& run) {
  Onset onset{.place = &group, .time = period.begin, .may_be_late = true};
  if (const Strike* strike = run.attribution.suspect(onset)) return strike;
  onset.may_be_idle = period.lowest.is_short();
  return run.attribution.suspect(onset);
}

// One part for each fault.
void add_periods(Harm harm, std::span<const LeaderWatch::Period> periods, const GroupSpec& group, const RunFacts& run,
                 std::vector<Incident>& incidents) {
  const std::string metric(harm == Harm::no_leader ? kVacancyMetric : kRivalryMetric);
  std::vector<Incident> parts;
  for (const LeaderWatch::Period& period : periods) {
    const Strike* strike = cause_of_period(period, group, run);
    auto part = std::ranges::find_if(parts, [&](const Incident& one) { return one.is_attributed_to(strike); });
    if (part == parts.end())
      part = parts.insert(part, Incident{{.kind = harm, .subject = group.name, .evidence = metric}, &group});
    RunFinding& finding = part->finding;
    const Duration length = period.end - period.begin;
    finding.series = metric;
    finding.role = run.availability.leaders(group)->leadership().role;
    finding.amount += static_cast<double>(length.nanoseconds());
    finding.is_ongoing = period.is_ongoing;
    if (finding.episodes.size() < kEpisodesMax) finding.episodes.push_back({period.begin, period.end, 0, length});
    finding.episodes.back().last = period.end;
    part->attribute_to(strike);
    if (period.lowest.is_short()) part->circumstances = {shortage_of(group, period.lowest)};
    if (period.first != kNoNode) part->circumstances = {{clue_named(kBothLed), period.first, period.second}};
  }
  number_parts(parts, run);
  std::ranges::move(parts, std::back_inserter(incidents));
}

// Of a store without a leader. It is one group that cannot work, however often that happens.
Incident lost_quorum(std::span<const LeaderWatch::Period> periods, const GroupSpec& group, const RunFacts& run) {
  Incident incident{
      {.kind = Harm::unavailable, .source = RunFinding::Source::state, .subject = group.name, .amount = 1}, &group};
  std::vector<Episode>& episodes = incident.finding.episodes;
  for (const LeaderWatch::Period& period : periods) {
    if (episodes.size() < kEpisodesMax) episodes.push_back({period.begin, period.end, 0, period.end - period.begin});
    episodes.back().last = period.end;
    incident.attribute_to(cause_of_period(period, group, run));
  }
  incident.circumstances = {shortage_of(group, periods.front().lowest)};
  return incident;
}

// The state of the system when the run ends, without the faults that were about to end anyway.
class FinalState {
 public:
  explicit FinalState(const RunFacts& run) : run_(run) {
    for (const Strike& strike : run.faults.strikes())
      if (strike.overlaps(run.end, run.end)) (strike.is_temporary ? passing_ : lasting_).push_back(&strike);
    std::erase_if(lasting_, [](const Strike* one) { return !cuts_link(*one) && !disables(*one); });
  }

  // Why the group cannot work; nothing if it can.
  std::optional<Sighting> obstacle_to(const GroupSpec& group) const {
    if (const Attendance attendance = attendance_of(group); attendance.is_short())
      return shortage_of(group, attendance);
    for (const NodeId leader : leaders_of(group))
      if (!works(leader)) return Sighting{clue_named(kLeaderDisabled), leader};
    for (const Link& link : group.links)
      if (const auto node = cut_off_node(link)) return Sighting{clue_named(kUnreached), *node, link.to->nodes[0]};
    return std::nullopt;
  }

  // When the last of its nodes stopped, or the last obstacle began.
  Instant since(const GroupSpec& group) const {
    Instant latest;
    for (const NodeId node : group.nodes)
      if (!runs(node)) latest = std::max(latest, run_.availability.node(node).stopped);
    for (const Strike* strike : lasting_)
      if (strike->groups.contains(&group)) latest = std::max(latest, strike->begin);
    return latest;
  }

 private:
  static bool cuts_link(const Strike& strike) {
    return strike.verb->target == FaultTarget::link && strike.verb->impact == FaultImpact::cuts;
  }
  static bool disables(const Strike& strike) { return strike.verb->disables && strike.rate >= 1; }

  bool runs(NodeId node) const {
    const Absence* absence = run_.faults.absence(node, run_.end, run_.end);
    return run_.availability.node(node).is_running ||
           (absence != nullptr && absence->strike != nullptr && absence->strike->is_temporary);
  }

  bool works(NodeId node) const {
    const GroupSpec& group = *run_.system.group_of(node);
    const bool needs_disk = group.kind->uses.disk && !is_without_data(*group.kind, group.values);
    // The only slowdown that disables a node is that of its disk.
    return runs(node) && std::ranges::none_of(lasting_, [&](const Strike* one) {
             return disables(*one) && one->hits(node) && (needs_disk || one->verb->impact != FaultImpact::slows);
           });
  }

  std::vector<NodeId> leaders_of(const GroupSpec& group) const {
    const LeaderWatch* watch = run_.availability.leaders(group);
    return watch != nullptr ? watch->working_leaders() : std::vector<NodeId>();
  }

  // Of the first replica set that is short, if there is one.
  Attendance attendance_of(const GroupSpec& group) const {
    const LeaderWatch* watch = run_.availability.leaders(group);
    // Only the watch knows the present members, and the partitions between them.
    const Attendance members = watch != nullptr ? watch->attendance() : Attendance{0, instances_needed(group), 0};
    if (watch != nullptr && members.is_short() &&
        std::ranges::none_of(passing_, [&](const Strike* one) { return one->groups.contains(&group); }))
      return members;
    const std::size_t size = replica_set_nodes(group);
    for (std::size_t first = 0; first < group.nodes.size(); first += size) {
      Attendance set{0, members.needed, 0};
      bool has_share = false;
      for (std::size_t i = first; i < std::min(first + size, group.nodes.size()); ++i) {
        set.members += i < group.count() ? 1 : 0;
        set.present += works(group.nodes[i]) ? 1 : 0;
        has_share |= run_.availability.node(group.nodes[i]).has_share;
      }
      if (has_share && set.is_short()) return set;
    }
    return {};
  }

  // Whether the sender reaches each leader of the group, or any of its nodes if it has no leader.
  bool reaches(NodeId sender, const GroupSpec& group) const {
    const auto is_reached = [&](NodeId receiver) {
      const auto separates = [&](const Strike* one) { return cuts_link(*one) && one->separates(sender, receiver); };
      return works(receiver) && std::ranges::none_of(lasting_, separates);
    };
    const std::vector<NodeId> leaders = leaders_of(group);
    return leaders.empty() ? std::ranges::any_of(group.nodes, is_reached) : std::ranges::all_of(leaders, is_reached);
  }

  // A node that a partition keeps from its work; nothing if there is none. A server goes on getting its share of the
  // requests. The work of any other node passes to its peers, if it does not lead them.
  std::optional<NodeId> cut_off_node(const Link& link) const {
    const auto cuts = [&](const Strike* one) { return cuts_link(*one) && one->groups.contains(link.to); };
    if (link.type == LinkType::uses || link.type == LinkType::synced_by || std::ranges::none_of(lasting_, cuts))
      return std::nullopt;
    std::vector<NodeId> senders = leaders_of(*link.from);
    if (senders.empty()) senders = link.from->nodes;
    std::erase_if(senders, [&](NodeId node) { return !works(node); });
    const bool has_other = std::erase_if(senders, [&](NodeId node) { return reaches(node, *link.to); }) > 0;
    return senders.empty() || (has_other && !link.from->kind->server) ? std::nullopt : std::optional(senders.front());
  }

  const RunFacts& run_;
  std::vector<const Strike*> lasting_, passing_;  // of the faults in force
};

// A client's absence harms nobody else, unless it also consumes messages.
bool serves_others(const GroupSpec& group) {
  return !group.kind->has_operations || group.linked(LinkType::reads) != nullptr;
}

}  // namespace

std::vector<Incident> availability_incidents(const RunFacts& run) {
  std::vector<Incident> incidents;
  const FinalState state(run);
  for (const GroupSpec& group : run.system.groups()) {
    const LeaderWatch* watch = run.availability.leaders(group);
    const std::vector<LeaderWatch::Period> vacancies =
        watch != nullptr ? watch->vacancies(run.end) : std::vector<LeaderWatch::Period>();
    const std::optional<Sighting> obstacle = serves_others(group) ? state.obstacle_to(group) : std::nullopt;
    if (watch != nullptr && watch->has_leader()) {
      add_periods(Harm::no_leader, vacancies, group, run, incidents);
      add_periods(Harm::several_leaders, watch->rivalries(run.end), group, run, incidents);
    } else if (!vacancies.empty() && !obstacle) {
      incidents.push_back(lost_quorum(vacancies, group, run));
    }
    if (!obstacle) continue;
    const Instant since = state.since(group);
    Incident& incident = incidents.emplace_back(Incident{{.kind = Harm::unavailable,
                                                          .source = RunFinding::Source::state,
                                                          .subject = group.name,
                                                          .amount = 1,
                                                          .episodes = {{since, run.end}},
                                                          .is_ongoing = true},
                                                         &group});
    incident.circumstances = {*obstacle};
    incident.attribute_to(run.attribution.suspect({.place = &group, .time = since, .may_be_late = true}));
  }
  return incidents;
}

}  // namespace orrery::findings
