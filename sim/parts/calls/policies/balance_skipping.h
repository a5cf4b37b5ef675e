// The balancers of nginx and HAProxy that have their own rule for skipping a host. None draws random numbers.
#pragma once

#include <vector>

#include "parts/calls/policies/balance_rotation.h"

namespace orrery {

// Derives every kind of pick from pick_except.
class SkippingBalancer : public Balancer {
 public:
  std::optional<HostId> pick(std::uint64_t key, const HostSet& hosts, RandomStream& random) final {
    return pick_untried(key, hosts, random, {});
  }
  std::optional<HostId> pick_untried(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                     std::span<const HostId> tried) final;
  std::optional<HostId> pick_avoiding(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                      HostId avoided) final;
  HostId pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random, std::span<const HostId> ready) final;
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override = 0;
};

// HAProxy 2.6.12, lb_fwrr.c. In a round, a host has as many turns as its effective weight, evenly spaced. A skipped
// host loses at most one turn for each pick. The round ends when no other host has a turn left.
class SpacedRoundRobin final : public SkippingBalancer {
 public:
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override;

 private:
  HostId take_turn(const HostSet& hosts, std::span<const HostId> passed);

  static constexpr std::int64_t kRound = std::int64_t{1} << 40;
  boost::container::flat_map<HostId, std::int64_t> next_turn_;  // positions in the round, of eligible hosts
  std::int64_t position_ = 0;                                   // of the latest turn
};

// nginx 1.22.1, ngx_http_upstream_least_conn_module.c. The load is requests / weight. Equal hosts take turns.
class NginxLeastConnections final : public SkippingBalancer {
 public:
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override;

 private:
  WeightedRoundRobin ties_{WeightedRoundRobin::Start::first};
};

// HAProxy 2.6.12, lb_fwlc.c. The load is (requests + 1) / weight, or 0 for an idle host. Among equal hosts, the one
// that has had its load for the longest time wins.
class HaproxyLeastConnections final : public SkippingBalancer {
 public:
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override;
  void on_try_end(HostId host, Connection, Instant, Instant) override { last_change_[host] = ++changes_; }

 private:
  boost::container::flat_map<HostId, std::int64_t> last_change_;
  std::int64_t changes_ = 0;
};

// nginx 1.22.1, ngx_http_upstream_ip_hash_module.c. The hash covers all members, so only the clients of an unavailable
// host move. Deviation: nodes have no addresses, so the key is a hash of the client's node.
class ClientHash final : public SkippingBalancer {
 public:
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override;

 private:
  WeightedRoundRobin last_resort_{WeightedRoundRobin::Start::first};
};

}  // namespace orrery
