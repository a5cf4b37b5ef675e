#include "run/data_allowances.h"

#include <algorithm>
#include <set>

#include "patterns/risks.h"
#include "run/ledger/topology.h"

namespace orrery {

namespace {

void allow_if(std::optional<DataIncident>& incident, bool is_allowed) {
  if (incident) incident->is_expected = is_allowed;
}

class Allowances {
 public:
  Allowances(const Scenario& scenario, const Invariants& invariants, std::span<const MetricQuery* const> allowed,
             DataReport& data)
      : scenario_(scenario),
        system_(system_of(scenario.groups.front().values)),
        invariants_(invariants),
        allowed_(allowed),
        data_(data) {}

  // Differences come last, because an allowed loss allows the differences that it causes.
  void mark() {
    find_lossy_groups();
    for (DataAccount& account : data_.accounts) {
      for (DataIncident& loss : account.losses)
        loss.is_expected = allows_loss(loss.place) || allows_loss(account.loser(loss));
      allow_if(account.repeated, allows("double_effects", account.group) || allows("data_duplicated", account.group));
      allow_if(account.broken_saga, allows("sagas_broken", account.group));
      for (DataAnomaly& one : account.anomalies)
        if (const Damage* damage = find_damage(one.anomaly))
          one.is_expected = allows(damage->metric, one.place) || allows(damage->metric, one.involves);
    }
    for (DataAccount& account : data_.accounts)
      for (DataAnomaly& difference : account.differences)
        difference.is_expected =
            expects_violation_at(scenario_, kCopiesAgree, *system_.find(account.group)) || allows(difference);
  }

 private:
  // A group's invariant can be violated by a loss at the stores behind it, or at those that feed it.
  void find_lossy_groups() {
    for (const GroupSpec& group : system_.groups()) {
      if (expects_violation_at(scenario_, kNoLostWrites, group)) lossy_.insert(group.name);
      const auto explains_loss = [&](std::string_view name) { return is_violated_as_expected(name, group); };
      if (std::ranges::none_of(loss_invariants(), explains_loss)) continue;
      for (const Reach& reach : group.reach) lossy_.insert(reach.group->name);
      if (group.kind->consumer)
        for (const GroupSpec* producer : system_.producers_for(group)) lossy_.insert(producer->name);
    }
    for (const DataAccount& account : data_.accounts)
      for (const DataIncident& loss : account.losses)
        if (expects_violation_at(scenario_, kNoLostWrites, *system_.find(account.loser(loss))))
          lossy_.insert(loss.place);
  }
  bool is_violated_as_expected(std::string_view invariant, const GroupSpec& group) const {
    return expects_violation_at(scenario_, invariant, group) &&
           std::ranges::count(invariants_.groups_violating(invariant), &group) > 0;
  }
  bool allows(std::string_view metric, const std::string& group) const {
    return std::ranges::any_of(allowed_, [&](const MetricQuery* bound) {
      return bound->metric->name == metric &&
             std::ranges::any_of(bound->nodes, [&](NodeId node) { return system_.group_of(node)->name == group; });
    });
  }
  // An expectation on the copy, or on a group that calls it, allows the difference. So does one that allows its cause.
  bool allows(const DataAnomaly& difference) const {
    for (const GroupSpec& group : system_.groups()) {
      if (find_reach(group, *system_.find(difference.place)) == nullptr) continue;
      for (const std::string_view metric : difference_metrics())
        if (allows(metric, group.name)) return true;
      for (const std::string_view name : difference_invariants())
        if (is_violated_as_expected(name, group)) return true;
    }
    if (difference.anomaly == Anomaly::repeated)
      return allows("data_duplicated", difference.place) || allows("data_duplicated", difference.source);
    const ledger::Topology topology(system_);
    const auto account_of = [&](const std::string& group) { return topology.index_of(*system_.find(group)); };
    const auto is_on_path = [&](const std::string& group) {
      return topology.feeds(account_of(group), account_of(difference.place)) ||
             topology.feeds(account_of(group), account_of(difference.source));
    };
    bool has_loss = false;
    for (const DataAccount& account : data_.accounts)
      for (const DataIncident& loss : account.losses) {
        if (!is_on_path(account.group) && !is_on_path(loss.place)) continue;
        if (!loss.is_chosen && !loss.is_expected) return false;
        has_loss = true;
      }
    return (difference.anomaly == Anomaly::lost && has_loss) ||
           ((difference.anomaly == Anomaly::lost || difference.anomaly == Anomaly::half_written) &&
            (allows_loss(difference.place) || allows_loss(difference.source)));
  }
  bool allows_loss(const std::string& group) const {
    // A source may count what its consumers miss.
    const GroupSpec* source = system_.find(group)->linked(LinkType::reads);
    return lossy_.contains(group) || std::ranges::any_of(loss_metrics(), [&](std::string_view metric) {
             return allows(metric, group) ||
                    (source != nullptr && metric == "events_missed" && allows(metric, source->name));
           });
  }

  const Scenario& scenario_;
  const SystemGraph& system_;
  const Invariants& invariants_;
  const std::span<const MetricQuery* const> allowed_;
  DataReport& data_;
  std::set<std::string> lossy_;  // the groups whose losses an expected violation allows
};

}  // namespace

void mark_allowed_damage(const Scenario& scenario, const Invariants& invariants,
                         std::span<const MetricQuery* const> allowing, DataReport& data) {
  Allowances(scenario, invariants, allowing, data).mark();
}

}  // namespace orrery
