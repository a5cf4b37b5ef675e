// When the kubelet acts on a container. It lists the containers once in each period, and learns of a start or an exit
// only from such a listing. It synchronises a pod at most once for each listing. This follows pleg/generic.go and
// pod_workers.go in Kubernetes' pkg/kubelet.
//
// All pods of a run share the times of the listings, as they do on one node.
#pragma once

#include <optional>

#include "base/core/time.h"

namespace orrery::supervisor {

class SyncClock {
 public:
  // Without a period, the kubelet acts at once.
  SyncClock() = default;
  // `phase` is the time of the first listing, and `stamp_phase` that of the first whole second of the wall clock. Both
  // are shares of the period in (0, 1].
  SyncClock(Duration period, double phase, double stamp_phase);

  // The time until a listing shows a start or an exit that happens now.
  Duration until_noticed(Instant now) const;
  // The time until a synchronisation that is requested now.
  Duration until_sync(Instant now) const;
  void note_sync(Instant now) { last_sync_ = now; }
  // How far the time stamp of this moment lies before it. A pod's status has only whole seconds, which here are
  // periods.
  Duration stamp_error(Instant now) const;

 private:
  Instant first_listing_from(Instant time) const;

  Duration period_, offset_, stamp_offset_;
  std::optional<Instant> last_sync_;
};

}  // namespace orrery::supervisor
