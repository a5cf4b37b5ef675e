#include "patterns/registry.h"
#include "run/invariants.h"
#include "scenario/ways.h"

#include <algorithm>
#include <map>
#include <set>

namespace orrery {

namespace {

// Of each invariant; the rest is counted.
constexpr std::size_t kBreachesKept = 5;

// What a group's checkers know is read into the processor's caches once for so many Records of the group. They ask for
// no Record but their own, so that they may come late.
constexpr std::size_t kHandedOver = 256;

// By position of the group: its nodes.
std::vector<std::vector<NodeId>> nodes_by_group(const Scenario& scenario) {
  std::map<std::string_view, std::size_t> position;
  for (const Group& group : scenario.groups) position.emplace(group.name, position.size());
  std::vector<std::vector<NodeId>> nodes(scenario.groups.size());
  for (std::uint32_t i = 0; i < scenario.placements.size(); ++i)
    nodes[position.at(scenario.placements[i].group)].push_back(NodeId{i});
  return nodes;
}

}  // namespace

Invariants::Invariants(const Scenario& scenario) : scenario_(scenario), bundles_of_(scenario.placements.size()) {
  const std::vector<std::vector<NodeId>> nodes = nodes_by_group(scenario);
  std::map<std::string_view, std::vector<NodeId>> callers;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    for (const Call& call : scenario.groups[i].values.calls())
      callers[call.target].insert(callers[call.target].end(), nodes[i].begin(), nodes[i].end());
  std::vector<const Group*> system;
  for (const Group& group : scenario.groups) system.push_back(&group);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const Group& group = scenario.groups[i];
    CheckedGroup checked{group.name, nodes[i], &group.values, callers[group.name]};
    const Ways ways = ways_to(system, group.name);
    checked.has_plain_ways = ways.are_plain;
    checked.keys = ways.keys;
    for (const Parameter& parameter : group.values.declared()) {
      if (parameter.type != ParameterType::group_name || !group.values.has(parameter.path)) continue;
      const auto named = std::find_if(scenario.groups.begin(), scenario.groups.end(), [&](const Group& other) {
        return other.name == group.values.word(parameter.path);
      });
      checked.ties.emplace(parameter.path, nodes[static_cast<std::size_t>(named - scenario.groups.begin())]);
    }
    if (group.kind->chooses)
      for (std::size_t other = 0; other < nodes.size(); ++other)
        for (const Call& call : group.values.calls())
          if (call.target == scenario.groups[other].name)
            checked.called.insert(checked.called.end(), nodes[other].begin(), nodes[other].end());
    for (const Group* origin : ways.origins) {
      const auto& of_origin = nodes[static_cast<std::size_t>(origin - scenario.groups.data())];
      checked.origins.insert(checked.origins.end(), of_origin.begin(), of_origin.end());
    }
    make_bundle(*group.kind, checked);
  }
}

void Invariants::make_bundle(const NodeKind& kind, const CheckedGroup& group) {
  std::vector<std::unique_ptr<Checker>> checkers = make_checkers(kind, group);
  if (checkers.empty()) return;
  const auto position = static_cast<std::uint32_t>(bundles_.size());
  Bundle& bundle = bundles_.emplace_back();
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
  const auto give = [this](std::uint32_t position, const Record& record) {
    Bundle& bundle = bundles_[position];
    if (is_traffic(record.kind) && !bundle.reads_traffic) return;
    bundle.records.push_back(record);
    if (bundle.records.size() == kHandedOver) hand_over(bundle);
  };
  for (const Record& record : batch.records) {
    if (index(record.node) < bundles_of_.size()) {
      for (const std::uint32_t position : bundles_of_[index(record.node)]) give(position, record);
    } else {
      for (std::uint32_t position = 0; position < bundles_.size(); ++position) give(position, record);
    }
  }
}

void Invariants::hand_over(Bundle& bundle) {
  for (Checker* checker : bundle.checkers) checker->on_batch({bundle.records, {}});
  bundle.records.clear();
}

void Invariants::on_finish(Instant end) {
  for (Bundle& bundle : bundles_) hand_over(bundle);
  for (const auto& checker : checkers_) checker->on_finish(end);
}

std::string Invariants::node_name(NodeId node) const {
  return index(node) < scenario_.placements.size() ? scenario_.placements[index(node)].node : std::string();
}

std::vector<InvariantFinding> Invariants::findings() const {
  std::vector<InvariantFinding> findings;
  const auto breach_is_expected = [&](std::string_view name) {
    return std::any_of(scenario_.expectations.begin(), scenario_.expectations.end(), [&](const Expectation& expected) {
      return expected.kind == ExpectationKind::invariants && expected.subject == name && expected.is == kViolated &&
             (expected.variant.empty() || expected.variant == scenario_.variant);
    });
  };
  for (const auto& checker : checkers_) {
    auto finding = std::find_if(findings.begin(), findings.end(),
                                [&](const InvariantFinding& known) { return known.name == checker->name(); });
    if (finding == findings.end())
      finding = findings.insert(findings.end(), {checker->name(), checker->claim(), 0, {}, 0});
    finding->breach_is_expected = breach_is_expected(finding->name);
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
  return findings;
}

}  // namespace orrery
