// Routes on a quiet network, and those of built platforms in closed form: a host's uplink, the way between the zones,
// the other host's uplink. Every message asks for one, so that it is inlined where it is asked.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/platform_paths.h"

namespace orrery {

enum class HostIndex : std::uint32_t {};
using LinkIndex = std::uint32_t;

// One direction of a link.
struct PlatformLink {
  std::string name;
  double bandwidth = 0;   // bytes per second
  bool is_shared = true;  // otherwise each connection has all of it
};

// One way. A message of s bytes takes latency + s / bandwidth seconds.
struct Route {
  double latency = 0;    // seconds
  double bandwidth = 0;  // bytes per second
};

class ClosedRoutes {
 public:
  struct Leg {
    std::int64_t latency;  // nanoseconds: sums of them are exact
    double bandwidth;
  };

  ClosedRoutes(const PlatformSpec& spec, const ZonePaths& paths);

  Route operator()(HostIndex from, HostIndex to) const {
    if (from == to) return loopback_;
    const Host& a = hosts_[static_cast<std::uint32_t>(from)];
    const Host& b = hosts_[static_cast<std::uint32_t>(to)];
    const Leg& way = zone_pairs_[a.zone * zone_count_ + b.zone];
    return {static_cast<double>(a.uplink.latency + way.latency + b.uplink.latency) * 1e-9,
            std::min(way.bandwidth, std::min(a.uplink.bandwidth, b.uplink.bandwidth))};
  }

  // In the order of their LinkIndex: each host's uplink, downlink and loopback, and then those between zones.
  static std::vector<PlatformLink> links_of(const PlatformSpec& spec);
  template <class Visit>
  [[gnu::always_inline]] void for_each_link(HostIndex from, HostIndex to, Visit visit) const {
    const auto a = static_cast<std::uint32_t>(from), b = static_cast<std::uint32_t>(to);
    if (a == b) return visit(kLinksOfHost * a + 2);
    visit(kLinksOfHost * a);
    if (zone_count_ > 1)
      for (const LinkIndex link : ways_[hosts_[a].zone * zone_count_ + hosts_[b].zone]) visit(link);
    visit(kLinksOfHost * b + 1);
  }

 private:
  static constexpr std::uint32_t kLinksOfHost = 3;

  struct Host {
    Leg uplink;
    std::uint32_t zone;
  };
  Route loopback_;
  std::size_t zone_count_;
  std::vector<Host> hosts_;
  std::vector<Leg> zone_pairs_;               // row by row
  std::vector<std::vector<LinkIndex>> ways_;  // likewise
};

}  // namespace orrery
