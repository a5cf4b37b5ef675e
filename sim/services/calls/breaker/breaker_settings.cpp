#include "services/calls/breaker/breaker_settings.h"

#include <string_view>

#include <fmt/format.h>

#include "core/check.h"

namespace orrery {
namespace {

constexpr Parameter kBreakerRows[] = {
    {"breaker", ParameterType::section, "none", "",
     "Circuit breaker: rejects calls to a failing or slow target, then sends probe calls after a wait to test for "
     "recovery"},
    {"breaker.like", ParameterType::choice, "resilience4j", "resilience4j|hystrix",
     "Library whose circuit breaker rules and defaults apply: resilience4j, or hystrix (version 1.5.12)"},
    {"breaker.per", ParameterType::choice, "target", "caller|target|endpoint",
     "Scope of a circuit breaker: caller shares one across the node's calls; target has one per called group; endpoint "
     "has one per called instance"},
    {"breaker.window.calls", ParameterType::integer, "none", "1..1000000",
     "Size of the breaker's count-based sliding window, in calls. If unset, the size is 100 (resilience4j: "
     "slidingWindowSize)"},
    {"breaker.window.time", ParameterType::duration, "none", "1s..1h",
     "Length of the breaker's time-based sliding window, in whole seconds. If unset, resilience4j uses a count-based "
     "window and Hystrix uses 10s"},
    {"breaker.min_calls", ParameterType::integer, "none", "1..1000000",
     "Minimum number of calls in the sliding window before the breaker can open. If unset, Hystrix uses 20, and "
     "resilience4j uses 100 or the window size, whichever is smaller (resilience4j: minimumNumberOfCalls)"},
    {"breaker.failure_rate", ParameterType::percent, "50%", "0.1%..100%",
     "Percentage of failed calls in the sliding window at which the breaker opens (resilience4j: "
     "failureRateThreshold)"},
    {"breaker.slow_call", ParameterType::duration, "none", "1ns..24h",
     "Duration above which the breaker counts a call as slow, whether or not the call fails. If unset, the threshold "
     "is 60s (resilience4j: slowCallDurationThreshold)"},
    {"breaker.slow_rate", ParameterType::percent, "none", "0.1%..100%",
     "Percentage of slow calls in the sliding window at which the breaker opens. If unset, the threshold is 100% "
     "(resilience4j: slowCallRateThreshold)"},
    {"breaker.wait_open", ParameterType::duration, "none", "1ms..24h",
     "Time the breaker stays open before allowing probe calls. If unset, the wait is 60s, or 5s for Hystrix "
     "(resilience4j: waitDurationInOpenState)"},
    {"breaker.wait_open_factor", ParameterType::number, "none", "1..100",
     "Multiplier applied to the breaker's open duration each time it reopens without having closed. If unset, the "
     "duration stays constant"},
    {"breaker.wait_open_cap", ParameterType::duration, "none", "1ms..24h",
     "Upper limit on the breaker's open duration as wait_open_factor increases it. If unset, there is no limit"},
    {"breaker.half_open_calls", ParameterType::integer, "none", "1..1000000",
     "Number of probe calls allowed while the breaker is half-open. If unset, 10 are allowed. Hystrix always allows 1 "
     "(resilience4j: permittedNumberOfCallsInHalfOpenState)"},
    {"breaker.half_open_wait", ParameterType::duration, "none", "1ms..24h",
     "Maximum time a half-open breaker waits for its probe calls before reopening. If unset, the breaker waits "
     "indefinitely (resilience4j: maxWaitDurationInHalfOpenState)"},
    {"breaker.automatic", ParameterType::boolean, "false", "",
     "Move the breaker from open to half-open as soon as wait_open has elapsed, instead of on the next call "
     "(resilience4j: automaticTransitionFromOpenToHalfOpenEnabled)"},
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
  const bool judges_by_calls = !has_time && policies.word("breaker.like") == "resilience4j";
  const BreakerSettings settings(policies);
  if (judges_by_calls && policies.has("breaker.min_calls") && settings.calls_min > settings.window_calls)
    return fmt::format("breaker.min_calls ({}) must not exceed breaker.window.calls ({})", settings.calls_min,
                       settings.window_calls);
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
  return contradiction_of_wait(policies);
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
  automatic = policies.boolean("breaker.automatic");
  assign(snapshot_every, policies, "breaker.snapshot", &ParameterValues::duration);
}

bool reaches(std::int64_t part, std::int64_t calls, double threshold) {
  const float percent = static_cast<float>(part) * 100.0F / static_cast<float>(calls);
  return percent >= static_cast<float>(threshold * 100.0);
}

}  // namespace orrery
