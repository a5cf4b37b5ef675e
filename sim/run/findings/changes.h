// A value that changes over time. A request is judged when it ends, by what held when its spans began.
#pragma once

#include <algorithm>
#include <deque>
#include <utility>

#include "base/core/time.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

// It keeps the latest kChangesKept changes.
template <class Value>
class Changes {
 public:
  // The times must not decrease.
  void set(Instant time, Value value) {
    if (changes_.size() == kChangesKept) changes_.pop_front();
    changes_.emplace_back(time, std::move(value));
  }
  // These give nullptr before the first change.
  const Value* at(Instant time) const {
    if (!changes_.empty() && changes_.back().first <= time) return &changes_.back().second;
    const auto later = std::ranges::upper_bound(changes_, time, {}, &std::pair<Instant, Value>::first);
    return later != changes_.begin() ? &std::prev(later)->second : nullptr;
  }
  Value* latest() { return changes_.empty() ? nullptr : &changes_.back().second; }

 private:
  std::deque<std::pair<Instant, Value>> changes_;
};

}  // namespace orrery::findings
