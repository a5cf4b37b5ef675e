// Recognises the write of a deposed leader that a store has applied on top of a later leader's write.
#pragma once

#include <map>
#include <optional>

#include "base/core/record.h"

namespace orrery {

class StaleWrites {
 public:
  // Takes the `leader_wrote` events of one election in order. For a stale write, returns the token that it overwrote.
  std::optional<std::int64_t> take(const Record& write) {
    Newest& newest = newest_[{write.peer, write.b}];
    if (write.a > newest.token) newest = {write.a, write.c};
    return write.a < newest.token && write.c > newest.version ? std::optional(newest.token) : std::nullopt;
  }

 private:
  struct Newest {
    std::int64_t token = 0;
    std::int64_t version = 0;  // of its first write
  };
  std::map<std::pair<NodeId, std::int64_t>, Newest> newest_;  // by store and key
};

}  // namespace orrery
