#include "parts/data/store_copy.h"

#include <algorithm>

#include "parts/protocol/store_events.h"

namespace orrery {

using namespace store;

void StoreCopy::on_asked(Context& ctx, NodeId from, const CopyKeys& asked) {
  if (migrator_ && asked_.remainder == asked.remainder && asked_.to == asked.to) {
    if (is_copied_) ctx.send(asker_, KeysCopied{asked_.remainder, end_});
    return;
  }
  asker_ = from;
  asked_ = asked;
  is_copied_ = false;
  const auto is_wanted = [remainder = asked.remainder, modulus = asked.modulus](std::int64_t key) {
    return key >= 0 && key % modulus == remainder;
  };
  const Bytes size = std::max<Bytes>(1, store_.part(is_wanted).size + before_ / asked.modulus);
  parts_ = (size + asked.batch - 1) / asked.batch;
  migrator_ =
      std::make_unique<Migrator>(CopyRules{.batch = asked.batch, .pause = asked.pause}, static_cast<CopyOwner&>(*this));
  migrator_->begin(ctx, ctx.clock().nanoseconds(), {asked.remainder, asked.remainder + 1}, asked.to, is_wanted, size);
}

StateMachine::Part StoreCopy::part_to_copy(const StateMachine::KeyTest& is_wanted) {
  StateMachine::Part part = store_.part(is_wanted);
  part.size += before_ / asked_.modulus / parts_;
  return part;
}

void StoreCopy::on_taken(Context& ctx, NodeId from, const BatchTaken& taken) {
  if (!migrator_) return;
  if (taken.next <= parts_)
    ctx.record(kPartCopied, {.target = from, .copied = taken.next, .total = parts_, .route = asked_.remainder});
  migrator_->on_taken(ctx, from, taken);
}

void StoreCopy::on_written(std::span<const StoredEvent> events) {
  if (migrator_)
    for (const StoredEvent& event : events) migrator_->on_event(event);
}

void StoreCopy::on_copied(Context& ctx) {
  is_copied_ = true;
  migrator_->stop(ctx);
  ctx.send(asker_, KeysCopied{asked_.remainder, end_});
}

void StoreCopy::on_batch(Context& ctx, NodeId from, const CopyBatch& batch) {
  const BatchTaken answer = store_.join(ctx, from, batch);
  taken_.push_back({store_.latest(), from, answer});
  on_synced(ctx);
}

void StoreCopy::on_synced(Context& ctx) {
  for (; !taken_.empty() && store_.is_durable(taken_.front().write); taken_.pop_front())
    ctx.send(taken_.front().source, taken_.front().taken);
}

bool StoreCopy::on_timer(Context& ctx, TimerId timer) { return migrator_ && migrator_->on_timer(ctx, timer); }

}  // namespace orrery
