// What a run did to all its clients and stores. Whatever calls one run better than another compares these.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>

#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

// The parts of an outcome, in the order in which they are compared. Less is better for each.
enum class Cost : std::uint8_t {
  damaged,   // cases of lost, wrong or repeated data, and violations of invariants
  failed,    // requests that failed or got no answer
  late,      // requests that were answered far later than usual
  behind,    // groups that fell behind with their work
  degraded,  // the highest share of fallbacks or stale reads that a client got
  declined,  // requests that the application refused
  capacity,  // the workers of all instances; an instance without a pool counts as one
};
inline constexpr std::array kCosts{Cost::damaged,  Cost::failed,   Cost::late,    Cost::behind,
                                   Cost::degraded, Cost::declined, Cost::capacity};

struct RunOutcome {
  std::array<double, kCosts.size()> amounts = {};
  double requests = 0;    // of all clients
  double unanswered = 0;  // the part of the failed ones that still hang at the end

  double& operator[](Cost cost) { return amounts.at(static_cast<std::size_t>(cost)); }
  double operator[](Cost cost) const { return amounts.at(static_cast<std::size_t>(cost)); }
  // What is compared. Requests count as a share of all, so that runs can differ in load and length.
  double level(Cost cost) const;
};

// The result must have findings (RunDetail::all).
RunOutcome run_outcome(const Scenario& scenario, const RunResult& result);

// The first cost in which they differ.
std::optional<Cost> deciding_cost(const RunOutcome& one, const RunOutcome& other);
// The first that a reader would see differ. A count and its share must have moved in the same direction, so that
// lengthening a run is no improvement.
std::optional<Cost> visibly_changed_cost(const RunOutcome& one, const RunOutcome& other);
// The lesser is the better one.
std::weak_ordering compare_outcomes(const RunOutcome& one, const RunOutcome& other);

// The number of `requests`, and each cost under the name of its enumerator.
nlohmann::ordered_json to_json(const RunOutcome& outcome);

std::string_view cost_label(Cost cost);             // "Failed requests"
std::string cost_figure(Cost cost, double amount);  // "716", "9%"
std::string cost_text(Cost cost, double amount);    // "716 requests failed", "no request failed"

}  // namespace orrery
