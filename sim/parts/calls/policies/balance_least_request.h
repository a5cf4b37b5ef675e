// The power of d choices (Mitzenmacher, IEEE TPDS 2001): Envoy's least request and tower's peak EWMA.
#pragma once

#include <vector>

#include "parts/calls/policies/balancer.h"

namespace orrery {

// Where all eligible hosts have the same weight, `choices` of them are drawn, each from all, and the first with the
// fewest calls under way is picked: one draw a choice. Where weights differ nothing is drawn: each host has a deadline,
// the earliest is picked (of equals the one added first), and its next lies 1 / (w / (active + 1)^bias) later.
class LeastRequest final : public Balancer {
 public:
  LeastRequest(std::int64_t choices, double bias) : choices_(choices), bias_(bias) {}
  std::optional<HostId> pick(std::uint64_t key, const HostSet& hosts, RandomStream& random) override;
  HostId pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                    std::span<const HostId> ready) override;

 private:
  HostId pick_drawn(const auto& candidates, const HostSet& hosts, RandomStream& random) const;
  HostId pick_due(const HostSet& hosts);
  double interval(const HostSet& hosts, HostId host) const;
  void look_at(const HostSet& hosts);

  std::int64_t choices_;
  double bias_;
  std::uint64_t version_ = 0;
  bool weights_differ_ = false;
  std::vector<double> deadlines_;  // of the eligible hosts, in their order
};

// After tower 0.5.3 (load/peak_ewma.rs, balance/p2c/service.rs), with the defaults of Linkerd's proxy. Here a host's
// initial estimate starts to decay when it is first sampled, not when it is discovered.
class PeakEwma final : public Balancer {
 public:
  PeakEwma(Duration decay, Duration initial) : decay_(decay), initial_(initial) {}
  std::optional<HostId> pick(std::uint64_t key, const HostSet& hosts, RandomStream& random) override;
  HostId pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                    std::span<const HostId> ready) override;
  void set_time(Instant now) override { now_ = now; }
  // Failed and cancelled tries are samples too.
  void on_try_end(HostId host, Connection, Instant since, Instant now) override { observe(host, now - since, now); }
  // In nanoseconds. Reading it counts as a sample of zero, so an avoided host is eventually tried again.
  double cost(const HostSet& hosts, HostId host) {
    return observe(host, Duration(), now_) * static_cast<double>(hosts.active(host) + 1);
  }

 private:
  struct Estimate {
    double nanoseconds;
    Instant updated;
  };
  double observe(HostId host, Duration latency, Instant now);  // returns the new estimate
  HostId cheaper_of_two(const auto& candidates, const HostSet& hosts, RandomStream& random);

  Duration decay_, initial_;
  Instant now_;
  boost::container::flat_map<HostId, Estimate> estimates_;
};

}  // namespace orrery
