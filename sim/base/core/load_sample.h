// How loaded a node or link is. A sample is no Record, so it changes no fingerprint and is not in a run file.
#pragma once

#include <cstdint>
#include <string>

#include "base/core/ids.h"
#include "base/core/time.h"

namespace orrery {

struct LoadSample {
  enum class Kind : std::uint8_t {
    workers,     // a: busy workers, b: waiting requests, c: all workers
    arrived,     // a: requests in progress
    succeeded,   // a: requests in progress, b: nanoseconds since its arrival, c: 1 if its caller had stopped waiting
    failed,      // the same
    redirected,  // the same
    backlog,     // a: events that a consumer has still to process
    crashed,
    // Only for a sink that wants_links(). a: the link's number in LinkLoads; the node is a sender.
    link_busy,   // it transmits from instant b to instant c, in nanoseconds; these can lie ahead
    link_share,  // from now on, continuous transfers use b billionths of it, in addition to link_busy
    link_wait,   // a message has crossed it, and other traffic on it has cost that message b nanoseconds
    link_drop,   // its buffer had no room for a datagram
  };

  Kind kind = Kind::workers;
  std::int64_t a = 0, b = 0, c = 0;
  // The World sets these.
  NodeId node = kNoNode;
  Instant time = {};
};

// The links of a run, each in one direction. A bandwidth limit becomes one more link when it first acts.
class LinkLoads {
 public:
  struct Totals {
    Duration busy;    // transmitting, up to now
    Duration waited;  // by all messages, because of other traffic
    std::int64_t messages = 0, drops = 0;
  };

  virtual ~LinkLoads() = default;
  virtual std::size_t count() const = 0;
  // "HOST -> ZONE", "ZONE -> HOST" or "ZONE -> ZONE"; the id in a platform file; for a limit "NODE -> NODE", or
  // LinkCondition::shared_link.
  virtual std::string name(std::size_t link) const = 0;
  virtual Totals totals(std::size_t link) const = 0;
};

}  // namespace orrery
