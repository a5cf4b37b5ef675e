// What it takes the fuzzer to find one planted bug, and whether the unmodified nodes pass the same search.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include <tl/expected.hpp>

#include "study/fuzz/shrink.h"
#include "study/planted/bugs.h"

namespace orrery::planted {

struct Budget {
  std::uint64_t first_seed = 1;
  std::optional<std::uint64_t> runs = {};  // unset: `seconds` ends the search
  double seconds = 60;                     // of CPU time
  std::size_t shrink_runs = fuzz::kShrinkRuns;
};

struct Measurement {
  std::uint64_t runs = 0;                         // up to and including the first that fails
  double search_seconds = 0, shrink_seconds = 0;  // of CPU time
  std::optional<fuzz::Shrunk> example = {};       // none: the bug was missed
  std::string false_alarm = {};                   // a finding without the bug; empty: there is none
};

// The error is an invalid scenario, or a failing run that cannot be repeated.
tl::expected<Measurement, std::string> measure(const Bug& bug, const Budget& budget);

}  // namespace orrery::planted
