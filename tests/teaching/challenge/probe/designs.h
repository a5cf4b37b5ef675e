// Designs that need no understanding: shortcuts and random ones.
#pragma once

#include <functional>

#include "base/core/random.h"
#include "teaching/challenge/edits.h"

namespace orrery::challenge {

struct Attempt {
  std::string name;
  Design design;
};

// Up to `steps` random parts and values that the budget allows. `takes` gets a part's id or a setting's path.
Attempt random_design(const Challenge& challenge, RandomStream& random, std::uint64_t steps,
                      const std::function<bool(const std::string&)>& takes);

// The start, capacity, fallbacks and rejection, and edits of what is fixed in the start and in a solution.
std::vector<Attempt> shortcuts_of(const Challenge& challenge, const Design& solution);

}  // namespace orrery::challenge
