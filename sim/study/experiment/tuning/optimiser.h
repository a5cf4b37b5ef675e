// Searches a space for the best points within a budget of runs. The result depends only on the problem and the scores.
//
// The first round samples the whole space, and each later round takes steps from the leaders. All points race on the
// same seeds: a new point gets few of them, and only the best of each stage get more. The last leaders are the
// finalists. A part of the budget is left to confirm them on fresh seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/tuning/ranking.h"
#include "study/experiment/tuning/space.h"

namespace orrery::experiment::tuning {

// The search's seeds are numbered from 0, and stay below this number.
inline constexpr std::size_t kMaxSearchSeeds = 100;

struct Problem {
  Space space;  // at least one axis
  std::size_t objectives = 1;
  std::size_t budget = kDefaultBudget;  // at least kMinBudget
  std::size_t fresh_seeds = 1;          // the most that a finalist can get
  std::uint64_t seed = 1;               // of the search's own random choices
};

using Scores = std::vector<std::vector<Score>>;  // by point, then by seed

// The search asks no question twice.
struct Evaluator {
  std::function<bool(const Point& point)> is_valid;
  // Runs valid points at the seeds from `begin` up to, but excluding, `end`. An error ends the search.
  std::function<tl::expected<Scores, std::string>(const std::vector<Point>& points, std::size_t begin, std::size_t end)>
      run;
};

struct Shortlist {
  std::vector<Point> finalists = {};  // the most promising first; empty if no valid point was found
  std::size_t fresh_seeds = 0;        // for each finalist, within the rest of the budget
};

tl::expected<Shortlist, std::string> optimise(const Problem& problem, const Evaluator& evaluator);

}  // namespace orrery::experiment::tuning
