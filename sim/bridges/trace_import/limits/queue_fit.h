// Tests whether a first-in, first-out queue with k servers explains a set of visits.
//
// In such a queue a visit begins at its arrival, or at the k-th latest end of the visits before it. So each k predicts
// each wait from other visits alone. Without a limit, these predictions are unrelated to the visits' own delays.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace orrery::trace_import {

// Times are in nanoseconds.
struct QueueVisit {
  double arrival = 0;
  double progress = 0;  // the first time at which it certainly had a server
  double end = 0;
  std::uint64_t queue = 0;  // each instance has its own queue in each period
  std::uint64_t type = 0;   // visits of one type need similar times
};

enum class ProgressSign : std::uint8_t {
  start,  // `progress` is the moment at which the visit got its server
  work,   // an unknown amount of work lies between that moment and `progress`
};

struct QueueFit {
  std::int64_t servers = 0;
  std::int64_t waited = 0;    // the number of visits
  std::vector<double> waits;  // for each visit
};

std::optional<QueueFit> fit_queue(const std::vector<QueueVisit>& visits, ProgressSign sign);

// The waits with a known number of servers, unless the visits contradict that number.
std::optional<QueueFit> apply_queue(const std::vector<QueueVisit>& visits, ProgressSign sign, std::int64_t servers);

// The most visits of one queue that were between `progress` and `end` at the same time.
std::int64_t peak_concurrency(const std::vector<QueueVisit>& visits);

}  // namespace orrery::trace_import
