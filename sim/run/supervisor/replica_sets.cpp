#include "run/supervisor/replica_sets.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/core/check.h"

namespace orrery::supervisor {

using deployment::RolloutBounds;

namespace {

// `sets` are not empty, and the oldest is first. The largest gets its share first, and also what rounding leaves over.
// Among equals, a newer set grows first and an older one shrinks first.
void scale_in_proportion(std::vector<ReplicaSet*> sets, int change, std::int64_t max_before, std::int64_t max_after) {
  ORRERY_CHECK(max_before > 0, "a group with instances to have been allowed some");
  if (change > 0) std::ranges::reverse(sets);
  ReplicaSet* largest = nullptr;
  int left = change;
  while (!sets.empty() && left != 0) {
    const auto next = std::ranges::max_element(sets, {}, &ReplicaSet::size);
    ReplicaSet& set = **next;
    sets.erase(next);
    if (largest == nullptr) largest = &set;
    const auto rounded = static_cast<int>((2 * max_after * set.size + max_before) / (2 * max_before));
    const int share = change > 0 ? std::min(rounded - set.size, left) : std::max(rounded - set.size, left);
    set.resize(set.size + share);
    left -= share;
  }
  if (largest != nullptr) largest->resize(std::max(0, largest->size + left));
}

}  // namespace

void ReplicaSet::resize(int to) {
  ORRERY_CHECK(to >= 0, "a replica set's size not to be negative");
  size = to;
  available = std::min(available, to);
}

ReplicaSet ReplicaSets::total() const {
  ReplicaSet sum;
  for (const ReplicaSet& set : sets) {
    sum.size += set.size;
    sum.available += set.available;
  }
  return sum;
}

bool ReplicaSets::resize_current(const RolloutBounds& bounds) {
  ReplicaSet& set = sets[current];
  const int before = set.size;
  set.resize(std::min(bounds.replicas, before + std::max(0, bounds.total_max - total().size)));
  return set.size != before;
}

int ReplicaSets::remove_unavailable_old(int limit) {
  int removed = 0;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    if (i == current) continue;
    const int count = std::min(limit - removed, sets[i].size - sets[i].available);
    sets[i].resize(sets[i].size - count);
    removed += count;
  }
  return removed;
}

bool ReplicaSets::shrink_old(const RolloutBounds& bounds) {
  const ReplicaSet before = total();
  // An old instance may recover, whereas a new one may never work. So only the old ones count while unavailable.
  const int removable = before.size - (sets[current].size - sets[current].available) - bounds.available_min;
  if (removable <= 0) return false;
  remove_unavailable_old(removable);
  int excess = before.available - bounds.available_min;
  for (std::size_t i = 0; i < sets.size() && excess > 0; ++i) {
    if (i == current) continue;
    const int count = std::min(excess, sets[i].size);
    sets[i].resize(sets[i].size - count);
    excess -= count;
  }
  return total().size < before.size;
}

void ReplicaSets::scale(const RolloutBounds& before, const RolloutBounds& after) {
  std::vector<ReplicaSet*> in_use;
  for (ReplicaSet& set : sets)
    if (set.size > 0) in_use.push_back(&set);
  if (in_use.size() > 1)
    return scale_in_proportion(std::move(in_use), after.total_max - total().size, before.total_max, after.total_max);
  (in_use.empty() ? sets[current] : *in_use.front()).resize(after.replicas);
}

}  // namespace orrery::supervisor
