// Keeps attempts in the caller's zone while an instance there can take them. After `trafficDistribution:
// PreferSameZone` of Kubernetes. Like Envoy's zone-aware routing, it is off in panic mode.
//
// Deviation: Envoy's priority levels move a part of the traffic away as soon as a zone is less than 72% healthy.
#pragma once

#include "parts/calls/policies/balancer.h"

namespace orrery {

extern const PolicyRows zone_preference_rows;
std::string contradiction_of_zone_preference(const ParameterValues& policies);

struct ZonePreference {
  // It sees only the local hosts, so an attempt that leaves the zone does not disturb its turn or its hash table.
  std::unique_ptr<Balancer> balancer;
  std::vector<HostId> local = {};  // the eligible hosts in the zone
  HostIds others = {};             // all other ids
  std::uint64_t version = 0;       // of the set from which these two were taken
};

// While it lives, only the local hosts are eligible, and `balancer` is the zone's. It does nothing if `zone` is null.
class ZoneScope {
 public:
  ZoneScope(ZonePreference* zone, HostSet& hosts, std::unique_ptr<Balancer>& balancer)
      : zone_(zone), hosts_(hosts), balancer_(balancer) {
    if (zone_ == nullptr) return;
    hosts_.narrow(&zone_->others);
    balancer_.swap(zone_->balancer);
  }
  ~ZoneScope() {
    if (zone_ == nullptr) return;
    hosts_.narrow(nullptr);
    balancer_.swap(zone_->balancer);
  }
  ZoneScope(const ZoneScope&) = delete;
  ZoneScope& operator=(const ZoneScope&) = delete;

 private:
  ZonePreference* zone_;
  HostSet& hosts_;
  std::unique_ptr<Balancer>& balancer_;
};

}  // namespace orrery
