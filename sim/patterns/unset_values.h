// What an unset optional setting stands for, where its help names a value: "If unset, 10s". Its declared default is
// `none`, because writing the value is valid only in some groups, or because the value depends on another setting.
#pragma once

#include <string_view>

namespace orrery {

// The paths are those of a group's settings, or of a call's policies.
struct UnsetValue {
  std::string_view path;
  std::string_view value = {}, same_as = {};  // a value, or else the path of the setting whose value it takes
  std::string_view if_path = {}, is = {};     // it holds only if this choice has that word
};

inline constexpr UnsetValue kUnsetValues[] = {
    {"breaker.half_open_calls", "10", {}, "breaker.like", "resilience4j"},
    {"breaker.min_calls", "100", {}, "breaker.like", "resilience4j"},
    {"breaker.min_calls", "20", {}, "breaker.like", "hystrix"},
    {"breaker.slow_call", "60s", {}, "breaker.like", "resilience4j"},
    {"breaker.slow_rate", "100%", {}, "breaker.like", "resilience4j"},
    {"breaker.snapshot", "500ms", {}, "breaker.like", "hystrix"},
    {"breaker.wait_open", "60s", {}, "breaker.like", "resilience4j"},
    {"breaker.wait_open", "5s", {}, "breaker.like", "hystrix"},
    {"breaker.window.calls", "100", {}, "breaker.like", "resilience4j"},
    {"breaker.window.time", "10s", {}, "breaker.like", "hystrix"},
    {"deployment.autoscale.metric_window", {}, "deployment.autoscale.period"},
    {"deployment.liveness_probe.grace", {}, "deployment.grace"},
    {"deployment.resources.requests.cpu", {}, "deployment.resources.limits.cpu"},
    {"deployment.resources.requests.memory", {}, "deployment.resources.limits.memory"},
    {"deployment.startup_probe.grace", {}, "deployment.grace"},
    {"election.fencing", "true"},
    {"fail_timeout", "10s"},
    {"guards.window", {}, "interval"},
    {"span", {}, "items"},
};

}  // namespace orrery
