// The grid of levels: which combinations there are, what they are called, and how many are allowed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"
#include "study/experiment/planning/values.h"
#include "study/experiment/tuning/space.h"

namespace orrery::experiment {

// Limits on the totals of one batch. kMaxLevels, kMaxSeeds and kMaxRuns apply as well.
inline constexpr std::uint64_t kMaxValues = 100'000'000;     // runs times measures
inline constexpr std::uint64_t kMaxLevelMeasures = 500'000;  // levels times measures
inline constexpr std::uint64_t kMaxLevelNodes = 1'000'000;   // summed over the levels, which are all kept in memory

// Paths that are varied together: the first values of all paths, then the second ones, and so on.
struct Factor {
  std::vector<std::string> paths;  // settings of the scenario; `variant` and `scenario` stand for themselves
  std::vector<std::vector<std::string>> rows;  // a value of each path
  std::string directory = {};                  // where files under `scenario` are looked for first
  std::vector<std::string> places = {};        // for messages: FILE:LINE:COLUMN of each path; empty: --vary
  std::string name = {}, unit = {};            // that the user gave; may be empty
};

// All errors are phrases.
tl::expected<void, std::string> check_totals(std::uint64_t levels, std::uint64_t seeds, std::uint64_t measures = 1);
tl::expected<void, std::string> check_total_nodes(std::uint64_t nodes);

// Fills in the experiment's paths, factors and levels, without their scenarios. Checks the totals first.
tl::expected<void, std::string> add_levels(Experiment& experiment, const std::vector<Factor>& factors);

// The same for some points of the grid, which may have any size. The experiment gets no factors.
tl::expected<void, std::string> add_levels(Experiment& experiment, const std::vector<Factor>& factors,
                                           const std::vector<tuning::Point>& points);

// By its name, or by its values in the order of the factors: "5,20ms" or "count=5,heartbeat=20ms".
tl::expected<std::size_t, std::string> find_level(const Experiment& experiment, const std::string& text);

// The position of a level's value among the values of a factor.
std::size_t coordinate_of(const Experiment& experiment, std::size_t level, std::size_t factor);

}  // namespace orrery::experiment
