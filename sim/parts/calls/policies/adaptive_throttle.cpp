#include "parts/calls/policies/adaptive_throttle.h"

#include <algorithm>

namespace orrery {

namespace {

constexpr Parameter kThrottleRows[] = {
    {"adaptive_throttle", ParameterType::section, "none", "",
     "Adaptive throttling: when the target stops accepting many requests, the caller rejects some itself instead of "
     "sending them (from Google's Site Reliability Engineering book)"},
    {"adaptive_throttle.k", ParameterType::number, "2", "1..1000",
     "Ratio of attempted requests to requests accepted by the target, above which the caller starts rejecting its own "
     "requests. With 2, this starts when the target accepts fewer than half"},
    {"adaptive_throttle.window", ParameterType::duration, "2min", "100ms..24h",
     "How far back the caller looks when it compares the requests it attempted with those that the target accepted"},
};
constexpr std::int64_t kThrottleBuckets = 120;

}  // namespace

constinit const PolicyRows adaptive_throttle_rows = kThrottleRows;

AdaptiveThrottleSettings::AdaptiveThrottleSettings(const ParameterValues& policies)
    : k(policies.number("adaptive_throttle.k")), window(policies.duration("adaptive_throttle.window")) {}

AdaptiveThrottle::AdaptiveThrottle(const AdaptiveThrottleSettings& settings)
    : k_(settings.k), counts_(settings.window, kThrottleBuckets) {}

bool AdaptiveThrottle::admit(Instant now, RandomStream& random) {
  // Drawn before the request counts, and drawn always: the draws do not depend on how the callee does.
  const bool is_rejected = random.chance(reject_probability(now));
  counts_.add(request, now);
  return !is_rejected;
}

void AdaptiveThrottle::on_accept(Instant now) { counts_.add(accept, now); }

double AdaptiveThrottle::reject_probability(Instant now) {
  const auto requests = static_cast<double>(counts_.total(request, now));
  const auto accepts = static_cast<double>(counts_.total(accept, now));
  return std::max(0.0, (requests - k_ * accepts) / (requests + 1));
}

}  // namespace orrery
