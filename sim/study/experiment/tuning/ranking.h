// Orders the candidates of a search by their runs on the same seeds.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <vector>

#include "study/experiment/tuning/tuning.h"

namespace orrery::experiment::tuning {

// The values of the objectives, with their signs chosen so that less is better. An unused one is 0.
using Losses = std::array<double, kMaxObjectives>;

// The result of one run.
struct Score {
  Losses losses = {};
  // For each bound of the target, the relative amount by which the run misses it. Negative values are margins.
  std::vector<double> excesses = {};
  bool is_usable = true;  // false if a value is missing or an invariant is violated; the rest is then ignored
};

// The positions of the candidates, the most promising first. Each has at least one run.
//
// A few runs cannot tell on which side of a bound a candidate lies, so three orders take turns: the best candidates
// whose means meet the target, the best that meet it in every run, and the nearest misses that would beat them all.
// With two objectives, the best are those on the Pareto front, evenly spread. Unusable runs put a candidate last.
std::vector<std::size_t> rank_candidates(const std::vector<std::span<const Score>>& candidates);

}  // namespace orrery::experiment::tuning
