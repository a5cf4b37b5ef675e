// Envoy's cluster thresholds (`circuit_breakers`), shared by all callers of a proxy. They count tries in flight,
// including retries and hedges, but not calls in backoff.
//   max_connections        tries in flight, one per connection (HTTP/1.1). A further attempt waits, unless its host has
//                          no connection: every host gets one, even above the limit
//   max_pending_requests   attempts that may wait; a further one is refused
//   max_requests           tries in flight; a further attempt is refused
// Deviation: a hedge without room is not sent, whereas Envoy queues it.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include <boost/container/flat_map.hpp>

#include "base/core/node.h"

namespace orrery {

struct UpstreamThresholds {
  std::int64_t connections_max = 1024;
  std::int64_t pending_max = 1024;
  std::int64_t requests_max = 1024;
};

class UpstreamLimits {
 public:
  // An attempt: the number of its caller, its slot there, and the host that it is for.
  struct Attempt {
    std::uint32_t caller;
    std::uint32_t slot;
    NodeId host;
    friend bool operator==(const Attempt&, const Attempt&) = default;
  };
  enum class Entry : std::uint8_t { admitted, waits, refused };

  explicit UpstreamLimits(const UpstreamThresholds& thresholds) : thresholds_(thresholds) {}

  Entry enter(Attempt attempt);
  // For hedges and redirects, which do not wait.
  bool has_room(NodeId host) const;
  // Removes the oldest waiting attempt that can be sent now. Call it until it returns nothing.
  std::optional<Attempt> next();
  void give_up(Attempt attempt);  // one that waits

  void on_try_begin(NodeId host);
  void on_try_end(NodeId host);

  std::int64_t under_way() const { return under_way_; }
  std::int64_t pending() const { return static_cast<std::int64_t>(pending_.size()); }

 private:
  struct HostLoad {
    std::int64_t tries = 0, pending = 0;
  };
  bool has_connection(NodeId host) const;

  UpstreamThresholds thresholds_;
  std::int64_t under_way_ = 0;
  std::deque<Attempt> pending_;
  boost::container::flat_map<NodeId, HostLoad> hosts_;
};

}  // namespace orrery
