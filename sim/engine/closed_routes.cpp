#include "engine/closed_routes.h"

#include "engine/simgrid_engine.h"

namespace orrery {

ClosedRoutes::ClosedRoutes(const PlatformSpec& spec, const ZonePaths& paths)
    : loopback_{kLoopbackLatency, kLoopbackBandwidth}, zone_count_(paths.zone_count()) {
  for (const HostSpec& host : spec.hosts)
    hosts_.push_back({{host.latency.nanoseconds(), host.bandwidth}, paths.zone_of(host)});
  for (std::uint32_t from = 0; from < zone_count_; ++from)
    for (std::uint32_t to = 0; to < zone_count_; ++to) {
      const ZonePaths::Path& path = paths.path(from, to);
      zone_pairs_.push_back({path.latency.nanoseconds(), path.bandwidth});
      for (LinkIndex& link : ways_.emplace_back(path.links))
        link += kLinksOfHost * static_cast<LinkIndex>(hosts_.size());
    }
}

std::vector<PlatformLink> ClosedRoutes::links_of(const PlatformSpec& spec) {
  std::vector<PlatformLink> links;
  const auto join = [&](const std::string& from, const std::string& to, double bandwidth) {
    links.push_back({from + " -> " + to, bandwidth});
    links.push_back({to + " -> " + from, bandwidth});
  };
  for (const HostSpec& host : spec.hosts) {
    join(host.name, host.zone, host.bandwidth);
    links.push_back({"loopback", kLoopbackBandwidth, false});
  }
  for (const ZoneLinkSpec& link : spec.links) join(link.from, link.to, link.bandwidth);
  return links;
}

}  // namespace orrery
