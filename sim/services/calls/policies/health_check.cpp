#include "services/calls/policies/health_check.h"

namespace orrery {

namespace {

constexpr Parameter kHealthCheckRows[] = {
    {"health_check", ParameterType::section, "none", "",
     "Active health checking: probes every host periodically and stops routing to unhealthy hosts",
     against(harms::kStalls, "{ interval: 500ms, timeout: 250ms, unhealthy: 2 }",
             "none: has no health checks[ to find a failing {1} node]|checks the health of each node")},
    {"health_check.interval", ParameterType::duration, "5s", "1ms..24h",
     "Time from the end of one health check to the start of the next",
     against(harms::kRequests, "<health_check.interval/5>")},
    {"health_check.timeout", ParameterType::duration, "1s", "1us..24h",
     "Time to wait for a health check response before counting the check as failed"},
    {"health_check.unhealthy", ParameterType::integer, "3", "1..1000",
     "Consecutive failed health checks that mark a host unhealthy (Envoy: unhealthy_threshold)",
     against(harms::kRequests, "1")},
    {"health_check.healthy", ParameterType::integer, "2", "1..1000",
     "Consecutive successful health checks that mark a host healthy again (Envoy: healthy_threshold)"},
};

}  // namespace

constinit const PolicyRows health_check_rows = kHealthCheckRows;

HealthCheckSettings::HealthCheckSettings(const ParameterValues& policies)
    : interval(policies.duration("health_check.interval")),
      timeout(policies.duration("health_check.timeout")),
      unhealthy_threshold(policies.integer("health_check.unhealthy")),
      healthy_threshold(policies.integer("health_check.healthy")) {}

bool HealthCheck::on_result(State says, std::int64_t needed) {
  if (says == state_) {
    against_ = 0;
    return false;
  }
  if (state_ != State::unchecked && ++against_ < needed) return false;
  against_ = 0;
  state_ = says;
  return true;
}

}  // namespace orrery
