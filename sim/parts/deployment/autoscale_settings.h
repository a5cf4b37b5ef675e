// The settings `deployment.autoscale`.
#pragma once

#include <cstdint>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery::deployment {

struct ScalingTarget {
  enum class Metric : std::uint8_t { cpu, memory, workers, lag };
  static constexpr double kAllWorkers = 1000;

  Metric metric = Metric::cpu;
  // cpu and memory: percent of the request, or else millicores and bytes; workers: a part of kAllWorkers; lag: messages
  // per instance.
  std::int64_t value = 0;
  bool is_absolute = false;  // a target for cpu or memory that does not depend on the request

  bool is_relative_to_request() const { return !is_absolute && (metric == Metric::cpu || metric == Metric::memory); }
};

// The largest change within a period.
struct ScalingPolicy {
  bool is_percent = false;  // of the instances at the start of the period; otherwise `amount` counts instances
  int amount = 0;
  Duration period = {};
};

// For one direction.
struct ScalingRules {
  enum class Select : std::uint8_t { max, min, disabled };

  Duration stabilization = {};
  std::vector<ScalingPolicy> policies = {};  // at least one
  Select select = Select::max;
};

struct AutoscaleSettings {
  int min = 1, max = 1;
  std::vector<ScalingTarget> targets = {};  // at least one
  double tolerance = 0;
  Duration period = {}, metric_window = {}, metric_age = {};
  bool is_lag_current = false;  // it is read at the decision, whatever metric_age says
  ScalingRules up = {}, down = {};
  // Without Kubernetes' `behavior`, only down.stabilization and growth_factor limit a change.
  bool has_behavior = false;
  int growth_factor = 2;

  Duration first_decision() const { return period * (metric_age / period + 1); }
};

inline bool is_autoscaled(const ParameterValues& values) { return values.has("deployment.autoscale"); }
// `values` are those of an autoscaled group.
AutoscaleSettings read_autoscale_settings(const ParameterValues& values);
// The groups whose use adds up to the metric of an autoscaled group. Empty if `cpu_of` or `memory_of` names no
// container of its pods.
std::vector<const GroupSpec*> measured_groups(const GroupSpec& group, ScalingTarget::Metric metric);
// The request for cpu in millicores, or for memory in bytes; 0 if there is none.
std::int64_t requested_amount(const ParameterValues& values, ScalingTarget::Metric metric);

}  // namespace orrery::deployment
