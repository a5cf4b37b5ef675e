#include "patterns/cqrs/outbox_poller.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {
constexpr Name kPollDue{"outbox-due"};
constexpr Duration kPollTimeout = Duration::seconds(2);
}  // namespace

OutboxPoller::OutboxPoller(const ParameterValues& values, std::span<const NodeId> stores, KeyShare keys)
    : interval_(values.duration("poll")),
      lock_(values.word("shares") == "messages" ? values.duration("lock") : Duration()),
      batch_max_(values.integer("batch")),
      keys_(keys) {
  for (const NodeId node : stores) tables_.push_back({node});
}

void OutboxPoller::poll(Context& ctx) {
  if (ctx.is_stopping()) return;
  timer_ = ctx.set_timer(kPollDue, interval_);
  const Instant now = ctx.clock();
  for (Table& table : tables_) {
    if (!table.batch.empty() || (table.requested && now - *table.requested < kPollTimeout)) continue;
    table.requested = now;
    ctx.send(table.store, TakeUnsent{now.nanoseconds(), batch_max_, keys_, lock_});
  }
}

std::optional<std::size_t> OutboxPoller::accept(NodeId from, const Unsent& unsent) {
  const auto table = std::ranges::find(tables_, from, &Table::store);
  if (table == tables_.end() || table->requested != Instant::nanoseconds(unsent.number)) return {};
  table->requested.reset();
  table->batch = unsent.positions;
  return static_cast<std::size_t>(table - tables_.begin());
}

void OutboxPoller::mark_sent(Context& ctx, std::size_t store) {
  Table& table = tables_[store];
  if (table.batch.empty()) return;
  const bool was_full = std::ssize(table.batch) == batch_max_;
  ctx.send(table.store, MarkSent{std::exchange(table.batch, {})});
  if (!was_full) return;
  ctx.cancel_timer(timer_);
  poll(ctx);
}

bool OutboxPoller::on_timer(Context& ctx, TimerId timer) {
  if (timer != timer_) return false;
  poll(ctx);
  return true;
}

// The next poll repeats the request.
void OutboxPoller::on_reset(NodeId peer) {
  for (Table& table : tables_)
    if (table.store == peer) table.requested.reset();
}

}  // namespace orrery
