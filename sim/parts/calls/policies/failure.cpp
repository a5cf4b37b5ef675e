#include "parts/calls/policies/failure.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery {

namespace {

constexpr Parameter kRetryClassRows[] = {
    {"retry.on", ParameterType::text, "5xx", "",
     "Types of failure to retry, separated by spaces. `5xx` retries error responses, timeouts, rejections by the "
     "target and failed connections. `gateway-error` leaves out the status 500, and `reset` all error responses. "
     "`500`, `502`, `503` and `504` retry one status; a rejection counts as 503. `error-response`, `timeout`, "
     "`refused` (rejections), `connect-timeout` and `broken-connection` retry one type. `connect-failure` retries "
     "refused connections and connect timeouts, and `connection-error` refused and broken connections. "
     "`local-rejection` retries attempts that the caller's own breaker, bulkhead or limiter rejects, as resilience4j "
     "does by default. `retriable-4xx` is valid, but matches "
     "no simulated failure (Envoy: retry_on)"},
    {"retry.non_idempotent", ParameterType::choice, "never", "never|unstarted|always|unsent",
     "Whether to retry a call that is unsafe to repeat (its `idempotent` setting is false). With never, it is "
     "not retried. With unstarted, it is retried only if the target never started "
     "processing it, and with unsent only if it never left the caller. With always, it is "
     "retried like any other call"},
};

struct RetryClass {
  std::string_view name;
  FailureSet failures;
};

constexpr std::array kClasses{
    RetryClass{"5xx", kErrorResponses | kUnserved},
    RetryClass{"gateway-error",
               FailureSet{Failure::gateway, Failure::unavailable, Failure::gateway_timeout} | kUnserved},
    RetryClass{"reset", kUnserved},
    RetryClass{"connect-failure", {Failure::connect_failure, Failure::connect_timeout}},
    RetryClass{"connection-error", {Failure::connect_failure, Failure::reset}},
    RetryClass{"error-response", kErrorResponses},
    RetryClass{"refused", {Failure::refused}},
    RetryClass{"timeout", {Failure::timeout}},
    RetryClass{"retriable-4xx", {Failure::conflict}},
    RetryClass{"local-rejection", {Failure::overflow}},
    RetryClass{"connect-timeout", {Failure::connect_timeout}},
    RetryClass{"broken-connection", {Failure::reset}},
    RetryClass{"4xx", {Failure::conflict}},
    RetryClass{"500", {Failure::error}},
    RetryClass{"502", {Failure::gateway}},
    RetryClass{"503", {Failure::unavailable, Failure::refused, Failure::overloaded}},
    RetryClass{"504", {Failure::gateway_timeout}},
};

const RetryClass* find_class(std::string_view name) {
  const auto found = std::find_if(kClasses.begin(), kClasses.end(), [&](const auto& one) { return one.name == name; });
  return found == kClasses.end() ? nullptr : &*found;
}

RetryUnsafe unsafe_of(std::string_view word) {
  if (word == "never") return RetryUnsafe::never;
  if (word == "unstarted") return RetryUnsafe::unstarted;
  if (word == "unsent") return RetryUnsafe::unsent;
  ORRERY_CHECK(word == "always", "a word of retry.non_idempotent");
  return RetryUnsafe::always;
}

}  // namespace

constinit const PolicyRows retry_class_rows = kRetryClassRows;

std::string_view name_of(Failure failure) {
  switch (failure) {
    case Failure::error: return "error";
    case Failure::gateway: return "gateway";
    case Failure::conflict: return "conflict";
    case Failure::timeout: return "timeout";
    case Failure::reset: return "reset";
    case Failure::connect_failure: return "connect-failure";
    case Failure::refused: return "refused";
    case Failure::overflow: return "overflow";
    case Failure::overloaded: return "overloaded";
    case Failure::no_host: return "no-host";
    case Failure::deadline: return "deadline";
    case Failure::unavailable: return "unavailable";
    case Failure::gateway_timeout: return "gateway-timeout";
    case Failure::connect_timeout: return "connect-timeout";
  }
  return "?";
}

Failure failure_of_status(int http_status) {
  switch (http_status) {
    case 502: return Failure::gateway;
    case 503: return Failure::unavailable;
    case 504: return Failure::gateway_timeout;
    default: return Failure::error;
  }
}

FailureSet failures_named(std::string_view list) {
  FailureSet failures;
  for (const std::string_view word : words(list)) {
    const RetryClass* known = find_class(word);
    ORRERY_CHECK(known != nullptr, "a class of retries");
    failures = failures | known->failures;
  }
  return failures;
}

std::string unknown_failure(std::string_view list) {
  std::vector<std::string_view> known;
  for (const RetryClass& one : kClasses) known.push_back(one.name);
  const std::string expected = fmt::format("one or more of {}", fmt::join(known, ", "));
  if (words(list).empty()) return unexpected(expected, "", "to disable the policy, remove it").text;
  for (const std::string_view word : words(list))
    if (find_class(word) == nullptr) return unexpected(expected, word).text + suggestion(word, known);
  return {};
}

std::string contradiction_of_retry_classes(const ParameterValues& policies) {
  if (std::ranges::count(words(policies.word("retry.on")), "4xx") > 0)
    return "retry.on: a refused request is never retried, so 4xx is valid only in breaker.on";
  const std::string error = policies.has("retry") ? unknown_failure(policies.word("retry.on")) : "";
  return error.empty() ? error : "retry.on: " + error;
}

RetryClasses::RetryClasses(const ParameterValues& policies)
    : on(failures_named(policies.word("retry.on"))), unsafe(unsafe_of(policies.word("retry.non_idempotent"))) {}

bool RetryClasses::covers(Failure failure, bool is_idempotent) const {
  constexpr FailureSet kNever{Failure::deadline, Failure::no_host};
  if (kNever.has(failure) || !on.has(failure)) return false;
  if (is_idempotent || unsafe == RetryUnsafe::always) return true;
  if (failure == Failure::refused) return unsafe == RetryUnsafe::unstarted;
  constexpr FailureSet kUnsent{Failure::connect_failure, Failure::connect_timeout, Failure::overflow};
  return unsafe != RetryUnsafe::never && kUnsent.has(failure);
}

}  // namespace orrery
