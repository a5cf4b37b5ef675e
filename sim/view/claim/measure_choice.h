// Which measure the large figure and the chart show, and which findings that measure stands for.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run/result.h"
#include "view/claim/claim.h"

namespace orrery::scene {

Expectation figure_named(std::string_view metric, std::string_view statistic = {});
// With the statistic that shows the metric's harm.
Expectation figure_of_group(std::string_view metric, const std::string& group);

// The selected nodes whose kind has the metric.
std::vector<NodeId> measured_nodes(const Scenario& scenario, const Expectation& figure);
bool is_same_metric(const Expectation& one, const Expectation& other);
bool is_same_scope(const Scenario& scenario, const Expectation& one, const Expectation& other);
bool is_missed(const Expectation& expectation, const RunResult& result);

// Whether the finding is a harm of the run's outcome, and the figure measures that harm.
bool measures_harm(const Expectation& figure, const RunFinding& finding);

// For a scenario that names no claim. It is the measure of the precedent, unless that has become irrelevant. Otherwise
// it is a missed bound or the most severe harm. Nothing if neither run has such a measure.
std::optional<Expectation> figure_of_harm(const Scenario& scenario, const RunResult& result,
                                          const Precedent& precedent);

}  // namespace orrery::scene
