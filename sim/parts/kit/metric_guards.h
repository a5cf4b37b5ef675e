// Bounds on metrics that a node checks during the run, as a rollout controller queries a monitoring system.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/core/time.h"

namespace orrery {

// The setting that holds the bounds, in a kind whose nodes are MetricGuardUsers.
// scenario/expectations/metric_guard_text.h reads it.
inline constexpr std::string_view kMetricGuardsSetting = "guards.metrics";

class MetricGuards {
 public:
  enum class State : std::uint8_t { held, no_data, breached };
  virtual ~MetricGuards() = default;
  // The state of each guard over the last `window` of the run, which is the same in every call.
  virtual std::vector<State> check(Duration window) = 0;
};

class MetricGuardUser {
 public:
  // Called before the node starts, if its group has guards. They outlive the node.
  virtual void use_guards(MetricGuards& guards) = 0;

 protected:
  ~MetricGuardUser() = default;
};

}  // namespace orrery
