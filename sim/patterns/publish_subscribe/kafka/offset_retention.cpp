#include "patterns/publish_subscribe/kafka/offset_retention.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::pubsub {

OffsetRetention::OffsetRetention(Duration retention, Duration check_interval)
    : retention_(retention), check_interval_(check_interval) {
  ORRERY_CHECK(check_interval > Duration(), "a positive interval between the checks for expired offsets");
}

void OffsetRetention::restart(Instant monotonic) {
  loaded_ = monotonic;
  empty_since_.clear();
}

void OffsetRetention::on_emptied(NodeId group, Instant wall) {
  if (retention_ != Duration::max()) empty_since_[group] = wall;
}

Duration OffsetRetention::until_expiry(Now now) const {
  if (empty_since_.empty()) return Duration::max();
  Instant oldest = Instant::max();
  for (const auto& [group, since] : empty_since_) oldest = std::min(oldest, since);
  const Duration left = std::max(Duration(), oldest + retention_ - now.wall);
  const Duration elapsed = now.monotonic - loaded_;
  const std::int64_t checks = (elapsed + left + check_interval_ - Duration::nanoseconds(1)) / check_interval_;
  return check_interval_ * std::max<std::int64_t>(1, checks) - elapsed;
}

std::vector<NodeId> OffsetRetention::take_expired(Now now) {
  std::vector<NodeId> expired;
  for (const auto& [group, since] : empty_since_)
    if (now.wall - since >= retention_) expired.push_back(group);
  for (const NodeId group : expired) empty_since_.erase(group);
  return expired;
}

}  // namespace orrery::pubsub
