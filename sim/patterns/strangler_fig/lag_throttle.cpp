#include "patterns/strangler_fig/lag_throttle.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::strangler {

void LagThrottle::on_written(Instant acknowledged, Bytes size) {
  ORRERY_CHECK(size > 0, "a batch with data");
  backlog_ += size;
  unreplayed_.push_back({acknowledged, size, backlog_});
}

// Whatever is older than the lag has been replayed. A batch's backlog divided by its delay estimates the replay rate.
// Part of that backlog may already have been replayed, so the window grows only halfway to the estimate.
void LagThrottle::on_lag(Instant asked, Duration lag) {
  lag_ = lag;
  for (; !unreplayed_.empty() && asked - unreplayed_.front().acknowledged >= lag; unreplayed_.pop_front()) {
    const Batch& batch = unreplayed_.front();
    const Duration delay = std::max(asked - batch.acknowledged, lag_max_ / kGrowthMax);
    const auto fitting = static_cast<Bytes>(static_cast<double>(batch.backlog) * lag_max_.seconds() / delay.seconds());
    window_ =
        delay > lag_max_ ? std::clamp(fitting, kWindowMin, window_) : std::max(window_, (batch.backlog + fitting) / 2);
    backlog_ -= batch.size;
  }
}

Bytes LagThrottle::allowance() const {
  if (lag_ > lag_max_) return 0;
  if (!is_adaptive_) return batch_max_;
  const Bytes size = std::min(batch_max_, window_ / kBatchesInWindow);
  return backlog_ + size <= window_ ? size : 0;
}

}  // namespace orrery::strangler
