// What a consumer does when it fails to process an event, whether the event is poison or a call failed.
//
//   failed --attempts left--> backoff --> next attempt
//      +-----none left-----> dead-letter | skip | block
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "core/context.h"
#include "core/parameters.h"
#include "services/calls/retry.h"

namespace orrery {

struct FailurePolicy {
  enum class Action : std::uint8_t {
    retry,        // after the backoff
    dead_letter,  // store the event for later inspection, and continue
    skip,         // discard the event, and continue
    block,        // stop consuming until the node restarts
  };

  static constexpr Duration kBackoffMin = Duration::milliseconds(1);  // so that simulated time advances

  // Rows for a kind's parameters. A kind with other names for these settings fills the members itself.
  static constexpr Parameter kMaxAttempts{
      "max_attempts", ParameterType::integer, "0", "0..1000000",
      "Maximum attempts to process a message that fails, because it is poison or a call fails, before `on_failure` "
      "applies. With 0, the consumer retries forever, which blocks later messages (Spring Kafka: 10)"};
  static constexpr Parameter kRetryBackoff{
      "retry_backoff", ParameterType::duration_range, "1s..1s", "1ms..10min",
      "Minimum and maximum delay (backoff) before the consumer retries a message whose processing failed"};
  static constexpr Parameter kOnFailure{
      "on_failure", ParameterType::choice, "dead-letter", "dead-letter|skip|block",
      "What the consumer does after `max_attempts` failures. dead-letter: send the message to `dead_letters_to`, if "
      "set, and continue; skip: discard it and continue; block: stop consuming until the consumer restarts"};

  // `values` declare the three rows.
  static FailurePolicy of(const ParameterValues& values) {
    const std::string& action = values.word(kOnFailure.path);
    return {values.integer(kMaxAttempts.path), values.duration_range(kRetryBackoff.path),
            action == "skip"    ? Action::skip
            : action == "block" ? Action::block
                                : Action::dead_letter};
  }
  static std::string contradiction(const ParameterValues& values) {
    const FailurePolicy policy = of(values);
    if (policy.attempts_max == 0 && policy.exhausted != Action::dead_letter)
      return "on_failure requires max_attempts of at least 1";
    return {};
  }

  std::int64_t attempts_max = 0;                                         // the first included; 0: no limit
  DurationRange backoff = {Duration::seconds(1), Duration::seconds(1)};  // doubles from `low` to `high`
  Action exhausted = Action::dead_letter;
};

// The failed attempts at one event. Assign {} for the next event.
class FailedAttempts {
 public:
  struct Decision {
    FailurePolicy::Action action = FailurePolicy::Action::retry;
    Duration backoff = {};  // of `retry`; at least FailurePolicy::kBackoffMin
  };

  Decision add(Context& ctx, const FailurePolicy& policy) {
    ++count_;
    if (policy.attempts_max != 0 && count_ >= policy.attempts_max) return {policy.exhausted};
    const Duration backoff = backoff_.next({policy.attempts_max, policy.backoff, Jitter::none}, ctx.random(kDraws));
    return {FailurePolicy::Action::retry, std::max(backoff, FailurePolicy::kBackoffMin)};
  }
  std::int64_t count() const { return count_; }

 private:
  static constexpr Name kDraws{"poison-pause"};

  std::int64_t count_ = 0;
  Backoff backoff_;
};

}  // namespace orrery
