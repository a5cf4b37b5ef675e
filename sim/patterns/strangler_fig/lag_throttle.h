// Decides from the replication lag when a backfill may write its next batch, and how large that is.
//
// A threshold alone, as in gh-ost's throttler, reacts late: what was written before the lag reached the limit must
// still be replayed. So the adaptive mode also keeps a window, the number of bytes that the standbys replay within the
// limit.
#pragma once

#include <deque>

#include "base/core/message.h"

namespace orrery::strangler {

class LagThrottle {
 public:
  // `lag_max` and `batch_max` are positive.
  LagThrottle(Duration lag_max, Bytes batch_max, bool is_adaptive)
      : lag_max_(lag_max), batch_max_(batch_max), is_adaptive_(is_adaptive) {}

  void on_written(Instant acknowledged, Bytes size);
  // The standbys had this lag at `asked` or later.
  void on_lag(Instant asked, Duration lag);
  // The size of the next batch; 0 if it must wait.
  Bytes allowance() const;

 private:
  struct Batch {
    Instant acknowledged;
    Bytes size;
    Bytes backlog;  // unreplayed at that time, including this batch
  };
  static constexpr Bytes kWindowMin = 4096, kBatchesInWindow = 4, kGrowthMax = 16;

  const Duration lag_max_;
  const Bytes batch_max_;
  const bool is_adaptive_;
  Duration lag_;
  std::deque<Batch> unreplayed_;
  Bytes backlog_ = 0;  // the size of unreplayed_
  Bytes window_ = kWindowMin;
};

}  // namespace orrery::strangler
