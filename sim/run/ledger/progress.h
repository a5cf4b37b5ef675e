// When a reader last handled an operation that is no newer than a given one, so that a backlog that drains can be told
// from one that rests.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>

#include "base/core/time.h"
#include "parts/protocol/operation.h"

namespace orrery::ledger {

class Progress {
 public:
  void add(OperationNumber operation, Instant now) {
    while (!marks_.empty() && marks_.back().operation >= operation) marks_.pop_back();
    if (marks_.empty() || now - marks_.back().opened >= kResolution) marks_.push_back({operation, now, now});
    marks_.back().latest = now;
    if (marks_.size() > kMarksMax) marks_.pop_front();
  }
  // The start of the run if there was none, or if that is too long ago to matter.
  Instant latest_up_to(OperationNumber operation) const {
    const auto later = std::ranges::upper_bound(marks_, operation, {}, &Mark::operation);
    return later == marks_.begin() ? Instant::start() : std::prev(later)->latest;
  }

 private:
  static constexpr Duration kResolution = Duration::milliseconds(100);
  static constexpr std::size_t kMarksMax = 4096;

  struct Mark {
    OperationNumber operation;  // the oldest that was handled from `opened` to `latest`
    Instant opened, latest;
  };
  std::deque<Mark> marks_;  // operations and times rise
};

}  // namespace orrery::ledger
