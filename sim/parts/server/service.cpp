#include "parts/server/service.h"

#include <algorithm>
#include <any>

#include "base/core/check.h"
#include "base/core/external_service.h"
#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/calls/step_values.h"
#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/renew.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "parts/server/call_plan.h"
#include "parts/server/data_audit.h"
#include "parts/server/write_events.h"

namespace orrery {

using namespace service;

const std::vector<Field> Service::fields{
    kQueueLength,       kBusyWorkers,        kInFlight, calls::kBreaker, calls::kProbesPermitted,
    calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> Service::events = calls::events_with(
    {kQueueFull, kCodelDropped, kRequestExpired, kErrorAnswered, kEffectApplied, kEffectKnown, kLockAwaited,
     kLockTimedOut, calls::kPartAnswered, store::kStored, store::kRecalled, store::kPartCopied, store::kValueStored});

namespace {

constexpr Bytes kBytesPerKey = 128;

// 0 unless a rollout has raised it.
double error_rate_of_version(const ParameterValues& values) {
  const double rate = values.number("error_rate");
  const ParameterValues& first = spec_of(values).values;
  return first.has("error_rate") && rate > first.number("error_rate") ? rate : 0;
}

}  // namespace

const std::vector<std::string_view> Service::orders = calls::orders_with({});

std::vector<Name> Service::answers(const ParameterValues& values) {
  if (values.word("data") == "none") return {};
  return machine_operations(values.word("data"));
}

Routing Service::routing(const ParameterValues& values) {
  return values.word("calling") == "by-key" ? Routing::by_key : Routing::each_call;
}

std::unique_ptr<Node> Service::make(const ParameterValues& values) { return std::make_unique<Service>(values); }

Service::Service(const ParameterValues& values)
    : values_(values),
      error_rate_(values.number("error_rate")),
      error_rate_min_(error_rate_of_version(values)),
      calls_by_key_(values.word("calling") == "by-key"),
      holds_worker_(values.boolean("hold_worker")),
      has_effects_(values.boolean("effects")),
      has_durable_keys_(values.has("durable_idempotency") && values.boolean("durable_idempotency")),
      is_idempotent_(has_durable_keys_ || values.boolean("idempotent")),
      is_audited_(is_audited(values)),
      remembers_undo_(KeyRules(values, false).remembers_undo),
      handlers_(spec_of(values).handlers),
      short_forms_(handlers_.empty() ? short_forms_of_service(values) : std::vector<steps::Handler>(1)),
      server_(MessageSize(values.distribution("answer_size"))),
      pool_(values),
      locks_(values),
      memory_{values.duration("idempotency_ttl"), {}, {}},
      steps_(values_, *this) {
  const bool has_data = values_.has("data") && values_.word("data") != "none";
  server_.set_key_rules(KeyRules(values, has_data));
  if (values.has("idle_timeout")) server_.keep_alive().set_timeout(values.duration("idle_timeout"));
  if (!has_data) return;
  store_ = std::make_unique<Store>(make_machine(values_, kBytesPerKey),
                                   Store::FeedRules{values_.word("feed.numbers") == "at-begin",
                                                    values_.boolean("feed.outbox"), values_.duration("feed.delay")});
  store_->enable_compaction(make_machine(values_, kBytesPerKey), followers_of(system_of(values), &spec_of(values)));
  copy_ = std::make_unique<StoreCopy>(*store_, values_.has("data_size") ? values_.size("data_size") : 0);
  operations_ = answers(values_);
  operations_.insert(operations_.end(), {kRaise, kBulkInsert});
}

void Service::on_start(Context& ctx) {
  steps_.callers().start(ctx);
  if (store_) store_->recall(ctx);
  end_handler(ctx);
}

void Service::on_message(Context& ctx, const Envelope& envelope) {
  if (pool_.on_probe(ctx, envelope)) {
    take_up(ctx);
    return end_handler(ctx);
  }
  const bool is_handled =
      server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); }) ||
      steps_.callers().on_message(ctx, envelope);
  if (!is_handled && store_ && !store_->on_message(ctx, envelope))
    match(
        envelope, [&](const CopyKeys& asked) { copy_->on_asked(ctx, envelope.from(), asked); },
        [&](const CopyBatch& batch) { copy_->on_batch(ctx, envelope.from(), batch); },
        [&](const BatchTaken& taken) { copy_->on_taken(ctx, envelope.from(), taken); });
  end_handler(ctx);
}

void Service::on_timer(Context& ctx, TimerId timer) {
  if (const auto slot = pool_.on_timer(ctx, timer)) {
    on_served(ctx, *slot);
  } else if (const auto late = locks_.on_timer(ctx, timer)) {
    grant_locks(ctx);
    requests_[static_cast<std::uint32_t>(*late)].has_failed = true;
    finish(ctx, static_cast<std::uint32_t>(*late));
  } else if (!server_.keep_alive().on_timer(ctx, timer) &&
             !(store_ && (store_->on_timer(ctx, timer) || copy_->on_timer(ctx, timer)))) {
    steps_.on_timer(ctx, timer);
  }
  end_handler(ctx);
}

void Service::on_order(Context& ctx, const Order& order) { steps_.callers().on_order(ctx, order); }

void Service::on_reset(Context& ctx, NodeId peer) {
  if (store_) store_->on_reset(peer);
  steps_.callers().on_reset(ctx, peer);
  end_handler(ctx);
}

void Service::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  const std::uint32_t slot = add_request(from, call);
  Request& request = requests_[slot];
  if (request.handler->before_queue.steps.empty()) return enqueue(ctx, slot);
  request.stage = Request::Stage::before_queue;
  steps_.run(ctx, job_of(slot), request.handler->before_queue);
}

void Service::enqueue(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  request.stage = Request::Stage::handling;
  if (pool_.rejects(ctx, request.from, request.origin)) {
    server_.respond(ctx, request.from, {request.to, AnswerStatus::rejected});
    return requests_.release(slot);
  }
  pool_.push(ctx, slot, request.origin, request.to.awaited_until);
  take_up(ctx);
}

std::uint32_t Service::add_request(NodeId from, const ServiceCall& call) {
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  renew(request);
  request.from = from;
  request.to = call.from;
  request.origin = call.origin;
  request.idempotency_key = call.idempotency_key;
  request.operation = call.operation;
  request.deadline = limit_after(call.from.arrived, call.deadline);
  const Name handled = call.operation.what == kBulkInsert ? client_history::kPut : call.operation.what;
  request.handler = steps::find_handler(handlers_, handled);
  request.has_failed = request.handler == nullptr && !handlers_.empty() && !store_;
  if (request.handler == nullptr)
    request.handler = steps::find_handler(short_forms_, handled == kRaise ? client_history::kPut : handled);
  return slot;
}

void Service::serve_probe(Context& ctx, const ReceivedProbe& received) {
  const HealthProbe& probe = received.probe;
  if (probe.operation == Name()) return received.report(ctx, true);
  const Origin origin = received.origin();
  const std::uint32_t slot =
      add_request(received.from, {{probe.number}, origin, idempotency_key(origin), {probe.operation}});
  requests_[slot].is_probe = true;
  begin(ctx, slot);
}

void Service::take_up(Context& ctx) {
  if (steps_.needs_worker()) return;  // exchange_workers() serves those requests first
  const auto drop = [&](const WorkerPool::Dropped& dropped) {
    blame(ctx, dropped.event, requests_[dropped.job], dropped.waited.nanoseconds());
    answer(ctx, dropped.job, dropped.status);
  };
  const auto probe = [&](const ReceivedProbe& received) { serve_probe(ctx, received); };
  while (const auto slot = pool_.next(ctx, drop, probe)) begin(ctx, *slot);
}

void Service::begin(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  // Where there is data, only the store knows the result of a repeated request.
  const auto [keys, now] = idempotency_keys(ctx);
  if (keys != nullptr && !store_ && !request.handler->has_data_call && keys->knows(request.idempotency_key, now)) {
    tell(ctx, kEffectKnown, request, request.idempotency_key);
    return answer(ctx, slot, AnswerStatus::ok);
  }
  request.has_worker = true;
  ++in_flight_;
  if (request.is_probe || locks_.acquire(ctx, slot, request.operation, request.origin)) return work(ctx, slot);
  pool_.hold();
}

void Service::work(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  request.has_lock = !request.is_probe;
  if (store_ && !store_->machine().is_read(request.operation.what)) request.position = store_->begin(ctx);
  const std::optional<Distribution>& own = request.handler->service_time;
  pool_.start(ctx, slot, own ? own->sample_duration(ctx.random(kServiceTimeDraws)) : pool_.draw_time(ctx),
              request.origin);
}

void Service::on_served(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const steps::Handler& handler = *request.handler;
  const double error_rate = handler.error_rate ? std::max(*handler.error_rate, error_rate_min_) : error_rate_;
  if (request.has_failed || (error_rate > 0 && ctx.random(kErrorDraws).chance(error_rate))) {
    blame(ctx, kErrorAnswered, request);
    request.has_failed = true;
    return finish(ctx, slot);
  }
  if (handler.before_commit.steps.empty() && handler.after_commit.steps.empty()) return finish(ctx, slot);
  if (handlers_.empty() && handler.has_data_call) will_publish(ctx, request, handler.after_commit);
  if (!holds_worker_) free_worker(request);
  if (!is_for_probe(request.origin)) request.announced = StepRunner::announce(ctx, job_of(slot));
  steps_.run(ctx, job_of(slot), handler.before_commit);
  if (!holds_worker_) take_up(ctx);
}

// The holder of a lock keeps its worker, because those who wait for the lock could take all the others.
StepRunner::Job Service::job_of(std::uint32_t slot) const {
  const Request& request = requests_[slot];
  return {.ticket = slot,
          .handler = request.handler,
          .origin = request.origin,
          .key = request.idempotency_key,
          .entity = request.operation.key,
          .operation = request.operation.what,
          .announced = request.announced,
          .lends_worker = request.has_worker && !locks_.is_used(),
          .has_own_write = store_ && !request.is_committed};
}

std::uint64_t Service::begin_background(std::uint64_t ticket) {
  Request copy = requests_[static_cast<std::uint32_t>(ticket)];
  copy.deadline = Instant::max();
  return requests_.add(std::move(copy));
}

void Service::will_publish(Context& ctx, const Request& request, const steps::Step& part) {
  if (handlers_.empty()) journal(ctx).will_publish(ctx.self(), request.origin, std::nullopt);
  // That covers the calls that every write makes.
  if (handlers_.empty() && (short_forms_.size() == 1 || is_query(request.operation.what))) return;
  for (const steps::Step& step : part.steps)
    if (step.publishes && !step.has_own_origin && step.chance == 1 && step.times_min > 0)
      journal(ctx).will_publish(ctx.self(), request.origin, step.call);
}

bool Service::prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& made) {
  const Request& request = requests_[static_cast<std::uint32_t>(ticket)];
  if (step.only_writes && is_query(request.operation.what)) return false;
  const std::int64_t key = made.operation.key;
  Operation& operation = made.operation = request.operation;
  made.deadline = time_until(request.deadline, ctx.clock());
  // A bulk insert takes the path of a write to the store, without that write's other calls.
  if (operation.what == kBulkInsert) {
    made.size += inserted_bytes(operation);
    return !store_ && !step.publishes && !is_query(step.operation) &&
           (step.holds_data || !request.handler->has_data_call);
  }
  // A body that came with the request, such as a fencing token, is meant for the store.
  if (step.publishes || store_) operation.body = step.publishes ? request.event : StoredValue();
  // A version condition refers to the data, and no longer holds after the commit.
  if (request.is_committed) operation.expected = kAnyVersion;
  if (handlers_.empty()) return true;

  if (step.is_first_write)
    for (const std::size_t call : step.announced_by) journal(ctx).will_publish(ctx.self(), request.origin, call);
  operation.key = key;
  if (!step.holds_data) operation.expected = kAnyVersion;
  if (!step.holds_data && request.handler->has_data_call) operation.undoes = 0;
  if (!step.publishes) {
    if (step.operation != Name()) operation.what = step.operation;
    if (operation.what != request.operation.what) operation.value = value_for(operation.what, operation.value);
    operation.value = step.value.value_or(operation.value);
    return true;
  }
  const auto* written = request.event.as<StoredEvent>();
  StoredEvent message = written != nullptr ? *written : StoredEvent{operation.what, key, 0, operation.value};
  operation.body = message_of_step(step, message, made, step.has_own_origin ? Origin() : request.origin);
  return true;
}

void Service::on_step_end(Context& ctx, std::uint64_t ticket, const steps::Step& step, const CallEnd& end) {
  Request& request = requests_[static_cast<std::uint32_t>(ticket)];
  if (step.holds_data) {
    request.result = forwarded_result(end);
  } else if (handlers_.empty() && (calls_by_key_ || !request.handler->has_data_call) && !request.is_committed &&
             !step.publishes) {
    if (end.is_ok || end.is_conflict()) request.result = end.result;
  }
  request.is_full = request.is_full && end.is_full;
  request.has_effect = request.has_effect || end.is_ok || end.may_have_effect;
  if (handlers_.empty() || !end.is_ok) return;
  if (!step.is_first_write)
    for (const std::size_t call : step.announced_by) journal(ctx).will_publish(ctx.self(), request.origin, call);
  Operation write = request.operation;
  if (step.operation != Name()) write.what = step.operation;
  write.value = step.value.value_or(write.value);
  if (step.holds_data && !is_query(write.what) && end.result.version > 0)
    request.event = StoredValue::of(event_of_write(write, end.result));
}

void Service::on_step_error(Context& ctx, std::uint64_t ticket) {
  blame(ctx, kErrorAnswered, requests_[static_cast<std::uint32_t>(ticket)]);
}

// A write without a version did not reach the data: a fallback answered, or it is a late duplicate.
bool Service::call_after_commit(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const steps::Handler& handler = *request.handler;
  if (handler.after_commit.steps.empty() || request.is_committed || request.has_failed) return false;
  const bool has_data = store_ || handler.has_data_call;
  const Name what = request.operation.what;
  const bool is_read = is_query(what) || what == kRaise;
  if (handlers_.empty() ? is_read || (has_data && request.result.version == 0)
                        : !is_read && request.result.version == 0)
    return false;
  if (has_data && !is_read) {
    const auto* stored = request.event.as<StoredEvent>();
    StoredEvent event = stored != nullptr ? *stored : event_of_write(request.operation, request.result);
    event.origin = request.origin;
    event.effect = store_ ? request.idempotency_key : idempotency_key(request.idempotency_key, 0);
    request.event = StoredValue::of(std::move(event));
    request.has_effect = true;
  }
  request.is_committed = true;
  steps_.run(ctx, job_of(slot), handler.after_commit);
  return true;
}

// A store has released its worker before the commit.
void Service::on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) {
  const auto slot = static_cast<std::uint32_t>(ticket);
  Request& request = requests_[slot];
  if (request.stage == Request::Stage::before_queue) return enqueue(ctx, slot);
  if (request.stage == Request::Stage::before_response) return respond(ctx, slot);
  if (request.stage == Request::Stage::undoing)
    return answer(ctx, slot, outcome == CallsOutcome::refused ? AnswerStatus::conflict : AnswerStatus::failed);
  request.has_failed = outcome != CallsOutcome::done;
  if (store_ && request.is_committed)
    return answer(ctx, slot, request.has_failed ? AnswerStatus::failed : AnswerStatus::ok);
  if (!handlers_.empty())
    request.result.status = outcome == CallsOutcome::refused ? AnswerStatus::conflict : AnswerStatus::ok;
  if (store_ || !call_after_commit(ctx, slot)) finish(ctx, slot);
}

void Service::finish(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  if (!request.has_failed && has_effects_ && !is_for_probe(request.origin)) apply_effect(ctx, request);
  if (request.has_worker) free_worker(request);
  --in_flight_;
  if (!request.has_failed) {
    serve(ctx, slot);
    return take_up(ctx);
  }
  if (store_) store_->give_up(request.position);
  answer(ctx, slot, request.result.status == AnswerStatus::ok ? AnswerStatus::failed : request.result.status);
  take_up(ctx);
}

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
      ctx.record(store::kValueStored, request.from, event.key, event.version, event.value);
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

void Service::on_synced(Context& ctx, SyncId sync) {
  if (!store_) return;
  store_->on_synced(ctx, sync);
  copy_->on_synced(ctx);
  answer_what_is_durable(ctx);
  end_handler(ctx);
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
  tell(ctx, is_known ? kEffectKnown : kEffectApplied, request, request.idempotency_key);
  if (!is_known) journal(ctx).had_effect(ctx.self(), request.origin, request.idempotency_key, is_idempotent_);
  if (is_idempotent_ && !is_known) keys->add(request.idempotency_key, now);
}

void Service::answer(Context& ctx, std::uint32_t slot, AnswerStatus status) {
  Request& request = requests_[slot];
  if (store_) {
    request.stage = Request::Stage::undoing;
    const CallsOutcome failure = status == AnswerStatus::conflict ? CallsOutcome::refused : CallsOutcome::failed;
    if (steps_.end_saga(ctx, slot, status == AnswerStatus::ok ? CallsOutcome::done : failure)) return;
  }
  request.result.status = status;
  if (request.announced != kNoHandler)
    journal(ctx).handler_ended(ctx.self(), std::exchange(request.announced, kNoHandler), status == AnswerStatus::ok);
  if (status != AnswerStatus::ok || request.is_probe || request.handler->before_response.steps.empty()) {
    respond(ctx, slot);
  } else {
    request.stage = Request::Stage::before_response;
    steps_.run(ctx, job_of(slot), request.handler->before_response);
  }
  if (!request.has_lock || !locks_.is_used()) return;
  locks_.release(request.operation);
  grant_locks(ctx);
}

void Service::grant_locks(Context& ctx) {
  while (const auto next = locks_.next(ctx)) {
    pool_.release();
    work(ctx, static_cast<std::uint32_t>(*next));
  }
}

void Service::respond(Context& ctx, std::uint32_t slot) {
  const Request& request = requests_[slot];
  const AnswerStatus status = request.result.status;
  if (request.is_probe)
    ReceivedProbe{request.from, {request.to.number}}.report(ctx, status == AnswerStatus::ok);
  else
    server_.respond(
        ctx, request.from,
        {request.to, request.result, request.is_full, request.has_effect, response_size(request.operation, status)});
  requests_.release(slot);
}

void Service::exchange_workers(Context& ctx) {
  while (true) {
    while (const auto idle = steps_.suspend_next()) free_worker(requests_[static_cast<std::uint32_t>(*idle)]);
    if (!steps_.needs_worker() || !pool_.has_free_worker()) return take_up(ctx);
    requests_[static_cast<std::uint32_t>(steps_.next_to_resume())].has_worker = true;
    pool_.hold();
    steps_.resume_next(ctx);
  }
}

void Service::free_worker(Request& request) {
  request.has_worker = false;
  pool_.release();
}

void Service::tell(Context& ctx, Name event, const Request& request, std::int64_t b) {
  if (!request.is_probe) ctx.record(event, request.from, request.origin.operation, b, index(request.origin.client));
}

void Service::blame(Context& ctx, Name event, const Request& request, std::int64_t b) {
  if (!request.is_probe) spans::record_reason(ctx, event, request.from, request.origin, b);
}

// What changes and changes back within a handler is no change.
void Service::end_handler(Context& ctx) {
  if (steps_.has_worker_changes()) exchange_workers(ctx);
  if (store_) store_->sync(ctx);
  pool_.expose(ctx, in_flight_);
  if (!holds_worker_) ctx.expose(kInFlight, in_flight_);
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

bool Service::audit(Context& ctx, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.origin); });
  if (store_) store_->audit(ctx, audit);
  return true;
}

}  // namespace orrery
