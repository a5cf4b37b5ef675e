// The smallest failing scenario so far, and the runs that try to replace it.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "study/fuzz/child.h"
#include "study/fuzz/draft.h"
#include "study/fuzz/shrink.h"

namespace orrery::fuzz {

// With the checkers, metrics and expectations of `orrery run`. The scenario must outlive the body.
RunBody judged_body(const Scenario& scenario, std::uint64_t seed, double most_records, const Journal* errors = nullptr);

class Trials {
 public:
  // `draft` has `failure`, in a run of so many Records (0: unknown). The options must outlive this.
  Trials(Draft draft, Failure failure, std::uint64_t records, const ShrinkOptions& options);

  const Draft& best() const { return best_; }
  const Failure& failure() const { return failure_; }  // in best()
  const ShrinkOptions& options() const { return options_; }
  double most_records() const { return most_records_; }
  std::size_t runs() const { return runs_; }
  // The draft with a longer run, in which a failure that needs luck has more chances; never longer than the original.
  Draft with_more_time(Draft draft) const;
  bool is_spent() const { return is_stopped_ || runs_ >= options_.runs; }

  // Adopts the first candidate that is valid and fails in the same way. False if none does, or the budget is spent.
  // A candidate that was tried before is skipped.
  bool adopt(const std::vector<Draft>& candidates);
  // The same outside the budget, for steps that the result needs. It may be a candidate that was tried before.
  bool insist(const Draft& candidate);
  // Whether the draft fails in the same way. Outside the budget.
  bool fails(const Draft& draft);
  // A run within the budget that is not judged.
  void probe(const RunBody& body);

  // A smaller system fails an expectation on its throughput for a trivial reason. So if the expectation holds
  // without the faults, it must do so in every candidate; otherwise the system and the run must keep their size.
  bool can_resize() const { return can_resize_; }
  // Whether the fault must stay as it is. An expectation is about the faults that the scenario scripts: without the
  // outage, no breaker opens. Only if it holds without them are they causes of the failure.
  bool is_fixed(const YamlNode& fault) const;

 private:
  std::optional<Failure> failure_in(const Outcome& outcome) const;
  std::optional<Failure> failure_in(const Draft& draft);
  bool holds_without_faults(Draft draft);
  bool fails_for_another_reason(const Draft& candidate);
  void count_run();

  const ShrinkOptions& options_;
  Draft best_;
  Failure failure_;
  const Duration original_length_;
  const double most_records_;
  std::size_t runs_ = 0;
  bool is_stopped_ = false;
  bool needs_control_ = false, can_resize_ = true;
  std::set<std::string> tried_;
  std::map<std::string, bool> controls_;  // by text: whether the expectation holds
};

}  // namespace orrery::fuzz
