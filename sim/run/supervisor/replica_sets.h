// How many instances each revision of a group should have. After Kubernetes' pkg/controller/deployment: rolling.go for
// the steps of a rollout, and sync.go for proportional scaling.
#pragma once

#include <cstddef>
#include <vector>

#include "parts/deployment/rollout_settings.h"

namespace orrery::supervisor {

struct ReplicaSet {
  int size = 0;
  int available = 0;  // at most `size`

  // The unavailable instances go first.
  void resize(int to);
};

struct ReplicaSets {
  std::vector<ReplicaSet> sets;  // the oldest first
  std::size_t current = 0;       // the others are old

  // The two steps of a rollout. Each returns whether it changed a size.
  bool resize_current(const deployment::RolloutBounds& bounds);
  bool shrink_old(const deployment::RolloutBounds& bounds);
  // Removes at most `limit` unavailable old instances, and returns their number.
  int remove_unavailable_old(int limit);
  // Spreads a change in the number of replicas over the sets, so that it does not hasten a rollout.
  void scale(const deployment::RolloutBounds& before, const deployment::RolloutBounds& after);

  ReplicaSet total() const;
};

}  // namespace orrery::supervisor
