// The time in which no fault acts shows what the design and the load do anyway. A fault must have added to that.
#pragma once

#include <span>

#include "run/findings/attribution.h"

namespace orrery::findings {

// The amount of a harm in one step of the run.
struct Dose {
  Instant time;  // the end of the step
  Duration step;
  double amount = 0;
};

// The suspect that adds most to a harm which also occurs without it, or nullptr. The harm must be a burst while that
// fault is active or recent.
const Strike* aggravating_strike(std::span<const Dose> doses, std::span<const Strike* const> suspects);

// How many of `cases` would have occurred anyway, to judge by `calm`, the cases among the first `requests` requests.
// Both lists are in the order of their numbers. Harm comes in clusters, so `is_worst` takes the worst stretch of `calm`
// instead of its mean.
double expected_cases(std::span<const Case> cases, std::span<const Case> calm, std::int64_t requests, bool is_worst);

}  // namespace orrery::findings
