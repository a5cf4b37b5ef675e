// Messages that nobody can do, as their keys say: a parcel to an address that there is not.
#pragma once

#include <cstdint>

#include "parts/protocol/digest.h"

namespace orrery::pubsub {

// `share`: of all keys, from 0 to 1.
inline bool is_poison(std::int64_t key, double share) {
  constexpr std::uint64_t kParts = 1'000'000;
  const auto part = static_cast<std::uint64_t>(Digest().add(key).value()) % kParts;
  return static_cast<double>(part) < share * static_cast<double>(kParts);
}

}  // namespace orrery::pubsub
