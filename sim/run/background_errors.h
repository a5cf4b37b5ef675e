// Tells the narration which failures come from a service's `error_rate`.
#pragma once

#include <span>
#include <utility>
#include <vector>

#include "base/core/sink.h"

namespace orrery {

// The call log reports a request only when its instant is over. So a failure is held until then, and so are the
// Records behind it. An operation that such an error has failed is then named service::kErrorAnswered.
class BackgroundErrors {
 public:
  // Returns false if the Record need not wait.
  bool hold(const Record& record);
  bool is_holding() const { return !held_.empty(); }
  // Reads and removes the leading spans that ended before `time`.
  void read(std::span<const SpanNode* const>& spans, Instant time, const RunInfo& info);
  std::vector<Record> release() { return std::exchange(held_, {}); }

 private:
  std::vector<Record> held_;  // of one instant, in order
};

}  // namespace orrery
