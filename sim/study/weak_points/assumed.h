// What a report says about the values that are marked `# assumed`: where they lie, and which limits decide its answer.
#pragma once

#include <functional>
#include <span>

#include "study/weak_points/observation.h"

namespace orrery::weak_points {

// Names the assumed values on the path of each cell, and lists the assumed limits. None of them is settled yet.
void add_assumptions(Report& report, const Scenario& scenario);

// Runs of the scenario with further overrides.
struct LimitTrials {
  // The requests of a run without faults; nothing if the overrides are invalid.
  std::function<std::optional<Tallies>(const Overrides&)> without_faults;
  // One result for each of these cells of the report, or none at all if the trials could not be finished.
  std::function<std::vector<Cell>(const Overrides&, std::span<const std::size_t> cells)> with_faults;
  std::function<bool()> may_continue;
};

// Fills in Report::limits. `usual` is the result of LimitTrials::without_faults for the scenario as it is.
void try_assumed_limits(Report& report, const Scenario& scenario, const Tallies& usual, const LimitTrials& trials);

}  // namespace orrery::weak_points
