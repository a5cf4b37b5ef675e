#include "run/outcome.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/ranges.h>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"
#include "patterns/registry.h"
#include "run/findings/text.h"
#include "run/harm_watch.h"

namespace orrery {

namespace {

// The findings of one client overlap: a slow request can also be overdue, and an overdue one can be unanswered.
struct ClientTally {
  double sent = 0, ended = 0, overdue = 0, slow = 0;
  double hanging = 0;      // the overdue requests of incidents that never ended
  bool has_cause = false;  // a fault accounts for some of its late requests
  // The results of the first releases have no findings, so only their success rate tells of failures.
  double success_rate = 1;
  bool has_findings = false;

  void add(const RunFinding& finding) {
    has_findings = true;
    double& total = finding.kind == Harm::failed_requests ? ended : sent;
    total = std::max(total, static_cast<double>(finding.total));
    // No system serves before it has started.
    if (finding.is_minor && finding.basis == RunFinding::Basis::start_up) return;
    if (finding.kind == Harm::overdue_requests && finding.is_ongoing) hanging += finding.amount;
    if (finding.is_minor || cost_of(finding) != Cost::late) return;
    (finding.kind == Harm::overdue_requests ? overdue : slow) += finding.amount;
    has_cause |= !finding.faults.empty();
  }

  double unanswered() const { return std::clamp(sent - ended, 0.0, hanging); }
  double late() const { return std::max(overdue - unanswered(), slow); }
};

void add_requests(RunOutcome& outcome, CostPart part) {
  outcome[part.cost] += part.amount;
  if (part.amount > 0) outcome.parts.push_back(std::move(part));
}

void add_clients(RunOutcome& outcome, const RunResult& result) {
  std::map<std::string, ClientTally> clients;
  for (const MetricFinding& metric : result.metrics) {
    if (metric.of.empty()) continue;
    if (metric.name == "operations") clients[metric.of].ended = metric.figure.value_or(0);
    if (metric.name == "success_rate") clients[metric.of].success_rate = metric.figure.value_or(1);
  }
  for (const RunFinding& finding : result.findings) {
    if (!finding.counts_requests()) continue;
    clients[finding.subject].add(finding);
    if (!is_in_outcome(finding)) continue;
    if (finding.kind != Harm::failed_requests)
      outcome.longest_wait = std::max(outcome.longest_wait, finding.longest);
    else
      add_requests(outcome, {.cost = finding.is_declined ? Cost::declined : Cost::failed,
                             .group = finding.subject,
                             .key = fmt::to_string(fmt::join(finding.faults, " ")),
                             .amount = finding.amount,
                             .may_be_chance = finding.faults.empty()});
  }
  for (const auto& [name, client] : clients) {
    outcome.requests += client.ended + client.unanswered();
    outcome.unanswered += client.unanswered();
    if (!client.has_findings)
      add_requests(outcome, {Cost::failed, name, "", std::round(client.ended * (1 - client.success_rate))});
    add_requests(outcome, {Cost::failed, name, "(unanswered)", client.unanswered()});
    add_requests(outcome, {Cost::late, name, "", client.late(), MetricUnit::count, !client.has_cause});
  }
}

bool is_other_harm(const RunFinding& finding, const RunResult& result) {
  if (finding.counts_requests() || !is_in_outcome(finding)) return false;
  // A lasting lack of a leader already says that the group cannot work.
  return finding.kind != Harm::unavailable || std::ranges::none_of(result.findings, [&](const RunFinding& one) {
           return one.kind == Harm::no_leader && one.is_ongoing && one.subject == finding.subject;
         });
}

// The incidents of each harm form one part.
void add_other_harms(RunOutcome& outcome, const RunResult& result) {
  std::vector<RunFinding> counted;
  std::ranges::copy_if(result.findings, std::back_inserter(counted),
                       [&](const RunFinding& one) { return is_other_harm(one, result); });
  std::set<std::pair<std::string, std::string>> harms;
  std::set<std::string> behind;
  double violations = 0;
  for (const RunFinding& finding : counted) {
    const std::optional<Cost> cost = cost_of(finding);
    if (!cost || !harms.emplace(finding.subject, finding.evidence).second) continue;
    const RunFinding whole = whole_harm(finding, counted);
    const Metric* metric = finding.kind == Harm::violation ? nullptr : find_metric(finding.evidence);
    outcome.parts.push_back({*cost, finding.subject, finding.evidence, whole.amount,
                             metric != nullptr ? metric->unit : MetricUnit::count,
                             cost == Cost::degraded && finding.faults.empty(), harm_text(whole)});
    if (cost == Cost::behind)
      behind.insert(finding.subject);
    else if (cost == Cost::degraded)
      outcome[*cost] = std::max(outcome[*cost], whole.amount);
    else
      (finding.kind == Harm::violation ? violations : outcome[*cost]) += whole.amount;
  }
  // An invariant is usually violated by the same cases that the ledger counts.
  outcome[Cost::damaged] = std::max(outcome[Cost::damaged], violations);
  outcome[Cost::behind] = static_cast<double>(behind.size());
}

}  // namespace

std::optional<Cost> cost_of(const RunFinding& finding) {
  switch (finding.kind) {
    case Harm::violation:
    case Harm::lost_data:
    case Harm::wrong_data:
    case Harm::repeated_data: return Cost::damaged;
    case Harm::failed_requests:
      return !finding.counts_requests() ? Cost::job_runs : finding.is_declined ? Cost::declined : Cost::failed;
    case Harm::overdue_requests:
    case Harm::high_latency: return Cost::late;
    case Harm::several_leaders:
    case Harm::no_leader: return Cost::leadership;
    case Harm::stale_reads: return Cost::degraded;
    case Harm::backlog: return Cost::behind;
    case Harm::unavailable: return Cost::unavailable;
    case Harm::mechanism: return finding.evidence == "fallback_rate" ? std::optional(Cost::degraded) : std::nullopt;
    case Harm::missed_expectation:
    case Harm::none: break;
  }
  return std::nullopt;
}

bool is_in_outcome(const RunFinding& finding) {
  const std::optional<Cost> cost = cost_of(finding);
  if (!cost || !finding.is_minor) return cost.has_value();
  // These costs have no other finding that would stand in for a minor one.
  return cost == Cost::degraded || cost == Cost::unavailable;
}

double RunOutcome::level(Cost cost) const {
  if (cost == Cost::leadership) return (*this)[cost] / std::max(1.0, static_cast<double>(length.nanoseconds()));
  return (*this)[cost] / (counts_requests(cost) ? std::max(1.0, requests) : 1);
}

const CostPart* RunOutcome::longest_lag() const {
  const CostPart* longest = nullptr;
  for (const CostPart& part : parts)
    if (part.cost == Cost::behind && part.unit == MetricUnit::duration &&
        (longest == nullptr || part.amount > longest->amount))
      longest = &part;
  return longest;
}

std::vector<Cost> RunOutcome::costs() const {
  std::vector<Cost> present;
  std::ranges::copy_if(kCosts, std::back_inserter(present), [&](Cost cost) { return (*this)[cost] > 0; });
  return present;
}

RunOutcome run_outcome(const Scenario& scenario, const RunResult& result) {
  RunOutcome outcome{.length = result.end.since_start()};
  add_clients(outcome, result);
  add_other_harms(outcome, result);
  for (const Group& group : scenario.groups) {
    if (group.kind->has_operations) continue;
    const std::int64_t workers = group.values.has("workers") ? group.values.integer("workers") : 1;
    outcome.capacity += static_cast<double>(group.count * workers);
  }
  return outcome;
}

Light light_of(Cost cost, double level, double accepted) {
  ORRERY_CHECK(accepted >= 0 && accepted <= 1, "a share of the requests");
  if (level == 0) return Light::green;
  switch (cost) {
    case Cost::damaged:
    case Cost::job_runs: return Light::red;
    case Cost::failed: return level <= accepted ? Light::green : level <= kOutageShare ? Light::amber : Light::red;
    case Cost::leadership: return level <= kOutageShare ? Light::amber : Light::red;
    // Goals that let requests fail also let them get a worse answer.
    case Cost::late:
    case Cost::degraded:
    case Cost::declined: return accepted > 0 ? Light::green : Light::amber;
    case Cost::behind:
    case Cost::unavailable: break;
  }
  return Light::amber;
}

Light light_of(const RunOutcome& outcome, double accepted) {
  // Declined requests lower the success rate too, so they use up what its goal allows.
  const double left = std::max(0.0, accepted - outcome.level(Cost::declined));
  Light worst = Light::green;
  for (const Cost cost : kCosts) worst = std::max(worst, light_of(cost, outcome.level(cost), left));
  return worst;
}

}  // namespace orrery
