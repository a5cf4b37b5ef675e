// How an attempt fails, and which failures are worth another: the classes of Envoy's `retry_on`.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "parts/calls/policies/rows.h"

namespace orrery {

enum class Failure : std::uint8_t {
  error,            // the callee answered with an error of its own (500)
  gateway,          // it answered for someone behind it that failed (502)
  conflict,         // it answered that another change came first (409)
  timeout,          // the attempt had no answer in time
  reset,            // the connection broke while the attempt was under way
  connect_failure,  // there was no connection: the attempt never left
  refused,          // the callee turned the attempt away before any work on it
  overflow,         // a limit of the caller's own turned it away (bulkhead, rate limit, open breaker)
  overloaded,       // a proxy before the callee turned it away at a limit of its own (Envoy's x-envoy-overloaded)
  no_host,          // none of the callee's instances is in order
  deadline,         // the call's own time ran out
  unavailable,      // an error response with the status 503
  gateway_timeout,  // an error response with the status 504
  connect_timeout,  // no connection within connect_timeout: the attempt never left
};
std::string_view name_of(Failure failure);  // "connect-failure"
Failure failure_of_status(int http_status);  // of an error response

class FailureSet {
 public:
  constexpr FailureSet() = default;
  constexpr FailureSet(std::initializer_list<Failure> failures) {
    for (const Failure failure : failures) bits_ |= bit(failure);
  }
  constexpr bool has(Failure failure) const { return (bits_ & bit(failure)) != 0; }
  constexpr bool empty() const { return bits_ == 0; }
  constexpr FailureSet operator|(FailureSet other) const {
    FailureSet both;
    both.bits_ = static_cast<std::uint16_t>(bits_ | other.bits_);
    return both;
  }
  friend constexpr bool operator==(FailureSet, FailureSet) = default;

 private:
  static constexpr std::uint16_t bit(Failure failure) {
    return static_cast<std::uint16_t>(1u << static_cast<unsigned>(failure));
  }
  std::uint16_t bits_ = 0;
};

inline constexpr FailureSet kErrorResponses{Failure::error, Failure::gateway, Failure::unavailable,
                                            Failure::gateway_timeout};
// An attempt without any answer would have been answered with a 5xx by a proxy: it is of every class of theirs.
inline constexpr FailureSet kUnserved{Failure::timeout, Failure::reset, Failure::connect_failure,
                                      Failure::connect_timeout, Failure::refused};

// The failures that a list of the words of `retry.on` names.
FailureSet failures_named(std::string_view list);
// Empty, or an error message about the first word of such a list that names no failure.
std::string unknown_failure(std::string_view list);

extern const PolicyRows retry_class_rows;
// Empty, or which word of `retry.on` is no class.
std::string contradiction_of_retry_classes(const ParameterValues& policies);

// Which work may be done twice.
enum class RetryUnsafe : std::uint8_t {
  never,      // work that is not idempotent is tried once
  unstarted,  // again only where the failure says that it was not begun: connect_failure, refused, overflow
  always,
  unsent,  // again only if the attempt never left the caller
};

struct RetryClasses {
  FailureSet on = kErrorResponses | kUnserved;
  RetryUnsafe unsafe = RetryUnsafe::never;

  RetryClasses() = default;
  // `policies` have retry_class_rows.
  explicit RetryClasses(const ParameterValues& policies);

  // Never covers an expired deadline or the lack of a host. Only `503` covers a proxy that reports overload.
  bool covers(Failure failure, bool is_idempotent) const;
};

}  // namespace orrery
