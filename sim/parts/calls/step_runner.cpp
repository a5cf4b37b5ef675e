#include "parts/calls/step_runner.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/calls/step_draws.h"
#include "parts/data/journal.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/fencing_token.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

namespace {

std::size_t repetitions_at_once(const steps::Step& step) {
  return step.type == steps::Step::Type::parallel ? 0 : static_cast<std::size_t>(step.at_once);
}

}  // namespace

StepRunner::StepRunner(const ParameterValues& values, StepOwner& owner)
    : owner_(owner), callers_(values.calls(), *this) {
  for (const Call& call : values.calls()) {
    const GroupSpec* group = system_of(values).find(call.target);
    targets_.push_back(group == nullptr ? kNoNode : group->nodes.front());
  }
  if (const NodeKind* kind = spec_of(values).kind; kind != nullptr && !kind->server && has_limited_calls(values))
    event_calls_ = std::make_unique<CallChoice>(values.calls(), Routing::each_call);
}

bool StepRunner::on_timer(Context& ctx, TimerId timer) {
  const auto slot = timed_.take(table_key(timer));
  if (!slot) return callers_.on_timer(ctx, timer);
  spans::end(ctx, frames_[*slot].wait);
  if (const Frame& frame = frames_[*slot]; frame.step->work) {
    end_action(ctx, *slot, CallsOutcome::done);
  } else {
    --jobs_[frame.scope.job].delays;
    finish(ctx, *slot, CallsOutcome::done);
  }
  return true;
}

void StepRunner::run(Context& ctx, const Job& job, const steps::Step& part) {
  const bool is_saga = job.handler->is_saga && &part == &job.handler->before_commit;
  if (is_saga) journal(ctx).saga_began(ctx.self(), job.key, job.origin);
  launch_once(ctx, kNoFrame, {.job = jobs_.add({.job = job, .is_saga = is_saga}), .entity = job.entity}, part);
}

HandlerId StepRunner::announce(Context& ctx, const Job& job) {
  if (job.handler->is_saga || !journal(ctx).wants_plans(ctx.self())) return kNoHandler;
  HandlerPlan plan{ctx.self(), job.origin, job.key, job.operation, job.entity};
  add_needed_calls(ctx, job.handler->before_commit, 0, plan);
  add_needed_calls(ctx, job.handler->after_commit, 0, plan);
  return journal(ctx).handler_began(plan);
}

// A job that has ended has no delays, so an outdated entry does no harm.
std::optional<std::uint64_t> StepRunner::suspend_next() {
  while (!maybe_idle_.empty()) {
    Running& running = jobs_[maybe_idle_.front()];
    maybe_idle_.pop_front();
    if (!running.job.lends_worker || running.is_suspended || running.actions > 0 || running.delays == 0) continue;
    running.is_suspended = true;
    return running.job.ticket;
  }
  return std::nullopt;
}

void StepRunner::resume_next(Context& ctx) {
  Running& running = jobs_[resumable_.front()];
  resumable_.pop_front();
  running.is_suspended = false;
  for (const std::uint32_t slot : std::exchange(running.parked, {})) act(ctx, slot);
}

void StepRunner::launch(Context& ctx, std::uint32_t parent, const steps::Step& step) {
  const Frame& above = frames_[parent];
  if (!step.is_awaited) return launch_background(ctx, parent, step);
  if (is_made_once(step)) return launch_once(ctx, parent, above.scope, step);
  launch_repetitions(ctx, parent, above.scope, step, above.is_parallel);
}

void StepRunner::launch_repetitions(Context& ctx, std::uint32_t parent, const Scope& scope, const steps::Step& step,
                                    bool is_within_parallel) {
  advance(ctx, frames_.add({.role = Frame::Role::repetitions,
                            .parent = parent,
                            .scope = scope,
                            .step = &step,
                            .count = draw_times(ctx, jobs_[scope.job].job.key, scope.repetition, step),
                            .at_once = repetitions_at_once(step),
                            .is_parallel = is_within_parallel || repetitions_at_once(step) > 0}));
}

void StepRunner::launch_background(Context& ctx, std::uint32_t parent, const steps::Step& step) {
  Frame& above = frames_[parent];
  --above.pending;
  const Running& running = jobs_[above.scope.job];
  Job job = running.job;
  job.ticket = owner_.begin_background(job.ticket);
  job.announced = kNoHandler;
  job.lends_worker = false;
  Scope scope = above.scope;
  HandlerPlan plan{ctx.self(), job.origin, job.key, job.operation, scope.entity};
  add_intended_calls(ctx, step, scope.repetition, plan);
  const BackgroundId background = journal(ctx).background_began(plan, step, running.background);
  scope.job = jobs_.add({.job = job, .undos = running.undos, .is_background = true, .background = background});
  scope.ignores_failure = scope.ignores_refusal = true;
  launch_repetitions(ctx, kNoFrame, scope, step, above.is_parallel);
}

// Within a `parallel` that has a limit, each repetition of a step takes a place, unless that step has its own limit.
void StepRunner::launch_limited(Context& ctx, std::uint32_t parent) {
  Frame& frame = frames_[parent];
  const steps::Step& step = frame.parts[frame.next];
  Scope scope = frame.scope;
  const std::size_t times = draw_times(ctx, jobs_[scope.job].job.key, scope.repetition, step);
  if (times == 0 || !step.is_awaited || repetitions_at_once(step) > 0) {
    ++frame.next;
    return launch(ctx, parent, step);
  }
  scope.repetition = nth_repetition(scope.repetition, step, frame.next_time);
  frame.next_time = (frame.next_time + 1) % times;
  if (frame.next_time == 0) ++frame.next;
  launch_once(ctx, parent, scope, step);
}

void StepRunner::launch_once(Context& ctx, std::uint32_t parent, Scope scope, const steps::Step& step) {
  using Type = steps::Step::Type;
  scope.ignores_failure = scope.ignores_failure || step.on_failure.ignores;
  scope.ignores_refusal = scope.ignores_refusal || step.on_refusal.ignores;
  if (step.key) {
    const Job& job = jobs_[scope.job].job;
    const Digest stream =
        Digest().add(step.is_key_by_key ? job.entity : job.key).add(step.key_stream).add(scope.repetition);
    RandomStream random(ctx.seed(), static_cast<std::uint64_t>(stream.value()));
    scope.entity = step.key(random, scope.entity);
  }
  const std::span<const steps::Step> parts =
      draw_parts(ctx, jobs_[scope.job].job.key, scope.repetition, step, scope.entity);
  const std::uint32_t slot =
      frames_.add({.parent = parent,
                   .scope = scope,
                   .step = &step,
                   .parts = parts,
                   .count = parts.size(),
                   .at_once = step.type == Type::parallel ? static_cast<std::size_t>(step.at_once) : 0,
                   .is_parallel = step.type == Type::parallel});
  if (step.type == Type::call || step.work) return act(ctx, slot);
  if (step.type == Type::error) return draw_error(ctx, slot);
  if (step.delay) return delay(ctx, slot, *step.delay);
  advance(ctx, slot);
}

// A compensation that fails is not why its saga has failed.
Span::Need StepRunner::need_of(const Frame& frame) const {
  if (jobs_[frame.scope.job].is_background) return Span::Need::background;
  return frame.scope.ignores_failure || frame.scope.undoes != 0 ? Span::Need::optional : Span::Need::required;
}

void StepRunner::log_wait(const Context& ctx, Frame& frame, Name what) const {
  frame.wait = spans::begin(ctx, jobs_[frame.scope.job].job.origin.trace,
                            {.role = Span::Role::wait, .name = what, .need = need_of(frame)});
}

void StepRunner::delay(Context& ctx, std::uint32_t slot, const Distribution& time) {
  const std::uint32_t job = frames_[slot].scope.job;
  ++jobs_[job].delays;
  if (jobs_[job].job.lends_worker) maybe_idle_.push_back(job);
  log_wait(ctx, frames_[slot], spans::kDelay);
  timed_.set(table_key(ctx.set_timer(calls::kStepDelayed, time.sample_duration(ctx.random(calls::kDelayDraws)))), slot);
}

// Unlike `chance`, it is drawn anew at each attempt, so a retry can succeed.
void StepRunner::draw_error(Context& ctx, std::uint32_t slot) {
  const Frame& frame = frames_[slot];
  if (!ctx.random(service::kErrorDraws).chance(frame.step->error_rate)) return finish(ctx, slot, CallsOutcome::done);
  Running& running = jobs_[frame.scope.job];
  running.has_timed_out = false;
  if (!frame.scope.ignores_failure) owner_.on_step_error(ctx, running.job.ticket);
  finish(ctx, slot, CallsOutcome::failed);
}

void StepRunner::act(Context& ctx, std::uint32_t slot) {
  const Frame& frame = frames_[slot];
  Running& running = jobs_[frame.scope.job];
  if (running.is_suspended) {
    if (running.parked.empty()) resumable_.push_back(frame.scope.job);
    return running.parked.push_back(slot);
  }
  ++running.actions;
  const steps::Step& step = *frame.step;
  if (!step.work) return call(ctx, slot);
  const Duration time = step.work->sample_duration(ctx.random(service::kServiceTimeDraws));
  log_wait(ctx, frames_[slot], spans::kWork);
  timed_.set(table_key(ctx.set_work_timer(calls::kStepWorked, stretched(time, ctx.service_slowness()))), slot);
}

void StepRunner::end_action(Context& ctx, std::uint32_t slot, CallsOutcome outcome) {
  const std::uint32_t job = frames_[slot].scope.job;
  Running& running = jobs_[job];
  --running.actions;
  if (running.delays > 0 && running.job.lends_worker) maybe_idle_.push_back(job);
  finish(ctx, slot, outcome);
}

void StepRunner::call(Context& ctx, std::uint32_t slot) {
  Frame& frame = frames_[slot];
  const steps::Step& step = *frame.step;
  const Job& job = jobs_[frame.scope.job].job;
  if (event_calls_ && std::ranges::count(event_calls_->calls_for(job.operation), step.call) == 0)
    return end_action(ctx, slot, CallsOutcome::done);
  frame.key = key_of_step(job.key, frame.scope.repetition, step);
  CallRequest request{job.origin, frame.key, {.what = step.operation, .key = frame.scope.entity}};
  if (!owner_.prepare_call(ctx, job.ticket, step, request)) return end_action(ctx, slot, CallsOutcome::done);
  request.need = need_of(frame);
  if (step.delay) request.delay = &*step.delay;
  request.is_named = step.operation != Name();
  Operation& operation = request.operation;
  frame.what = operation.what;
  // A service that executes a compensation derives the key of the step as it did when it executed the step.
  if (operation.undoes != 0) {
    operation.undoes = idempotency_key(operation.undoes, step.number);
    if (frame.scope.repetition != 0) operation.undoes = idempotency_key(operation.undoes, frame.scope.repetition);
  }
  if (frame.scope.undoes != 0) {
    // The saga's deadline may be the reason for the compensation.
    request.deadline = Duration::max();
    const bool is_for_step = std::ranges::any_of(jobs_[frame.scope.job].undos, [&](const Undo& undo) {
      return undo.scope.undoes == frame.scope.undoes && undo.step->call == step.call;
    });
    operation.undoes = is_for_step && !step.key ? frame.scope.undoes : 0;
  }
  if (step.has_own_origin) {
    frame.operation = ctx.invoke_on(targets_[step.call], operation.what, operation.key, operation.value);
    request.origin = {ctx.self(), frame.operation, kRedeliverable, job.origin.trace};
    journal(ctx).step_began(
        {ctx.self(), targets_[step.call], job.origin, job.key, step.is_of_saga ? frame.key : frame.scope.undoes,
         frame.operation, frame.scope.undoes != 0, !step.undo.empty(), position_of_step(frame.scope.repetition, step),
         job.entity, job.version, frame.key, job.effect, job.handler->name.id(), jobs_[frame.scope.job].is_background});
    // A message without an origin gets that of the step.
    if (operation.body.holds<StoredEvent>() && operation.body.as<StoredEvent>()->origin.client == kNoNode) {
      StoredEvent message = *operation.body.as<StoredEvent>();
      message.origin = request.origin;
      operation.body = StoredValue::of(std::move(message));
    }
  }
  callers_[step.call].call(ctx, request, slot);
}

void StepRunner::report_call(Context& ctx, const Frame& frame, const CallEnd& end, bool is_refused) {
  const steps::Step& step = *frame.step;
  const Running& running = jobs_[frame.scope.job];
  if (running.job.announced != kNoHandler && (end.is_ok || (is_refused && frame.scope.ignores_refusal)))
    journal(ctx).call_done(running.job.announced, position_of_step(frame.scope.repetition, step));
  if (running.background != kNoBackground && end.is_ok)
    journal(ctx).background_call_done(running.background, position_of_step(frame.scope.repetition, step));
  if (!end.is_ok)
    journal(ctx).step_failed(
        {ctx.self(), step.call, step.has_own_origin ? Origin{ctx.self(), frame.operation} : running.job.origin,
         frame.what, frame.scope.entity, is_refused,
         is_refused ? frame.scope.ignores_refusal : frame.scope.ignores_failure, running.is_background});
}

void StepRunner::complete_operation(Context& ctx, OperationNumber operation, const CallEnd& end) {
  if (!end.is_ok || end.result.is_duplicate) {
    // An earlier operation had the effect of a duplicate, so the history must not count it twice.
    ctx.complete(operation, !end.is_ok && end.may_have_effect ? Outcome::info : Outcome::failed);
  } else {
    if (!end.is_full)
      ctx.record(calls::kPartAnswered, {.operation = operation, .attempts = end.attempts, .client = ctx.self()});
    ctx.complete(operation, Outcome::ok, end.result.value, end.result.version);
  }
  if (end.is_ok && end.is_full) journal(ctx).step_succeeded({ctx.self(), operation}, end.result.is_duplicate);
}

void StepRunner::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto slot = static_cast<std::uint32_t>(ticket);
  const Frame& frame = frames_[slot];
  const steps::Step& step = *frame.step;
  Running& running = jobs_[frame.scope.job];
  const bool is_refused = end.is_conflict() && !is_stale_token(end.result);
  report_call(ctx, frame, end, is_refused);
  if (step.has_own_origin) complete_operation(ctx, frame.operation, end);
  if (!end.is_ok && !is_refused)
    running.has_timed_out = end.failure == Failure::timeout || end.failure == Failure::deadline;
  // Without an idempotency key, the refusal of a retry says nothing about the attempts that timed out.
  const bool is_unknown =
      end.may_have_effect && (!is_refused || (end.attempts > 1 && !callers_.policies(step.call).boolean("idempotent")));
  if (!step.undo.empty() && (end.is_ok || is_unknown)) {
    running.undos.push_back({&step, frame.scope});
    Scope& scope = running.undos.back().scope;
    scope.undoes = frame.key;
    scope.ignores_failure = scope.ignores_refusal = false;
  }
  if (!running.is_background) owner_.on_step_end(ctx, running.job.ticket, step, end);
  end_action(ctx, slot, end.is_ok ? CallsOutcome::done : is_refused ? CallsOutcome::refused : CallsOutcome::failed);
}

// A part may end before it is launched completely. The loop then goes on, so that no chain of such parts piles up.
void StepRunner::advance(Context& ctx, std::uint32_t slot) {
  Frame& frame = frames_[slot];
  const bool makes_all = frame.is_parallel || frame.role == Frame::Role::undos;
  const std::size_t pending_max = !frame.is_parallel ? 1 : frame.at_once > 0 ? frame.at_once : frame.count;
  frame.is_advancing = true;
  while (frame.next < frame.count && frame.pending < pending_max &&
         (makes_all || frame.outcome == CallsOutcome::done)) {
    ++frame.pending;
    if (frame.at_once > 0 && frame.role == Frame::Role::step) {
      launch_limited(ctx, slot);
      continue;
    }
    const std::size_t part = frame.next++;
    if (frame.role == Frame::Role::repetitions) {
      Scope scope = frame.scope;
      scope.repetition = nth_repetition(scope.repetition, *frame.step, part);
      launch_once(ctx, slot, scope, *frame.step);
    } else if (frame.role == Frame::Role::undos) {
      const Undo undo = jobs_[frame.scope.job].undos[frame.count - 1 - part];
      advance(ctx,
              frames_.add(
                  {.parent = slot, .scope = undo.scope, .parts = undo.step->undo, .count = undo.step->undo.size()}));
    } else {
      launch(ctx, slot, frame.parts[part]);
    }
  }
  frame.is_advancing = false;
  if (frame.pending == 0) finish(ctx, slot, frame.outcome);
}

void StepRunner::finish(Context& ctx, std::uint32_t slot, CallsOutcome outcome) {
  const Frame frame = frames_.take(slot);
  Running& running = jobs_[frame.scope.job];
  if (frame.role == Frame::Role::reaction) {
    (outcome == CallsOutcome::failed ? running.has_reaction_failed : running.has_reacted) = true;
    outcome = std::max(outcome, frame.cause);
  } else if (frame.role == Frame::Role::step && frame.step != nullptr && outcome != CallsOutcome::done) {
    const auto& [ignores, steps] = outcome == CallsOutcome::refused ? frame.step->on_refusal : frame.step->on_failure;
    if (ignores) outcome = CallsOutcome::done;
    if (!steps.empty()) {
      Scope scope = frame.scope;
      scope.entity = running.job.entity;
      return advance(ctx, frames_.add({.role = Frame::Role::reaction,
                                       .parent = frame.parent,
                                       .scope = scope,
                                       .parts = steps,
                                       .count = steps.size(),
                                       .cause = outcome}));
    }
  }
  if (frame.parent == kNoFrame) return conclude(ctx, frame, outcome);
  Frame& parent = frames_[frame.parent];
  --parent.pending;
  parent.outcome = std::max(parent.outcome, outcome);
  if (!parent.is_advancing) advance(ctx, frame.parent);
}

bool StepRunner::end_saga(Context& ctx, std::uint64_t ticket, CallsOutcome own_write) {
  const std::optional<Scope> scope = awaiting_write_.take(ticket);
  if (!scope) return false;
  if (own_write == CallsOutcome::done) {
    journal(ctx).saga_ended(ctx.self(), jobs_.take(scope->job).job.key, SagaEnd::done);
    return false;
  }
  jobs_[scope->job].has_timed_out = false;
  conclude(ctx, {.scope = *scope}, own_write);
  return true;
}

void StepRunner::conclude(Context& ctx, const Frame& root, CallsOutcome outcome) {
  Running& running = jobs_[root.scope.job];
  if (running.background != kNoBackground) journal(ctx).background_ended(running.background);
  if (running.is_background) return owner_.end_background(jobs_.take(root.scope.job).job.ticket);
  const steps::Handler& handler = *running.job.handler;
  if (outcome == CallsOutcome::done && !running.undos.empty() && std::exchange(running.job.has_own_write, false) &&
      root.role != Frame::Role::undos) {
    running.job.lends_worker = false;
    awaiting_write_.set(running.job.ticket, root.scope);
    return owner_.on_steps_end(ctx, running.job.ticket, outcome);
  }
  const bool has_undone = root.role == Frame::Role::undos;
  if (!has_undone && outcome != CallsOutcome::done && !running.undos.empty() &&
      (outcome == CallsOutcome::refused ? handler.undoes_refusal
       : running.has_timed_out          ? handler.undoes_timeout
                                        : handler.undoes_failure))
    return advance(ctx, frames_.add({.role = Frame::Role::undos, .scope = root.scope, .count = running.undos.size()}));
  if (has_undone ? outcome != CallsOutcome::failed : outcome != CallsOutcome::done && running.has_reacted)
    outcome = running.has_reaction_failed ? CallsOutcome::failed : CallsOutcome::refused;
  const Running ended = jobs_.take(root.scope.job);
  if (ended.is_saga)
    journal(ctx).saga_ended(ctx.self(), ended.job.key,
                            outcome == CallsOutcome::done     ? SagaEnd::done
                            : outcome == CallsOutcome::failed ? SagaEnd::failed
                            : ended.has_reacted               ? SagaEnd::reacted
                                                              : SagaEnd::refused);
  owner_.on_steps_end(ctx, ended.job.ticket, outcome);
}

}  // namespace orrery
