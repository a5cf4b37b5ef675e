// Finds the stretches of a series in which bad events are far more frequent than elsewhere. It fits a hidden Markov
// model with a normal and a bad state by Viterbi training.
#pragma once

#include <cstddef>
#include <vector>

namespace orrery::trace_import {

struct Burst {
  std::size_t first = 0, last = 0;  // positions in the series
};

std::vector<Burst> find_bursts(const std::vector<bool>& is_bad);

}  // namespace orrery::trace_import
