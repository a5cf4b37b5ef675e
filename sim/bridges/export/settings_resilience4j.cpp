// After the properties of resilience4j-spring-boot 2.x (CommonCircuitBreakerConfigurationProperties and its like for
// the other modules).
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/time.h"
#include "bridges/export/call_limits.h"
#include "bridges/export/call_settings.h"
#include "bridges/export/resilience4j_waits.h"
#include "bridges/export/settings_notes.h"
#include "bridges/export/yaml_text.h"
#include "parts/calls/breaker/breaker_settings.h"
#include "parts/calls/policies/failure.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

constexpr const char* kBreakerException = "io.github.resilience4j.circuitbreaker.CallNotPermittedException";
constexpr const char* kRateLimiterException = "io.github.resilience4j.ratelimiter.RequestNotPermitted";
constexpr const char* kBulkheadException = "io.github.resilience4j.bulkhead.BulkheadFullException";

// Spring reads ns, us, ms, s, m, h and d, and whole numbers only.
std::string spring_duration(Duration duration) {
  constexpr struct {
    std::int64_t nanoseconds;
    const char* unit;
  } kUnits[] = {{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}, {1, "ns"}};
  const std::int64_t count = duration.nanoseconds();
  for (const auto& unit : kUnits)
    if (count % unit.nanoseconds == 0) return fmt::format("{}{}", count / unit.nanoseconds, unit.unit);
  return fmt::format("{}ns", count);
}

// Of what resilience4j counts in whole milliseconds, and takes from `least` of them on.
std::string milliseconds(std::string_view setting, Duration duration, std::int64_t least, SettingsNotes& notes) {
  return spring_duration(notes.milliseconds(setting, duration, least));
}

double threshold(std::string_view setting, double fraction, SettingsNotes& notes) {
  const double percent = std::round(fraction * kPercent * 1e6) / 1e6;
  if (percent < 1) notes.add(fmt::format("{} is 1 instead of {}: resilience4j refuses less", setting, percent));
  return std::max(percent, 1.0);
}

Json circuit_breaker(const ParameterValues& policies, SettingsNotes& notes) {
  const BreakerSettings settings(policies);
  if (settings.like == BreakerLike::hystrix)
    notes.add("resilience4j does not support Hystrix's breaker rules; only the thresholds are exported");
  if (settings.per != BreakerPer::target)
    notes.add(fmt::format("the scenario has a breaker per {}, but this file defines only one: add an instance for each",
                          policies.word("breaker.per")));
  Json breaker;
  constexpr std::int64_t kSecond = 1'000'000'000;
  breaker["slidingWindowType"] = settings.window_time ? "TIME_BASED" : "COUNT_BASED";
  breaker["slidingWindowSize"] =
      settings.window_time ? settings.window_time->nanoseconds() / kSecond : settings.window_calls;
  breaker["minimumNumberOfCalls"] = settings.calls_min;
  breaker["failureRateThreshold"] = threshold("failureRateThreshold", settings.failure_rate, notes);
  breaker["slowCallRateThreshold"] = threshold("slowCallRateThreshold", settings.slow_rate, notes);
  breaker["slowCallDurationThreshold"] = spring_duration(settings.slow_call);
  breaker["waitDurationInOpenState"] = milliseconds("waitDurationInOpenState", settings.wait_open, 1, notes);
  if (settings.wait_open_factor > 1) {
    breaker["enableExponentialBackoff"] = true;
    breaker["exponentialBackoffMultiplier"] = settings.wait_open_factor;
    if (settings.wait_open_cap)
      breaker["exponentialMaxWaitDurationInOpenState"] =
          milliseconds("exponentialMaxWaitDurationInOpenState", *settings.wait_open_cap, 1, notes);
  }
  breaker["permittedNumberOfCallsInHalfOpenState"] = settings.half_open_calls;
  breaker["maxWaitDurationInHalfOpenState"] =
      milliseconds("maxWaitDurationInHalfOpenState", settings.half_open_wait.value_or(Duration()), 0, notes);
  breaker["automaticTransitionFromOpenToHalfOpenEnabled"] = settings.automatic;
  if (settings.on)
    notes.add(fmt::format("the scenario's breaker counts '{}': list the matching exceptions in recordExceptions",
                          policies.word("breaker.on")));
  if (settings.on && settings.on->has(Failure::overflow)) return breaker;
  // These rejections occur inside the breaker, and the simulated breaker does not count them.
  if (policies.has("rate_limit")) breaker["ignoreExceptions"].push_back(kRateLimiterException);
  if (policies.has("bulkhead") && (settings.on || settings.like != BreakerLike::hystrix))
    breaker["ignoreExceptions"].push_back(kBulkheadException);
  return breaker;
}

// Why the pauses are not the same.
std::string difference(std::string_view jitter) {
  if (jitter == "decorrelated")
    return "decorrelated jitter depends on the previous delay, which resilience4j does not track";
  if (jitter == "envoy")
    return "envoy jitter samples below 1, 3, 7 ... times the base, but resilience4j has a fixed multiplier";
  return fmt::format("{} jitter applies the cap before sampling, but resilience4j applies it afterwards", jitter);
}

Json pauses(const ParameterValues& policies, SettingsNotes& notes) {
  const Resilience4jWaits waits = resilience4j_waits(policies);
  const std::string& jitter = policies.word("retry.jitter");
  Json pauses;
  // One that is always 0 may be 0.
  pauses["waitDuration"] = milliseconds("waitDuration", waits.middle, waits.middle == Duration() ? 0 : 1, notes);
  if (waits.multiplier > 1) {
    pauses["enableExponentialBackoff"] = true;
    pauses["exponentialBackoffMultiplier"] = waits.multiplier;
    pauses["exponentialMaxWaitDuration"] =
        milliseconds("exponentialMaxWaitDuration", policies.duration_range("retry.backoff").high, 1, notes);
  }
  if (waits.factor > 0) {
    pauses["enableRandomizedWait"] = true;
    pauses["randomizedWaitFactor"] = waits.factor;
    if (jitter == "full" || jitter == "envoy")
      notes.add(fmt::format("{} jitter samples from 0, but resilience4j's factor must be below 1, so {} is used",
                            jitter, waits.factor));
  }
  if (waits.is_near)
    notes.add(fmt::format(
        "{}: only the first delay has the same distribution; a multiplier of {} matches the mean total delay",
        difference(jitter), waits.multiplier));
  return pauses;
}

// resilience4j limits retries only by their number, so that number has to keep the other limits too.
std::int64_t attempts_within(const ParameterValues& policies, const ExportedLimits& limits, SettingsNotes& notes) {
  const std::int64_t wanted = policies.integer("retry.max_attempts");
  if (!limits.retry_cap.empty()) {
    notes.add(fmt::format("maxAttempts is 1 instead of {}: resilience4j has nothing like {}, so it would retry more",
                          wanted, limits.retry_cap));
    return 1;
  }
  if (!limits.retry_period) return wanted;
  const Resilience4jWaits waits = resilience4j_waits(policies);
  const double cap = policies.duration_range("retry.backoff").high.seconds();
  double pause = waits.middle.seconds() * (1 + waits.factor), elapsed = 0;
  std::int64_t attempts = 1;
  for (; attempts < wanted; ++attempts) {
    elapsed += limits.attempt_time.seconds() + pause;
    if (elapsed > limits.retry_period->seconds()) break;
    if (waits.multiplier > 1) pause = std::min(pause * waits.multiplier, cap);
  }
  if (attempts < wanted)
    notes.add(fmt::format("maxAttempts is {} instead of {}: more could exceed the deadline or retry.within", attempts,
                          wanted));
  return attempts;
}

Json retry(const ParameterValues& policies, const ExportedLimits& limits, SettingsNotes& notes) {
  Json retry{{"maxAttempts", attempts_within(policies, limits, notes)}};
  retry.update(pauses(policies, notes));
  const RetryClasses classes(policies);
  if (!classes.on.has(Failure::overflow))
    for (const auto& [policy, exception] :
         {std::pair{"breaker", kBreakerException}, std::pair{"rate_limit", kRateLimiterException},
          std::pair{"bulkhead", kBulkheadException}})
      if (policies.has(policy)) retry["ignoreExceptions"].push_back(exception);
  if (policies.word("retry.on") != "5xx")
    notes.add(fmt::format("the scenario retries on '{}': list the matching exceptions in retryExceptions",
                          policies.word("retry.on")));
  return retry;
}

Json rate_limiter(const FormValue& limit, SettingsNotes& notes) {
  Json limiter;
  const ParameterValues& arguments = *limit.arguments;
  if (limit.name == "cycles") {
    limiter["limitForPeriod"] = arguments.integer("limit");
    limiter["limitRefreshPeriod"] = spring_duration(arguments.duration("every"));
  } else {
    // The end of one period and the start of the next make one burst.
    const std::int64_t burst = std::max<std::int64_t>(1, arguments.integer("burst") / 2);
    const double seconds = static_cast<double>(burst) / arguments.number("rate");
    notes.add("resilience4j has no token bucket; this limiter allows half a burst in each period");
    limiter["limitForPeriod"] = burst;
    limiter["limitRefreshPeriod"] =
        spring_duration(Duration::nanoseconds(std::llround(std::ceil(seconds * 1e9 - 1e-3))));
  }
  limiter["timeoutDuration"] = spring_duration(arguments.duration("wait"));
  return limiter;
}

// resilience4j limits the time for which calls wait, but not their number.
Json bulkhead(const ParameterValues& policies, std::int64_t calls, SettingsNotes& notes) {
  const bool waits = policies.has("bulkhead.max_wait") && !is_changed_setting(policies, "bulkhead.max_pending");
  if (!waits)
    notes.add(
        "calls do not wait at the bulkhead: resilience4j requires a limit on the wait, and has none on their number");
  const Duration wait =
      waits ? notes.time_limit("bulkhead.maxWaitDuration", policies.duration("bulkhead.max_wait"), 0) : Duration();
  return {{"maxConcurrentCalls", calls}, {"maxWaitDuration", spring_duration(wait)}};
}

constexpr std::string_view kNoHosts = "resilience4j does not track individual hosts";
constexpr std::string_view kByException = "list retryable failures in retryExceptions";
constexpr std::string_view kNoConnections = "resilience4j has no connection pool or limits shared across calls";
constexpr std::string_view kAsBulkhead = "the bulkhead limits the concurrent calls instead";
constexpr std::string_view kOfHttpStack = "configure it in your HTTP client or server";
constexpr MissingSetting kMissingOfCall[] = {
    {"times", "the application decides how many calls a request makes"},
    {"cache", "the application must provide the cache"},
    {"fallback", "implement the fallback in the application with fallbackMethod"},
    {"deadline", "the time limiter and the number of attempts keep a call within it"},
    {"propagate_deadline", "the application must pass a time limit on to the target"},
    {"idempotent", kByException},
    {"retry.non_idempotent", kByException},
    {"idempotent_reads", kByException},
    {"retry.reconnect_delay", kNoHosts},
    {"connect_timeout", kOfHttpStack},
    {"retry_budget", "resilience4j has no retry budget"},
    {"breaker.snapshot", "resilience4j evaluates the breaker after every call"},
    {"breaker.half_open_timeout", "resilience4j has one time limit for all calls"},
    {"adaptive_throttle", "resilience4j has no adaptive throttling"},
    {"bulkhead.max_pending", "resilience4j does not limit the number of waiting calls"},
    {"hedge", "resilience4j's Spring Boot configuration has no hedged requests"},
    {"balance", kNoHosts},
    {"weights", kNoHosts},
    {"backups", kNoHosts},
    {"pool_size", "set it in the connection pool, such as HikariCP's minimumIdle"},
    {"prefer_zone", kNoHosts},
    {"host_limit", "resilience4j does not track individual hosts, so its lowest value limits the bulkhead"},
    {"slow_start", kNoHosts},
    {"retry.keeps_place", kNoHosts},
    {"retry.within", "resilience4j limits retries only by their number"},
    {"retry.previous_hosts", kNoHosts},
    {"panic_threshold", kNoHosts},
    {"outlier_detection", kNoHosts},
    {"max_fails", kNoHosts},
    {"fail_timeout", kNoHosts},
    {"order", "the order is application-wide: see retryAspectOrder and related properties"},
};
constexpr MissingSetting kMissingOfProxy[] = {
    {"idle_timeout", kOfHttpStack},
    {"connection_pool", kOfHttpStack},
    {"processes", kOfHttpStack},
    {"shared_state", kOfHttpStack},
    {"on_client_timeout", kOfHttpStack},
    {"status", kOfHttpStack},
    {"tls", kOfHttpStack},
    {"certificate", kOfHttpStack},
    {"peer_authentication", kOfHttpStack},
    {"authorization", kOfHttpStack},
    {"upstream_log", kOfHttpStack},
    {"limits.connections", kAsBulkhead},
    {"limits.pending", kNoConnections},
    {"limits.requests", kAsBulkhead},
    {"limits.retries", kNoConnections},
    {"health_check", kNoHosts},
};

}  // namespace

std::string resilience4j_settings(const ExportedCall& call) {
  const ParameterValues& policies = *call.policies;
  SettingsNotes notes("resilience4j");
  notes.add("resilience4j nests policies in this order: retry, breaker, rate limiter, time limiter, bulkhead");
  const ExportedLimits limits(call);
  const bool has_timeout = !is_unlimited(limits.attempt_time);
  if (has_timeout)
    notes.add(
        "@TimeLimiter needs a method that returns a CompletionStage or a reactive type; for a blocking call, set "
        "the timeout in the HTTP client");
  else
    notes.add("timeout is none, so there is no time limiter");
  Json modules = Json::object();
  const auto add = [&](const char* module, Json settings) {
    modules[module]["instances"][call.target] = std::move(settings);
  };
  if (policies.has("breaker")) add("circuitbreaker", circuit_breaker(policies, notes));
  if (policies.has("retry")) add("retry", retry(policies, limits, notes));
  if (policies.has("rate_limit")) add("ratelimiter", rate_limiter(policies.form("rate_limit"), notes));
  std::vector<std::int64_t> calls;
  for (const std::optional<std::int64_t>& limit : {limits.concurrent_calls, limits.calls_per_host})
    if (limit) calls.push_back(*limit);
  if (!calls.empty()) add("bulkhead", bulkhead(policies, std::ranges::min(calls), notes));
  if (has_timeout)
    add("timelimiter",
        {{"timeoutDuration", spring_duration(notes.time_limit("timelimiter.timeoutDuration", limits.attempt_time))},
         {"cancelRunningFuture", true}});
  notes.add_missing(policies, kMissingOfCall);
  if (call.own != nullptr) notes.add_missing(*call.own, kMissingOfProxy);
  return notes.above(call, yaml_text({{"resilience4j", modules}}));
}

}  // namespace orrery
