// Designs that show where the parts of a challenge fit and what they change.
#pragma once

#include <cstddef>
#include <vector>

#include "teaching/challenge/edits.h"

namespace orrery::challenge {

// It refers to its challenge.
struct Sample {
  // A valid choice of a part, in the first design that has its place.
  struct Use {
    const Part* part = nullptr;
    Choice choice;
    std::size_t before = 0;  // a position in `trees`
    YamlNode after;
  };

  std::vector<YamlNode> trees;  // the start, and for each part and place one design that has it
  std::vector<Use> uses = {};
};

Sample sample_of(const Challenge& challenge);

}  // namespace orrery::challenge
