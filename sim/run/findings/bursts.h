// Finds where harmed requests depart from their normal level. Distance is measured in requests, and never in seconds.
// All cases here are in the order of their numbers.
#pragma once

#include <span>
#include <vector>

#include "run/findings/finding.h"
#include "run/findings/requests.h"

namespace orrery::findings {

std::int64_t count_of(std::span<const Case> cases);

// The stretches in which the share of harmed requests exceeds `normal` by more than chance explains. If `normal` is 0,
// they cover all cases.
std::vector<std::span<const Case>> find_bursts(std::span<const Case> cases, double normal);

// They are in the order of time, and do not overlap.
std::vector<Episode> episodes_of(std::span<const Case> cases);

// Whether the quiet time before `end` is no longer than those between the last cases.
bool lasts_until(std::span<const Case> cases, Instant end);

}  // namespace orrery::findings
