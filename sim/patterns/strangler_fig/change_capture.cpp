#include "patterns/strangler_fig/change_capture.h"

#include <algorithm>

#include "patterns/strangler_fig/strangler_events.h"
#include "services/calls/call_events.h"
#include "services/calls/policies.h"
#include "services/data/key_value.h"
#include "services/protocol/fence.h"
#include "services/protocol/timer_key.h"

namespace orrery::strangler {

namespace {

constexpr Name kPositionsCell{"positions"};
constexpr std::int64_t kBatch = 200;
constexpr Duration kWait = Duration::seconds(1);
constexpr Duration kAskAgain = Duration::seconds(1);
constexpr Duration kRetryPause = Duration::milliseconds(100);

}  // namespace

const Parameters ChangeCapture::parameters{
    {"lag", ParameterType::distribution, "20ms", "0ns..24h",
     "Delay before a write in one system (legacy or new) is copied to the other, including the time to convert its "
     "format"},
    {"reverse", ParameterType::boolean, "true", "",
     "Also copy writes from the new services to the legacy system, so that switching users back to the legacy system "
     "loses no data"},
    {"counter_lead", ParameterType::integer, "1000", "0..1000000000",
     "Amount added to the legacy system's auto-increment id counter when it is copied to a new service, so that their "
     "ids do not collide. With 0, the counter is not copied and the new service's ids start at 1"},
    {"backfill.batch", ParameterType::size, "1MiB", "1KiB..1GiB",
     "Size of each batch of the backfill, which copies existing legacy data to a new service"},
    {"backfill.pause", ParameterType::duration, "0ns", "0ns..24h",
     "Pause between batches while existing legacy data is copied to a new service (the backfill). Pausing leaves "
     "capacity for user requests"},
};
const std::vector<Field> ChangeCapture::fields{kChangesOpen, calls::kBreaker, calls::kProbesPermitted,
                                               calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> ChangeCapture::events =
    calls::events_with({kChangeCopied, kChangeSkipped, kChangeForced, kBackfilled, kAlike});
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
      lag_(values.distribution("lag")),
      is_reverse_(values.boolean("reverse")),
      counter_lead_(values.integer("counter_lead")),
      backfill_batch_(values.size("backfill.batch")),
      backfill_pause_(values.duration("backfill.pause")) {
  for (const Call& call : values_.calls())
    callers_.push_back(
        std::make_unique<Caller>(static_cast<std::uint32_t>(callers_.size()), call, static_cast<CallOwner&>(*this)));
  routes_ = RouteMap(services());
}

void ChangeCapture::on_start(Context& ctx) {
  begin(ctx, nullptr);
  backfill(ctx);
}

void ChangeCapture::on_restart(Context& ctx) {
  const auto* kept = ctx.storage().read<std::vector<std::int64_t>>(kPositionsCell);
  backfilled_ = ready_ = kept == nullptr ? services() : static_cast<std::size_t>(kept->back());
  begin(ctx, kept);
  backfill(ctx);
}

// The numbers of its operations begin at its clock: a store remembers those from before a crash.
void ChangeCapture::begin(Context& ctx, const std::vector<std::int64_t>* kept) {
  written_ = ctx.clock().nanoseconds();
  for (std::size_t i = 0; i < callers_.size(); ++i) {
    callers_[i]->start(ctx);
    sources_.push_back({ctx.group(values_.calls()[i].target).front(), FeedReader(kBatch, kWait)});
    if (i == 0 || is_reverse_) sources_[i].reader.start(ctx, sources_[i].node, kept == nullptr ? 0 : (*kept)[i]);
  }
  show(ctx);
}

void ChangeCapture::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope, [&](const Fetched& fetched) { on_fetched(ctx, envelope.from(), fetched); },
      [&](const ServiceAnswer& answer) { callers_[answer.to.caller]->on_answer(ctx, answer); },
      [&](const Drain& drain) { on_drain(ctx, envelope.from(), drain); },
      [&](const KeysCopied& copied) { on_copied(ctx, copied); },
      [&](const RouteNews& news) { on_news(ctx, envelope.from(), news); });
  end_drains(ctx);
  show(ctx);
}

void ChangeCapture::on_timer(Context& ctx, TimerId timer) {
  if (timer == ask_again_) {
    backfill(ctx);
  } else if (const auto key = timers_.take(table_key(timer))) {
    is_fence(*key) ? raise_fence(ctx, *key) : write_next(ctx, *key);
  } else if (std::none_of(sources_.begin(), sources_.end(),
                          [&](Source& source) { return source.reader.on_timer(ctx, timer); })) {
    for (const auto& caller : callers_)
      if (caller->on_timer(ctx, timer)) break;
  }
  end_drains(ctx);
  show(ctx);
}

void ChangeCapture::on_reset(Context& ctx, NodeId peer) {
  for (const auto& caller : callers_) caller->on_reset(ctx, peer);
}

void ChangeCapture::on_order(Context& ctx, const Order& order) {
  for (const auto& caller : callers_) caller->on_order(ctx, order);
}

void ChangeCapture::on_fetched(Context& ctx, NodeId from, const Fetched& fetched) {
  for (std::size_t i = 0; i < sources_.size(); ++i) {
    Source& source = sources_[i];
    if (source.node != from || is_retired(i)) continue;
    const std::int64_t first = source.reader.position();
    if (const auto fresh = source.reader.on_fetched(ctx, from, fetched))
      for (std::size_t n = 0; n < fresh->size(); ++n) take(ctx, i, first + static_cast<std::int64_t>(n), (*fresh)[n]);
  }
}

void ChangeCapture::backfill(Context& ctx) {
  if (backfilled_ == services()) return;
  const auto route = static_cast<std::int64_t>(backfilled_);
  ctx.send(sources_[0].node, CopyKeys{sources_[backfilled_ + 1].node, route, static_cast<std::int64_t>(services()),
                                      backfill_batch_, backfill_pause_});
  ctx.reset_timer(ask_again_, kBackfill, kAskAgain);
}

void ChangeCapture::on_copied(Context& ctx, const KeysCopied& copied) {
  if (copied.remainder != static_cast<std::int64_t>(backfilled_)) return;
  ctx.record(kBackfilled, sources_[++backfilled_].node, copied.position);
  for (const auto& [position, event] : std::exchange(held_, {})) {
    sources_[0].open.erase(position);
    if (position >= copied.position || route_of(event.key) != backfilled_ - 1) take(ctx, 0, position, event);
  }
  keep_positions(ctx);
  ready_kept_ = ctx.storage().sync();
  backfill(ctx);
}

// Nobody may be sent to a new service that would be filled again after a crash.
void ChangeCapture::on_synced(Context& ctx, SyncId sync) {
  if (sync != ready_kept_) return;
  ready_ = backfilled_;
  if (controller_ != kNoNode) ctx.send(controller_, Backfilled{ready_});
}

void ChangeCapture::on_news(Context& ctx, NodeId controller, const RouteNews& news) {
  controller_ = controller;
  ctx.send(controller, Backfilled{ready_});
  // What was put off is not waited for any longer.
  std::erase_if(draining_, [&](const Draining& draining) {
    return draining.asked.route < news.routes->size() &&
           draining.asked.epoch < (*news.routes)[draining.asked.route].epoch;
  });
  for (std::size_t route = 0; route < news.routes->size(); ++route) {
    Source& source = sources_[route + 1];
    const bool was_retired = is_retired(route + 1);
    routes_.adopt(route, (*news.routes)[route]);
    if (is_reverse_ && was_retired && !is_retired(route + 1))
      source.reader.start(ctx, source.node, source.reader.position());
  }
}

void ChangeCapture::take(Context& ctx, std::size_t source, std::int64_t position, const StoredEvent& event) {
  if (is_fence(event.key)) return on_fence_read(source, position, event);
  if (event.origin.client == ctx.self() || sources_[source].own.erase({event.key, event.version}) > 0) return;
  if (event.key == KeyValueStore::kCounter && (counter_lead_ == 0 || source > 0)) return;
  sources_[source].open.insert(position);
  if (source == 0 && event.key >= 0 && route_of(event.key) >= backfilled_) {
    held_.emplace_back(position, event);
    return;
  }
  std::deque<Change>& waiting = changes_[event.key];
  // One operation creates a row and moves the counter on: a store that has done one of them for its user knows its
  // effect, and would leave the other one out. The counter is nobody's.
  waiting.push_back({source, position, event, event.version - 1, event.key == KeyValueStore::kCounter});
  if (waiting.size() > 1) return;
  timers_.set(table_key(ctx.set_timer(kLag, lag_.sample_duration(ctx.random(kLag)))), event.key);
}

void ChangeCapture::write_next(Context& ctx, std::int64_t key) {
  const Change& change = changes_.at(key).front();
  const std::size_t target = change.source == 0 ? route_of(key) + 1 : 0;
  const Origin origin = change.is_answered ? Origin{ctx.self(), ++written_} : change.event.origin;
  Operation operation{KeyValueStore::kPut, key, change.event.value};
  operation.expected = change.expected;
  if (key == KeyValueStore::kCounter) operation.value += counter_lead_;
  const IdempotencyKey effect = change.is_answered ? idempotency_key(origin) : change.event.effect;
  callers_[target]->call(ctx, {origin, effect, operation, kDefaultWireSize, Duration::max()},
                         static_cast<std::uint64_t>(key));
}

void ChangeCapture::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto key = static_cast<std::int64_t>(ticket);
  if (is_fence(key)) return on_fence_end(ctx, key, end);
  Change& change = changes_.at(key).front();
  const NodeId target = end.answered_by;
  const bool is_expired = !end.is_ok && end.failure == Failure::timeout && target != kNoNode;
  if (is_expired && !change.is_answered) {
    change.is_answered = true;
    return write_next(ctx, key);
  }
  if (end.is_ok) {
    ctx.record(kChangeCopied, target, key, change.event.version, change.event.value);
    if (!change.is_answered) sources_[change.source == 0 ? route_of(key) + 1 : 0].own.insert({key, end.result.version});
    return finish(ctx, key);
  }
  if (end.is_conflict() && end.result.version >= change.event.version) {
    ctx.record(kChangeSkipped, target, key, change.event.version, end.result.version);
    return finish(ctx, key);
  }
  if (end.is_conflict()) {
    ctx.record(kChangeForced, target, key, change.event.version, end.result.version);
    change.expected = end.result.version;
    change.is_answered = true;
  }
  timers_.set(table_key(ctx.set_timer(kLag, kRetryPause)), key);
}

void ChangeCapture::finish(Context& ctx, std::int64_t key) {
  const auto waiting = changes_.find(key);
  Source& source = sources_[waiting->second.front().source];
  source.open.erase(waiting->second.front().position);
  waiting->second.pop_front();
  if (waiting->second.empty())
    changes_.erase(waiting);
  else
    timers_.set(table_key(ctx.set_timer(kLag, Duration())), key);
  keep_positions(ctx);
  if (++done_ % kBatch == 0) ctx.storage().sync();
}

// The last number is that of the routes that are backfilled.
void ChangeCapture::keep_positions(Context& ctx) {
  std::vector<std::int64_t> positions;
  for (const Source& one : sources_) positions.push_back(one.done_to());
  positions.push_back(static_cast<std::int64_t>(backfilled_));
  ctx.storage().write(kPositionsCell, std::move(positions));
}

void ChangeCapture::on_drain(Context& ctx, NodeId controller, const Drain& drain) {
  std::erase_if(draining_, [&](const Draining& draining) { return draining.asked.route == drain.route; });
  draining_.push_back({controller, drain});
  for (const std::size_t side : {0u, 1u}) raise_fence(ctx, fence_ticket(drain.route, side));
}

void ChangeCapture::raise_fence(Context& ctx, std::int64_t ticket) {
  for (const Draining& draining : draining_)
    for (const std::size_t side : {0u, 1u}) {
      const std::size_t route = draining.asked.route;
      if (fence_ticket(route, side) != ticket) continue;
      const Origin origin{ctx.self(), ++written_};
      const Operation operation{kRaise, fence_of(route), draining.asked.epoch};
      return callers_[side == 0 ? 0 : route + 1]->call(
          ctx, {origin, idempotency_key(origin), operation, kDefaultWireSize, Duration::max()},
          static_cast<std::uint64_t>(ticket));
    }
}

// Where changes go one way the new system's feed is not read: its fence is all that is waited for.
void ChangeCapture::on_fence_end(Context& ctx, std::int64_t ticket, const CallEnd& end) {
  if (!end.is_ok) {
    timers_.set(table_key(ctx.set_timer(kLag, kRetryPause)), ticket);
  } else if (!is_reverse_) {
    for (Draining& draining : draining_)
      if (fence_ticket(draining.asked.route, 1) == ticket) draining.fences[1] = 0;
  }
}

void ChangeCapture::on_fence_read(std::size_t source, std::int64_t position, const StoredEvent& event) {
  for (Draining& draining : draining_)
    if (fence_of(draining.asked.route) == event.key && draining.asked.epoch <= event.value)
      draining.fences[source == 0 ? 0 : 1] = position;
}

bool ChangeCapture::is_drained(const Draining& draining) const {
  if (ready_ <= draining.asked.route || !draining.fences[0] || !draining.fences[1]) return false;
  if (!waits_for_writes()) return true;
  return std::none_of(changes_.begin(), changes_.end(), [&](const auto& of_key) {
    return route_of(of_key.first) == draining.asked.route &&
           std::any_of(of_key.second.begin(), of_key.second.end(), [&](const Change& change) {
             return change.position < *draining.fences[change.source == 0 ? 0 : 1];
           });
  });
}

void ChangeCapture::end_drains(Context& ctx) {
  std::erase_if(draining_, [&](const Draining& draining) {
    const Drain& asked = draining.asked;
    if (!is_drained(draining)) return false;
    ctx.record(kAlike, sources_[asked.route + 1].node, asked.from, asked.to, asked.epoch);
    ctx.send(draining.controller, Drained{asked.route, asked.epoch});
    return true;
  });
}

void ChangeCapture::show(Context& ctx) { ctx.expose(kChangesOpen, static_cast<std::int64_t>(changes_.size())); }

}  // namespace orrery::strangler
