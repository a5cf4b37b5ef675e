// Decides when a consumer group's committed offsets expire. After Kafka 4.0: ClassicGroup.offsetExpirationCondition,
// GroupCoordinatorShard.cleanupGroupMetadata and GroupMetadataManager.onLoaded.
//
// A group with members keeps its offsets, however old they are. They expire at the first periodic check at which the
// group has been empty for the retention time. That time is measured by wall clocks, so it continues at a new
// coordinator. The schedule of the checks starts anew there.
#pragma once

#include <map>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"

namespace orrery::pubsub {

class OffsetRetention {
 public:
  struct Now {
    Instant monotonic, wall;
  };

  // With a retention of Duration::max(), offsets never expire.
  OffsetRetention(Duration retention, Duration check_interval);

  // The broker becomes the coordinator, and knows no empty group yet.
  void restart(Instant monotonic);
  void on_joined(NodeId group) { empty_since_.erase(group); }
  void on_emptied(NodeId group, Instant wall);

  // The time until the next check at which offsets expire; Duration::max() if there is none.
  Duration until_expiry(Now now) const;
  // Performs a check. Returns the groups whose offsets expire, and forgets them.
  std::vector<NodeId> take_expired(Now now);

 private:
  Duration retention_, check_interval_;
  Instant loaded_;
  std::map<NodeId, Instant> empty_since_;  // by the wall clock
};

}  // namespace orrery::pubsub
