// Turns the results of one probe into a verdict, as the kubelet's prober worker does.
#pragma once

#include <cstdint>

#include "parts/deployment/lifecycle_settings.h"

namespace orrery::supervisor {

class ProbeVerdict {
 public:
  enum class Value : std::uint8_t { unknown, passed, failed };

  // The verdict is `passed` until reset().
  explicit ProbeVerdict(const deployment::ProbeSettings& probe)
      : type_(probe.type), to_pass_(probe.success_threshold), to_fail_(probe.failure_threshold) {}

  Value value() const { return value_; }
  // No further result is wanted of this process.
  bool is_final() const {
    return type_ == Type::startup ? value_ != Value::unknown : type_ == Type::liveness && value_ == Value::failed;
  }

  // A new process starts. As in the kubelet, an unfinished run of equal results carries over.
  void reset() {
    value_ = type_ == Type::liveness ? Value::passed : type_ == Type::readiness ? Value::failed : Value::unknown;
  }

  // True if the verdict changes.
  bool add(bool is_success) {
    run_ = is_success == was_success_ ? run_ + 1 : 1;
    was_success_ = is_success;
    const Value before = value_;
    if (run_ >= (is_success ? to_pass_ : to_fail_)) value_ = is_success ? Value::passed : Value::failed;
    if (is_final()) run_ = 0;
    return value_ != before;
  }

 private:
  using Type = deployment::ProbeType;

  Type type_ = Type::liveness;
  std::int64_t to_pass_ = 1, to_fail_ = 1;
  Value value_ = Value::passed;
  bool was_success_ = true;
  std::int64_t run_ = 0;  // of consecutive equal results
};

}  // namespace orrery::supervisor
