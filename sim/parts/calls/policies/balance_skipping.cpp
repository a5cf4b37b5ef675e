#include "parts/calls/policies/balance_skipping.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {

double load_per_weight(std::int64_t requests, const HostSet& hosts, HostId host) {
  return static_cast<double>(requests) / static_cast<double>(hosts.effective_weight(host));
}

// Each member gets a share of all keys in proportion to its weight.
HostId member_for_key(std::uint64_t key, const HostSet& hosts) {
  const HostList members = hosts.members();
  std::int64_t total = 0;
  for (const HostId host : members) total += hosts.weight(host);
  auto rest = static_cast<std::int64_t>(key % static_cast<std::uint64_t>(total));
  std::size_t place = 0;
  while (rest >= hosts.weight(members[place])) rest -= hosts.weight(members[place++]);
  return members[place];
}

}  // namespace

std::optional<HostId> SkippingBalancer::pick_untried(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                                     std::span<const HostId> tried) {
  if (hosts.eligible_except(tried).empty()) return {};
  return pick_except(key, hosts, random, tried);
}

std::optional<HostId> SkippingBalancer::pick_avoiding(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                                      HostId avoided) {
  const std::optional<HostId> other = pick_untried(key, hosts, random, {&avoided, 1});
  return other ? other : pick(key, hosts, random);
}

HostId SkippingBalancer::pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                    std::span<const HostId> ready) {
  return pick_except(key, hosts, random, hosts.eligible_except(ready));
}

HostId SpacedRoundRobin::pick_except(std::uint64_t, const HostSet& hosts, RandomStream&,
                                     std::span<const HostId> skipped) {
  // A host that returns joins the round at its current position.
  for (auto turn = next_turn_.begin(); turn != next_turn_.end();)
    turn = hosts.is_eligible(turn->first) ? turn + 1 : next_turn_.erase(turn);
  for (const HostId host : hosts.eligible()) next_turn_.try_emplace(host, position_);
  std::vector<HostId> passed;
  while (true) {
    const HostId host = take_turn(hosts, passed);
    if (std::ranges::count(skipped, host) == 0) return host;
    passed.push_back(host);
  }
}

HostId SpacedRoundRobin::take_turn(const HostSet& hosts, std::span<const HostId> passed) {
  const std::vector<HostId> candidates = hosts.eligible_except(passed);
  if (std::ranges::all_of(candidates, [&](HostId host) { return next_turn_[host] >= kRound; }))
    for (auto& [host, turn] : next_turn_) turn = 0;
  const HostId next = std::ranges::min(
      candidates, {}, [&](HostId host) { return std::pair(next_turn_[host], -hosts.effective_weight(host)); });
  const std::int64_t turns = hosts.effective_weight(next);
  position_ = next_turn_[next];
  next_turn_[next] += (kRound + turns - 1) / turns;
  return next;
}

HostId NginxLeastConnections::pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                          std::span<const HostId> skipped) {
  const auto load = [&](HostId host) { return load_per_weight(hosts.assigned(host), hosts, host); };
  std::vector<HostId> best = hosts.eligible_except(skipped);
  const double least = load(std::ranges::min(best, {}, load));
  std::erase_if(best, [&](HostId host) { return load(host) > least; });
  return ties_.pick_except(key, hosts, random, hosts.eligible_except(best));
}

HostId HaproxyLeastConnections::pick_except(std::uint64_t, const HostSet& hosts, RandomStream&,
                                            std::span<const HostId> skipped) {
  const HostId best = std::ranges::min(hosts.eligible_except(skipped), {}, [&](HostId host) {
    const std::int64_t requests = hosts.assigned(host);
    return std::pair(load_per_weight(requests == 0 ? 0 : requests + 1, hosts, host), last_change_[host]);
  });
  last_change_[best] = ++changes_;
  return best;
}

HostId ClientHash::pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                               std::span<const HostId> skipped) {
  constexpr int kHashesMax = 21;
  for (int hashes = 0; hashes < kHashesMax; ++hashes, key = key_hash(key)) {
    const HostId host = member_for_key(key, hosts);
    if (hosts.is_eligible(host) && std::ranges::count(skipped, host) == 0) return host;
  }
  return last_resort_.pick_except(key, hosts, random, skipped);
}

}  // namespace orrery
