#include "run/harm_acceptance.h"

#include <algorithm>
#include <tuple>

#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "patterns/risks.h"
#include "run/findings/incident.h"
#include "run/findings/paths.h"
#include "run/findings/text.h"
#include "run/harm_watch.h"

namespace orrery {

namespace {

bool is_among(std::span<const std::string_view> names, std::string_view name) {
  return std::ranges::count(names, name) > 0;
}

bool bounds_harm(const MetricQuery& bound, const RunHarm& harm, const SystemGraph& system) {
  const Metric& metric = *bound.metric;
  const GroupSpec* group = system.find(harm.name.subject);
  const bool is_about =
      metric.name == harm.metric ||
      (findings::is_in_ledger(metric, *group) && severe_harm_of(metric.harm, metric.name) == harm.name.harm) ||
      (harm.name.harm == SevereHarm::leader_outages && is_among(leaderless_metrics(), metric.name));
  return is_about && harm.name.harm != SevereHarm::failed_requests &&
         std::ranges::any_of(bound.nodes, [&](NodeId node) { return system.group_of(node) == group; });
}

// The harms that can explain the violations of an invariant. Empty if those of some group have no such explanation.
std::vector<RunHarm*> harms_behind(const InvariantFinding& invariant, const Invariants& invariants,
                                   const SystemGraph& system, RunResult& result) {
  const std::vector<const GroupSpec*> violating = invariants.groups_violating(invariant.name);
  std::vector<RunHarm*> behind;
  findings::GroupSet explained;
  for (RunHarm& harm : result.harms) {
    if (!can_violate(harm.name.harm, invariant.name)) continue;
    const findings::GroupSet connected = findings::component_of(*system.find(harm.name.subject), system);
    if (!invariant.is_of_ledger &&
        std::ranges::none_of(violating, [&](const GroupSpec* one) { return connected.contains(one); }))
      continue;
    behind.push_back(&harm);
    explained.insert(connected.begin(), connected.end());
  }
  const bool is_explained =
      std::ranges::all_of(violating, [&](const GroupSpec* one) { return explained.contains(one); });
  return is_explained ? behind : std::vector<RunHarm*>();
}

void add_damage_of_ledger(const SystemGraph& system, RunResult& result) {
  for (const findings::Incident& incident : findings::data_incidents(result.data, system)) {
    const RunFinding& damage = incident.finding;
    if (!is_of_data(damage.kind) || incident.is_by_product) continue;
    result.harms.push_back(
        {{severe_harm_of(damage.kind, damage.evidence).value_or(SevereHarm::wrong_data), damage.subject},
         damage.evidence,
         damage.amount,
         harm_text(damage),
         damage.is_expected ? RunHarm::Status::accepted : RunHarm::Status::unaccepted,
         damage.example,
         damage.episodes.empty() ? result.end : damage.episodes.front().begin,
         damage.record});
  }
  std::ranges::stable_sort(result.harms, {},
                           [](const RunHarm& one) { return std::tie(one.name.harm, one.name.subject); });
}

// The backend of a program has `effects` so that backed-responses can see its work, even if that is only to read.
bool is_only_read_by_program(const std::string& backend, const SystemGraph& system) {
  bool has_program = false;
  for (const GroupSpec& group : system.groups())
    for (const Link& link : group.links) {
      if (link.call == nullptr) continue;
      has_program = has_program || (is_program(*group.kind) && link.to->name == backend);
      if (!group.kind->has_operations) continue;
      const auto sent = operations_sent(group, *link.call);
      if (sent.empty() || !std::ranges::all_of(sent, [](Name name) { return is_query(name); })) return false;
    }
  return has_program;
}

bool stage_accepts(const HarmName& name, const SystemGraph& system) {
  return !is_damage(name.harm) ||
         (name.harm == SevereHarm::repeated_effects && is_only_read_by_program(name.subject, system));
}

}  // namespace

bool can_violate(SevereHarm harm, const std::string& invariant) {
  const bool is_of_copies = invariant == kCopiesAgree || is_among(difference_invariants(), invariant);
  switch (harm) {
    case SevereHarm::lost_writes: return invariant == kCopiesAgree || is_among(loss_invariants(), invariant);
    case SevereHarm::repeated_effects:
      return invariant == kNoDuplicateWrites || invariant == "linearizability" || invariant == once_invariant();
    case SevereHarm::half_done_operations: return invariant == kAllOrUndone;
    case SevereHarm::wrong_data: return is_of_copies && invariant != stale_write_invariant();
    case SevereHarm::stale_writes: return invariant == stale_write_invariant();
    default: return false;
  }
}

void judge_harms(const Scenario& scenario, const Invariants& invariants, std::span<const MetricQuery* const> allowing,
                 RunResult& result) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  result.accepted = scenario.accepted;
  result.is_stage = scenario.is_stage;
  add_damage_of_ledger(system, result);
  for (RunHarm& harm : result.harms)
    if (is_accepted(scenario.accepted, harm.name) || (scenario.is_stage && stage_accepts(harm.name, system)) ||
        std::ranges::any_of(allowing, [&](const MetricQuery* one) { return bounds_harm(*one, harm, system); }))
      harm.status = RunHarm::Status::accepted;
  // An expected violation allows the harm that causes it. The ledger has more exact rules for losses and differences.
  for (const InvariantFinding& invariant : result.invariants)
    if (invariant.breach_count > 0)
      for (RunHarm* harm : harms_behind(invariant, invariants, system, result))
        if (harm->metric != "data_lost" && harm->metric != "data_differing" &&
            expects_violation_at(scenario, invariant.name, *system.find(harm->name.subject)))
          harm->status = RunHarm::Status::accepted;
  for (InvariantFinding& invariant : result.invariants) {
    if (invariant.breach_count == 0) continue;
    const std::vector<RunHarm*> behind = harms_behind(invariant, invariants, system, result);
    const auto is_allowed = [](const RunHarm* one) { return one->status == RunHarm::Status::accepted; };
    invariant.restates_harm = !behind.empty();
    invariant.breach_is_expected = invariant.breach_is_expected ||
                                   is_accepted(scenario.accepted, {SevereHarm::violations, invariant.name}) ||
                                   (invariant.restates_harm && std::ranges::all_of(behind, is_allowed));
  }
}

}  // namespace orrery
