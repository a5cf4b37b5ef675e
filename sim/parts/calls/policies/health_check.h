// Whether a host answers when it is asked, as a caller that asks now and then believes it. After Envoy's active health
// checks: some answers in a row are needed to change the caller's mind, but the first one makes it up.
//
//   UNCHECKED --first result--> HEALTHY | UNHEALTHY;  HEALTHY --unhealthy x failed--> UNHEALTHY --healthy x passed-->
//   HEALTHY
#pragma once

#include <cstdint>
#include <optional>

#include "parts/calls/policies/rows.h"

namespace orrery {

extern const PolicyRows health_check_rows;

struct HealthCheckSettings {
  Duration interval = Duration::seconds(5);  // from the end of one check to the next
  Duration timeout = Duration::seconds(1);   // a check that is not answered by then has failed
  std::optional<Duration> transition_interval, unhealthy_interval, connect_timeout;
  std::int64_t unhealthy_threshold = 3;
  std::int64_t healthy_threshold = 2;
  bool is_tcp = false, is_staggered = false, fails_fast = false, ends_ejection = false, is_queued = false;

  HealthCheckSettings() = default;
  explicit HealthCheckSettings(const ParameterValues& policies);  // has health_check_rows
};

class HealthCheck {
 public:
  enum class State : std::uint8_t { unchecked, healthy, unhealthy };

  explicit HealthCheck(const HealthCheckSettings& settings) : settings_(settings) {}

  // True where the state changed by this result.
  bool on_passed() { return on_result(State::healthy, settings_.healthy_threshold); }
  // Envoy, health_checker_base_impl.cc at commit 040783c8 (setUnhealthy): the threshold is for network failures only.
  bool on_failed(bool is_response = false) {
    return on_result(State::unhealthy, is_response && settings_.fails_fast ? 1 : settings_.unhealthy_threshold);
  }

  State state() const { return state_; }
  Duration interval() const;  // until the next check

 private:
  bool on_result(State says, std::int64_t needed);

  HealthCheckSettings settings_;
  State state_ = State::unchecked;
  std::int64_t against_ = 0;  // results in a row that speak against the state
};

}  // namespace orrery
