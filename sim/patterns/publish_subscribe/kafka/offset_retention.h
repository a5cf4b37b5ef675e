// Decides when a consumer group's committed offsets expire. After Kafka 4.0: ClassicGroup.offsetExpirationCondition,
// GroupCoordinatorShard.cleanupGroupMetadata and GroupMetadataManager.onLoaded.
//
// A group with members keeps its offsets, however old they are. They expire at the first periodic check at which the
// group has been empty for the retention time. That time is measured by wall clocks, so it continues at a new
// coordinator. The schedule of the checks starts anew there.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/ids.h"
#include "core/time.h"

namespace orrery::pubsub {

// What the coordinator's log says about the members of a group.
struct GroupPresence {
  std::optional<Instant> empty_since = {};  // by the wall clock; nothing: the group has members
  Duration session = {};                    // of those members
};

class OffsetRetention {
 public:
  struct Now {
    Instant monotonic, wall;
  };
  using Groups = std::map<NodeId, GroupPresence>;

  // With a retention of Duration::max(), offsets never expire.
  OffsetRetention(Duration retention, Duration check_interval);

  // The broker becomes the coordinator. The members that the log names have one session to contact it.
  void load(const Groups& logged, Now now);
  void on_joined(NodeId group) { absences_.erase(group); }
  void on_emptied(NodeId group, Now now);

  // The groups whose members did not contact this coordinator in time. Each is returned once, and must be logged.
  Groups take_abandoned(Now now);
  // The time until the next check at which offsets expire; Duration::max() if there is none.
  Duration until_expiry(Now now) const;
  // Performs a check. Returns the groups whose offsets expire, and forgets them.
  std::vector<NodeId> take_expired(Now now);

 private:
  struct Absence {
    Instant since;  // by the wall clock; in the future while a session lasts
    bool is_logged = true;
  };

  Duration retention_, check_interval_;
  Instant loaded_;
  std::map<NodeId, Absence> absences_;
};

}  // namespace orrery::pubsub
