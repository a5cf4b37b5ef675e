// The routes and links of a platform that was read from a file, and what its profiles have changed.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "engine/platform.h"
#include "engine/simgrid_engine.h"
#include "engine/simgrid_probe.h"

namespace orrery {

class FileRoutes {
 public:
  // What the links are at this moment is what they are when quiet.
  FileRoutes(std::vector<simgrid::s4u::Host*> hosts, std::vector<simgrid::s4u::Link*> links);

  // False where the platform does not join the pair; then nothing else may be asked of it.
  // A host is always joined to itself: where SimGrid has no way, by our own loopback.
  bool joined(HostIndex from, HostIndex to) { return from == to || probe_.has_route(from, to); }
  // The run begins: what was needed to check routes can go.
  void on_run() { probe_.rest(); }

  std::span<const LinkIndex> links(HostIndex from, HostIndex to) { return pair(from, to).links; }
  Route quiet(HostIndex from, HostIndex to) { return pair(from, to).quiet; }
  Route current(HostIndex from, HostIndex to);
  // A link whose bandwidth a profile has set to 0 counts as off: nothing would ever get through.
  bool is_on(HostIndex from, HostIndex to);

  // Reads the links again. True if any has changed.
  bool refresh();
  bool is_quiet() const { return now_ == quiet_; }
  std::vector<PlatformLink> all_links() const;

 private:
  struct State {
    double bandwidth = 0, latency = 0;
    bool is_on = true, is_shared = true;
    bool operator==(const State&) const = default;
  };
  struct Pair {
    Route quiet;
    std::vector<LinkIndex> links;
    bool known = false;
  };

  const Pair& pair(HostIndex from, HostIndex to);
  // The route with the links in the state `then`, given its latency in the state `before`.
  static Route route_over(std::span<const LinkIndex> links, double latency, std::span<const State> before,
                          std::span<const State> then);

  std::vector<simgrid::s4u::Host*> hosts_;
  std::vector<simgrid::s4u::Link*> links_;
  std::map<const simgrid::s4u::Link*, LinkIndex> index_;  // only ever looked up, so addresses give no order
  std::vector<State> quiet_, now_;
  std::vector<std::vector<Pair>> rows_;  // by sender, filled when it first sends
  RouteProbe probe_;
};

}  // namespace orrery
