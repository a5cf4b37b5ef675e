// Which shard is to have which piece of the key space: a function of the pieces and the shards that there are.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/core/form.h"

namespace orrery::sharding {

// ranges | slots | ring points=160 | rendezvous | jump | maglev table=65537 | modulo
extern const Forms placement_forms;

class Placement {
 public:
  static constexpr std::int32_t kNobody = -1;

  // `load_max` (>= 1): no shard of a ring or of rendezvous hashing gets more pieces than so many times the mean,
  // rounded up (Mirrokni, Thorup, Zadimoghaddam 2016); 0: no bound.
  Placement(const FormValue& placement, double load_max);

  // The shard of each piece. `members` are the numbers of the shards, rising; `now` is where the pieces are: `ranges`
  // and `slots` move as few of them as they can, the others do not look at it. A `salt` other than 0 selects
  // another hash function.
  std::vector<std::int32_t> place(std::int64_t pieces, std::span<const std::int32_t> members,
                                  std::span<const std::int32_t> now, std::uint32_t salt = 0) const;
  // It numbers its shards: only the last one can go.
  bool loses_last_only() const { return name_ == "modulo" || name_ == "jump"; }
  // A piece stays where an operator has it moved to; the others compute where each piece is to be.
  bool keeps_moved() const { return name_ == "ranges" || name_ == "slots"; }
  bool is_ordered() const { return name_ == "ranges"; }

 private:
  std::vector<std::int32_t> place_bounded(std::int64_t pieces, std::span<const std::int32_t> members,
                                          std::uint32_t salt) const;

  const std::string name_;
  const std::int64_t points_;  // of a ring, for each shard
  const std::int64_t table_;   // of Maglev
  const double load_max_;
};

}  // namespace orrery::sharding
