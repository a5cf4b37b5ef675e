#include "parts/consumer/log_follower.h"

#include <algorithm>
#include <utility>

#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/data/log_capture.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {
constexpr Name kCommitDue{"position-due"}, kConfirmDue{"confirm-due"};
}  // namespace

LogFollower::LogFollower(Rules rules)
    : rules_(std::move(rules)),
      reader_(rules_.make_reader ? rules_.make_reader(*this)
                                 : as_source(*rules_.reader.source).make_reader(rules_.reader, *this)) {}

bool LogFollower::start(Context& ctx, const Positions& handed_down) {
  const auto* own = ctx.storage().read<Positions>(rules_.cell);
  if (own != nullptr) saved_ = *own;
  for (std::int32_t partition = 0; partition < std::ssize(handed_down); ++partition) {
    std::int64_t& position = position_in(saved_, partition);
    position = std::max(position, handed_down[static_cast<std::size_t>(partition)]);
  }
  read_ = done_ = saved_;
  resume(ctx);
  if (const Duration every = rules_.commit_every.value_or(Duration()); every > Duration())
    commit_due_ = ctx.set_timer(kCommitDue, every);
  if (rules_.confirm_every) confirm_due_ = ctx.set_timer(kConfirmDue, *rules_.confirm_every);
  return own != nullptr || !handed_down.empty();
}

bool LogFollower::on_timer(Context& ctx, TimerId timer) {
  if (timer == commit_due_ && rules_.commit_every) {
    commit_due_ = ctx.set_timer(kCommitDue, *rules_.commit_every);
    is_commit_due_ = true;
    commit_if_due(ctx);
  } else if (timer == confirm_due_ && rules_.confirm_every) {
    confirm_due_ = ctx.set_timer(kConfirmDue, *rules_.confirm_every);
    confirm(ctx);
  } else {
    return reader_->on_timer(ctx, timer);
  }
  return true;
}

void LogFollower::on_events(Context& ctx, const EventBatch& batch) {
  if (rules_.reader.stops_at_deleted && batch.first > batch.from) return on_gap(ctx, batch);
  if (rules_.on_batch) rules_.on_batch(ctx, batch);
  for (std::size_t n = 0; n < batch.events->size(); ++n) {
    const StoredEvent& event = (*batch.events)[n];
    if (!rules_.keys.has(event.key)) continue;
    const std::int64_t position = batch.places[n].position;
    const std::int64_t behind = std::max<std::int64_t>(0, batch.end - position - 1);
    open_.push_back({{event, batch.source, batch.partition, position, behind, first_ + open_.size()}, position + 1});
    position_in(read_, batch.partition) = position + 1;
    ++waiting_;
    ++unfinished_;
  }
  pass_to(ctx, batch.partition, batch.next);
}

// The positions before `next` have no further event for this follower.
void LogFollower::pass_to(Context& ctx, std::int32_t partition, std::int64_t next) {
  if (std::exchange(position_in(read_, partition), next) == next) return;
  open_.push_back({{.partition = partition}, next, true});
  advance(ctx);
}

void LogFollower::on_gap(Context& ctx, const EventBatch& batch) {
  const OnGap choice = batch.from == 0 ? rules_.on_missing.value_or(rules_.on_lost) : rules_.on_lost;
  if (choice == OnGap::fail)
    return ctx.record(kLogPositionGone, {.store = batch.source, .position = batch.from, .log_start = batch.first});
  ctx.record(
      kLogPositionReset,
      {.store = batch.source, .position = batch.from, .log_start = batch.first, .has_snapshot = choice != OnGap::skip});
  if (choice == OnGap::skip) {
    pass_to(ctx, batch.partition, batch.first);
  } else {
    send_to_replicas(ctx, replicas_of(static_cast<std::size_t>(batch.partition)), BeginSnapshot{});
    position_in(read_, batch.partition) = choice == OnGap::read_all ? 0 : batch.from;
  }
  resume(ctx);
}

const LogFollower::Item* LogFollower::take() {
  if (waiting_ == 0) return nullptr;
  untaken_ = std::max(untaken_, first_);
  while (open_[untaken_ - first_].is_finished) ++untaken_;
  --waiting_;
  return &item(untaken_++);
}

void LogFollower::finish(Context& ctx, Ticket ticket) {
  open_[ticket - first_].is_finished = true;
  --unfinished_;
  advance(ctx);
}

void LogFollower::advance(Context& ctx) {
  for (; !open_.empty() && open_.front().is_finished; open_.pop_front(), ++first_) {
    const Open& open = open_.front();
    position_in(done_, open.item.partition) = open.next;
    disk_.wrote();
    if (rules_.commit_every != Duration()) reader_->acknowledge(ctx, open.item.partition, open.next);
  }
  commit_if_due(ctx);
}

void LogFollower::note_write(Context& ctx) {
  disk_.wrote();
  commit_if_due(ctx);
}

// One sync at a time: the next one covers all events finished meanwhile.
void LogFollower::commit_if_due(Context& ctx) {
  if (!rules_.commit_every || is_saving()) return;
  const bool is_due = std::exchange(is_commit_due_, false) || rules_.commit_every == Duration() ||
                      (rules_.commits_on_stop && ctx.is_stopping());
  if (!is_due || disk_.is_durable(disk_.latest())) return;
  syncing_ = done_;
  saving_ = disk_.latest();
  ctx.storage().write(rules_.cell, done_, static_cast<Bytes>(sizeof(std::int64_t) * (done_.size() + 1)));
  disk_.begin_sync(ctx);
}

void LogFollower::on_synced(Context& ctx, SyncId sync) {
  if (!disk_.on_synced(sync)) return;
  saved_ = syncing_;
  for (std::size_t partition = 0; rules_.commit_every == Duration() && partition < saved_.size(); ++partition)
    reader_->acknowledge(ctx, static_cast<std::int32_t>(partition), saved_[partition]);
  if (rules_.frees_feed) hold_feed(ctx, rules_.reader.source->nodes.front(), saved_);
  if (rules_.has_slot && !rules_.confirm_every && !saved_.empty())
    send_to_replicas(ctx, replicas_of(0), ConfirmRead{saved_.front()});
  commit_if_due(ctx);
}

void LogFollower::confirm(Context& ctx) {
  const GroupSpec& source = *rules_.reader.source;
  const Positions& confirmed = rules_.confirms_unsaved ? done_ : saved_;
  for (std::size_t partition = 0; partition < (rules_.has_slot ? 1 : source.nodes.size()); ++partition) {
    const auto position = [&](const Positions& all) {
      return partition < all.size() ? std::max<std::int64_t>(0, all[partition]) : 0;
    };
    send_to_replicas(ctx, replicas_of(partition), ConfirmRead{position(confirmed)});
    ctx.record(cqrs::kReadConfirmed,
               {.store = source.nodes[partition], .position = position(confirmed), .saved_position = position(saved_)});
  }
}

std::int64_t& LogFollower::position_in(Positions& positions, std::int32_t partition) const {
  const auto at = static_cast<std::size_t>(partition);
  if (positions.size() <= at) positions.resize(at + 1, rules_.reader.starts_at_latest ? kFeedEnd : 0);
  return positions[at];
}

std::span<const NodeId> LogFollower::replicas_of(std::size_t partition) const {
  const std::span<const NodeId> nodes = rules_.reader.source->nodes;
  return rules_.has_slot ? nodes : nodes.subspan(partition, 1);
}

void LogFollower::audit(NodeId self, Audit& audit, bool with_held) const {
  if (!rules_.make_reader) audit.resumes(self, done_, rules_.keys);
  reader_->audit(self, audit);
  for (const Open& open : open_)
    if (with_held && !open.is_finished) audit.offers_to(self, open.item.event);
}

}  // namespace orrery
