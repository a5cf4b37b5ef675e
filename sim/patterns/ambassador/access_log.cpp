#include "patterns/ambassador/access_log.h"

#include "parts/calls/ambassador_events.h"

namespace orrery::ambassador {

void AccessLog::on_end(Context& ctx, const AccessLine& line) {
  const auto end = static_cast<std::size_t>(line.end);
  --active_;
  ++ended_[end];
  ctx.record(kEnds[end], {.endpoint = line.endpoint,
                          .operation = line.origin.operation,
                          .attempts = line.attempts,
                          .duration = line.took});
}

void AccessLog::show(Context& ctx) const {
  ctx.expose(kActive, active_);
  for (std::size_t end = 0; end < kWaysToEnd; ++end) ctx.expose(kCounts[end], ended_[end]);
}

}  // namespace orrery::ambassador
