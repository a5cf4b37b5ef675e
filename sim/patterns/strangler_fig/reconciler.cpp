#include "patterns/strangler_fig/reconciler.h"

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/data/journal.h"
#include "parts/data/key_value.h"
#include "parts/protocol/timer_key.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {

// What a call is for, beside the entity: reading on one side or the other, or mending.
constexpr std::uint64_t kPurposes = 3;
constexpr std::uint64_t kMending = 2;

}  // namespace

const Parameters Reconciler::parameters{
    {"entities", ParameterType::integer, "1000", "1..1000000000",
     "Number of keys that the reconciler compares between the legacy and new stores. It starts at key 0 and starts "
     "again after the last key"},
    {"every", ParameterType::duration, "5ms", "1us..24h",
     "Interval at which the reconciler compares the next key between the legacy and new stores"},
    {"recheck_after", ParameterType::duration, "500ms", "0ns..24h",
     "Time that the reconciler waits before rechecking a key that differs between the legacy and new stores, in case a "
     "write was still in flight. With 0ns, it reports the difference immediately"},
    {"repair", ParameterType::choice, "newer", "newer|absent|nothing",
     "How the reconciler repairs an entity that differs between the legacy and new stores. newer: the higher version "
     "overwrites the other; absent: only insert missing entities; nothing: only count the differences",
     against(harms::kWrong, "newer",
             "absent: skips rows that already exist[, even stale ones]|"
             "newer: keeps the newer version of each row|nothing: only reports differences")},
};
const std::vector<Field> Reconciler::fields{kDrifted, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                            calls::kProbesFailed};
const std::vector<DomainEvent> Reconciler::events = calls::events_with({kDriftFound, kDriftRepaired, kRecheckPassed});
const std::vector<std::string_view> Reconciler::orders = calls::orders_with({});

std::unique_ptr<Node> Reconciler::make(const ParameterValues& values) { return std::make_unique<Reconciler>(values); }

std::string Reconciler::contradiction(const ParameterValues& values) {
  if (values.calls().size() < 2)
    return "a reconciler needs at least two calls: the legacy system, then the new services in the facade's order";
  return contradiction_of_calls(values.calls());
}

Reconciler::Reconciler(const ParameterValues& values)
    : values_(values),
      entities_(values.integer("entities")),
      every_(values.duration("every")),
      patience_(values.duration("recheck_after")),
      mends_(values.word("repair")),
      callers_(values_.calls(), *this) {}

void Reconciler::on_start(Context& ctx) {
  callers_.start(ctx);
  const auto server = [&](std::int64_t call) {
    return ctx.group(values_.calls()[static_cast<std::size_t>(call)].target).front();
  };
  const std::int64_t services = std::ssize(values_.calls()) - 1;
  for (std::int64_t route = 0; route < services; ++route)
    journal(ctx).mirrors(ctx.self(),
                         {server(0), server(route + 1), {services, route}, Mirroring::State::compared, entities_});
  number_ = ctx.clock().nanoseconds();
  next_ = ctx.set_timer(kNextEntity, every_);
  ctx.expose(kDrifted, static_cast<std::int64_t>(drifted_.size()));
}

void Reconciler::on_message(Context& ctx, const Envelope& envelope) {
  callers_.on_message(ctx, envelope);
  ctx.expose(kDrifted, static_cast<std::int64_t>(drifted_.size()));
}

void Reconciler::on_timer(Context& ctx, TimerId timer) {
  if (timer == next_) {
    next_ = ctx.set_timer(kNextEntity, every_);
    look(ctx, key_, false);
    key_ = (key_ + 1) % entities_;
  } else if (const auto key = again_.take(table_key(timer))) {
    looks_.erase(*key);
    look(ctx, *key, true);
  } else {
    callers_.on_timer(ctx, timer);
  }
}

void Reconciler::on_reset(Context& ctx, NodeId peer) { callers_.on_reset(ctx, peer); }

void Reconciler::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

// It finishes the reads and repairs in flight, but does not wait for a recheck.
void Reconciler::on_stop(Context& ctx) { ctx.cancel_timer(next_); }

bool Reconciler::audit(Context&, Audit& audit) {
  if (mends_ != "nothing") audit.repairs(entities_, mends_ == "absent");
  return true;
}

// An entity that is being looked at, or mended, is left alone.
void Reconciler::look(Context& ctx, std::int64_t key, bool is_second) {
  const auto [look, is_new] = looks_.try_emplace(key);
  if (!is_new) return;
  look->second.is_second = is_second;
  for (std::size_t side = 0; side < 2; ++side) call(ctx, key, side, {KeyValueStore::kGet, key});
}

void Reconciler::call(Context& ctx, std::int64_t key, std::size_t side, Operation operation) {
  const std::uint64_t purpose = operation.what == KeyValueStore::kGet ? side : kMending;
  const std::uint64_t ticket = static_cast<std::uint64_t>(key) * kPurposes + purpose;
  numbers_[ticket] = ++number_;
  open_.insert(number_);
  const Origin origin{ctx.self(), number_, *open_.begin() - 1};
  callers_[side == 0 ? 0 : service_of(key)].call(
      ctx, {origin, idempotency_key(origin), std::move(operation), kDefaultWireSize, Duration::max()}, ticket);
}

void Reconciler::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto key = static_cast<std::int64_t>(ticket / kPurposes);
  const std::uint64_t purpose = ticket % kPurposes;
  open_.erase(numbers_.at(ticket));
  numbers_.erase(ticket);
  const bool is_done = end.is_ok && end.is_full;  // by the store, and not by a fallback
  if (purpose == kMending) {
    if (is_done) {
      ctx.record(kDriftRepaired, {.target = end.answered_by,
                                  .entity = key,
                                  .target_version = end.result.version,
                                  .value = end.result.value});
      drifted_.erase(key);
    }
    looks_.erase(key);
    return;
  }
  Look& look = looks_.at(key);
  if (is_done) look.read[purpose] = end.result;
  if (++look.ended == 2) compare(ctx, key, Look(look));
}

void Reconciler::compare(Context& ctx, std::int64_t key, const Look& look) {
  const bool is_known = look.read[0] && look.read[1];
  if (!is_known || look.read[0]->value == look.read[1]->value) {
    if (is_known && look.is_second) ctx.record(kRecheckPassed, {.entity = key});
    if (is_known) drifted_.erase(key);
    looks_.erase(key);
  } else if (!look.is_second && patience_ > Duration()) {
    again_.set(table_key(ctx.set_timer(kLookAgain, patience_)), key);
  } else {
    mend(ctx, key, look);
  }
}

void Reconciler::mend(Context& ctx, std::int64_t key, const Look& look) {
  const std::size_t wrong = look.read[1]->version > look.read[0]->version ? 0 : 1;
  ctx.record(kDriftFound, {.service = ctx.group(values_.calls()[service_of(key)].target).front(),
                           .entity = key,
                           .legacy_version = look.read[0]->version,
                           .new_version = look.read[1]->version});
  drifted_.insert(key);
  if (mends_ == "nothing" || (mends_ == "absent" && look.read[wrong]->version > 0)) {
    looks_.erase(key);
    return;
  }
  Operation write{KeyValueStore::kPut, key, look.read[1 - wrong]->value};
  write.expected = look.read[wrong]->version;
  write.copied = look.read[1 - wrong]->lineage;
  call(ctx, key, wrong, std::move(write));
}

}  // namespace orrery::strangler
