// What a controller and its facades tell each other.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "base/core/message.h"
#include "patterns/strangler_fig/guards.h"

namespace orrery::strangler {

// The state of every route, in the order of the facade's calls; empty while the controller has not heard of them.
struct RouteNews {
  static constexpr Name name{"RouteNews"};
  std::shared_ptr<const std::vector<Route>> routes;

  void describe(Description& out) const { out.add("routes", static_cast<std::int64_t>(routes->size())); }
};

// What a facade goes by, and what it has seen since its last report.
struct RouteReport {
  static constexpr Name name{"RouteReport"};
  static constexpr MessageLook look = MessageLook::reply;
  struct Of {
    NodeId service = kNoNode;  // the first instance of the route's new service
    Route route;
    RouteFigures seen;
    std::int64_t fence = 0;  // the highest epoch that a store has demanded
  };
  std::shared_ptr<const std::vector<Of>> routes;
  std::span<const NodeId> captures = {};  // who keep the systems' data alike

  void describe(Description& out) const {
    RouteFigures all;
    for (const Of& of : *routes) all += of.seen;
    out.add("answered", all.answered);
    out.add("failed", all.failed);
    out.add("compared", all.raw.compared);
    out.add("differed", all.raw.differed);
  }
};

// The answer of a change capture to news: so many routes, in their order, have the old system's data.
struct Backfilled {
  static constexpr Name name{"Backfilled"};
  static constexpr MessageLook look = MessageLook::reply;
  std::size_t routes = 0;
  void describe(Description& out) const { out.add("routes", static_cast<std::int64_t>(routes)); }
};

// Before a cutover, the controller asks the capture for its backlog.
struct BacklogQuery {
  static constexpr Name name{"BacklogQuery"};
  Instant asked;      // by the controller's clock
  Duration patience;  // a later report is ignored
  void describe(Description&) const {}
};
struct BacklogReport {
  static constexpr Name name{"BacklogReport"};
  static constexpr MessageLook look = MessageLook::reply;
  Instant asked;
  std::int64_t backlog = 0;  // the legacy system's changes that are unread, or are being copied
  void describe(Description& out) const { out.add("backlog", backlog); }
};

// The users between both shares are about to change sides: nothing older than the epoch may be done any more, and their
// data are to be alike on both.
struct Drain {
  static constexpr Name name{"Drain"};
  std::size_t route = 0;
  std::int64_t epoch = 0;
  Share from = 0, to = 0;
  void describe(Description& out) const { out.add("epoch", epoch); }
};
struct Drained {
  static constexpr Name name{"Drained"};
  static constexpr MessageLook look = MessageLook::reply;
  std::size_t route = 0;
  std::int64_t epoch = 0;
  void describe(Description& out) const { out.add("epoch", epoch); }
};

}  // namespace orrery::strangler
