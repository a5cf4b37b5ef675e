#include "patterns/strangler_fig/change_capture.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/data/log_capture.h"
#include "parts/data/store_copy.h"
#include "parts/events/consumer_events.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/timer_key.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

constexpr Name kBackfilledCell{"backfilled routes"};  // the other cells have the names of groups
constexpr Duration kAskAgain = Duration::seconds(1);
constexpr Duration kFenceRetryPause = Duration::milliseconds(100);

// A leader's checkpoint has the number of backfilled routes, and for each system its number of positions and those.
std::vector<std::int64_t> checkpoint_of(std::size_t backfilled, const std::vector<Positions>& systems) {
  std::vector<std::int64_t> checkpoint{static_cast<std::int64_t>(backfilled)};
  for (const Positions& positions : systems) {
    checkpoint.push_back(std::ssize(positions));
    checkpoint.insert(checkpoint.end(), positions.begin(), positions.end());
  }
  return checkpoint;
}

std::vector<Positions> positions_in(const std::vector<std::int64_t>& checkpoint) {
  std::vector<Positions> systems;
  for (std::ptrdiff_t at = 1; at < std::ssize(checkpoint); at += 1 + std::ssize(systems.back())) {
    const auto count = checkpoint.begin() + at;
    systems.emplace_back(count + 1, count + 1 + *count);
  }
  return systems;
}

}  // namespace

const Parameters ChangeCapture::parameters{
    {"lag", ParameterType::distribution, "20ms", "0ns..24h",
     "Delay before a write in one system (legacy or new) is copied to the other, including the time to convert its "
     "format"},
    {"reverse", ParameterType::boolean, "true", "",
     "Also copy writes from the new services to the legacy system, so that switching users back to the legacy system "
     "loses no data",
     against(harms::kLoss, "true",
             "true: copies writes in both directions|false: copies no writes back[ to the legacy system]")},
    {"counter_lead", ParameterType::integer, "1000", "0..1000000000",
     "Amount added to the legacy system's auto-increment id counter when it is copied to a new service, so that their "
     "ids do not collide. With 0, the counter is not copied and the new service's ids start at 1",
     against(harms::kFailures | harms::kWrong, "1000",
             "0: lets the new id sequence restart at 1|starts the new id sequence ahead of the old one")},
    {"backfill.batch", ParameterType::size, "1MiB", "1KiB..1GiB",
     "Size of each batch of the backfill, which copies existing legacy data to a new service"},
    {"backfill.pause", ParameterType::duration, "0ns", "0ns..24h",
     "Pause between batches while existing legacy data is copied to a new service (the backfill). Pausing leaves "
     "capacity for user requests"},
    {"backfill.max_lag", ParameterType::duration, "none", "10ms..24h",
     "The backfill waits while a standby of the new database lags by more than this, does not respond, or has an "
     "unknown lag. If unset, it ignores the standbys (gh-ost: --max-lag-millis)"},
    {"backfill.throttle", ParameterType::choice, "adaptive", "adaptive|threshold",
     "How the backfill keeps to backfill.max_lag. adaptive: it also limits its rate and its batches to what the "
     "standbys replay in that time; threshold: it runs at full speed below the limit, as gh-ost does, so the lag "
     "overshoots"},
    {"on_lost_position", ParameterType::choice, "snapshot", "fail|slot|snapshot",
     "What the capture does if a database has lost its replication slot, for example in a failover. fail: it copies "
     "nothing more from there; slot: it continues at a new slot, which can lose changes; snapshot: it reads the "
     "missing changes from the tables",
     against(harms::kLoss | harms::kBacklog, "snapshot")},
    kCommitEvery,
    kCheckpointOnStop,
};
const std::vector<Field> ChangeCapture::fields{kChangesOpen, calls::kBreaker, calls::kProbesPermitted,
                                               calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> ChangeCapture::events =
    calls::events_with({consuming::kMessageBegun, consuming::kMessageDone, consuming::kWorkFailed, kChangeCopied,
                        kChangeSkipped, kChangeForced, kChangeBlocked, kBackfilled, kInSyncConfirmed, kLogPositionGone,
                        kLogPositionReset, kBatchBackfilled, kBackfillThrottled});
const std::vector<std::string_view> ChangeCapture::orders = calls::orders_with({});

std::unique_ptr<Node> ChangeCapture::make(const ParameterValues& values) {
  return std::make_unique<ChangeCapture>(values);
}

std::string ChangeCapture::contradiction(const ParameterValues& values) {
  if (values.calls().size() < 2)
    return "a change-capture needs at least two calls: the legacy system, then the new services in the facade's order";
  return contradiction_of_calls(values.calls());
}

ChangeCapture::ChangeCapture(const ParameterValues& values)
    : values_(values),
      is_through_calls_(migrates_through_calls(values.group())),
      calls_(values_, *this),
      routes_(calls_.routes()) {}

void ChangeCapture::on_start(Context& ctx) {
  calls_.start(ctx);
  ctx.storage().write(kBackfilledCell, backfilled_, sizeof(std::int64_t));
  on_leadership_changed(ctx);
}

void ChangeCapture::on_restart(Context& ctx) {
  const auto* kept = ctx.storage().read<std::size_t>(kBackfilledCell);
  backfilled_ = ready_ = kept != nullptr ? *kept : is_through_calls_ ? 0 : calls_.routes();
  on_start(ctx);
}

// A deposed leader's late writes are harmless, because each is conditional on a version.
void ChangeCapture::on_leadership_changed(Context& ctx) {
  calls_.forget_calls();
  if (changes_) changes_->abandon(ctx);
  changes_.reset();
  probe_.reset();
  batches_.reset();
  draining_.clear();
  if (is_active() && !ctx.is_stopping()) begin_copying(ctx);
  end_handler(ctx);
}

void ChangeCapture::begin_copying(Context& ctx) {
  const std::vector<std::int64_t> checkpoint = resume_from({});
  if (!checkpoint.empty()) ready_ = std::max(ready_, static_cast<std::size_t>(checkpoint.front()));
  backfilled_ = ready_;
  const auto on_fence = [this](std::size_t system, const StoredEvent& fence, ChangeCopier::Sequence sequence) {
    for (Draining& draining : draining_)
      if (fence_of(draining.asked.route) == fence.key && draining.asked.epoch <= fence.value)
        draining.fences[system == 0 ? 0 : 1] = sequence;
  };
  changes_ = std::make_unique<ChangeCopier>(values_, calls_, backfilled_, on_fence);
  changes_->start(ctx, positions_in(checkpoint));
  probe_ = std::make_unique<FeedEndProbe>(changes_->store(0));
  follow_routes(ctx);
  backfill(ctx);
}

void ChangeCapture::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (const auto* news = envelope.as<RouteNews>()) {
    on_news(ctx, from, *news);
  } else if (!calls_.callers().on_message(ctx, envelope) && changes_ && !probe_->on_message(ctx, envelope)) {
    const bool is_handled = match(
        envelope, [&](const Drain& drain) { on_drain(ctx, from, drain); },
        [&](const KeysCopied& copied) {
          if (copied.remainder == static_cast<std::int64_t>(backfilled_)) end_backfill(ctx, copied.position);
        },
        [&](const database::LagReport& report) {
          if (batches_) batches_->on_lag(ctx, from, report);
        },
        [&](const BacklogQuery& query) {
          controller_ = from;
          probe_->ask(ctx, query);
        });
    if (!is_handled) changes_->on_message(ctx, envelope);
  }
  end_handler(ctx);
}

void ChangeCapture::on_timer(Context& ctx, TimerId timer) {
  if (timer == ask_again_) {
    backfill(ctx);
  } else if (const auto subject = fence_retries_.take(table_key(timer))) {
    raise_fence(ctx, *subject);
  } else if (!calls_.callers().on_timer(ctx, timer) && changes_ && !probe_->on_timer(ctx, timer) &&
             !(batches_ && batches_->on_timer(ctx, timer))) {
    changes_->on_timer(ctx, timer);
  }
  end_handler(ctx);
}

void ChangeCapture::on_reset(Context& ctx, NodeId peer) {
  calls_.callers().on_reset(ctx, peer);
  if (changes_) changes_->on_reset(ctx, peer);
}

bool ChangeCapture::audit(Context&, Audit& audit) {
  if (changes_) changes_->audit(audit);
  return true;
}

void ChangeCapture::on_stop(Context& ctx) {
  if (changes_) changes_->on_stop(ctx);
}

void ChangeCapture::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const std::optional<std::int64_t> subject = calls_.end(ticket);
  if (!subject) return;
  if (*subject == BatchCopier::kSubject) return batches_->on_call_end(ctx, end);
  is_fence(*subject) ? on_fence_end(ctx, *subject, end) : changes_->on_call_end(ctx, *subject, end);
}

void ChangeCapture::backfill(Context& ctx) {
  if (backfilled_ == calls_.routes()) return;
  if (is_through_calls_) {
    batches_ = std::make_unique<BatchCopier>(values_, backfilled_, calls_);
    return batches_->start(ctx);
  }
  ctx.send(changes_->server(0), CopyKeys{changes_->server(backfilled_ + 1), static_cast<std::int64_t>(backfilled_),
                                         static_cast<std::int64_t>(calls_.routes()), values_.size("backfill.batch"),
                                         values_.duration("backfill.pause")});
  ctx.reset_timer(ask_again_, kBackfill, kAskAgain);
}

void ChangeCapture::end_backfill(Context& ctx, std::int64_t position) {
  ctx.record(kBackfilled, {.service = changes_->server(++backfilled_), .position = position});
  changes_->release(ctx, position);
  ctx.storage().write(kBackfilledCell, backfilled_, sizeof(std::int64_t));
  ready_kept_ = ctx.storage().sync();
  batches_.reset();
  backfill(ctx);
}

// Nobody may be sent to a new service that would be filled again after a crash.
void ChangeCapture::on_synced(Context& ctx, SyncId sync) {
  if (changes_) changes_->on_synced(ctx, sync);
  if (sync == ready_kept_) {
    ready_ = backfilled_;
    if (controller_ != kNoNode) ctx.send(controller_, Backfilled{ready_});
  }
  if (changes_ && token() != 0) hand_down(ctx, checkpoint_of(ready_, changes_->saved_positions()));
}

void ChangeCapture::on_news(Context& ctx, NodeId controller, const RouteNews& news) {
  controller_ = controller;
  if (changes_) ctx.send(controller, Backfilled{ready_});
  // What was put off is not waited for any longer.
  std::erase_if(draining_, [&](const Draining& draining) {
    return draining.asked.route < news.routes->size() &&
           draining.asked.epoch < (*news.routes)[draining.asked.route].epoch;
  });
  for (std::size_t route = 0; route < news.routes->size(); ++route) routes_.adopt(route, (*news.routes)[route]);
  follow_routes(ctx);
}

void ChangeCapture::follow_routes(Context& ctx) {
  for (std::size_t route = 0; changes_ && route < calls_.routes(); ++route)
    changes_->set_retired(ctx, route,
                          routes_[route].step.stage == Stage::retired && routes_[route].next.stage == Stage::retired);
}

void ChangeCapture::on_drain(Context& ctx, NodeId controller, const Drain& drain) {
  std::erase_if(draining_, [&](const Draining& draining) { return draining.asked.route == drain.route; });
  draining_.push_back({controller, drain});
  for (const std::size_t side : {0u, 1u}) raise_fence(ctx, fence_subject(drain.route, side));
}

void ChangeCapture::raise_fence(Context& ctx, std::int64_t subject) {
  for (const Draining& draining : draining_)
    for (const std::size_t side : {0u, 1u}) {
      if (fence_subject(draining.asked.route, side) != subject) continue;
      const Origin origin = calls_.next_origin(ctx);
      const Operation operation{kRaise, fence_of(draining.asked.route), draining.asked.epoch};
      return calls_.call(ctx, draining.system(side),
                         {origin, idempotency_key(origin), operation, kDefaultWireSize, Duration::max()}, subject);
    }
}

// Where changes go one way the new system's feed is not read: its fence is all that is waited for.
void ChangeCapture::on_fence_end(Context& ctx, std::int64_t subject, const CallEnd& end) {
  if (!end.is_ok || !end.is_full || end.result.version == 0)
    return fence_retries_.set(table_key(ctx.set_timer(kLag, kFenceRetryPause)), subject);
  for (Draining& draining : draining_)
    for (const std::size_t side : {0u, 1u}) {
      if (fence_subject(draining.asked.route, side) != subject) continue;
      const bool is_event_store = has_event_log(*changes_->store(draining.system(side)).kind);
      if (is_event_store && end.result.version < draining.asked.epoch) continue;  // the call of an earlier cutover
      if (side == 1 && !values_.boolean("reverse"))
        draining.fences[side] = 0;
      else if (is_event_store)
        draining.feed_ends[side] = end.result.value;
    }
}

bool ChangeCapture::is_drained(Draining& draining) const {
  bool is_drained = ready_ > draining.asked.route;
  for (const std::size_t side : {0u, 1u}) {
    std::optional<ChangeCopier::Sequence>& fence = draining.fences[side];
    if (const std::optional<std::int64_t> end = draining.feed_ends[side]; end && !fence)
      fence = changes_->sequence_after(draining.system(side), *end);
    is_drained = is_drained && fence &&
                 (!waits_for_writes() || changes_->has_copied(draining.asked.route, draining.system(side), *fence));
  }
  return is_drained;
}

void ChangeCapture::end_handler(Context& ctx) {
  if (batches_ && batches_->is_done() && changes_->has_copied_history()) end_backfill(ctx, 0);
  for (auto draining = draining_.begin(); draining != draining_.end();) {
    if (!is_drained(*draining)) {
      ++draining;
      continue;
    }
    const Drain& asked = draining->asked;
    ctx.record(kInSyncConfirmed, {.service = changes_->server(asked.route + 1),
                                  .share_before = asked.from,
                                  .share_after = asked.to,
                                  .epoch = asked.epoch});
    ctx.send(draining->controller, Drained{asked.route, asked.epoch});
    draining = draining_.erase(draining);
  }
  if (probe_)
    for (const FeedEndProbe::Answer& feed : probe_->take_answers())
      ctx.send(controller_, BacklogReport{feed.query.asked, changes_->backlog(feed)});
  const std::int64_t open = changes_ ? changes_->open_keys() : 0;
  ctx.hold_events(open);
  ctx.expose(kChangesOpen, open);
}

}  // namespace orrery::strangler
