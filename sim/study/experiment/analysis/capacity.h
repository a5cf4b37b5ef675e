// Which levels meet an experiment's target, where the limit lies, and what qualifies the figures under overload.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

// The means decide. A result is sure if their 95% intervals agree with it.
// It is undecided if it depends on requests that were never answered, on invariants that were not checked, or on runs
// that the batch has not made. A level with unaccepted damage misses any target.
enum class Attainment : std::uint8_t { surely_missed, missed, undecided, met, surely_met };
Attainment attainment_of(const Experiment& experiment, const Summary& summary, std::size_t level);
Attainment attainment_of_condition(const Condition& condition, const Summary& summary, std::size_t level);
std::string_view attainment_text(Attainment attainment);  // as a table's cell

// What the requests that the measure leaves out could add to its mean, as the condition counts them.
FigureRange omitted_range(const Condition& condition, const LevelFigures& figures);
// "failed requests" or "unanswered requests", if those bear on the condition; otherwise empty.
std::string_view omitted_requests(const Condition& condition, const LevelFigures& figures);

// All levels, the best by the first measure first. Those that miss the target come last; without a target, those whose
// mean leaves out many failed requests do.
std::vector<std::size_t> recommended_levels(const Experiment& experiment, const Summary& summary);

// Where the target stops being met, among levels that differ only in one numeric factor.
struct TargetLimit {
  // start_missed: the value that should meet the target most easily misses it, but others meet it.
  enum class Result : std::uint8_t { found, all_met, none_met, start_missed };
  std::size_t factor = 0;
  std::string others;                    // the values of the other factors: "workers 2, timeout 1s"
  std::vector<std::size_t> levels = {};  // by rising value
  Result result = Result::found;
  bool is_largest = true;
  // Levels, set only if the limit was found. An end of its 95% interval is missing if it lies beyond the levels.
  std::optional<std::size_t> last_met = {}, first_missed = {}, low = {}, high = {};
};
std::string_view limit_result_text(TargetLimit::Result result);
// Along the factor of a search, or else the first numeric one, for each combination of the others.
std::vector<TargetLimit> limits_of(const Experiment& experiment, const Summary& summary);

// Of a condition on invariants: "no-lost-writes is violated in 5 of 5 runs".
std::string invariants_result_text(const Condition& condition, const Summary& summary, std::size_t level);
// "p99 latency of user at most 200 ms", "all invariants hold"
std::string condition_text(const Experiment& experiment, const Condition& condition);
// The answer to the target, in sentences; empty without one.
std::string target_text(const Experiment& experiment, const Summary& summary);
// The limit of each design; empty unless there are several.
TextTable limit_table(const Experiment& experiment, const Summary& summary);
// Each level's result and bottleneck; empty without a target.
TextTable target_table(const Experiment& experiment, const Summary& summary);

// These are empty if there is nothing to say.
std::string caveats_text(const Experiment& experiment, const Summary& summary);
std::string left_out_text(const Experiment& experiment, const Summary& summary, std::size_t measure);

}  // namespace orrery::experiment
