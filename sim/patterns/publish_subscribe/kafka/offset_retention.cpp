#include "patterns/publish_subscribe/kafka/offset_retention.h"

#include <algorithm>
#include <utility>

#include "core/check.h"

namespace orrery::pubsub {

OffsetRetention::OffsetRetention(Duration retention, Duration check_interval)
    : retention_(retention), check_interval_(check_interval) {
  ORRERY_CHECK(check_interval > Duration(), "a positive interval between the checks for expired offsets");
}

void OffsetRetention::load(const Groups& logged, Now now) {
  if (retention_ == Duration::max()) return;
  loaded_ = now.monotonic;
  absences_.clear();
  for (const auto& [group, presence] : logged)
    absences_[group] = {presence.empty_since.value_or(now.wall + presence.session), presence.empty_since.has_value()};
}

void OffsetRetention::on_emptied(NodeId group, Now now) {
  if (retention_ != Duration::max()) absences_[group] = {now.wall};
}

OffsetRetention::Groups OffsetRetention::take_abandoned(Now now) {
  Groups abandoned;
  for (auto& [group, absence] : absences_)
    if (absence.since <= now.wall && !std::exchange(absence.is_logged, true)) abandoned[group] = {absence.since};
  return abandoned;
}

Duration OffsetRetention::until_expiry(Now now) const {
  if (absences_.empty()) return Duration::max();
  Instant oldest = Instant::max();
  for (const auto& [group, absence] : absences_) oldest = std::min(oldest, absence.since);
  const Duration left = std::max(Duration(), oldest + retention_ - now.wall);
  const Duration elapsed = now.monotonic - loaded_;
  const std::int64_t checks = (elapsed + left + check_interval_ - Duration::nanoseconds(1)) / check_interval_;
  return check_interval_ * std::max<std::int64_t>(1, checks) - elapsed;
}

std::vector<NodeId> OffsetRetention::take_expired(Now now) {
  std::vector<NodeId> expired;
  for (const auto& [group, absence] : absences_)
    if (now.wall - absence.since >= retention_) expired.push_back(group);
  for (const NodeId group : expired) absences_.erase(group);
  return expired;
}

}  // namespace orrery::pubsub
