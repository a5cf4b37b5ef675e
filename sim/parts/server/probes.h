// How a server responds to health probes. WorkerPool queues them, and a service can run a handler for one.
#pragma once

#include "base/core/context.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_call.h"

namespace orrery {

struct ReceivedProbe {
  NodeId from = kNoNode;
  HealthProbe probe = {};

  // A process that is stopping fails every probe.
  void report(Context& ctx, bool is_well) const;
  // The origin of its handler's calls. The operation is negative, so no client's history has it.
  Origin origin() const;
};

// False if a probe that arrives now fails at once, as a request would.
bool admits_probe(Context& ctx);

constexpr bool is_for_probe(const Origin& origin) { return origin.operation < 0; }

}  // namespace orrery
