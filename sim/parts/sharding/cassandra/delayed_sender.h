// Sends a message after an extra delay: the settings `time.*` of a quorum-store.
#pragma once

#include <functional>
#include <map>
#include <utility>

#include "core/context.h"
#include "core/distribution.h"
#include "patterns/sharding/leaderless/quorum_messages.h"
#include "services/protocol/timer_key.h"

namespace orrery::cassandra {

class DelayedSender {
 public:
  template <Message M>
  void send(Context& ctx, NodeId to, const Distribution& delay, const M& message) {
    const Duration after = delay.sample_duration(ctx.random(quorum::kDelayDraws));
    if (after == Duration()) return ctx.send(to, message);
    waiting_[table_key(ctx.set_timer(quorum::kOnItsWay, after))] = [=](Context& now) { now.send(to, message); };
  }
  // Does nothing for another timer.
  void on_timer(Context& ctx, TimerId timer) {
    if (const auto due = waiting_.extract(table_key(timer))) due.mapped()(ctx);
  }

 private:
  std::map<std::uint64_t, std::function<void(Context&)>> waiting_;
};

}  // namespace orrery::cassandra
