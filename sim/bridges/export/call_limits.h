// The limits of a call, in terms that every product has. A product that lacks one of the scenario's settings takes
// these stricter substitutes, so that its file never allows more than the scenario does.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/core/time.h"
#include "bridges/export/call_settings.h"

namespace orrery {

struct RateCap {
  double per_second = 0;
  std::int64_t burst = 1;
};

// A proxy's `limits` count only if the scenario changes them, because their defaults are Envoy's own.
struct ExportedLimits {
  explicit ExportedLimits(const ExportedCall& call);

  Duration attempt_time;                 // the timeout, or else the deadline; it can be unlimited
  std::optional<Duration> retry_period;  // from the first attempt, within which another may begin
  std::string_view retry_cap;            // the setting that limits the retries of all calls; empty if there is none
  std::optional<std::int64_t> concurrent_calls;  // the lowest of the bulkhead's and the proxy's limits
  std::optional<std::int64_t> calls_per_host;    // the lowest host_limit
  std::optional<RateCap> rate;
};

// Whether the scenario gives the setting, or one below it, another value than its default.
bool is_changed_setting(const ParameterValues& values, std::string_view path);

}  // namespace orrery
