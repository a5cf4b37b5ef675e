// Runs an experiment as `orrery batch` does, but keeps the results in memory.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/analysis/summary.h"

namespace orrery::published {

struct Measurement {
  experiment::Summary summary;
  std::vector<std::vector<experiment::SeedFigure>> samples;  // of the first level, by measure
};

// Plans a shipped experiment, such as "experiments/jitter".
tl::expected<experiment::Experiment, std::string> load_experiment(const std::string& name);

// An aborted run is an error, because leaving it out would bias the sample.
tl::expected<Measurement, std::string> measure(const experiment::Experiment& planned);

// True if every published value is met or is declared a known miss with `because`.
bool meets_published(const experiment::Experiment& planned, const experiment::Summary& summary);

}  // namespace orrery::published
