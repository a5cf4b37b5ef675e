// When metrics and backlogs are polled. A long quiet end must not make the steps around the faults coarse.
#pragma once

#include <span>

#include "engine/faults/fault.h"

namespace orrery::findings {

class Polls {
 public:
  explicit Polls(Duration run_for, std::span<const Fault> planned = {});

  // The length of the step that begins at this poll. It is positive, and never falls as the run goes on.
  Duration step_after(Instant poll) const;

 private:
  Duration longest_, shortest_;
};

}  // namespace orrery::findings
