// HAProxy 2.6.12's `balance random` (get_server_rnd in backend.c, and lb_chash.c).
#pragma once

#include <map>

#include "parts/calls/policies/balancer.h"

namespace orrery {

class RingRandom final : public Balancer {
 public:
  std::optional<HostId> pick(std::uint64_t key, const HostSet& hosts, RandomStream& random) override {
    return pick_avoiding(key, hosts, random, HostId{UINT32_MAX});
  }
  std::optional<HostId> pick_avoiding(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                      HostId avoided) override;
  HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                     std::span<const HostId> skipped) override;
  bool skips_full_hosts() const override { return false; }

 private:
  HostId draw(RandomStream& random, std::span<const HostId> skipped) const;

  std::uint64_t version_ = 0;
  std::map<std::uint32_t, HostId> ring_;
};

}  // namespace orrery
