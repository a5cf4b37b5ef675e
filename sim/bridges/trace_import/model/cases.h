// The calls that requests made, from which their handler's steps are derived.
#pragma once

#include <cstdint>
#include <vector>

#include "bridges/trace_import/recording.h"

namespace orrery::trace_import::model {

// A handler's requests are divided by their paths to at most so many dependencies.
inline constexpr int kDivisionsMax = 3;

// One call together with its retries.
struct Use {
  std::size_t callee = 0;     // a position in Operations
  Interval time = {};         // determines its order and overlap with other calls
  std::int64_t duration = 0;  // how long the caller waited for it
  std::int64_t transit = 0;   // the part of the duration that its first attempt spent in transit
  bool is_awaited = true, ignores_failure = false;
  std::vector<const RecordedCall*> attempts = {};
  int leads_to = 0;  // a bit for each division in which it is its request's path to the dependency

  // Uses with the same label can become one step.
  std::int64_t label() const {
    return (static_cast<std::int64_t>(callee) << kDivisionsMax | leads_to) * 2 + (is_awaited ? 1 : 0);
  }
};

// The calls of one request, or of one part of it.
struct Case {
  std::vector<const Use*> uses = {};  // in the order of their starts
  bool is_cut_short = false;          // a failure ended it, so it does not show which calls would have followed
};
using Cases = std::vector<Case>;

// Sorted, without repetitions.
using Labels = std::vector<std::int64_t>;
Labels labels_of(const Case& one);
Labels labels_of(const Cases& cases);
std::size_t position_of(const Labels& labels, const Use& use);

// From the first start to the last end. The case must have a call.
Interval extent_of(const Case& one);
// Splits a case wherever none of its calls is open.
Cases stages_of(const Case& one);
// The most intervals that are open at once.
std::int64_t peak_of(const std::vector<Interval>& intervals);

}  // namespace orrery::trace_import::model
