#include "patterns/strangler_fig/facade.h"

#include "parts/calls/reasons.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

void Facade::on_message(Context& ctx, const Envelope& envelope) {
  const bool is_handled =
      server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); }) ||
      callers_.on_message(ctx, envelope);
  if (!is_handled) match(envelope, [&](const RouteNews& news) { on_news(ctx, envelope.from(), news); });
  show(ctx);
}

void Facade::on_timer(Context& ctx, TimerId timer) {
  if (const auto ticket = timers_.take(table_key(timer))) {
    go_on(ctx, static_cast<std::uint32_t>(*ticket / kParts), static_cast<Part>(*ticket % kParts));
  } else {
    callers_.on_timer(ctx, timer);
  }
  show(ctx);
}

void Facade::on_reset(Context& ctx, NodeId peer) {
  callers_.on_reset(ctx, peer);
  show(ctx);
}

void Facade::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

void Facade::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (is_ignorant_) {
    spans::blame(ctx, call.from, spans::kNoRoute);
    return answer(ctx, from, {call.from, AnswerStatus::rejected});
  }
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  request = Request();
  request.from = from;
  request.call = call;
  // The change capture repeats a write after its client has moved on. A replicated store that had discarded the
  // client's earlier results would ignore the copy.
  if (is_through_calls_ && call.origin.answered_to != kRedeliverable) request.call.origin.answered_to = 0;
  request.route = route_of(call.operation);
  ++open_;
  if (const auto busy = busy_.find(connection_of(request)); busy != busy_.end())
    busy->second.waiting.emplace_back(slot, ctx.clock());
  else
    take(ctx, slot);
}

std::size_t Facade::route_of(const Operation& operation) const {
  if (!routes_by_operation_) return static_cast<std::size_t>(static_cast<std::uint64_t>(operation.key) % routes());
  const std::size_t call = choice_.calls_for(operation.what).back();
  return call == 0 ? routes() : call - 1;
}

void Facade::take(Context& ctx, std::uint32_t slot) { begin(ctx, slot, kMain, stretched_draw(ctx, overhead_)); }

void Facade::pass(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const Route& route = map_[request.route];
  const std::uint32_t user = audience_.hash_of(request.call.operation.key / keys_per_user_);
  if (must_wait(route, user) || route.epoch < latest_[request.route]) {
    request.has_waited = true;
    tell(ctx, kWaitsForMove, request, request.call.operation.key);
    waiting_[request.route].push_back(slot);
    return;
  }
  request.epoch = route.epoch;
  request.side = choose(route, user);
  request.passed = ctx.clock();
  const bool is_new = request.side == Side::new_system;
  tell(ctx, is_new ? kToNew : kToOld, request, request.call.operation.key);
  request.is_copied = !is_new && wants_copy(ctx, request);
  request.has_control = request.is_copied && ctx.random(kSampleDraws).chance(control_sample_);
  request.awaited = 1;
  if (wants_second(request))
    for (const std::size_t side : {std::size_t{0}, std::size_t{request.route} + 1})
      journal(ctx).will_write(ctx.group(values_.calls()[side].target).front(), request.call.origin);
  const bool copies_now = request.is_copied && copy_way() != CopyWay::in_line;
  if (copies_now) copy(ctx, slot);
  begin(ctx, slot, kMain, is_new ? stretched_draw(ctx, translation_time_) : Duration());
}

// A call may end before Caller::call returns: the request stays open as long as another part of it is awaited.
void Facade::begin(Context& ctx, std::uint32_t slot, Part part, Duration after) {
  if (after == Duration()) return go_on(ctx, slot, part);
  timers_.set(table_key(ctx.set_work_timer(kOverheadSpent, after)), std::uint64_t{slot} * kParts + part);
}

// Nothing is awaited of a request that has not been passed on.
void Facade::go_on(Context& ctx, std::uint32_t slot, Part part) {
  requests_[slot].awaited == 0 ? pass(ctx, slot) : call_system(ctx, slot, part);
}

void Facade::call_system(Context& ctx, std::uint32_t slot, Part part) {
  const Request& request = requests_[slot];
  const ServiceCall& call = request.call;
  CallRequest made{call.origin, call.idempotency_key, call.operation, call.size, Duration::max()};
  if (part != kMain)
    made.need =
        part == kSecond && dual_writes_ != DualWrites::in_background ? Span::Need::optional : Span::Need::background;
  if (bears_epochs_ && (part == kMain || part == kSecond))
    made.operation.body = StoredValue::of(Fence{fence_of(request.route), request.epoch});
  // A dual write is the application's own work, which goes on when the caller has given up.
  if (dual_writes_ == DualWrites::none) made.left = time_until(call.from.awaited_until, ctx.clock());
  if (part != kSecond || dual_writes_ != DualWrites::in_background) made.deadline = call.deadline_left(ctx.clock());
  if (part != kMain) {
    made.idempotency_key = idempotency_key(call.idempotency_key, part);
    if (part != kSecond) tell(ctx, part == kCopy ? kCopied : kControlCopied, request, made.idempotency_key);
  }
  const bool is_new = goes_to_new(request, part);
  callers_[is_new ? request.route + 1 : 0].call(ctx, made, std::uint64_t{slot} * kParts + part);
}

void Facade::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& call) {
  const auto slot = static_cast<std::uint32_t>(ticket / kParts);
  const auto part = static_cast<Part>(ticket % kParts);
  Request& request = requests_[slot];
  CallEnd& ended = request.ends[part].emplace(call);
  if (part == kSecond && !call.is_ok) tell(ctx, kHalfWritten, request, request.call.operation.key);
  if (goes_to_new(request, part) && translation_.is_wrong(request.call.operation.key, request.call.size))
    ++ended.result.value;
  if (part == kMain) on_main_end(ctx, slot);
  if (--request.awaited == 0) end(ctx, slot);
}

void Facade::on_main_end(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  request.ended = ctx.clock();
  const CallEnd& call = *request.ends[kMain];
  // Through other nodes a refusal looks like any failure.
  const bool may_be_fenced = bears_epochs_ && is_through_calls_ && !call.is_ok && !call.is_conflict() &&
                             request.epoch < map_[request.route].epoch;
  request.is_outdated = may_be_fenced
                            ? !call.may_have_effect
                            : !call.is_ok && call.failure == Failure::refused && request.epoch < latest_[request.route];
  if (request.is_outdated) {
    if (copy_way() == CopyWay::in_line) request.is_copied = false;
    return tell(ctx, kEpochRefused, request, request.epoch);
  }
  if (request.side == Side::new_system) {
    if (!request.has_waited && !may_be_fenced) {
      RouteFigures& seen = seen_[request.route];
      // A business rule that refuses a command is no error, but an id that is already taken is one.
      const bool is_answered =
          call.is_ok || (call.is_conflict() && request.call.operation.what != client_history::kCreate);
      ++(is_answered ? seen.answered : seen.failed);
      seen.latency.add((ctx.clock() - request.passed).nanoseconds());
    }
    if (call.is_ok && translation_.is_wrong(request.call.operation.key, request.call.size))
      tell(ctx, kWronglyAnswered, request);
  }
  const bool is_second = wants_second(request) && request.ends[kMain]->is_ok;
  if (is_second) ++request.awaited;
  if (request.is_copied && copy_way() == CopyWay::in_line)
    copy(ctx, slot);
  else if (!is_second || dual_writes_ == DualWrites::in_background)
    answer_user(ctx, slot);
  if (is_second) begin(ctx, slot, kSecond, Duration());
}

bool Facade::wants_second(const Request& request) const {
  const Stage stage = map_[request.route].step.stage;
  return dual_writes_ != DualWrites::none && stage != Stage::legacy && stage != Stage::retired &&
         is_write(request.call.operation.what);
}

void Facade::answer_user(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const CallEnd& call = *request.ends[kMain];
  if (const Duration held = ctx.clock() - request.ended; request.is_copied && held > Duration())
    tell(ctx, kDelayedByShadow, request, held);
  request.is_answered = true;
  const Result result = call.is_ok || call.is_conflict() ? call.result : AnswerStatus::failed;
  answer(ctx, request.from,
         {request.call.from, result, call.is_full || !call.is_ok, call.may_have_effect || request.may_have_effect});
}

void Facade::end(Context& ctx, std::uint32_t slot) {
  const Request request = requests_[slot];
  if (!request.is_answered && !request.is_outdated) answer_user(ctx, slot);
  if (!request.is_outdated) {
    requests_.release(slot);
    --open_;
  }
  if (request.is_copied) end_copy(ctx, request);
  if (!request.is_outdated) return;
  Request& again = requests_[slot] = Request();
  again.from = request.from;
  again.call = request.call;
  again.route = request.route;
  again.has_waited = true;
  again.may_have_effect = request.may_have_effect || request.ends[kMain]->may_have_effect;
  pass(ctx, slot);
}

Duration Facade::stretched_draw(Context& ctx, const Distribution& time) {
  return stretched(time.sample_duration(ctx.random(kOverheadDraws)), ctx.service_slowness());
}

void Facade::show(Context& ctx) {
  ctx.expose(kOpen, open_);
  std::int64_t moved = 0;
  for (std::size_t route = 0; route < routes(); ++route) moved += map_[route].step.stage >= Stage::primary ? 1 : 0;
  ctx.expose(kMoved, moved);
}

bool Facade::audit(Context&, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  if (is_ignorant_ || routes_by_operation_) return true;
  // During a move, either side may serve the key from now on.
  for (const Step Route::* step : {&Route::step, &Route::next})
    audit.routes([this, step](std::int64_t key) {
      const std::size_t route = route_of({.what = {}, .key = key});
      const std::uint32_t user = audience_.hash_of(key / keys_per_user_);
      return side_of(map_[route].*step, user) == Side::new_system ? route + 1 : 0;
    });
  return true;
}

}  // namespace orrery::strangler
