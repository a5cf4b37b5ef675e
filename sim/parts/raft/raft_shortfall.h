// Spares the leader of a large group a count of all members after each reply. A reply adds at most one member to those
// that are ahead, so the last count tells how many replies cannot complete a majority.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "base/core/ids.h"

namespace orrery::raft {

class Shortfall {
 public:
  // The members and their progress are those of one term and configuration.
  struct Era {
    std::int64_t term = 0, configuration = 0;
    friend bool operator==(const Era&, const Era&) = default;
  };

  // Notes a reply. True if a majority may be ahead now; then count() is to be called.
  bool may_be_made_up(Era era) { return era != era_ || --missing_ <= 0; }

  // The leader may get ahead without a reply, so it is taken to be.
  template <class IsAhead>
  void count(Era era, std::span<const NodeId> members, IsAhead is_ahead) {
    era_ = era;
    missing_ = std::ssize(members) / 2 - std::ranges::count_if(members, is_ahead);
  }

 private:
  Era era_;
  std::int64_t missing_ = 0;
};

}  // namespace orrery::raft
