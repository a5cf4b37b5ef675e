// Two runs held against one another: up to where they are the same, what followed in each, and what it came to.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "run_file/run_file.h"

namespace orrery::gui {

struct RunsCompared {
  struct Metric {
    std::string name;                   // "p99 latency of client"
    std::string a, b;                   // figures with their units; "-": none
    // Whether the second run did better; nothing where neither more nor less is better by itself.
    std::optional<bool> isBetter = {};
    double change = 0;  // by which factor, as the logarithm's size; what users feel counts for more
    std::array<bool, 2> hasFailed = {};  // by run; set only for an expectation or an invariant
  };

  bool areSame = false;
  std::uint64_t common = 0;  // events that both have
  Instant partsAt;
  std::string a, b;             // the first event of each run that differs, in a sentence; empty: it has ended
  // The checks that failed in either run, new failures first; then the metrics that differ, by their change.
  std::vector<Metric> metrics;
};

// Reads both files up to where they part. The error is one line. `goesOn` is asked now and then; false ends it, and
// what is found then means nothing.
tl::expected<RunsCompared, std::string> compareRuns(const std::string& a, const std::string& b,
                                                    const std::function<bool()>& goesOn);

}  // namespace orrery::gui
