// The events that wait for a ConsumerLoop. The queue chooses the next one, and learns what became of each.
// The loop reports the work.
#pragma once

#include <cstdint>
#include <optional>

#include "base/core/context.h"
#include "parts/data/state_machine.h"
#include "parts/events/failure_policy.h"

namespace orrery {

class WorkQueue {
 public:
  using Receipt = std::uint64_t;  // names an event from take() until finish()

  struct Taken {
    Receipt receipt = 0;
    StoredEvent event = {};
    bool follows_dead_letter = false;  // of its key, so it is set aside without an attempt
    std::int64_t number = 0;           // as in parts/events/consumer_events.h
    std::int64_t behind = 0;           // newer events at the source, if the queue knows them
  };
  enum class Verdict : std::uint8_t {
    applied,      // the consumer has had the effect itself
    done,         // the groups that it calls, or the topic of its results, have had it
    recognised,   // as a duplicate
    superseded,   // it came after a later version of its key, so its change is lost
    redeliver,    // only if the source counts the deliveries
    dead_letter,  // if the consumer has a topic for dead letters, the event is there
    skip,
    block,    // it stays unacknowledged, and nothing more is taken
    abandon,  // it stays unacknowledged, because the queue is closing
  };
  struct Failure {
    FailurePolicy::Action action = FailurePolicy::Action::retry;
    std::int64_t attempts = 0;
    bool is_poison = false;
  };
  // What the queue and its source take on.
  struct Custody {
    bool source_gives_up = false;    // the source counts the deliveries, and dead-letters or discards an event itself
    bool keeps_dead_letters = true;  // otherwise a dead letter is a loss
    bool is_transactional = false;  // a finished event is done only when a transaction commits, which the queue reports
  };
  struct SideEffect {
    NodeId caller = kNoNode;
    IdempotencyKey key = 0;
  };

  virtual ~WorkQueue() = default;

  // The next event for a free worker.
  virtual std::optional<Taken> take(Context& ctx) = 0;
  // Where the source retries this failure: how often it has delivered the event. Otherwise the consumer retries.
  virtual std::optional<std::int64_t> deliveries(Receipt, bool /*is_poison*/) const { return {}; }
  virtual void on_failed(Context&, Receipt, const Failure&) {}
  virtual void on_retry(Context&, Receipt) {}
  virtual Custody custody() const { return {}; }
  // Names the effect of Verdict::applied.
  virtual SideEffect side_effect(const Context&, const StoredEvent& event) const {
    return {event.origin.client, event.effect};
  }
  // The worker is free, and the event waits until its effect is durable.
  virtual void on_pending(Context&, Receipt) {}
  // `event` has the span of its processing.
  virtual void finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) = 0;
  // An event that waits for a retry is abandoned.
  virtual bool is_closing(const Context& ctx) const { return ctx.is_stopping(); }
};

}  // namespace orrery
