#include "parts/calls/policies/balance_least_request.h"

#include <sleef.h>

#include <algorithm>

namespace orrery {

std::optional<HostId> LeastRequest::pick(std::uint64_t, const HostSet& hosts, RandomStream& random) {
  if (hosts.eligible().empty()) return {};
  if (version_ != hosts.version()) look_at(hosts);
  return weights_differ_ ? pick_due(hosts) : pick_drawn(hosts.eligible(), hosts, random);
}

HostId LeastRequest::pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                std::span<const HostId> ready) {
  return weights_differ_ ? Balancer::pick_among(key, hosts, random, ready) : pick_drawn(ready, hosts, random);
}

void LeastRequest::look_at(const HostSet& hosts) {
  version_ = hosts.version();
  const auto eligible = hosts.eligible();
  deadlines_.clear();
  weights_differ_ = false;
  if (hosts.is_unweighted()) return;
  for (const HostId host : eligible)
    weights_differ_ = weights_differ_ || hosts.weight(host) != hosts.weight(eligible[0]);
  if (!weights_differ_) return;
  for (const HostId host : eligible) deadlines_.push_back(interval(hosts, host));
}

HostId LeastRequest::pick_drawn(const auto& candidates, const HostSet& hosts, RandomStream& random) const {
  HostId best = candidates[random.below(candidates.size())];
  for (std::int64_t choice = 1; choice < choices_; ++choice) {
    const HostId other = candidates[random.below(candidates.size())];
    if (hosts.active(other) < hosts.active(best)) best = other;
  }
  return best;
}

HostId LeastRequest::pick_due(const HostSet& hosts) {
  const auto earliest = std::min_element(deadlines_.begin(), deadlines_.end());
  const HostId host = hosts.eligible()[static_cast<std::size_t>(earliest - deadlines_.begin())];
  // Deadlines count from the last that was due, so that they do not grow without end.
  const double now = *earliest;
  for (double& deadline : deadlines_) deadline -= now;
  *earliest = interval(hosts, host);
  return host;
}

double LeastRequest::interval(const HostSet& hosts, HostId host) const {
  const auto active = static_cast<double>(hosts.active(host) + 1);
  const double load = bias_ == 1.0 ? active : Sleef_cinz_powd1_u10purec(active, bias_);
  return load / static_cast<double>(hosts.weight(host));
}

double PeakEwma::observe(HostId host, Duration latency, Instant now) {
  const auto real = [](Duration time) { return static_cast<double>(time.nanoseconds()); };
  auto& [estimate, updated] = estimates_.try_emplace(host, Estimate{real(initial_), now}).first->second;
  const double excess = std::max(0.0, estimate - real(latency));
  estimate = real(latency) + excess * Sleef_cinz_expd1_u10purec(-real(now - updated) / real(decay_));
  updated = now;
  return estimate;
}

HostId PeakEwma::cheaper_of_two(const auto& candidates, const HostSet& hosts, RandomStream& random) {
  const std::size_t count = candidates.size();
  if (count == 1) return candidates[0];
  const std::size_t place = random.below(count);
  const HostId first = candidates[place], second = candidates[(place + 1 + random.below(count - 1)) % count];
  return cost(hosts, first) <= cost(hosts, second) ? first : second;
}

std::optional<HostId> PeakEwma::pick(std::uint64_t, const HostSet& hosts, RandomStream& random) {
  if (hosts.eligible().empty()) return {};
  return cheaper_of_two(hosts.eligible(), hosts, random);
}

HostId PeakEwma::pick_among(std::uint64_t, const HostSet& hosts, RandomStream& random, std::span<const HostId> ready) {
  return cheaper_of_two(ready, hosts, random);
}

}  // namespace orrery
