#include "patterns/strangler_fig/batch_copier.h"

#include <algorithm>
#include <utility>

#include "parts/data/key_value.h"
#include "parts/protocol/bulk_rows.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

constexpr Name kLagPollDue{"lag-poll-due"};
constexpr Duration kBatchRetryPause = Duration::milliseconds(100);
constexpr Duration kLagPollMax = Duration::milliseconds(100);
constexpr Duration kLagUnknownAfter = Duration::seconds(1);
// Far above the users' keys, so that a batch replaces no cache entry and waits for no lock.
constexpr std::int64_t kFirstBatchKey = 1'000'000'000'000'000;

}  // namespace

BatchCopier::BatchCopier(const ParameterValues& capture, std::size_t route, CaptureCalls& calls)
    : calls_(calls),
      route_(route),
      batch_max_(capture.size("backfill.batch")),
      pause_(capture.duration("backfill.pause")) {
  const std::vector<SystemBehind> systems = systems_behind(capture);
  target_ = systems[route + 1].stores.front();
  if (const ParameterValues& legacy = systems[0].stores.front()->values; legacy.has("data_size"))
    total_ = std::max<Bytes>(1, legacy.size("data_size") / (std::ssize(systems) - 1));
  if (!capture.has("backfill.max_lag") || !has_standbys(*target_)) return;
  const Duration lag_max = capture.duration("backfill.max_lag");
  throttle_.emplace(lag_max, batch_max_, capture.word("backfill.throttle") == "adaptive");
  poll_interval_ = std::min(lag_max / 10, kLagPollMax);
}

void BatchCopier::start(Context& ctx) {
  reported_ = ctx.clock();
  total_ == 0 ? call(ctx) : await_turn(ctx);
}

void BatchCopier::await_turn(Context& ctx) {
  if (!throttle_) return begin_batch(ctx, batch_max_);
  state_ = State::waiting;
  waiting_since_ = ctx.clock();
  ask_for_lag(ctx);
}

void BatchCopier::ask_for_lag(Context& ctx) {
  if (ctx.clock() - reported_ > kLagUnknownAfter) hold(ctx, ThrottleReason::unknown, kNoNode);
  for (const NodeId server : target_->nodes) ctx.send(server, database::LagQuery{ctx.clock()}, Transport::datagram);
  ctx.reset_timer(poll_due_, kLagPollDue, poll_interval_);
}

void BatchCopier::on_lag(Context& ctx, NodeId primary, const database::LagReport& report) {
  if (!throttle_ || std::ranges::count(target_->nodes, primary) == 0) return;
  const bool is_first = batches_ == 0 && ctx.clock() - waiting_since_ < kLagUnknownAfter;
  reported_ = ctx.clock();
  throttle_->on_lag(report.asked, report.lag);
  if (state_ != State::waiting || report.asked < waiting_since_) return;
  if (report.is_silent) {
    // At the start of a run, no standby has answered a heartbeat yet.
    if (!is_first) hold(ctx, ThrottleReason::silent, report.standby);
  } else if (const Bytes size = throttle_->allowance(); size > 0) {
    begin_batch(ctx, size);
  } else {
    hold(ctx, ThrottleReason::lag, report.standby);
  }
}

void BatchCopier::hold(Context& ctx, ThrottleReason reason, NodeId peer) {
  if (std::exchange(reason_, reason) == reason) return;
  ctx.record(kBackfillThrottled, {.standby = peer, .reason = reason, .route = route_});
}

void BatchCopier::begin_batch(Context& ctx, Bytes size) {
  if (reason_) hold(ctx, ThrottleReason::lag, kNoNode);
  batch_ = std::min(size, total_ - copied_);
  ++batches_;
  state_ = State::reading;
  call(ctx);
}

// Every attempt to write a batch is the same operation, so that a store inserts it once.
void BatchCopier::call(Context& ctx) {
  if (state_ != State::writing) origin_ = calls_.next_origin(ctx);
  const std::int64_t key = state_ == State::probing ? static_cast<std::int64_t>(route_) : kFirstBatchKey + batches_;
  CallRequest request{origin_, idempotency_key(origin_), {KeyValueStore::kGet, key}};
  if (state_ == State::reading) request.operation.body = StoredValue::of(BulkRead{batch_});
  if (state_ == State::writing) {
    request.operation = {kBulkInsert, key, batch_};
    request.size += batch_;
  }
  calls_.call(ctx, state_ == State::reading ? 0 : route_ + 1, request, kSubject);
}

void BatchCopier::on_call_end(Context& ctx, const CallEnd& end) {
  if (state_ == State::probing && end.is_ok) {
    state_ = State::done;
  } else if (!end.is_ok || !end.is_full) {
    step_due_ = ctx.set_timer(kBackfill, kBatchRetryPause);
  } else if (state_ == State::reading) {
    state_ = State::writing;
    origin_ = calls_.next_origin(ctx);
    call(ctx);
  } else {
    end_batch(ctx);
  }
}

void BatchCopier::end_batch(Context& ctx) {
  copied_ += batch_;
  ctx.record(kBatchBackfilled, {.target = target_->nodes.front(),
                                .copied = copied_,
                                .total = total_,
                                .route = static_cast<std::int64_t>(route_)});
  if (throttle_) throttle_->on_written(ctx.clock(), batch_);
  state_ = copied_ < total_ ? State::pausing : State::done;
  if (state_ == State::pausing)
    step_due_ = ctx.set_timer(kBackfill, pause_);
  else if (throttle_)
    ctx.cancel_timer(poll_due_);
}

bool BatchCopier::on_timer(Context& ctx, TimerId timer) {
  if (timer == poll_due_)
    ask_for_lag(ctx);
  else if (timer == step_due_)
    state_ == State::pausing ? await_turn(ctx) : call(ctx);
  else
    return false;
  return true;
}

}  // namespace orrery::strangler
