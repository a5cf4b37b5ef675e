#include "parts/data/store.h"

#include <algorithm>
#include <limits>

#include "base/core/log_compaction.h"
#include "parts/data/change_log.h"
#include "parts/data/feed_numbers.h"
#include "parts/data/journal.h"
#include "parts/data/log_capture.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/store_events.h"

namespace orrery {

using namespace store;

namespace {
constexpr Name kLog{"events"};
constexpr Name kTelling{"telling-of-changes"};
constexpr Name kConfirmed{"confirmed-by-followers"};
}  // namespace

void Store::recall(Context& ctx) {
  recalled_ = static_cast<std::int64_t>(ctx.storage().length(kLog));
  if (const auto* saved = ctx.storage().read<Checkpoint>(kLog)) {
    checkpoint_ = *saved;
    data_.restore(saved->data.state);
    compacted_->restore(saved->data.state);
    copies_ = saved->copies;
    first_position_ = settled_ = end_ = saved->next_position;
  }
  std::int64_t events = checkpoint_.events;
  for (auto entry = static_cast<std::int64_t>(ctx.storage().first(kLog)); entry < recalled_; ++entry) {
    const Kept& kept = ctx.storage().entry<Kept>(kLog, static_cast<std::size_t>(entry));
    redo(kept, data_, copies_);
    if (kept.batch) continue;
    if (kept.place.position >= first_position_) place(kept.place, entry);
    ++events;
  }
  while (next_position() < first_unused_position(ctx)) take_position(ctx);
  // What was under way at the crash is no more.
  std::replace(places_.begin(), places_.end(), kOpen, kHole);
  if (recalled_ > 0) ctx.record(kRecalled, {.events = events});
  if (!rules_.has_outbox) feed_.forget_to(next_position());
  if (const auto* confirmed = ctx.storage().read<Confirmed>(kConfirmed)) forget_confirmed(*confirmed);
  outbox_.recall(ctx);
  publish(ctx);
}

bool Store::on_message(Context& ctx, const Envelope& envelope) {
  return outbox_.on_message(ctx, envelope) ||
         match(
             envelope, [&](const Fetch& fetch) { on_fetch(ctx, envelope.from(), fetch); },
             [&](const BeginSnapshot&) { in_snapshot_.insert(envelope.from()); },
             [&](const ConfirmRead& confirm) { on_confirm(ctx, envelope.from(), confirm); });
}

void Store::on_fetch(Context& ctx, NodeId follower, const Fetch& fetch) {
  const std::int64_t count = std::min(fetch.max, feed_.first() - fetch.from);
  if (count <= 0 || fetch.from == kFeedEnd) in_snapshot_.erase(follower);
  if (!in_snapshot_.contains(follower)) return feed_.on_fetch(ctx, follower, fetch);
  Feed::Page page;
  read(ctx, fetch.from, count, page);
  ctx.send(follower, Fetched{fetch.from, fetch.from + count, feed_.end(),
                             std::make_shared<const std::vector<StoredEvent>>(std::move(page.events)), fetch.reader,
                             std::move(page.places)});
}

void Store::on_confirm(Context& ctx, NodeId follower, const ConfirmRead& confirm) {
  const auto* kept = ctx.storage().read<Confirmed>(kConfirmed);
  Confirmed confirmed = kept == nullptr ? Confirmed() : *kept;
  // A follower's first confirmation can lie in the deleted part, which a restart must not bring back.
  confirmed[follower] = std::max({confirmed[follower], confirm.to, feed_.first()});
  forget_confirmed(confirmed);
  ctx.storage().write(kConfirmed, std::move(confirmed), kDefaultWireSize);
  ctx.storage().sync();
}

// What the slowest of them needs is kept.
void Store::forget_confirmed(const Confirmed& confirmed) {
  std::int64_t least = std::numeric_limits<std::int64_t>::max();
  for (const auto& [follower, position] : confirmed) least = std::min(least, position);
  feed_.forget_to(least);
}

std::optional<std::int64_t> Store::begin(Context& ctx) {
  if (!rules_.numbers_at_begin) return {};
  return take_position(ctx);
}

std::int64_t Store::take_position(Context& ctx) {
  const auto position = next_position();
  places_.push_back(kOpen);
  begun_.push_back(ctx.wall_clock());
  return position;
}

void Store::give_up(std::optional<std::int64_t> position) {
  if (position >= first_position_) places_[slot(*position)] = kHole;
}

Result Store::carry_out(Context& ctx, const Origin& origin, IdempotencyKey effect, const Operation& operation,
                        std::optional<std::int64_t> position) {
  events_.clear();
  Result result;
  if (machine().is_read(operation.what)) {
    result = machine().read(operation);
  } else if (const auto known = data_.effects().answer(origin, effect)) {
    result = *known;
  } else {
    result = data_.carry_out(origin, effect, operation, events_);
    data_.forget(origin);
    if (const Bytes size = inserted_bytes(operation); size > 0 && result.status == AnswerStatus::ok) {
      Kept rows;
      rows.batch = std::make_shared<const CopyBatch>(
          CopyBatch{.range = {}, .changes = std::make_shared<const std::vector<StoredEvent>>()});
      ctx.storage().append(kLog, rows, size);
      disk_.wrote();
    }
  }
  // A later change of an entity never has an earlier position: a row is locked while its change has a number.
  const std::int64_t* latest = position ? latest_.find(static_cast<std::uint64_t>(operation.key)) : nullptr;
  if (events_.empty() || (latest != nullptr && *latest > *position)) give_up(std::exchange(position, {}));
  for (const StoredEvent& event : events_) {
    const std::int64_t at = position ? *std::exchange(position, {}) : take_position(ctx);
    const FeedPlace where{at, begun_[slot(at)]};
    place(where, recalled_ + static_cast<std::int64_t>(disk_.latest()));
    if (rules_.numbers_at_begin) latest_.set(static_cast<std::uint64_t>(event.key), at);
    ctx.storage().append(kLog, Kept{where, event}, kStoredEventSize);
    if (compacted_) compact(ctx);
    disk_.wrote();
    ctx.record(kStored,
               {.client = origin.client, .position = at, .client_operation = origin.operation, .key = event.key});
    journal(ctx).applied(ctx.self(), event);
  }
  return result;
}

BatchTaken Store::join(Context& ctx, NodeId source, const CopyBatch& batch) {
  const auto verdict = copies_.judge(source, batch);
  if (verdict == CopiesTaken::Verdict::first || verdict == CopiesTaken::Verdict::next) {
    Kept joined;
    joined.source = source;
    joined.batch = std::make_shared<const CopyBatch>(batch);
    redo(joined, data_, copies_);
    ctx.storage().append(kLog, joined, batch.size);
    disk_.wrote();
  }
  return copies_.answer(source, batch);
}

// Of an earlier copy nothing need be dropped: no key leaves a store, and the later one has them all.
void Store::redo(const Kept& kept, Data& data, CopiesTaken& copies) {
  if (!kept.batch) return data.evolve(kept.event);
  if (kept.batch->changes == nullptr) {
    data.join(kept.batch->part);
  } else {
    for (const StoredEvent& event : *kept.batch->changes) data.evolve(event);
  }
  copies.take(kept.source, *kept.batch);
}

std::int64_t Store::first_needed(Context& ctx) const {
  if (followers_.empty()) return settled_;
  const std::int64_t held = std::min(feed_.settled(), feed_held_from(ctx, ctx.position(), followers_));
  std::int64_t position = first_position_;
  for (; position < held; ++position)
    if (const std::int64_t entry = places_[slot(position)];
        entry >= 0 &&
        journal(ctx).is_owed(ctx.storage().entry<Kept>(kLog, static_cast<std::size_t>(entry)).event.origin))
      break;
  return position;
}

void Store::compact(Context& ctx) {
  Storage& storage = ctx.storage();
  auto* disk = due_for_compaction(storage, kLog, static_cast<std::size_t>(checkpoint_.data.size / kStoredEventSize));
  if (disk == nullptr) return;
  const std::int64_t needed = first_needed(ctx);
  if (needed == first_position_) return;
  std::size_t end = storage.first(kLog);
  for (const std::size_t durable = disk->durable_length(kLog); end < durable; ++end) {
    const Kept& kept = storage.entry<Kept>(kLog, end);
    if (kept.place.position >= needed) break;
    redo(kept, *compacted_, checkpoint_.copies);
    if (kept.batch) continue;
    ++checkpoint_.events;
    checkpoint_.next_position = std::max(checkpoint_.next_position, kept.place.position + 1);
  }
  checkpoint_.data = compacted_->part();
  disk->compact(kLog, end, StoredValue::of(checkpoint_));
  const auto freed = static_cast<std::ptrdiff_t>(needed - std::exchange(first_position_, needed));
  places_.erase(places_.begin(), places_.begin() + freed);
  begun_.erase(begun_.begin(), begun_.begin() + freed);
}

void Store::place(const FeedPlace& place, std::int64_t entry) {
  const auto position = slot(place.position);
  if (position >= places_.size()) {
    places_.resize(position + 1, kOpen);
    begun_.resize(position + 1);
  }
  places_[position] = entry;
  begun_[position] = place.begun;
}

void Store::sync(Context& ctx) {
  disk_.begin_sync(ctx);
  if (rules_.numbers_at_begin) publish(ctx);
}

void Store::on_synced(Context& ctx, SyncId sync) {
  disk_.on_synced(sync);
  publish(ctx);
}

void Store::publish(Context& ctx) {
  const auto count = next_position();
  const auto is_visible = [&](std::int64_t position) {
    const std::int64_t entry = places_[slot(position)];
    return entry >= 0 && entry < durable_entries();
  };
  for (std::int64_t position = end_; position < count; ++position)
    if (is_visible(position)) end_ = position + 1;
  while (settled_ < end_ && (places_[slot(settled_)] == kHole || is_visible(settled_))) ++settled_;
  if (rules_.delay == Duration()) return feed_.grow_to(ctx, end_, settled_);
  if (!untold_.empty() && untold_.back().end == end_ && untold_.back().settled == settled_) return;
  untold_.push_back({ctx.clock() + rules_.delay, end_, settled_});
  if (untold_.size() == 1) telling_ = ctx.set_timer(kTelling, rules_.delay);
}

bool Store::on_timer(Context& ctx, TimerId timer) {
  if (timer != telling_) return feed_.on_timer(ctx, timer);
  for (; !untold_.empty() && untold_.front().due <= ctx.clock(); untold_.pop_front())
    feed_.grow_to(ctx, untold_.front().end, untold_.front().settled);
  if (!untold_.empty()) telling_ = ctx.set_timer(kTelling, untold_.front().due - ctx.clock());
  return true;
}

void Store::read(Context& ctx, std::int64_t from, std::int64_t count, Feed::Page& page) const {
  ORRERY_CHECK(from >= first_position_, "no read of a compacted position");
  for (std::int64_t position = from; position < from + count; ++position) {
    const std::int64_t entry = places_[slot(position)];
    if (entry < 0 || entry >= durable_entries()) continue;
    const Kept& kept = ctx.storage().entry<Kept>(kLog, static_cast<std::size_t>(entry));
    page.events.push_back(kept.event);
    page.places.push_back(kept.place);
  }
}

void Store::audit(Context& ctx, Audit& audit) const {
  audit.holds(machine());
  if (!audit.wants_events()) return;
  outbox_.audit(audit);
  const std::int64_t first = std::max(first_position_, in_snapshot_.empty() ? feed_.first() : 0);
  for (std::int64_t position = first; position < next_position(); ++position)
    if (const std::int64_t entry = places_[slot(position)]; entry >= 0)
      audit.offers(Audit::kOwnPartition, position,
                   ctx.storage().entry<Kept>(kLog, static_cast<std::size_t>(entry)).event);
}

}  // namespace orrery
