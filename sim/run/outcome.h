// What a run did to all its clients, stores and groups: a list of costs. Every colour, badge and cell rests on it, and
// run/outcome_change.h is the only way to compare two of them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

// The most severe first. Less is better for each.
enum class Cost : std::uint8_t {
  damaged,      // cases of lost, wrong or repeated data, or violations of invariants
  failed,       // requests that failed or got no answer
  job_runs,     // runs that were missed, cut off, abandoned or repeated
  late,         // requests that were answered far later than usual
  behind,       // groups that fell behind with their work
  leadership,   // nanoseconds for which groups had no leader, or several
  unavailable,  // groups that cannot work when the run ends
  degraded,     // the highest share of fallbacks or stale reads that a client got
  declined,     // requests that the application refused
};
inline constexpr std::array kCosts{Cost::damaged,    Cost::failed,      Cost::job_runs, Cost::late,    Cost::behind,
                                   Cost::leadership, Cost::unavailable, Cost::degraded, Cost::declined};

constexpr bool counts_requests(Cost cost) {
  return cost == Cost::failed || cost == Cost::late || cost == Cost::declined;
}

// The cost that such a finding bears on; nothing for an expectation or a mere mechanism.
std::optional<Cost> cost_of(const RunFinding& finding);
// Whether the outcome counts it. Most minor findings only repeat others.
bool is_in_outcome(const RunFinding& finding);

// One harm of one group within a cost. A total can hide it, as many repeated writes hide the first lost one.
struct CostPart {
  Cost cost;
  std::string group;
  std::string key;  // within the group, it is equal for the same harm in another run
  double amount = 0;
  MetricUnit unit = MetricUnit::count;
  bool may_be_chance = false;  // no fault accounts for it
  std::string text = {};       // "db lost 17 commits"; empty for requests
};

struct RunOutcome {
  std::array<double, kCosts.size()> amounts = {};
  std::vector<CostPart> parts = {};
  double requests = 0;         // of all clients
  double unanswered = 0;       // the part of the failed ones that still hang at the end
  Duration longest_wait = {};  // of the late requests
  Duration length = {};        // of the run
  double capacity = 0;         // the workers of all instances; an instance without a pool counts as one

  double& operator[](Cost cost) { return amounts.at(static_cast<std::size_t>(cost)); }
  double operator[](Cost cost) const { return amounts.at(static_cast<std::size_t>(cost)); }
  // Requests as a share of all requests, and a time as a share of the run.
  double level(Cost cost) const;
  // The part with the longest lag; nullptr if no backlog was measured as a time.
  const CostPart* longest_lag() const;
  // Those that are not zero, the most severe first.
  std::vector<Cost> costs() const;
};

// The result must have findings (RunDetail::findings).
RunOutcome run_outcome(const Scenario& scenario, const RunResult& result);

enum class Light : std::uint8_t { green, amber, red };
// For a cost at this level. `accepted` is the share of failed requests that the goals allow (run/goals.h).
Light light_of(Cost cost, double level, double accepted = 0);
// That of its worst cost.
Light light_of(const RunOutcome& outcome, double accepted = 0);

// docs/repair/findings.md describes the keys.
nlohmann::ordered_json to_json(const RunOutcome& outcome);
std::string_view light_name(Light light);  // "amber"
std::string_view cost_name(Cost cost);     // that of its enumerator

std::string_view cost_label(Cost cost);                         // "Failed requests"
std::string_view cost_tag(Cost cost);                           // it follows the figure: "failed"
std::string cost_figure(const RunOutcome& outcome, Cost cost);  // "716", "9%", "12 s"
std::string cost_text(const RunOutcome& outcome, Cost cost);    // "716 requests failed", "no request failed"
std::string workers_figure(double capacity);                    // "12", "unlimited"

}  // namespace orrery
