// Cassandra's consistency levels: how many replicas, and in which datacenters, must respond to a request.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string_view>

namespace orrery {

enum class Consistency : std::uint8_t {
  unset,  // the store's own settings decide
  any,
  one,
  two,
  three,
  quorum,
  all,
  local_one,
  local_quorum,
  each_quorum
};

// Of a word of the call policies `consistency` and `write_consistency`; `unset` for "none".
inline Consistency consistency_named(std::string_view word) {
  constexpr std::string_view kWords[] = {"none",   "ANY", "ONE",       "TWO",          "THREE",
                                         "QUORUM", "ALL", "LOCAL_ONE", "LOCAL_QUORUM", "EACH_QUORUM"};
  return static_cast<Consistency>(std::ranges::find(kWords, word) - std::begin(kWords));
}

}  // namespace orrery
