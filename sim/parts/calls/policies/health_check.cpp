#include "parts/calls/policies/health_check.h"

namespace orrery {

namespace {

constexpr Parameter kHealthCheckRows[] = {
    {"health_check", ParameterType::section, "none", "",
     "Active health checking: probes every host periodically and stops routing to unhealthy hosts",
     against(harms::kStalls, "{ interval: 500ms, timeout: 250ms, unhealthy: 2 }",
             "none: has no health checks[ to find a failing {1} node]|checks the health of each node")},
    {"health_check.type", ParameterType::choice, "http", "http|tcp",
     "`http` asks the application. `tcp` only opens a connection, so a process that hangs or returns errors passes",
     against(harms::kRequests, "http", "tcp: checks only that the port is open")},
    {"health_check.queued", ParameterType::boolean, "false", "",
     "Whether an HTTP check waits for a worker as a request does, so that an overloaded host fails it. If false, the "
     "host responds at once, as on a separate management port. A check that runs a handler always waits",
     against(harms::kFailures, "false", "true: sends health checks that wait behind requests")},
    {"health_check.operation", ParameterType::text, "none", "",
     "Operation that a service handles for each HTTP check, with its service time, errors and calls. It must not "
     "write. If unset, a check takes no service time",
     against(harms::kFailures, "none")},
    {"health_check.path", ParameterType::text, "none", "",
     "URL path of an HTTP check, such as /health. If the service `handles` an operation with the name of the last "
     "segment, the check runs that handler"},
    {"health_check.stagger", ParameterType::boolean, "false", "",
     "Whether the first checks of the hosts are spread evenly over one interval, as in HAProxy"},
    {"health_check.interval", ParameterType::duration, "5s", "1ms..24h",
     "Time from the end of one health check to the start of the next",
     against(harms::kRequests, "<health_check.interval/5>")},
    {"health_check.transition_interval", ParameterType::duration, "none", "1ms..24h",
     "Interval while the latest result contradicts the host's state. If unset, health_check.interval applies (HAProxy: "
     "fastinter)"},
    {"health_check.unhealthy_interval", ParameterType::duration, "none", "1ms..24h",
     "Interval while a host is unhealthy and fails its checks. If unset, health_check.interval applies (HAProxy: "
     "downinter)"},
    {"health_check.connect_timeout", ParameterType::duration, "none", "1us..24h",
     "Time to wait for the host's machine to accept a check's connection; health_check.timeout begins after that. If "
     "unset, health_check.timeout covers both"},
    {"health_check.timeout", ParameterType::duration, "1s", "1us..24h",
     "Time to wait for a health check response before counting the check as failed"},
    {"health_check.unhealthy", ParameterType::integer, "3", "1..1000",
     "Consecutive failed health checks that mark a host unhealthy (Envoy: unhealthy_threshold)",
     against(harms::kRequests, "1")},
    {"health_check.healthy", ParameterType::integer, "2", "1..1000",
     "Consecutive successful health checks that mark a host healthy again (Envoy: healthy_threshold)"},
    {"health_check.fail_fast", ParameterType::boolean, "false", "",
     "Whether one error response to an HTTP check marks the host unhealthy, as in Envoy. Timeouts and broken "
     "connections still count towards health_check.unhealthy",
     against(harms::kFailures, "true")},
    {"health_check.ends_ejection", ParameterType::boolean, "false", "",
     "Whether every successful check ends an ejection by outlier detection. If false, only a change from unhealthy to "
     "healthy does (Envoy: successful_active_health_check_uneject_host)",
     against(harms::kFailures, "false")},
};

}  // namespace

constinit const PolicyRows health_check_rows = kHealthCheckRows;

HealthCheckSettings::HealthCheckSettings(const ParameterValues& policies)
    : interval(policies.duration("health_check.interval")),
      timeout(policies.duration("health_check.timeout")),
      unhealthy_threshold(policies.integer("health_check.unhealthy")),
      healthy_threshold(policies.integer("health_check.healthy")),
      is_tcp(policies.word("health_check.type") == "tcp"),
      is_staggered(policies.boolean("health_check.stagger")),
      fails_fast(policies.boolean("health_check.fail_fast")),
      ends_ejection(policies.boolean("health_check.ends_ejection")),
      is_queued(policies.boolean("health_check.queued")) {
  const auto if_set = [&](std::string_view path) {
    return policies.has(path) ? std::optional(policies.duration(path)) : std::nullopt;
  };
  transition_interval = if_set("health_check.transition_interval");
  unhealthy_interval = if_set("health_check.unhealthy_interval");
  connect_timeout = if_set("health_check.connect_timeout");
}

// HAProxy 2.6.12, srv_getinter in server.c. A server starts one failure away from being down.
Duration HealthCheck::interval() const {
  if (state_ == State::unchecked ? settings_.unhealthy_threshold > 1 : against_ > 0)
    return settings_.transition_interval.value_or(settings_.interval);
  return state_ == State::unhealthy ? settings_.unhealthy_interval.value_or(settings_.interval) : settings_.interval;
}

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
