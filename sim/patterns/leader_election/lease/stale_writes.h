// Recognises the write of a deposed leader that a store has applied on top of a later leader's write.
#pragma once

#include <map>
#include <optional>

#include "base/core/record.h"
#include "parts/election/fenced_task.h"

namespace orrery {

class StaleWrites {
 public:
  // Takes the `leader_wrote` events of one election in order. For a stale write, returns the token that it overwrote.
  std::optional<std::int64_t> take(const Record& record) {
    const auto write = election::kLeaderWrote.of(record);
    Newest& newest = newest_[{write.store, write.key}];
    if (write.token > newest.token) newest = {write.token, write.version};
    return write.token < newest.token && write.version > newest.version ? std::optional(newest.token) : std::nullopt;
  }

 private:
  struct Newest {
    std::int64_t token = 0;
    std::int64_t version = 0;  // of its first write
  };
  std::map<std::pair<NodeId, std::int64_t>, Newest> newest_;  // by store and key
};

}  // namespace orrery
