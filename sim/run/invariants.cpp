#include "run/invariants.h"

#include <algorithm>
#include <set>

#include "patterns/risks.h"

namespace orrery {

namespace {

// Of each invariant; the rest is counted.
constexpr std::size_t kBreachesKept = 5;

// What a group's checkers know is read into the processor's caches once for so many Records of the group. They ask for
// no Record but their own, so that they may come late.
constexpr std::size_t kHandedOver = 256;

bool selects(const Observer& observer, const Record& invoked) {
  const auto is_in = [](const GroupSpec& group, NodeId node) {
    return index(node) >= index(group.nodes.front()) && index(node) <= index(group.nodes.back());
  };
  return is_in(*observer.group, invoked.node) && (invoked.peer == kNoNode || is_in(*observer.called, invoked.peer)) &&
         observer.has_key(invoked.as<records::Invoked>().key);
}

}  // namespace

Invariants::Invariants(const Scenario& scenario) : scenario_(scenario), bundles_of_(scenario.placements.size()) {
  if (scenario.groups.empty()) return;
  const SystemGraph& system = system_of(scenario.groups.front().values);
  for (const GroupSpec& group : system.groups()) make_bundle(checks_of(system, group));
}

void Invariants::make_bundle(GroupChecks checks) {
  auto& [group, observers, checkers, omitted] = checks;
  for (OmittedInvariant& one : omitted) omitted_.emplace_back(&spec_of(*group.values), std::move(one));
  if (checkers.empty()) return;
  const auto position = static_cast<std::uint32_t>(bundles_.size());
  Bundle& bundle = bundles_.emplace_back();
  bundle.group = &spec_of(*group.values);
  bundle.observers = std::move(observers);
  bundle.origins = CheckedNodes(group.origins);
  for (auto& checker : checkers) {
    bundle.checkers.push_back(checker.get());
    bundle.reads_traffic = bundle.reads_traffic || checker->reads_traffic();
    checkers_.push_back(std::move(checker));
  }
  reads_traffic_ = reads_traffic_ || bundle.reads_traffic;
  std::set<NodeId> heard(group.nodes.begin(), group.nodes.end());
  heard.insert(group.clients.begin(), group.clients.end());
  heard.insert(group.origins.begin(), group.origins.end());
  heard.insert(group.called.begin(), group.called.end());
  for (const auto& [parameter, tied] : group.ties) heard.insert(tied.begin(), tied.end());
  for (const Checker* checker : bundle.checkers)
    for (const NodeId node : checker->also_observes()) heard.insert(node);
  for (const NodeId node : heard) bundles_of_[index(node)].push_back(position);
}

void Invariants::on_start(const RunInfo& info) {
  for (const auto& checker : checkers_) checker->on_start(info);
}

void Invariants::on_batch(const RecordBatch& batch) {
  if (bundles_.empty()) return;
  const auto give = [this](Bundle& bundle, const Record& record) {
    bundle.records.push_back(record);
    if (bundle.records.size() == kHandedOver) hand_over(bundle);
  };
  const auto is_foreign = [](const Bundle& bundle, const Record& invoked) {
    return bundle.origins.position(invoked.node) &&
           std::ranges::none_of(bundle.observers, [&](const Observer& observer) { return selects(observer, invoked); });
  };
  for (const Record& record : batch.records) {
    const bool is_for_all = !is_traffic(record.kind), is_invoked = record.kind == RecordKind::invoked;
    if (index(record.node) < bundles_of_.size()) {
      for (const std::uint32_t position : bundles_of_[index(record.node)])
        if (Bundle& bundle = bundles_[position];
            (is_for_all || bundle.reads_traffic) && !(is_invoked && is_foreign(bundle, record)))
          give(bundle, record);
    } else {
      const auto described = std::ranges::find(batch.descriptions, record.id, &RecordBatch::Described::record);
      for (Bundle& bundle : bundles_) {
        if (described != batch.descriptions.end()) bundle.faults.push_back(*described);
        if (is_for_all || bundle.reads_traffic) give(bundle, record);
      }
    }
  }
}

void Invariants::hand_over(Bundle& bundle) {
  for (Checker* checker : bundle.checkers) checker->on_batch({bundle.records, bundle.faults});
  bundle.records.clear();
  bundle.faults.clear();
}

void Invariants::on_finish(Instant end) {
  for (Bundle& bundle : bundles_) hand_over(bundle);
  for (const auto& checker : checkers_) checker->on_finish(end);
}

std::string Invariants::node_name(NodeId node) const {
  return index(node) < scenario_.placements.size() ? scenario_.placements[index(node)].node : std::string();
}

std::vector<const GroupSpec*> Invariants::groups_checking(std::string_view invariant) const {
  std::vector<const GroupSpec*> groups;
  for (const Bundle& bundle : bundles_)
    if (std::ranges::count(bundle.checkers, invariant, &Checker::name) > 0) groups.push_back(bundle.group);
  return groups;
}

std::vector<const GroupSpec*> Invariants::groups_violating(std::string_view invariant) const {
  std::vector<const GroupSpec*> groups;
  for (const Bundle& bundle : bundles_)
    for (const Checker* checker : bundle.checkers)
      if (!checker->violations().empty() && checker->name() == invariant) groups.push_back(bundle.group);
  return groups;
}

std::vector<InvariantFinding> Invariants::findings(const InvariantScope& scope) const {
  std::vector<InvariantFinding> findings;
  const auto follows_from_expected = [&](std::string_view name) {
    const std::string_view cause = cause_of_invariant(name);
    if (cause.empty()) return false;
    const std::vector<const GroupSpec*> groups = groups_violating(name);
    const auto is_expected = [&](const GroupSpec* group) { return expects_violation_at(scenario_, cause, *group); };
    return !groups.empty() && std::ranges::all_of(groups, is_expected) &&
           std::ranges::includes(groups_violating(cause), groups);
  };
  const auto finding_of = [&](const std::string& name, const std::string& claim) {
    auto finding = std::ranges::find(findings, name, &InvariantFinding::name);
    if (finding == findings.end()) finding = findings.insert(findings.end(), {name, claim, 0, {}, 0});
    finding->breach_is_expected = expects_invariant(scenario_, name, true) || follows_from_expected(name);
    return finding;
  };
  std::vector<const Checker*> checkers;
  for (const Bundle& bundle : bundles_)
    if (!scope || scope(*bundle.group)) checkers.insert(checkers.end(), bundle.checkers.begin(), bundle.checkers.end());
  for (const Checker* checker : checkers) {
    const auto finding = finding_of(checker->name(), checker->claim());
    finding->exercised += checker->exercised();
    finding->breach_count += checker->violations().size();
    for (const Violation& violation : checker->violations())
      if (finding->breaches.size() < kBreachesKept)
        finding->breaches.push_back({violation.time, node_name(violation.node), violation.text, violation.record});
    finding->doubt_count += checker->doubts().size();
    for (const Doubt& doubt : checker->doubts())
      if (finding->doubts.size() < kBreachesKept)
        finding->doubts.push_back({doubt.time, node_name(doubt.node), doubt.text, doubt.record});
  }
  for (const auto& [group, omitted] : omitted_) {
    if (scope && !scope(*group)) continue;
    const auto finding = finding_of(omitted.name, omitted.claim);
    if (omitted.is_promised) {
      ++finding->doubt_count;
      finding->doubts.push_back({Instant::start(), {}, omitted.reason});
    } else if (finding->unpromised.empty()) {
      finding->unpromised = omitted.reason;
    }
  }
  return findings;
}

}  // namespace orrery
