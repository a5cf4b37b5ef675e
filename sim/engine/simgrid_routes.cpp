#include "engine/simgrid_routes.h"

#include <algorithm>
#include <limits>
#include <simgrid/s4u.hpp>
#include <utility>

#include "base/core/check.h"

namespace orrery {

FileRoutes::FileRoutes(std::vector<simgrid::s4u::Host*> hosts, std::vector<simgrid::s4u::Link*> links)
    : hosts_(std::move(hosts)), links_(std::move(links)), now_(links_.size()), rows_(hosts_.size()), probe_(hosts_) {
  for (LinkIndex link = 0; link < links_.size(); ++link) index_.emplace(links_[link], link);
  refresh();
  quiet_ = now_;
  for (State& state : quiet_) state.is_on = true;
}

bool FileRoutes::refresh() {
  bool has_changed = false;
  for (std::size_t i = 0; i < links_.size(); ++i) {
    const simgrid::s4u::Link& link = *links_[i];
    const State state{link.get_bandwidth(), link.get_latency(), link.is_on() && link.get_bandwidth() > 0,
                      link.get_sharing_policy() != simgrid::s4u::Link::SharingPolicy::FATPIPE};
    has_changed = std::exchange(now_[i], state) != state || has_changed;
  }
  return has_changed;
}

std::vector<PlatformLink> FileRoutes::all_links() const {
  std::vector<PlatformLink> all(links_.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = {links_[i]->get_name(), now_[i].bandwidth, now_[i].is_shared};
  return all;
}

// A message that crosses a shared link k times gets a k-th of it.
Route FileRoutes::route_over(std::span<const LinkIndex> links, double latency, std::span<const State> before,
                             std::span<const State> then) {
  double bandwidth = std::numeric_limits<double>::infinity();
  for (const LinkIndex link : links) {
    latency += then[link].latency - before[link].latency;
    const double times = then[link].is_shared ? static_cast<double>(std::ranges::count(links, link)) : 1;
    bandwidth = std::min(bandwidth, then[link].bandwidth / times);
  }
  return {std::max(latency, 0.0), bandwidth};
}

Route FileRoutes::current(HostIndex from, HostIndex to) {
  const Pair& known = pair(from, to);
  return known.links.empty() ? known.quiet : route_over(known.links, known.quiet.latency, quiet_, now_);
}

bool FileRoutes::is_on(HostIndex from, HostIndex to) {
  return std::ranges::all_of(links(from, to), [&](LinkIndex link) { return now_[link].is_on; });
}

// Asking SimGrid for a route takes up to 1.5 us, so each pair is asked once. It is asked in a child first, as asking
// for a route that it lacks may crash.
const FileRoutes::Pair& FileRoutes::pair(HostIndex from, HostIndex to) {
  std::vector<Pair>& row = rows_[static_cast<std::uint32_t>(from)];
  if (row.empty()) row.resize(hosts_.size());
  Pair& pair = row[static_cast<std::uint32_t>(to)];
  if (std::exchange(pair.known, true)) return pair;
  if (!probe_.has_route(from, to)) {
    ORRERY_CHECK(from == to, "a pair of hosts that check_route accepted");
    pair.quiet = {kLoopbackLatency, kLoopbackBandwidth};
    return pair;
  }
  std::vector<simgrid::s4u::Link*> way;
  double latency = 0;
  hosts_[static_cast<std::uint32_t>(from)]->route_to(hosts_[static_cast<std::uint32_t>(to)], way, &latency);
  for (const simgrid::s4u::Link* link : way) pair.links.push_back(index_.at(link));
  pair.quiet = route_over(pair.links, latency, now_, quiet_);
  return pair;
}

}  // namespace orrery
