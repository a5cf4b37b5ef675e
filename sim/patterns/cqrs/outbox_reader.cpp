#include "patterns/cqrs/outbox_reader.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "parts/data/journal.h"
#include "parts/data/outbox.h"

namespace orrery {

namespace {

class OutboxReader final : public EventReader {
 public:
  OutboxReader(const ParameterValues& relay, const GroupSpec& source, KeyShare keys, EventSink& sink)
      : interval_(relay.duration("poll")),
        lock_(relay.word("shares") == "messages" ? relay.duration("lock") : Duration()),
        batch_max_(relay.integer("batch")),
        keys_(keys),
        sink_(sink) {
    for (const NodeId node : source.nodes) tables_.push_back({node});
  }

  void start(Context& ctx, const Positions&, const FeedHoles&) override { poll(ctx); }

  bool on_message(Context& ctx, const Envelope& envelope) override {
    const auto* unsent = envelope.as<Unsent>();
    const auto table = std::ranges::find(tables_, envelope.from(), &Table::store);
    if (unsent == nullptr || table == tables_.end()) return false;
    if (table->requested != Instant::nanoseconds(unsent->number)) return true;
    table->requested.reset();
    if (unsent->events.empty() || ctx.is_stopping()) return true;
    table->batch = unsent->positions;
    EventBatch batch{.partition = static_cast<std::int32_t>(table - tables_.begin()),
                     .source = table->store,
                     .from = table->batch.front(),
                     .next = table->batch.back() + 1,
                     .events = std::make_shared<const std::vector<StoredEvent>>(unsent->events)};
    for (const std::int64_t position : table->batch) batch.places.push_back({position, {}});
    sink_.on_events(ctx, batch);
    return true;
  }

  bool on_timer(Context& ctx, TimerId timer) override {
    if (timer != timer_) return false;
    poll(ctx);
    return true;
  }

  // The next poll repeats the request.
  void on_reset(Context&, NodeId peer) override {
    for (Table& table : tables_)
      if (table.store == peer) table.requested.reset();
  }

  void acknowledge(Context& ctx, std::int32_t partition, std::int64_t next) override {
    Table& table = tables_[static_cast<std::size_t>(partition)];
    if (table.batch.empty() || next <= table.batch.back()) return;
    const bool was_full = std::ssize(table.batch) >= batch_max_;
    ctx.send(table.store, MarkSent{std::exchange(table.batch, {})});
    if (!was_full) return;
    ctx.cancel_timer(timer_);
    poll(ctx);
  }

  void audit(NodeId self, Audit& audit) const override {
    audit.polls_outbox(self);
    for (const Envelope& envelope : audit.inbound())
      if (const auto* unsent = envelope.as<Unsent>())
        for (const StoredEvent& event : unsent->events) audit.offers_to(self, event);
  }

 private:
  static constexpr Name kPollDue{"outbox-due"};
  static constexpr Duration kPollTimeout = Duration::seconds(2);

  struct Table {
    NodeId store = kNoNode;
    std::vector<std::int64_t> batch = {};  // the positions that were taken and are not marked yet
    std::optional<Instant> requested = {};
  };

  void poll(Context& ctx) {
    if (ctx.is_stopping()) return;
    timer_ = ctx.set_timer(kPollDue, interval_);
    const Instant now = ctx.clock();
    for (Table& table : tables_) {
      if (!table.batch.empty() || (table.requested && now - *table.requested < kPollTimeout)) continue;
      table.requested = now;
      ctx.send(table.store, TakeUnsent{now.nanoseconds(), batch_max_, keys_, lock_});
    }
  }

  const Duration interval_, lock_;
  const std::int64_t batch_max_;
  const KeyShare keys_;
  EventSink& sink_;
  std::vector<Table> tables_;
  TimerId timer_;
};

}  // namespace

std::unique_ptr<EventReader> make_outbox_reader(const ParameterValues& relay, const GroupSpec& source, KeyShare keys,
                                                EventSink& sink) {
  return std::make_unique<OutboxReader>(relay, source, keys, sink);
}

}  // namespace orrery
