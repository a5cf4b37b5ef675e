// Judges a change by the outcome of the whole system (run/outcome_change.h), and by the findings that are explained.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "run/outcome_change.h"

namespace orrery::explain {

// Shares of a harm that remain: up to the first it is nearly gone, and up to the second it is reduced.
inline constexpr double kNearlyGone = 0.1, kReduced = 0.8;

struct Effect {
  // One of the findings that are explained.
  struct Part {
    Cost cost;
    double amount;
    bool counts_requests = false;
    bool is_beyond_outcome = false;  // an expectation, a minor finding, or a gauge that is read below its threshold too
  };

  RunOutcome outcome = {};
  std::vector<Part> findings = {};  // in their order
  double stuck = 0;                 // the overdue requests of incidents that never ended
  bool has_growing_queue = false;   // then such requests will fail later
};

// Without its `findings`.
Effect effect_of(const RunOutcome& outcome, const RunResult& result);

// The findings do not tell the late requests of an incident in which most fail. So a failure counts as late too.
double burden(Cost cost, const RunOutcome& outcome);

// Where a finding ranks among the costs. A missed expectation ranks with the mild ones.
inline Cost rank_of(const RunFinding& finding) { return cost_of(finding).value_or(Cost::degraded); }

// What a late request of `after` counts for. It is 1, unless the waits are less than a tenth as long as before.
double weight_of_waits(const Effect& before, const Effect& after);
// The outcome of `after` at the load of `before`. Failures that are only postponed still count.
RunOutcome credited(const Effect& before, const Effect& after);
// The share of a finding that remains. Harm that has only moved to another client remains.
double share_left(const Effect& before, const Effect& after, std::size_t finding);

// The most severe material change; nothing if there is none.
using Decision = std::optional<CostChange>;
Decision decision_between(const Effect& before, const Effect& after);
inline bool is_better(const Decision& decision) { return decision && decision->trend == Trend::better; }
// Whether it is worse in this cost, or in a more severe one.
inline bool is_worse_up_to(const Decision& decision, Cost cost) {
  return decision && decision->trend == Trend::worse && decision->cost <= cost;
}
// Behind a fallback, a change can remove the last waits by never calling at all.
bool degrades_more_than_it_saves(const Effect& before, const Effect& after);

// How much of a cost is little beside the original harm. The ranking tells remedies apart in such units.
double ranking_unit(Cost cost, const RunOutcome& original);

// The credited outcome, then the other findings, each in the order of the costs and in ranking units.
using Steps = std::array<double, 2 * kCosts.size()>;
// The units come from `scale`, so that runs of different lengths can be ranked together.
Steps steps_of(const Effect& scale, const Effect& before, const Effect& after);

// The positions of the best. Each cost in turn rules out those that are more than a unit from the least, or half a
// unit for damage and failures. The other findings come next. Capacity is left to the caller.
std::vector<std::size_t> equally_best(const std::vector<Steps>& steps);

}  // namespace orrery::explain
