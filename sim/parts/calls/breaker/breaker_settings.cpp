#include "parts/calls/breaker/breaker_settings.h"

#include <string_view>

#include <fmt/format.h>

#include "base/core/check.h"

namespace orrery {
namespace {

constexpr Parameter kBreakerRows[] = {
    {"breaker", ParameterType::section, "none", "",
     "Circuit breaker: rejects calls to a failing or slow target, then sends probe calls after a wait to test for "
     "recovery",
     against(harms::kRequests | harms::of(Harm::wrong_data), "none",
             "none: has no circuit breaker[, so it keeps calling {1}]")},
    {"breaker.like", ParameterType::choice, "resilience4j", "resilience4j|hystrix",
     "Library whose circuit breaker rules and defaults apply: resilience4j, or hystrix (version 1.5.12)"},
    {"breaker.per", ParameterType::choice, "target", "caller|target|endpoint",
     "Which calls share a circuit breaker. With caller, a node has one breaker for all its calls. With target, it has "
     "one per called group. With endpoint, it has one per called instance, which the load balancer skips while it is "
     "open",
     against(harms::kFailures, "endpoint",
             "target: has one breaker for all {1} nodes[, so healthy ones can hide a failing one]|"
             "endpoint: has a breaker for each {1} node")},
    {"breaker.on", ParameterType::text, "none", "",
     "Types of failure that the breaker counts, in the words of retry.on. `4xx` adds requests that a healthy target "
     "refuses, such as conflicts. Other responses and timeouts count as successes. Rejections by the caller's own "
     "bulkhead or limiters are ignored without `local-rejection`. If unset, `5xx` applies, and Hystrix also counts its "
     "bulkhead's rejections (resilience4j: recordExceptions)",
     against(harms::kFailures, "5xx", "none: counts only server failures in its breaker|counts {0} in its breaker")},
    {"breaker.window.calls", ParameterType::integer, "none", "1..1000000",
     "Number of recent calls over which the breaker computes its failure rate (a count-based sliding window). If "
     "unset, the number is 100 (resilience4j: slidingWindowSize)",
     against(harms::kFailures, "100|10", "judges by its last {0} calls")},
    {"breaker.window.time", ParameterType::duration, "none", "1s..1h",
     "Period over which the breaker computes its failure rate (a time-based sliding window), in whole seconds. If "
     "unset, a resilience4j breaker uses a fixed number of recent calls, and a Hystrix breaker uses 10s"},
    {"breaker.min_calls", ParameterType::integer, "none", "1..1000000",
     "Minimum number of calls in the breaker's sliding window of recent calls before the breaker can open. If unset, "
     "it is 20 for hystrix and 100 for resilience4j. A count-based window caps it at the window's size (resilience4j: "
     "minimumNumberOfCalls)",
     against(harms::kFailures, "100|5")},
    {"breaker.failure_rate", ParameterType::percent, "50%", "0.1%..100%",
     "The breaker opens (starts rejecting calls) when at least this percentage of recent calls failed (resilience4j: "
     "failureRateThreshold)"},
    {"breaker.slow_call", ParameterType::duration, "none", "1ns..24h",
     "Duration above which the breaker counts a call as slow, whether or not the call fails. If unset, the threshold "
     "is 60s (resilience4j: slowCallDurationThreshold)"},
    {"breaker.slow_rate", ParameterType::percent, "none", "0.1%..100%",
     "The breaker opens when at least this percentage of recent calls took longer than breaker.slow_call. If unset, "
     "the threshold is 100% (resilience4j: slowCallRateThreshold)"},
    {"breaker.wait_open", ParameterType::duration, "none", "1ms..24h",
     "Time for which an open breaker rejects all calls before it lets probe calls test the target. If unset, the wait "
     "is 60s, or 5s for Hystrix (resilience4j: waitDurationInOpenState)",
     against(harms::kFailures, "1s", "keeps its breaker open for {0}[, even if {1} recovers sooner]")},
    {"breaker.wait_open_factor", ParameterType::number, "none", "1..100",
     "Factor by which the breaker's time in the open state grows after each failed test for recovery; 2 doubles the "
     "time. If unset, the time stays constant"},
    {"breaker.wait_open_cap", ParameterType::duration, "none", "1ms..24h",
     "Upper limit on the time that the breaker stays open, when wait_open_factor makes that time grow. If unset, there "
     "is no limit"},
    {"breaker.half_open_calls", ParameterType::integer, "none", "1..1000000",
     "Number of probe calls that a half-open breaker allows, to test whether the target has recovered. If unset, 10 "
     "are allowed. With `like: hystrix` the number is always 1 (resilience4j: permittedNumberOfCallsInHalfOpenState)"},
    {"breaker.half_open_wait", ParameterType::duration, "none", "1ms..24h",
     "Maximum time that the breaker stays half-open (testing the target with a few calls) before it opens again. If "
     "unset, there is no limit (resilience4j: maxWaitDurationInHalfOpenState)",
     against(harms::kFailures, "1s", "none: waits for its probes without a timeout")},
    {"breaker.half_open_timeout", ParameterType::duration, "none", "1us..24h",
     "Timeout of a probe call, which a half-open breaker sends to test the target. If unset, the call's timeout "
     "applies (Semian: half_open_resource_timeout)"},
    {"breaker.automatic", ParameterType::boolean, "false", "",
     "If true, an open breaker becomes half-open (ready to test the target) as soon as wait_open has elapsed. If "
     "false, the change waits for the next call (resilience4j: automaticTransitionFromOpenToHalfOpenEnabled)"},
    {"breaker.snapshot", ParameterType::duration, "none", "1ms..1h",
     "Interval at which a Hystrix breaker evaluates its failure rate. If unset, the interval is 500ms (Hystrix: "
     "metrics.healthSnapshot.intervalInMilliseconds)"},
};

constexpr std::string_view kOnlyResilience4j[] = {
    "breaker.window.calls",  "breaker.slow_call",       "breaker.slow_rate",     "breaker.wait_open_factor",
    "breaker.wait_open_cap", "breaker.half_open_calls", "breaker.half_open_wait"};

template <class T>
void assign(T& setting, const ParameterValues& policies, std::string_view path,
            T (ParameterValues::*get)(std::string_view) const) {
  if (policies.has(path)) setting = (policies.*get)(path);
}

BreakerPer per_of(std::string_view word) {
  if (word == "caller") return BreakerPer::caller;
  if (word == "target") return BreakerPer::target;
  ORRERY_CHECK(word == "endpoint", "an owner of breakers that is of the table");
  return BreakerPer::endpoint;
}

// What the library that is followed does not know.
std::string foreign_setting(const ParameterValues& policies) {
  const bool is_hystrix = policies.word("breaker.like") == "hystrix";
  if (!is_hystrix) {
    if (!policies.has("breaker.snapshot")) return {};
    return "breaker.snapshot requires like: hystrix; resilience4j evaluates its window after every call";
  }
  for (const std::string_view path : kOnlyResilience4j)
    if (policies.has(path)) return fmt::format("{} requires like: resilience4j; Hystrix has no such setting", path);
  if (policies.boolean("breaker.automatic"))
    return "breaker.automatic requires like: resilience4j; Hystrix probes with the first call after the wait";
  return {};
}

std::string contradiction_of_window(const ParameterValues& policies) {
  const bool has_calls = policies.has("breaker.window.calls");
  const bool has_time = policies.has("breaker.window.time");
  if (has_calls && has_time)
    return "breaker.window takes calls or time, not both: a sliding window is count-based or time-based";
  if (has_time && policies.duration("breaker.window.time") % Duration::seconds(1) != Duration())
    return fmt::format("breaker.window.time ({}) must be a whole number of seconds",
                       policies.text("breaker.window.time"));
  return {};
}

std::string contradiction_of_wait(const ParameterValues& policies) {
  if (!policies.has("breaker.wait_open_cap")) return {};
  const std::string_view cap = policies.text("breaker.wait_open_cap");
  if (!policies.has("breaker.wait_open_factor"))
    return fmt::format("breaker.wait_open_cap ({}) requires breaker.wait_open_factor", cap);
  const BreakerSettings settings(policies);
  if (*settings.wait_open_cap < settings.wait_open)
    return fmt::format("breaker.wait_open_cap ({}) must be at least breaker.wait_open ({})", cap,
                       policies.has("breaker.wait_open") ? policies.text("breaker.wait_open") : "60s");
  return {};
}

}  // namespace

constinit const std::span<const Parameter> breaker_rows = kBreakerRows;

std::string contradiction_of_breaker(const ParameterValues& policies) {
  if (std::string text = foreign_setting(policies); !text.empty()) return text;
  if (std::string text = contradiction_of_window(policies); !text.empty()) return text;
  if (std::string text = contradiction_of_wait(policies); !text.empty()) return text;
  const std::string error = policies.word("breaker.on") != "none" ? unknown_failure(policies.word("breaker.on")) : "";
  return error.empty() ? error : "breaker.on: " + error;
}

BreakerSettings BreakerSettings::hystrix() {
  BreakerSettings settings;
  settings.like = BreakerLike::hystrix;
  settings.window_time = Duration::seconds(10);
  settings.calls_min = 20;
  settings.wait_open = Duration::seconds(5);
  settings.half_open_calls = 1;
  return settings;
}

BreakerSettings::BreakerSettings(const ParameterValues& policies) {
  if (policies.word("breaker.like") == "hystrix") *this = hystrix();
  per = per_of(policies.word("breaker.per"));
  if (policies.word("breaker.on") != "none") on = failures_named(policies.word("breaker.on"));
  assign(window_calls, policies, "breaker.window.calls", &ParameterValues::integer);
  if (policies.has("breaker.window.time")) window_time = policies.duration("breaker.window.time");
  assign(calls_min, policies, "breaker.min_calls", &ParameterValues::integer);
  failure_rate = policies.number("breaker.failure_rate");
  assign(slow_rate, policies, "breaker.slow_rate", &ParameterValues::number);
  assign(slow_call, policies, "breaker.slow_call", &ParameterValues::duration);
  assign(wait_open, policies, "breaker.wait_open", &ParameterValues::duration);
  assign(wait_open_factor, policies, "breaker.wait_open_factor", &ParameterValues::number);
  if (policies.has("breaker.wait_open_cap")) wait_open_cap = policies.duration("breaker.wait_open_cap");
  assign(half_open_calls, policies, "breaker.half_open_calls", &ParameterValues::integer);
  if (policies.has("breaker.half_open_wait")) half_open_wait = policies.duration("breaker.half_open_wait");
  if (policies.has("breaker.half_open_timeout")) half_open_timeout = policies.duration("breaker.half_open_timeout");
  automatic = policies.boolean("breaker.automatic");
  assign(snapshot_every, policies, "breaker.snapshot", &ParameterValues::duration);
}

bool reaches(std::int64_t part, std::int64_t calls, double threshold) {
  const float percent = static_cast<float>(part) * 100.0F / static_cast<float>(calls);
  return percent >= static_cast<float>(threshold * 100.0);
}

}  // namespace orrery
