// Chooses between faults that feed one queue or keep one breaker open. It uses their times, and strengths that are
// given or averaged over the run. A single request would let chance choose between two similar faults.
#pragma once

#include <span>

#include "run/findings/strikes.h"

namespace orrery::findings {

// The share of the time or the load that is due to a fault with this factor.
inline double share_of_factor(double factor) { return 1 - 1 / factor; }

struct Pressure {
  const Strike* strike;
  double rate = 0;  // of the work that it adds or holds back, as a multiple of the usual load
  Instant end = strike->end;
};

// By the share of the calls to its groups that it can fail. It lasts until the calls that it holds have ended.
Pressure pressure_on_calls(const Strike& strike);
// By the load that it adds, or by the share of a worker's time that it takes if a request usually takes `usual`.
Pressure pressure_on_workers(const Strike& strike, Duration usual);
// It adds load, or it accounts for much of the time of the requests that meet it.
bool feeds_queues(const Strike& strike, Duration usual);

// The fault with the most work left at `time`; nullptr if none explains the queue or the rejections, which have existed
// from `since` on. The faults must be in order, and must have begun by `time`.
const Strike* heaviest_of(std::span<const Pressure> pressures, Instant since, Instant time);

}  // namespace orrery::findings
