// Turns what the metrics ask for into the next number of instances: stabilisation, then policies, then bounds. After
// Kubernetes' pkg/controller/podautoscaler/horizontal.go.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "parts/deployment/autoscale_settings.h"

namespace orrery::supervisor {

// The highest proposal of the metrics. Nothing if it is below `current` while another metric has none.
std::optional<int> recommendation_of(int current, std::span<const std::optional<int>> proposals);

class ScaleDecider {
 public:
  struct Entry {
    Instant time;
    int instances = 0;
  };
  struct History {
    std::vector<Entry> recommendations = {};
    std::vector<Entry> changes = {};  // negative for a removal
  };

  // `settings` must outlive this.
  ScaleDecider(const deployment::AutoscaleSettings& settings, History history);

  // The caller must apply the result. `now` never decreases.
  int decide(Instant now, int current, std::optional<int> recommendation);

 private:
  int stabilized(Instant now, int current, int recommendation) const;
  int limited(Instant now, int current, int wanted) const;
  int allowed_step(Instant now, int current, const deployment::ScalingPolicy& policy, bool is_up) const;

  const deployment::AutoscaleSettings& settings_;
  History history_;
  Duration retention_;  // older entries have no effect
};

}  // namespace orrery::supervisor
