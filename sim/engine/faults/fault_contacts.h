// Counts what each strike of a fault has met. The world keeps running totals, so a strike's count is their rise.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "base/core/world_control.h"

namespace orrery {

// 1, 2, 3 ... in the order in which faults strike.
enum class StrikeId : std::uint64_t {};

class FaultContacts {
 public:
  explicit FaultContacts(const WorldControl& world) : world_(world) {}

  // The strike has changed whether the node runs. Each node counts once.
  void meet(StrikeId strike, NodeId node) { strikes_[strike].changed.insert(node); }
  void add(StrikeId strike, std::int64_t count) { strikes_[strike].count += count; }
  // These two count from now until end().
  void watch(StrikeId strike, std::span<const NodeId> nodes, Contact contact);
  void watch(StrikeId strike, ConditionId condition) { strikes_[strike].conditions.push_back(condition); }
  // Call it before the strike is undone. A clock stays wrong after its drift, so its readings go on counting.
  void end(StrikeId strike);

  std::int64_t count(StrikeId strike) const;

 private:
  struct Tally {
    std::int64_t count = 0;  // without the present totals of `watched` and `conditions`
    std::set<NodeId> changed;
    std::vector<NodeId> watched;
    Contact contact = {};
    std::vector<ConditionId> conditions;
  };
  std::int64_t total_of_watched(const Tally& tally) const;

  const WorldControl& world_;
  std::map<StrikeId, Tally> strikes_;
};

}  // namespace orrery
