#include "parts/calls/policies/balance_ring_random.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {

// The shares depend on the exact positions: Jenkins' six-shift integer hash of the point's number, times a prime.
std::uint32_t ring_position(HostId host, std::uint32_t point) {
  std::uint32_t x = static_cast<std::uint32_t>(index(host) + 1) * 4096 + point;
  x = x * 4097 + 0x7ed55d16;
  x ^= (x >> 19) ^ 0xc761c23c;
  x = x * 33 + 0x165667b1;
  x = (x * 512) ^ (x + 0xd3a2646c);
  x = x * 9 + 0xfd7046c5;
  x ^= (x >> 16) ^ 0xb55a4f09;
  return x * 3221225473U;
}

}  // namespace

std::optional<HostId> RingRandom::pick_avoiding(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                                HostId avoided) {
  if (hosts.eligible().empty()) return {};
  if (hosts.eligible().size() == 1) return hosts.eligible()[0];
  return pick_except(key, hosts, random, {&avoided, 1});
}

HostId RingRandom::pick_except(std::uint64_t, const HostSet& hosts, RandomStream& random,
                               std::span<const HostId> skipped) {
  if (std::exchange(version_, hosts.version()) != hosts.version()) {
    ring_.clear();
    for (const HostId host : hosts.eligible())
      for (std::uint32_t point = 0; point < hosts.effective_weight(host); ++point)
        ring_[ring_position(host, point)] = host;
  }
  const HostId first = draw(random, skipped), second = draw(random, skipped);
  const bool is_first_less_busy =
      hosts.assigned(first) * hosts.effective_weight(second) < hosts.assigned(second) * hosts.effective_weight(first);
  return is_first_less_busy ? first : second;
}

// The host of the nearest point, or the next one that is not skipped.
HostId RingRandom::draw(RandomStream& random, std::span<const HostId> skipped) const {
  const auto wrapped = [&](auto point) { return point == ring_.end() ? ring_.begin() : point; };
  const auto at = static_cast<std::uint32_t>(random.below(std::uint64_t{1} << 32));
  auto point = wrapped(ring_.lower_bound(at));
  const auto before = std::prev(point == ring_.begin() ? ring_.end() : point);
  if (at - before->first <= point->first - at) point = before;
  while (std::ranges::count(skipped, point->second) > 0) point = wrapped(std::next(point));
  return point->second;
}

}  // namespace orrery
