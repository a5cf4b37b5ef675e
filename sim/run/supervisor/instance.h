// What a supervisor knows about one node of a supervised group.
#pragma once

#include "base/core/ids.h"
#include "base/core/time.h"
#include "parts/deployment/phase.h"

namespace orrery::supervisor {

using deployment::Phase;

struct Instance {
  NodeId node = kNoNode;
  Phase phase = Phase::vacant;  // `ready` only while its whole pod is ready
  int revision = 1;
  int restarts = 0;
  bool is_initial = false;  // it has existed since before the run, and its times begin at the start of the run
  Instant created = {};
  Instant started = {};            // when `pending` ended; a restart does not change it
  Instant readiness_changed = {};  // when is_ready() last changed, or else `started`

  bool is_ready() const { return phase == Phase::ready; }
  // It counts as a replica.
  bool is_active() const { return phase != Phase::vacant && phase != Phase::terminating; }
};

}  // namespace orrery::supervisor
