// What the checkers of client histories read: Records of invoked, ok, failed and info, and these names in them.
//
// A client's request to a replicated service bears the number of the operation that it serves: what Context::invoke()
// gave, which no operation of the run bears a second time, also after a crash of the client. So the (client, number) of
// entry_applied is the (node, operation) of the operation's Records. An operation that is open when its client crashes
// ends there, with an outcome that nobody knows.
#pragma once

#include <cstdint>

#include "base/core/name.h"

namespace orrery {

// Of the keys that a caller divides among several groups: the share of one of them. All keys where there is one group.
struct KeyShare {
  std::int64_t groups = 1;
  std::int64_t group = 0;  // from 0, in the order of the calls

  static constexpr std::int64_t group_of(std::int64_t key, std::int64_t groups) {
    return (key % groups + groups) % groups;
  }
  constexpr bool has(std::int64_t key) const { return group_of(key, groups) == group; }
  friend constexpr bool operator==(const KeyShare&, const KeyShare&) = default;
};

}  // namespace orrery

namespace orrery::client_history {

// Operations on a register of 64-bit integers for each key, which reads 0 until it is written.
inline constexpr Name kGet{"get"};  // ok: what was read
inline constexpr Name kPut{"put"};  // invoked: what is to be written
inline constexpr Name kAdd{"add"};  // invoked: what is to be added; ok: the sum

// Writes a new register, whose key the store draws: no register's history tells of it.
inline constexpr Name kCreate{"create"};
// An event with the field of records::OfOperation. The operation's `ok` that follows comes in part from a fallback.
inline constexpr Name kFallbackUsed{"part_answered"};

}  // namespace orrery::client_history
