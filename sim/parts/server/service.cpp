#include "parts/server/service.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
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
  const bool is_for_store = call.operation.what == kBulkInsert || call.operation.what == kRaise;
  const Name handled = is_for_store ? client_history::kPut : call.operation.what;
  request.handler = steps::find_handler(handlers_, handled);
  if (request.handler == nullptr && is_for_store) request.handler = first_writing(handlers_);
  request.has_failed = request.handler == nullptr && !handlers_.empty() && !store_;
  if (request.handler == nullptr) request.handler = steps::find_handler(short_forms_, handled);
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
    tell_effect(ctx, true, request);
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

void Service::on_synced(Context& ctx, SyncId sync) {
  if (!store_) return;
  store_->on_synced(ctx, sync);
  copy_->on_synced(ctx);
  answer_what_is_durable(ctx);
  end_handler(ctx);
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

void Service::tell_effect(Context& ctx, bool is_known, const Request& request) {
  if (request.is_probe) return;
  ctx.record(is_known ? kEffectKnown : kEffectApplied, {.caller = request.from,
                                                        .operation = request.origin.operation,
                                                        .idempotency_key = request.idempotency_key,
                                                        .client = request.origin.client});
}

void Service::blame(Context& ctx, Name event, const Request& request, std::int64_t detail) {
  if (!request.is_probe) spans::record_reason(ctx, event, request.from, request.origin, detail);
}

// What changes and changes back within a handler is no change.
void Service::end_handler(Context& ctx) {
  if (steps_.has_worker_changes()) exchange_workers(ctx);
  if (store_) store_->sync(ctx);
  pool_.expose(ctx, in_flight_);
  if (!holds_worker_) ctx.expose(kInFlight, in_flight_);
}

bool Service::audit(Context& ctx, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.origin); });
  if (store_) store_->audit(ctx, audit);
  return true;
}

}  // namespace orrery
