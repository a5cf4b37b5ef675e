// Sends a message after an extra delay: the settings `time.*` of a quorum-store.
#pragma once

#include <functional>
#include <map>
#include <utility>

#include "base/core/context.h"
#include "base/core/distribution.h"
#include "parts/protocol/timer_key.h"
#include "parts/sharding/leaderless/quorum_messages.h"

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
