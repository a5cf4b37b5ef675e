// The figures of a healthy run, from which moves take their values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery::moves {

struct GroupFigures {
  double rate = 0;                  // requests per second, at all instances together
  Duration mean = {}, p99 = {};     // of the time that its callers wait for it
  double utilisation = 0;           // of its workers, from 0 to 1
  Duration p90 = {}, longest = {};  // of the same time as `p99`
};

// By group. A move estimates the figures of a missing group from the settings, so the builder needs no run.
using Figures = std::map<std::string, GroupFigures>;

// What a run must measure, as the last figures of its outline's sentence.
std::vector<Expectation> figure_probes(const Scenario& scenario);
Figures figures_of(const Scenario& scenario, const RunResult& result);

}  // namespace orrery::moves
