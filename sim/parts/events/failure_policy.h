// What a consumer does when it fails to process an event. The event is poison, or else a call has failed, as in an
// outage of the called group.
//
//   poison --on_poison: dead-letter | skip--> given up at once
//   failed --attempts left--> backoff --> next attempt
//      +-----none left-----> dead-letter | skip | block | crash
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/retry.h"

namespace orrery {

struct FailurePolicy {
  enum class Action : std::uint8_t {
    retry,        // after the backoff
    dead_letter,  // store the event for later inspection, and continue
    skip,         // discard the event, and continue
    block,        // stop consuming until the node restarts
    crash,        // exit; after the restart the event is delivered again
  };

  static constexpr Duration kBackoffMin = Duration::milliseconds(1);  // so that simulated time advances

  // Rows for a kind's parameters. A kind with other names for these settings fills the members itself.
  static constexpr Parameter kMaxAttempts{
      "max_attempts",
      ParameterType::integer,
      "0",
      "0..1000000",
      "Maximum attempts to process a message that fails, because it is poison or a call fails, before `on_failure` "
      "applies. With 0, the consumer retries forever, which blocks later messages (Spring Kafka: 10)",
      against(harms::kLoss | harms::kBacklog, "0|3|<max_attempts*30>")};
  static constexpr Parameter kRetryBackoff{
      "retry_backoff", ParameterType::duration_range, "1s..1s", "1ms..10min",
      "Minimum and maximum delay (backoff) before the consumer retries a message whose processing failed"};
  static constexpr Parameter kOnFailure{
      "on_failure",
      ParameterType::choice,
      "dead-letter",
      "dead-letter|skip|block|crash",
      "What the consumer does after `max_attempts` failures. dead-letter: send the message to `dead_letters_to`, if "
      "set, and continue; skip: discard it and continue; block: stop consuming until the consumer restarts; crash: "
      "exit, "
      "and restart after `restart_after`",
      against(harms::kLoss | harms::kBacklog, "dead-letter")};
  static constexpr Parameter kPoisonRate{"poison_rate",
                                         ParameterType::percent,
                                         "0%",
                                         "",
                                         "Percentage of keys whose messages always fail processing (poison messages)",
                                         against(harms::kBacklog | harms::kLoss, "0%")};
  static constexpr Parameter kPoisonKey{"poison_key", ParameterType::integer, "none", "0..",
                                        "Key of an entity, such as an account, whose messages always fail processing"};
  static constexpr Parameter kOnPoison{
      "on_poison",
      ParameterType::choice,
      "retry",
      "retry|dead-letter|skip",
      "What the consumer does with a poison message, which always fails. retry: treat it like a failed call, to which "
      "`max_attempts` applies; dead-letter: set it aside at once; skip: discard it at once (Spring Kafka: "
      "non-retryable exceptions)",
      against(harms::kLoss | harms::kBacklog, "dead-letter")};
  static constexpr Parameter kRestartAfter{
      "restart_after", ParameterType::duration, "10s", "1ms..24h",
      "Delay before a consumer is restarted after it exits because of `on_failure: crash` (Kubernetes: the first "
      "CrashLoopBackOff delay; systemd: RestartSec)"};
  // The rule is that of the chapter "Dead-Letter Queue" in the reference of Axon Framework 5.1.
  static constexpr Parameter kSequenced{
      "sequenced_dead_letters",
      ParameterType::boolean,
      "false",
      "",
      "Once an event is dead-lettered or parked, set the later events of its key aside too, without an attempt, so "
      "that they cannot overtake it. Other keys continue (Axon: sequenced dead-letter queue)",
      against(harms::kWrong, "true", "true: parks a key's later events behind its dead letter")};

  static Action action_of(std::string_view word) {
    return word == "retry"   ? Action::retry
           : word == "skip"  ? Action::skip
           : word == "block" ? Action::block
           : word == "crash" ? Action::crash
                             : Action::dead_letter;
  }
  static FailurePolicy of(const ParameterValues& values) {
    FailurePolicy policy{values.integer(kMaxAttempts.path), values.duration_range(kRetryBackoff.path),
                         action_of(values.word(kOnFailure.path)), values.duration(kRestartAfter.path),
                         action_of(values.word(kOnPoison.path))};
    if (values.has(kPoisonRate.path)) policy.poison_rate = values.number(kPoisonRate.path);
    if (values.has(kPoisonKey.path)) policy.poison_key = values.integer(kPoisonKey.path);
    if (values.has("poison_time")) policy.poison_time = values.duration("poison_time");
    return policy;
  }
  static std::string contradiction(const ParameterValues& values) {
    const FailurePolicy policy = of(values);
    if (policy.attempts_max == 0 && policy.exhausted != Action::dead_letter)
      return "on_failure requires max_attempts of at least 1";
    if (policy.exhausted != Action::crash && policy.restart_after != FailurePolicy().restart_after)
      return "restart_after requires on_failure: crash";
    if (values.declared().find("dead_letters_to") == nullptr) return {};
    if (!values.has("dead_letters_to"))
      return values.boolean(kSequenced.path) ? "sequenced_dead_letters requires dead_letters_to" : "";
    if (policy.poisoned == Action::skip) return "dead_letters_to requires on_poison: retry or dead-letter";
    if (policy.poisoned == Action::dead_letter && policy.exhausted != Action::skip) return {};
    if (policy.attempts_max == 0)
      return "dead_letters_to requires max_attempts of at least 1, or on_poison: dead-letter";
    if (policy.exhausted != Action::dead_letter) return "dead_letters_to requires on_failure: dead-letter";
    return {};
  }

  bool has_poison() const { return poison_key || poison_rate > 0; }
  bool is_poison(std::int64_t key) const {
    constexpr std::uint64_t kParts = 1'000'000;
    if (poison_rate <= 0 || key == poison_key) return key == poison_key;
    const auto part = static_cast<std::uint64_t>(Digest().add(key).value()) % kParts;
    return static_cast<double>(part) < poison_rate * static_cast<double>(kParts);
  }
  // Whether the consumer never gets past an event of this key.
  bool sticks_at(std::int64_t key) const {
    return is_poison(key) && poisoned == Action::retry && (attempts_max == 0 || keeps_event());
  }
  // Whether an event that has used up its attempts stays unacknowledged.
  bool keeps_event() const { return exhausted == Action::block || exhausted == Action::crash; }

  std::int64_t attempts_max = 0;                                         // the first included; 0: no limit
  DurationRange backoff = {Duration::seconds(1), Duration::seconds(1)};  // doubles from `low` to `high`
  Action exhausted = Action::dead_letter;
  Duration restart_after = Duration::seconds(10);  // of `crash`
  Action poisoned = Action::retry;
  double poison_rate = 0;  // of all keys, from 0 to 1
  std::optional<std::int64_t> poison_key = {};
  std::optional<Duration> poison_time = {};  // of an attempt, instead of the service time
};

// The failed attempts at one event. Assign {} for the next event.
class FailedAttempts {
 public:
  struct Decision {
    FailurePolicy::Action action = FailurePolicy::Action::retry;
    Duration backoff = {};  // of `retry`; at least FailurePolicy::kBackoffMin
  };

  // Carries out `crash` itself: the consumer then only has to leave the event unacknowledged, as with `block`.
  // A source that counts `deliveries` also delays them, and gives the event up after the last one.
  Decision add(Context& ctx, const FailurePolicy& policy, bool is_poison = false,
               std::optional<std::int64_t> deliveries = {}) {
    count_ = deliveries.value_or(count_ + 1);
    if (is_poison && policy.poisoned != FailurePolicy::Action::retry) return {policy.poisoned};
    if (policy.attempts_max != 0 && count_ >= policy.attempts_max && (!deliveries || policy.keeps_event())) {
      if (policy.exhausted == FailurePolicy::Action::crash) ctx.exit_with_error(policy.restart_after);
      return {policy.exhausted};
    }
    if (deliveries) return {};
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
