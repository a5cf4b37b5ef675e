#include "bridges/trace_import/limits/backoff.h"

#include <algorithm>
#include <cmath>

#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import {
namespace {

// A shorter pause is the caller's own work.
constexpr double kShortestBackoff = kMillisecondInNanoseconds;
// A backoff that doubles exceeds this factor even in a small sample.
constexpr double kBackoffGrowthMin = 1.4;
constexpr std::size_t kPausesMin = 3;
// The estimates are no more exact than this share.
constexpr double kBackoffRounding = 0.05;

struct JitterShape {
  const char* name;
  double evenness_min;  // p10 / p90 of the pauses, about halfway to that of the next shape
  double median;        // as a share of the backoff
};
constexpr JitterShape kJitterShapes[] = {{"none", 0.86, 1}, {"grpc", 0.66, 1}, {"equal", 0.42, 0.75}, {"full", 0, 0.5}};

Duration backoff_of(double pause, const JitterShape& shape) {
  const double backoff = pause / shape.median;
  return Duration::nanoseconds(std::llround(roundest_near(backoff, kBackoffRounding * backoff)));
}

}  // namespace

InferredRetry fit_backoff(const std::vector<std::vector<double>>& pauses) {
  const double first = pauses.empty() ? 0 : median_value(pauses.front());
  if (first < kShortestBackoff) return {.reason = "retries followed at once"};
  const double evenness = value_at_share(pauses.front(), 0.1) / value_at_share(pauses.front(), 0.9);
  const JitterShape* shape = kJitterShapes;
  while (evenness < shape->evenness_min) ++shape;

  double longest = first;
  for (const std::vector<double>& later : pauses)
    if (later.size() >= kPausesMin && median_value(later) >= kBackoffGrowthMin * longest) longest = median_value(later);
  return {.backoff_base = backoff_of(first, *shape),
          .backoff_cap = backoff_of(longest, *shape),
          .jitter = shape->name,
          .reason = "from the pauses before retries"};
}

}  // namespace orrery::trace_import
