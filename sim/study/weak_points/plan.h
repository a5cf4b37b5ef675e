// Which faults are tried, when, and for how long.
#pragma once

#include "study/trials/moments.h"
#include "study/weak_points/observation.h"

namespace orrery::weak_points {

using trials::Moment;
using trials::Moments;

struct Probe {
  Cell cell;
  // Without their times, such as "pause: ads". The next one is tried if one finds no node or can have no effect.
  std::vector<std::string> faults = {};
  std::map<const GroupSpec*, std::size_t> hit = {};  // how many instances of each group
};
// In the order of Report::cells. The cells have no timing yet.
std::vector<Probe> probes_of(const Scenario& scenario);

// The times of all runs are multiples of `step`, so that many cells share one run without a fault.
struct Scale {
  Duration step, calm;
  double spare_records = 0;  // that all prolonged runs may make together
};
// `pilot` is a run without faults.
Scale scale_of(const Scenario& scenario, const Observation& pilot);
// The first step of the probe's trial.
Timing timing_of(const Scenario& scenario, const Probe& probe, const Scale& scale);

// The moments at which the probe is to be tried.
std::vector<Moment> moments_for(const Probe& probe, const Moments& all);
// The fault begins at the moment, and hits its node. The run keeps its length if that leaves time to recover.
Probe aimed_at(const Moment& moment, Probe probe);
Timing aimed_at(const Moment& moment, Timing timing);

// These switch the scenario's own faults off, and set the length of the run.
Overrides calm_overrides(const Scenario& scenario, const Timing& timing);
// The same with the probe's first fault.
Overrides fault_overrides(const Scenario& scenario, const Probe& probe, const Timing& timing);

}  // namespace orrery::weak_points
