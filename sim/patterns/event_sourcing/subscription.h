// A persistent subscription: the store hands the events of its log out to a group of event handlers, and remembers what
// became of each. After KurrentDB's persistent subscriptions, whose defaults it has.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/data/delivery.h"
#include "parts/data/journal.h"
#include "patterns/event_sourcing/event_log.h"
#include "patterns/event_sourcing/event_numbers.h"
#include "patterns/event_sourcing/event_messages.h"

namespace orrery::event_sourcing {

struct SubscriptionRules {
  DeliveryRules delivery;
  std::int64_t buffered_max = 500;  // events that are read ahead of the handlers
  // A checkpoint is due after `checkpoint_events` events, or once both `checkpoint_min_events` events and
  // `checkpoint_after` have passed since the previous one (TryMarkCheckpoint in KurrentDB's PersistentSubscription.cs).
  std::int64_t checkpoint_events = 1000, checkpoint_min_events = 10;
  Duration checkpoint_after, keep_alive;
  bool obeys_late_answers = false;  // an event is parked as often as somebody says so

  // `values` are those of an event store.
  explicit SubscriptionRules(const ParameterValues& values);
};
// The rows of an event store that say how it hands events out.
std::vector<Parameter> subscription_parameters();

class Subscription {
 public:
  // `id` names it: the number of the first of its event handlers. `now` by the store's clock.
  Subscription(std::int64_t id, const SubscriptionRules& rules, Instant now);

  // `end`: what the log has up to here may be handed out.
  void on_subscribe(Context& ctx, NodeId from, const Subscribe& subscribe, const EventLog& log, std::int64_t end);
  void on_answer(Context& ctx, NodeId from, const EventAnswered& answer);
  // Hands out what there is for whoever has room. After every change, also of the log.
  void go_on(Context& ctx, const EventLog& log, std::int64_t end);
  // False where the timer is none of its own.
  bool on_timer(Context& ctx, TimerId timer);
  // The handler's connection is gone.
  void leave(Context& ctx, NodeId handler);
  // Parked events are handed out anew.
  void replay_parked();
  // Saves the position now, if it has moved.
  void checkpoint(Context& ctx) {
    if (handled_to() > written_to_) write(ctx);
  }
  // The store numbers its events `step` apart.
  void audit(Audit& audit, const EventLog& log, const EventNumbers& numbers) const;
  // The events before `end` that are neither done nor parked.
  std::int64_t backlog(std::int64_t end) const { return delivery_.backlog() + std::max<std::int64_t>(0, end - next_); }
  bool has_parked() const { return !parked_.empty(); }
  bool awaits_answers() const { return delivery_.outstanding() > 0; }
  // Every event before it is done or parked.
  std::int64_t handled_to() const {
    return delivery_.backlog() == 0 ? next_ : std::max(written_to_, delivery_.settled_to());
  }

 private:
  struct Parked {
    std::int64_t position = 0, key = 0;
  };
  // On the disk: everything before the position is done, or parked.
  struct Kept {
    std::int64_t position = 0;
    std::vector<Parked> parked;
  };
  // The store pings a handler that has been silent for `keep_alive`, and drops it after as long again.
  struct KeepAlive {
    Instant due;
    bool is_pinged = false;
  };
  void check_keep_alives(Context& ctx);
  void expire(Context& ctx);
  Name cell() const { return Name(std::string_view(cell_)); }
  void tell(Context& ctx, const Delivery::Unanswered& unanswered);
  void park(Context& ctx, NodeId handler, Parked event, std::int64_t attempts);
  void park_behind(Context& ctx, Parked event);
  void note_parked(Context& ctx, NodeId handler, std::int64_t position, std::int64_t attempts) const;
  void write(Context& ctx);
  void checkpoint_if_due(Context& ctx);

  const NodeId group_;  // the first of its event handlers
  const std::string cell_;
  const EventLog* log_ = nullptr;  // the store's; known before the first delivery
  const SubscriptionRules rules_;
  Delivery delivery_;
  std::map<NodeId, KeepAlive> handlers_;
  std::vector<Parked> parked_;
  std::map<std::int64_t, std::int64_t> last_parked_;  // position by key; only with sequenced dead letters
  std::vector<Parked> replayed_;  // no checkpoint waits for these, so they stay parked on disk until they are done
  std::int64_t next_ = -1;  // the position after the last event offered; -1: it has not begun
  std::int64_t written_to_ = 0;
  Instant written_at_;  // or when the subscription began
  TimerId due_, checkpoint_due_;
};

}  // namespace orrery::event_sourcing
