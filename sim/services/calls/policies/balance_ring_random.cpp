#include "services/calls/policies/balance_ring_random.h"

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

std::optional<HostId> RingRandom::pick_avoiding(std::uint64_t, const HostSet& hosts, RandomStream& random,
                                                HostId avoided) {
  if (hosts.eligible().empty()) return {};
  if (hosts.eligible().size() == 1) return hosts.eligible()[0];
  if (std::exchange(version_, hosts.version()) != hosts.version()) {
    ring_.clear();
    for (const HostId host : hosts.eligible())
      for (std::uint32_t point = 0; point < 16 * hosts.weight(host); ++point) ring_[ring_position(host, point)] = host;
  }
  const HostId first = draw(random, avoided), second = draw(random, avoided);
  return hosts.active(first) * hosts.weight(second) < hosts.active(second) * hosts.weight(first) ? first : second;
}

// The host of the nearest point, or the next one after the avoided host.
HostId RingRandom::draw(RandomStream& random, HostId avoided) const {
  const auto wrapped = [&](auto point) { return point == ring_.end() ? ring_.begin() : point; };
  const auto at = static_cast<std::uint32_t>(random.below(std::uint64_t{1} << 32));
  auto point = wrapped(ring_.lower_bound(at));
  const auto before = std::prev(point == ring_.begin() ? ring_.end() : point);
  if (at - before->first <= point->first - at) point = before;
  while (point->second == avoided) point = wrapped(std::next(point));
  return point->second;
}

}  // namespace orrery
