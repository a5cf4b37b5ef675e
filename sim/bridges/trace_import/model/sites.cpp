#include "bridges/trace_import/model/sites.h"

#include <algorithm>
#include <cmath>

#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import::model {

namespace {

// Fewer requests are not worth a handler.
constexpr std::size_t kSiteRequestsMin = 10;
// A shared handler may shift a site's median by this share of its caller's latency.
constexpr double kMedianGapMax = 0.1;
// The share of the requests that may have another first call or outcome.
constexpr double kBehaviourGapMax = 0.25;
// A smaller difference, in standard errors, can be chance.
constexpr double kStandardErrorsMin = 3;

struct SiteProfile {
  Times latencies;                                  // sorted
  std::map<std::uint64_t, std::size_t> behaviours;  // how often each first call and outcome occur
  std::int64_t caller_latency = 0;

  explicit SiteProfile(const Site& site) {
    for (const Arrival& arrival : site.arrivals) {
      const RecordedCall& call = *arrival.call;
      latencies.push_back(arrival.latency());
      const std::uint64_t first_call = call.children.empty() ? 0 : operation_key(call.children.front());
      ++behaviours[first_call * 2 + (call.status == Status::ok ? 0 : 1)];
    }
    latencies = sorted(std::move(latencies));
    caller_latency = std::max(site.caller_latency, middle());
  }

  std::int64_t middle() const { return quantile(latencies, 500); }
  bool tolerates(std::int64_t other) const { return std::abs(other - middle()) <= kMedianGapMax * caller_latency; }
  std::size_t below(std::int64_t time) const { return std::ranges::lower_bound(latencies, time) - latencies.begin(); }
  double share_of(std::size_t count) const { return static_cast<double>(count) / latencies.size(); }
};

// An upper bound for the variance of the difference between two shares.
double share_variance(const SiteProfile& a, const SiteProfile& b) { return (a.share_of(1) + b.share_of(1)) / 4; }

std::int64_t pooled_median(const SiteProfile& a, const SiteProfile& b) {
  std::int64_t low = std::min(a.middle(), b.middle()), high = std::max(a.middle(), b.middle());
  while (high - low > 1) {
    const std::int64_t time = low + (high - low) / 2;
    ((a.below(time) + b.below(time)) * 2 < a.latencies.size() + b.latencies.size() ? low : high) = time;
  }
  return low;
}

bool differ_in_time(const SiteProfile& a, const SiteProfile& b) {
  const std::int64_t pooled = pooled_median(a, b);
  if (a.tolerates(pooled) && b.tolerates(pooled)) return false;
  const double gap = a.share_of(a.below(b.middle())) - 0.5;
  return gap * gap > kStandardErrorsMin * kStandardErrorsMin * share_variance(a, b);
}

bool differ_in_behaviour(const SiteProfile& a, const SiteProfile& b) {
  double excess = 1 - kBehaviourGapMax;
  for (const auto& [behaviour, count] : b.behaviours)
    if (const auto same = a.behaviours.find(behaviour); same != a.behaviours.end())
      excess -= std::min(a.share_of(same->second), b.share_of(count));
  return excess > 0 && excess * excess > b.behaviours.size() * share_variance(a, b);
}

struct SiteGroup {
  SiteProfile first;
  Dependencies reached, required;  // by all of its sites, and by any

  bool admits(const Site& site) const {
    return std::ranges::includes(reached, site.required) && std::ranges::includes(site.reached, required);
  }
};

// The number of groups stands for a new one.
std::size_t group_for(const Site& site, const SiteProfile& profile, const std::vector<SiteGroup>& groups,
                      std::size_t most) {
  std::size_t admitting = groups.size();
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (!groups[i].admits(site)) continue;
    if (!differ_in_time(groups[i].first, profile) && !differ_in_behaviour(groups[i].first, profile)) return i;
    admitting = std::min(admitting, i);
  }
  return groups.size() >= most || site.arrivals.size() < kSiteRequestsMin ? admitting : groups.size();
}

}  // namespace

std::vector<std::vector<std::size_t>> group_sites(const std::vector<Site>& sites,
                                                  const std::vector<std::size_t>& positions, std::size_t most) {
  if (positions.size() == 1) return {positions};
  std::vector<std::int64_t> keys;
  keys.reserve(positions.size());
  for (const std::size_t position : positions) keys.push_back(-std::ssize(sites[position].arrivals));
  std::vector<std::vector<std::size_t>> groups;
  std::vector<SiteGroup> traits;
  for (const std::size_t next : ascending_order(keys)) {
    const Site& site = sites[positions[next]];
    SiteProfile profile(site);
    const std::size_t group = group_for(site, profile, traits, most);
    if (group == groups.size()) {
      groups.emplace_back();
      traits.push_back({std::move(profile), site.reached, {}});
    }
    traits[group].reached = common_to(traits[group].reached, site.reached);
    traits[group].required = united(traits[group].required, site.required);
    groups[group].push_back(positions[next]);
  }
  return groups;
}

}  // namespace orrery::trace_import::model
