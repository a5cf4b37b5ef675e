// The reading half of a Consumer. An inbox speaks the protocol of a source: it divides the events among the instances
// of a group, holds those that wait, and acknowledges each.
#pragma once

#include <functional>
#include <memory>

#include "base/core/context.h"
#include "parts/consumer/work_queue.h"
#include "parts/data/journal.h"
#include "parts/events/event_reader.h"
#include "parts/protocol/service_call.h"

namespace orrery {

class Inbox : public WorkQueue {
 public:
  // At the consumer's deployment, restart or election. `handed_down` are the positions of earlier leaders.
  virtual void start(Context& ctx, const Positions& handed_down) = 0;
  // The consumer is no longer the leader. The inbox is not used afterwards.
  virtual void leave(Context&) {}
  virtual void on_message(Context& ctx, const Envelope& envelope) = 0;
  virtual void on_timer(Context& ctx, TimerId timer) = 0;
  virtual void on_reset(Context& ctx, NodeId peer) = 0;
  virtual void on_synced(Context&, SyncId) {}
  virtual void on_order(Context&, const Order&) {}  // those of its kind, except the orders to breakers
  virtual void on_stop(Context&) {}
  // At the end of each handler of the node.
  virtual void settle(Context& ctx) = 0;

  // The first of the nodes that share the events.
  virtual NodeId subscription(const Context& ctx) const { return ctx.peers().front(); }
  SideEffect side_effect(const Context& ctx, const StoredEvent& event) const override {
    return {event.origin.client, idempotency_key(event.effect, index(subscription(ctx)))};
  }
  // For the next leader. Empty where the source tracks the progress.
  virtual Positions finished_positions() const { return {}; }
  // No progress would be lost if the process exited now.
  virtual bool has_drained() const = 0;
  virtual void audit(Context& ctx, Audit& audit) const = 0;
};

using MakeInbox = std::function<std::unique_ptr<Inbox>(const ParameterValues& consumer)>;

template <class Made>
std::unique_ptr<Inbox> make_inbox(const ParameterValues& consumer) {
  return std::make_unique<Made>(consumer);
}

}  // namespace orrery
