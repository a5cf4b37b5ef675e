#include "parts/clients/pacer.h"

#include <algorithm>

#include "parts/clients/client_events.h"
#include "parts/clients/workload.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

namespace {

// An operation that a breaker, a limit or a cache ended in the instant in which it began has cost its user some time
// all the same: one who thinks no longer than this would ask again for ever, in that instant.
constexpr Duration kShortestRound = Duration::milliseconds(1);

}  // namespace

void Pacer::start(Context& ctx) {
  next_arrival_ = ctx.clock();
  if (open_loop() != nullptr) return await_arrival(ctx);
  const auto& loop = std::get<ClosedLoop>(arrivals_);
  for (std::int64_t user = 0; user < loop.outstanding; ++user)
    think(ctx, loop.next(ctx.random(workload::kThink), ctx.load()));
}

OpenLoop* Pacer::open_loop() {
  if (auto* partly = std::get_if<PartlyOpenLoop>(&arrivals_)) return &partly->sessions;
  return std::get_if<OpenLoop>(&arrivals_);
}

// Each operation is meant to begin one interval after the last was meant to, whenever that was handled.
void Pacer::await_arrival(Context& ctx) {
  next_arrival_ += open_loop()->next(ctx.random(workload::kArrival), ctx.load());
  arrival_ = ctx.set_timer(client::kArrival, std::max(Duration(), next_arrival_ - ctx.clock()));
}

void Pacer::think(Context& ctx, Duration for_long) {
  const TimerId timer = ctx.set_timer(client::kThought, for_long);
  thoughts_.emplace(table_key(timer), Thought{timer, ctx.clock() + for_long});
}

std::optional<Pacer::Beginning> Pacer::on_timer(Context& ctx, TimerId timer) {
  if (ctx.is_stopping()) return std::nullopt;
  if (timer == arrival_) {
    const Beginning arrived{next_arrival_, open_loop()->recorded()};
    await_arrival(ctx);
    return arrived;
  }
  const auto thought = thoughts_.extract(table_key(timer));
  if (thought.empty()) return std::nullopt;
  return Beginning{thought.mapped().until};
}

void Pacer::on_begun(Context& ctx, std::int64_t operation) {
  if (ctx.clock() == latest_beginning_ && first_then_ != 0) return;
  latest_beginning_ = ctx.clock();
  first_then_ = operation;
}

void Pacer::on_end(Context& ctx, std::int64_t operation) {
  std::optional<Duration> pause;
  if (const auto* closed = std::get_if<ClosedLoop>(&arrivals_)) {
    pause = closed->next(ctx.random(workload::kThink), ctx.load());
  } else if (const auto* partly = std::get_if<PartlyOpenLoop>(&arrivals_)) {
    pause = partly->next(ctx.random(workload::kThink));
  }
  if (!pause) return;
  const bool took_no_time = ctx.clock() == latest_beginning_ && operation >= first_then_;
  think(ctx, took_no_time ? std::max(*pause, kShortestRound) : *pause);
}

// A wait that is over, as while the client is paused, stays so. More load brings more sessions, whose users think no
// less.
void Pacer::on_load_changed(Context& ctx, double before) {
  const Instant now = ctx.clock();
  if (open_loop() != nullptr) {
    if (next_arrival_ <= now) return;
    next_arrival_ = now + open_loop()->rescale(next_arrival_ - now, before, ctx.load());
    return ctx.reset_timer(arrival_, client::kArrival, next_arrival_ - now);
  }
  for (auto& [key, thought] : thoughts_) {
    if (thought.until <= now) continue;
    thought.until = now + rescaled(thought.until - now, before, ctx.load());
    ctx.reset_timer(thought.timer, client::kThought, thought.until - now);
  }
}

}  // namespace orrery
