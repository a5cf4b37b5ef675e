#include "parts/server/keep_alive.h"

#include "parts/protocol/connection_close.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

bool KeepAlive::resume(Context& ctx, NodeId caller, const ServiceCall& call) {
  if (const auto idle = idle_.extract({caller, call.from.connection})) {
    timers_.erase(table_key(idle.mapped()));
    ctx.cancel_timer(idle.mapped());
    return true;
  }
  if (!timeout_ && call.connection_use != ConnectionUse::half_open) return true;
  ctx.send(caller, ConnectionClose{call.from.connection});
  return false;
}

void KeepAlive::on_response(Context& ctx, NodeId caller, std::int64_t connection) {
  constexpr Name kKeepAliveTimer{"keep-alive"};
  if (!timeout_) return;
  const TimerId timer = ctx.set_timer(kKeepAliveTimer, *timeout_);
  idle_[{caller, connection}] = timer;
  timers_[table_key(timer)] = {caller, connection};
}

bool KeepAlive::on_timer(Context& ctx, TimerId timer) {
  const auto due = timers_.extract(table_key(timer));
  if (due.empty()) return false;
  idle_.erase(due.mapped());
  const auto [caller, connection] = due.mapped();
  ctx.send(caller, ConnectionClose{connection});
  return true;
}

}  // namespace orrery
