#include "parts/calls/policies/balance_rotation.h"

#include <algorithm>

namespace orrery {

std::optional<HostId> RoundRobin::pick(std::uint64_t, const HostSet& hosts, RandomStream& random) {
  const auto eligible = hosts.eligible();
  if (eligible.empty()) return {};
  if (!next_) next_ = random.below(eligible.size());
  return eligible[(*next_)++ % eligible.size()];
}

std::optional<HostId> WeightedRoundRobin::pick_untried(std::uint64_t, const HostSet& hosts, RandomStream& random,
                                                       std::span<const HostId> tried) {
  const auto eligible = hosts.eligible();
  if (eligible.empty()) return {};
  if (version_ != hosts.version()) {
    // A new round begins: credit that was earned among other hosts or weights means nothing among these.
    // A host that is only unhealthy keeps its credit (nginx 1.22.1, ngx_http_upstream_get_peer).
    const bool is_first = !version_;
    version_ = hosts.version();
    const HostList members = hosts.members();
    std::vector<std::int64_t> weights(index(members[members.size() - 1]) + 1);
    for (const HostId host : members) weights[index(host)] = hosts.weight(host);
    if (weights != weights_) credit_.assign(weights.size(), 0);
    weights_ = std::move(weights);
    effective_weights_.resize(weights_.size());
    for (const HostId host : members) effective_weights_[index(host)] = hosts.effective_weight(host);
    if (is_first && start_ == Start::random)
      for (std::uint64_t skipped = random.below(eligible.size()); skipped > 0; --skipped) turn(hosts, {});
  }
  return turn(hosts, tried);
}

std::optional<HostId> WeightedRoundRobin::turn(const HostSet& hosts, std::span<const HostId> tried) {
  std::int64_t sum = 0;
  std::optional<HostId> most;
  for (const HostId host : hosts.eligible()) {
    if (std::ranges::count(tried, host) > 0) continue;
    sum += effective_weights_[index(host)];
    credit_[index(host)] += effective_weights_[index(host)];
    if (!most || credit_[index(host)] > credit_[index(*most)]) most = host;
  }
  if (most) credit_[index(*most)] -= sum;
  return most;
}

}  // namespace orrery
