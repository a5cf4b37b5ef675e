// How old the answers to reads are, by the versions that reads and writes were answered.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "core/record.h"

namespace orrery {

struct ReadAge {
  std::int64_t versions = 0;  // between the answer and the latest that somebody had been told of before the read began
  Duration age;               // since when somebody had been told of the next version; 0 where there was none
  bool is_of_own = false;     // the reader has written the entity before
  bool misses_own = false;    // and was answered with an earlier version
  bool goes_back = false;     // the reader had read a later version before it asked
};

// Takes the Records of operations in their order.
class ReadAges {
 public:
  // Of an `ok` that answers a read with a version, or where there is one; nothing of all others.
  std::optional<ReadAge> follow(const Record& record);

 private:
  struct Open {
    Instant invoked;
    std::int64_t key = 0;
    bool is_read = false, is_deletion = false;
    std::int64_t latest = 0;  // version that anybody was told of by then
    std::int64_t own = 0;     // that this client has written
    std::int64_t seen = 0;    // that it has read
  };
  std::map<std::pair<NodeId, std::int64_t>, Open> open_;  // by client and operation
  // By key: when each version was first told. Versions need only rise.
  std::map<std::int64_t, std::map<std::int64_t, Instant>> told_;
  std::map<std::int64_t, std::int64_t> deleted_;  // by key: the version of the latest deletion
  // By client and key: the version that it wrote last, and the latest that it read.
  std::map<std::pair<NodeId, std::int64_t>, std::int64_t> own_, seen_;
};

}  // namespace orrery
