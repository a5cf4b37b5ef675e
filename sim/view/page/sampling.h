// Chooses the instants at which a picture is stored, so that a long run does not make a large page.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "base/core/time.h"

namespace orrery::page {

struct Sampling {
  Instant begin, end;
  std::vector<Instant> changes = {};   // of the picture, in any order
  std::vector<Instant> narrated = {};  // ascending; links and the narration lead to these
  std::size_t most = 0;                // samples, apart from the narrated instants
  std::size_t bytes = 0;               // what they may add to the page
};

// Sorts the instants from `begin` to `end`. Of more than `most`, keeps the last in each of `most` equal intervals.
void thin(std::vector<Instant>& instants, const Sampling& sampling, std::size_t most);

// Calls `take` at ascending instants from `begin` to `end`; it returns the bytes that it added. Every change is taken
// while the limits allow. Beyond them, changes are skipped evenly, but never the last one before a pause.
void take_samples(Sampling sampling, const std::function<std::size_t(Instant)>& take);

}  // namespace orrery::page
