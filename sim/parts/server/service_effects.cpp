// What a request leaves behind: a change of the data, or an effect, which idempotency keys can keep from repeating.
#include <algorithm>
#include <any>

#include "base/core/external_service.h"
#include "parts/data/journal.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "parts/server/service.h"

namespace orrery {

using namespace service;

void Service::serve(Context& ctx, std::uint32_t slot) {
  if (!store_) return answer(ctx, slot, AnswerStatus::ok);
  Request& request = requests_[slot];
  if (std::ranges::find(operations_, request.operation.what) == operations_.end()) {
    store_->give_up(request.position);
    blame(ctx, kErrorAnswered, request);
    return answer(ctx, slot, AnswerStatus::failed);
  }
  const steps::Step& after_commit = request.handler->after_commit;
  if (!after_commit.steps.empty()) will_publish(ctx, request, after_commit);
  request.idempotency_key = server_.key_of_attempt(request.operation, request.idempotency_key, [&](IdempotencyKey key) {
    return store_->effects().has(request.origin, key);
  });
  request.result = store_->carry_out(ctx, request.origin, request.idempotency_key, request.operation, request.position);
  copy_->on_written(store_->written());
  if (is_audited_)
    for (const StoredEvent& event : store_->written())
      ctx.record(store::kValueStored, {request.from, event.key, event.version, event.value});
  if (!after_commit.steps.empty() && !store_->written().empty())
    request.event = StoredValue::of(store_->written().back());
  const bool is_write = !store_->machine().is_read(request.operation.what);
  request.has_effect = is_write && request.result.status == AnswerStatus::ok;
  unanswered_.push_back({store_->latest(), slot, request.result.status});
  answer_what_is_durable(ctx);
}

// In the order in which they were carried out. A read waits too: what it saw might not survive a crash.
void Service::answer_what_is_durable(Context& ctx) {
  while (!unanswered_.empty() && may_be_told(unanswered_.front().write)) {
    const Unanswered next = unanswered_.front();
    unanswered_.pop_front();
    if (next.status == AnswerStatus::ok) steps_.end_saga(ctx, next.slot, CallsOutcome::done);
    if (next.status != AnswerStatus::ok || !call_after_commit(ctx, next.slot)) answer(ctx, next.slot, next.status);
  }
}

std::pair<Service::Memory*, Instant> Service::idempotency_keys(Context& ctx) {
  if (!is_idempotent_) return {};
  if (!has_durable_keys_) return {&memory_, ctx.clock()};
  auto& store = dynamic_cast<ExternalService&>(ctx);
  std::any* shared = store.external_state();
  if (shared != nullptr && !shared->has_value()) *shared = memory_;
  return {std::any_cast<Memory>(shared), store.external_clock()};
}

// Another attempt at the same may have had its effect while this one was worked on.
void Service::apply_effect(Context& ctx, Request& request) {
  const auto [keys, now] = idempotency_keys(ctx);
  if (is_idempotent_ && keys == nullptr) {
    request.has_failed = true;
    return;
  }
  if (remembers_undo_) {
    const auto step =
        static_cast<std::uint64_t>(request.operation.undoes != 0 ? request.operation.undoes : request.idempotency_key);
    const bool* mark = is_undone_.find(step);
    const bool was_applied = mark != nullptr && !*mark;
    if (request.operation.undoes == 0 && mark != nullptr && *mark) {
      request.has_failed = true;
      request.result = AnswerStatus::conflict;
      return;
    }
    is_undone_.set(step, request.operation.undoes != 0);
    if (request.operation.undoes != 0 && !was_applied) return;
  }
  const bool is_known = is_idempotent_ && keys->knows(request.idempotency_key, now);
  tell_effect(ctx, is_known, request);
  if (!is_known) journal(ctx).had_effect(ctx.self(), request.origin, request.idempotency_key, is_idempotent_);
  if (is_idempotent_ && !is_known) keys->add(request.idempotency_key, now);
}

bool Service::Memory::knows(IdempotencyKey key, Instant now) {
  for (; !order.empty() && now - order.front().first > keeps; order.pop_front())
    keys.take(static_cast<std::uint64_t>(order.front().second));
  return keys.contains(static_cast<std::uint64_t>(key));
}

void Service::Memory::add(IdempotencyKey key, Instant now) {
  order.emplace_back(now, key);
  keys.set(static_cast<std::uint64_t>(key), true);
}

}  // namespace orrery
