// An event store: one log of all events, which is never changed, and in it a stream for each entity. After EventStoreDB
// (KurrentDB).
//
//   AppendEvents --version as expected--> on the disk --> EventsAppended, and every reader is given the events
//        |                 |
//        | the same events are there already: answered as the first time
//        +--another version: refused
//
// Readers see what is on the disk and nothing else. A snapshot is a help to those who load, and no part of the truth.
// Who follows the log by position asks for it (Fetch) and keeps the position; for groups of event handlers the store
// keeps it (subscription.h), for relays it keeps what they have sent (parts/data/outbox.h).
//
// On a graceful stop it delivers no more events, but serves requests until its handlers have answered for those they
// have. Then it finishes the requests in progress and saves the positions of its subscriptions.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/data/feed.h"
#include "parts/data/outbox.h"
#include "parts/data/synced_disk.h"
#include "patterns/event_sourcing/event_log.h"
#include "patterns/event_sourcing/event_messages.h"
#include "patterns/event_sourcing/subscription.h"

namespace orrery {

class EventStore : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);

  explicit EventStore(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_stop(Context& ctx) override;
  bool has_drained() const override { return is_closed_ && !closing_sync_ && unsynced_.empty() && loads_.empty(); }
  bool audit(Context& ctx, Audit& audit) override;
  void report_lag(LagSurvey& survey) override;

 private:
  // What is answered once the disk has whatever was written before it.
  struct Unsynced {
    SyncedDisk::Write write = 0;
    NodeId to = kNoNode;
    std::variant<event_sourcing::EventsAppended, event_sourcing::LoadStream> what;
    bool waits_for_handlers = false;
  };
  // What is answered once every subscription is behind the event.
  struct Unhandled {
    NodeId to = kNoNode;
    event_sourcing::EventsAppended answer;
  };
  // What an operator has done to a stream; on the disk.
  struct Cut {
    std::int64_t key = 0, first = 0;  // the oldest version that is left
    bool is_buried = false;
  };
  struct Load {
    NodeId from = kNoNode;
    event_sourcing::LoadStream request;
  };

  void on_append(Context& ctx, NodeId from, const event_sourcing::AppendEvents& append);
  void on_raise(Context& ctx, NodeId from, const event_sourcing::RaiseFence& raise);
  void on_import(Context& ctx, NodeId from, const event_sourcing::ImportRows& rows);
  bool is_outdated(const Fence& fence) const { return fences_.contains(fence.entity) && fences_.at(fence.entity) > fence.epoch; }
  void answer_when_durable(Context& ctx, NodeId to, const event_sourcing::EventsAppended& answer, bool waits_for_handlers = false);
  void on_await(Context& ctx, NodeId from, const event_sourcing::AwaitHandlers& await);
  bool awaits_subscription(Context& ctx) const;
  void on_load(Context& ctx, NodeId from, const event_sourcing::LoadStream& load);
  void read_next(Context& ctx);
  event_sourcing::StreamLoaded read(const event_sourcing::LoadStream& load) const;
  void on_snapshot(Context& ctx, NodeId from, const event_sourcing::KeepSnapshot& keep);
  // Everything before `position` is on the disk.
  void show_up_to(Context& ctx, std::int64_t position);
  // The position after the last event that readers may see.
  std::int64_t end() const { return shown_to_; }
  void answer_append(Context& ctx, NodeId to, const event_sourcing::EventsAppended& answer, bool waits_for_handlers);
  void answer_what_is_handled(Context& ctx);
  void go_on(Context& ctx, event_sourcing::Subscription& subscription);
  void close_if_settled(Context& ctx);
  void replay_parked(Context& ctx);
  void drop_before_snapshot(Context& ctx, std::int64_t key);
  void carry_out(Context& ctx, const Cut& cut);

  const ParameterValues values_;
  const Duration read_time_;
  const bool keeps_history_;
  event_sourcing::EventNumbers numbers_;
  EventLog log_;
  std::map<std::int64_t, std::shared_ptr<const Aggregate::Snapshot>> snapshots_;  // by stream: the newest
  std::map<std::int64_t, std::int64_t> fences_;  // the latest epoch of each
  SyncedDisk disk_;
  std::int64_t syncing_to_ = 0;  // the position up to which the sync under way covers the log
  std::int64_t shown_to_ = 0;
  std::deque<Unsynced> unsynced_;
  std::deque<Load> loads_;  // the first is being read
  TimerId reading_;
  Feed feed_;
  Outbox outbox_{feed_};
  std::map<std::int64_t, event_sourcing::Subscription> subscriptions_;
  std::deque<Unhandled> unhandled_;
  bool is_closed_ = false;              // it is stopping, and accepts no more requests
  std::optional<SyncId> closing_sync_;  // the last one, while it runs
};

}  // namespace orrery
