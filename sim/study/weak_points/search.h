// Finds a system's weak points: it tries the same faults on every group, one at a time.
#pragma once

#include <functional>

#include "study/trials/runner.h"
#include "study/weak_points/report.h"

namespace orrery::weak_points {

struct Request {
  LoadOptions load = {};
  std::optional<std::uint64_t> seed = {};  // otherwise the scenario's
  trials::RunnerOptions runner = {};
  std::function<void(const Report& so_far)> on_progress = {};  // called at the start and after each run
};

// Blocks until the report is complete or cancelled. An invalid scenario gives RunError::Kind::input.
tl::expected<Report, RunError> find_weak_points(const ScenarioText& text, const Request& request);

}  // namespace orrery::weak_points
