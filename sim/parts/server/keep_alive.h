// A server's end of its callers' pooled connections. It closes a connection that stays idle after a response.
//
// Deviations: the server does not know a connection before its first response, and is not told when the caller closes
// one.
#pragma once

#include <map>
#include <optional>

#include "base/core/context.h"
#include "parts/protocol/service_call.h"

namespace orrery {

class KeepAlive {
 public:
  // Without a timeout, connections stay open.
  void set_timeout(Duration timeout) { timeout_ = timeout; }

  // For a request on a reused connection. If the server no longer has that, it resets it and returns false.
  bool resume(Context& ctx, NodeId caller, const ServiceCall& call);
  void on_response(Context& ctx, NodeId caller, std::int64_t connection);
  // Returns false if the timer belongs to another component.
  bool on_timer(Context& ctx, TimerId timer);

 private:
  using Connection = std::pair<NodeId, std::int64_t>;

  std::optional<Duration> timeout_;
  std::map<Connection, TimerId> idle_;
  std::map<std::uint64_t, Connection> timers_;
};

}  // namespace orrery
