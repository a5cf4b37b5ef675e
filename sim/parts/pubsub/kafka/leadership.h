// Who leads a partition, as its controller has decided it last.
#pragma once

#include <bit>
#include <cstdint>

#include "parts/events/partition_placement.h"

namespace orrery::pubsub {

// A broker's place in its group, from 0.
using BrokerPlace = std::int32_t;
inline constexpr BrokerPlace kNobody = -1;
inline constexpr std::int32_t kBrokersMax = 16;

// A set of brokers, a bit for each.
class BrokerSet {
 public:
  constexpr BrokerSet() = default;
  constexpr explicit BrokerSet(std::uint16_t bits) : bits_(bits) {}
  static constexpr BrokerSet of(BrokerPlace broker) { return BrokerSet(static_cast<std::uint16_t>(1u << broker)); }

  constexpr std::uint16_t bits() const { return bits_; }
  constexpr std::int32_t size() const { return std::popcount(bits_); }
  constexpr bool is_empty() const { return bits_ == 0; }
  constexpr bool contains(BrokerPlace broker) const { return broker != kNobody && (bits_ >> broker & 1u) != 0; }
  friend constexpr BrokerSet operator|(BrokerSet a, BrokerSet b) {
    return BrokerSet(static_cast<std::uint16_t>(a.bits_ | b.bits_));
  }
  friend constexpr BrokerSet operator&(BrokerSet a, BrokerSet b) {
    return BrokerSet(static_cast<std::uint16_t>(a.bits_ & b.bits_));
  }
  friend constexpr BrokerSet operator-(BrokerSet a, BrokerSet b) {
    return BrokerSet(static_cast<std::uint16_t>(a.bits_ & ~b.bits_));
  }
  friend constexpr bool operator==(BrokerSet, BrokerSet) = default;

 private:
  std::uint16_t bits_ = 0;
};

struct Leadership {
  BrokerPlace leader = kNobody;
  std::int32_t epoch = 0;  // rises with every leader
  BrokerSet in_sync;       // those that have all that is committed

  // As one whole number, for answers and stores that hold nothing else.
  constexpr std::int64_t packed() const {
    return std::int64_t{epoch} << 24 | std::int64_t{leader + 1} << 16 | in_sync.bits();
  }
  static constexpr Leadership unpacked(std::int64_t value) {
    return {static_cast<BrokerPlace>(value >> 16 & 0xff) - 1, static_cast<std::int32_t>(value >> 24),
            BrokerSet(static_cast<std::uint16_t>(value & 0xffff))};
  }
  friend constexpr bool operator==(const Leadership&, const Leadership&) = default;
};

// The partition in which brokers keep what they coordinate: how far consumer groups are, and transactions. Those of the
// topic count from 0.
inline constexpr std::int32_t kCoordination = -1;

}  // namespace orrery::pubsub
