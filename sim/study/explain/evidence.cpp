#include "study/explain/evidence.h"

#include <algorithm>

#include "parts/database/database_events.h"
#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "run/findings/clues.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/thresholds.h"

namespace orrery::explain {

namespace {

unsigned harms_behind(const RunFinding& finding, const Scenario& scenario, const RunResult& result) {
  unsigned sought = harms::of(finding.kind);
  if (const Expectation* missed = expectation_of(finding, scenario)) {
    const Metric* metric = find_metric(missed->subject);
    sought = metric != nullptr && metric->harm < Harm::mechanism ? harms::of(metric->harm) : ~0U;
  }
  // A scheduled job can also fail by running twice.
  if (finding.kind == Harm::failed_requests && !finding.counts_requests()) sought |= harms::of(Harm::repeated_data);
  // Stale reads, backlogs and missed expectations often follow from another harm.
  if (!finding.counts_requests() && finding.kind >= Harm::failed_requests)
    for (const RunFinding& other : result.findings)
      if (is_notable(other)) sought |= harms::of(other.kind);
  return sought;
}

// A fault at a client, such as a surge, says nothing about where the system is weak.
findings::GroupSet groups_hit(const RunFinding& finding, const Scenario& scenario, const SystemGraph& system) {
  findings::GroupSet hit;
  const auto add = [&](const Selector& target) {
    for (const Selector* term : target.terms())
      if (const GroupSpec* group =
              system.find(term->instance.empty() ? term->group : group_of_instance(term->instance));
          group != nullptr && !(group->kind->has_operations && finding.counts_requests()))
        hit.insert(group);
  };
  for (const std::string& id : finding.faults) {
    const auto fault = std::ranges::find(scenario.faults, id, &Fault::id);
    if (fault == scenario.faults.end()) {
      if (scenario.nemesis) add(scenario.nemesis->of);
    } else if (const auto* link = std::get_if<LinkSelector>(&fault->target)) {
      add(link->from);
      add(link->to);
    } else {
      add(std::get<Selector>(fault->target));
    }
  }
  return hit;
}

findings::GroupSet groups_overloaded(const RunFinding& finding, const RunResult& result, const SystemGraph& system) {
  findings::GroupSet groups{system.find(finding.saturated)};
  if (finding.kind == Harm::backlog) groups.insert(system.find(finding.subject));
  // A wait can also come from a queue that is too short to be a clue. The busiest group is then the likeliest.
  if (result.load.utilisation > findings::kSaturation || (finding.kind != Harm::backlog && finding.mechanism.empty()))
    groups.insert(system.find(result.load.busiest));
  for (const auto& [group, growth] : result.load.growing) groups.insert(system.find(group));
  for (const Reason& reason : finding.mechanism) {
    const Clue* clue = findings::find_clue(Name(reason.clue).id());
    if (clue != nullptr && (clue->stage == Clue::queue || clue->stage == Clue::refusal))
      groups.insert(system.find(reason.group));
    if (reason.target == result.load.busiest) groups.insert(system.find(reason.target));
  }
  groups.erase(nullptr);
  return groups;
}

// The change captures whose backfill has made a standby lag.
findings::GroupSet groups_backfilling(const RunFinding& finding, const SystemGraph& system) {
  findings::GroupSet captures;
  for (const Reason& reason : finding.mechanism) {
    if (reason.clue != database::kBackfillLagMeasured.text()) continue;
    for (const GroupSpec& group : system.groups())
      if (const GroupSpec* capture = group.linked(LinkType::synced_by);
          capture != nullptr && findings::dependencies_of(*capture).contains(system.find(reason.group)))
        captures.insert(capture);
  }
  return captures;
}

}  // namespace

const Expectation* expectation_of(const RunFinding& finding, const Scenario& scenario) {
  for (const Expectation& one : scenario.expectations)
    if (finding.kind == Harm::missed_expectation && claim_text(one) == finding.evidence) return &one;
  return nullptr;
}

Evidence::Evidence(const RunFinding& finding, const Scenario& scenario, const RunResult& result)
    : sought_(harms_behind(finding, scenario, result)) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  const GroupSpec* subject = system.find(finding.subject);
  if (subject != nullptr) path_ = findings::component_of(*subject, system);
  for (const GroupSpec& group : system.groups())
    if (subject == nullptr) path_.insert(&group);
  hit_ = groups_hit(finding, scenario, system);
  overloaded_ = groups_overloaded(finding, result, system);
  for (const Reason& reason : finding.mechanism) add_diagnosis(reason, system);

  suspects_ = overloaded_;
  suspects_.insert(hit_.begin(), hit_.end());
  suspects_.insert({system.find(finding.blamed), finding.counts_requests() ? nullptr : subject});
  for (const Reason& reason : finding.mechanism)
    suspects_.insert({system.find(reason.group), system.find(reason.target)});
  suspects_.erase(nullptr);

  // The harm begins where a fault struck, and at the innermost overload. Without either, any suspect can be its origin.
  origins_ = hit_;
  for (const GroupSpec* group : overloaded_) {
    const auto is_behind = [&](const Reach& one) {
      return suspects_.contains(one.group) && is_downstream(*group, *one.group);
    };
    if (std::ranges::none_of(group->reach, is_behind)) origins_.insert(group);
  }
  if (origins_.empty()) origins_ = suspects_.empty() ? path_ : suspects_;
  origins_.merge(groups_backfilling(finding, system));
}

void Evidence::add_diagnosis(const Reason& reason, const SystemGraph& system) {
  using enum findings::DeploymentClue::Topic;
  if (reason.clue == findings::kCallbackStarved.text())
    diagnosed_.emplace(moves::Sign::deadlocked, system.find(reason.target));
  const findings::DeploymentClue* clue = findings::find_deployment_clue(reason.clue);
  if (clue == nullptr || clue->topic == protection) return;
  const GroupSpec* group = system.find(reason.group);
  const moves::Sign sign = clue->topic == processes ? moves::Sign::restarted
                           : clue->topic == limits  ? moves::Sign::at_limit
                           : clue->topic == scaling ? moves::Sign::misscaled
                                                    : moves::Sign::replaced;
  diagnosed_.emplace(sign, group);
  // Either of the two groups can be the one that has joined the other's process.
  if (const GroupSpec* other = system.find(reason.target); clue->event == findings::kSharedProcess) {
    diagnosed_.emplace(sign, other);
    path_.merge(findings::dependencies_of(*other));
  }
  if (clue->topic == replacement) {
    hit_.insert(group);
    return;
  }
  // A restart empties the queue that led to it, so few requests show where that overload began.
  overloaded_.merge(findings::dependencies_of(*group));
}

bool Evidence::leads_to_origin(const GroupSpec& group) const {
  return std::ranges::any_of(findings::dependencies_of(group),
                             [&](const GroupSpec* one) { return origins_.contains(one); });
}

bool Evidence::shows(moves::Sign sign, const GroupSpec& group) const {
  const auto seeks = [&](unsigned harms) { return (sought_ & harms) != 0; };
  switch (sign) {
    case moves::Sign::failing: return seeks(harms::kStalls | harms::kLoss) && leads_to_origin(group);
    case moves::Sign::instance_lost: return seeks(harms::kStalls | harms::kLoss) && hit_.contains(&group);
    case moves::Sign::overloaded: return seeks(harms::kStalls) && overloaded_.contains(&group);
    case moves::Sign::deadlocked: return diagnoses(sign, group);
    case moves::Sign::behind: return seeks(harms::kBacklog | harms::kStale);
    case moves::Sign::lost_writes: return seeks(harms::kLoss);
    case moves::Sign::repeated_work: return seeks(harms::kRepeats);
    // Only a group that directs a copy or a cutover has such moves, and these can do any harm.
    case moves::Sign::moving: return true;
    // A supervisor can also have a part in a harm for which no request gives evidence.
    case moves::Sign::restarted:
    case moves::Sign::at_limit:
    case moves::Sign::misscaled:
    case moves::Sign::replaced: return suspects_.contains(&group) || origins_.contains(&group);
  }
  return false;
}

Evidence::Nearness Evidence::nearness(const GroupSpec& group, const GroupSpec* target) const {
  const GroupSpec& end = target != nullptr ? *target : group;
  if (origins_.contains(&end)) return Nearness::origin;
  if (!leads_to_origin(end)) return suspects_.contains(&end) ? Nearness::suspect : Nearness::elsewhere;
  return suspects_.contains(&end) || overloaded_.contains(&group) ? Nearness::suspect : Nearness::on_the_way;
}

}  // namespace orrery::explain
