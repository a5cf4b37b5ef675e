// How long a user waits for the scene after injecting a fault. Both results are seconds of real time.
#pragma once

namespace orrery::bench {

struct ClickedRun {
  const char* scenario;
  const char* variant;  // may be empty
};

// As `orrery run` prints it.
double run_without_window(const ClickedRun& run);
// From crashing a node at 30% of that run until the window has painted the new run at that time.
double crash_in(const ClickedRun& run);

}  // namespace orrery::bench
