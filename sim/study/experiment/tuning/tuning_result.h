// The answer of a tuned batch. summarise() puts it into Summary::tuning. All figures come from the fresh seeds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "study/experiment/analysis/statistics.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

class Store;
struct Summary;

struct Finalist {
  // From the best to the worst.
  enum class Result : std::uint8_t {
    winner,
    front,  // of two objectives: one of several finalists that no other beats in both
    tied,   // cannot be told from the winner, or from a member of the front
    worse,
    missed_target,
    no_value,  // some run gave never or no value for an objective, or was aborted
    violated_invariant,
    damaged,  // it has other damage that the scenario does not accept
  };
  std::size_t level = 0;
  Result result = Result::worse;
  std::vector<std::optional<Estimate>> objectives = {};  // means of the finite values; a cost has no interval
  double left_out = 0;  // the largest share of failed requests that an objective or a condition omits

  bool is_best() const { return result <= Result::front; }
  bool is_eligible() const { return result <= Result::worse; }
};

struct TuningResult {
  std::vector<Finalist> finalists = {};  // the best first; empty if the batch is not tuned, or has not finished
  std::uint64_t runs = 0;                // of the search and the confirmation
  std::size_t tried = 0, invalid = 0;    // combinations that were run, and that were skipped

  // Whether the first finalist is the winner or on the Pareto front. It then meets the target.
  bool has_answer() const { return !finalists.empty() && finalists.front().is_best(); }
};

// Reads only the figures of the summary.
TuningResult tuning_result(const Experiment& experiment, const Summary& summary, const Store& store);

}  // namespace orrery::experiment
