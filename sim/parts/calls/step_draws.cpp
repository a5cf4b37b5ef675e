#include "parts/calls/step_draws.h"

#include "parts/kit/store_operations.h"

namespace orrery::steps {

namespace {

// The stream differs from that of the step's `chance` and `times`, so the draws are independent.
std::size_t draw_alternative(const Context& ctx, IdempotencyKey step, std::span<const Step> alternatives) {
  RandomStream random(ctx.seed(), ~static_cast<std::uint64_t>(step));
  std::size_t chosen = 0;
  double total = 0;
  for (std::size_t i = 0; i < alternatives.size(); ++i) {
    const double weight = alternatives[i].weight;
    total += weight;
    if (weight > 0 && random.chance(weight / total)) chosen = i;
  }
  return chosen;
}

void add_drawn_calls(const Context& ctx, const Step& step, std::int64_t enclosing, bool with_optional,
                     HandlerPlan& plan) {
  const bool is_optional = step.on_failure.ignores || !step.is_awaited;
  if ((is_optional && !with_optional) || (step.only_writes && is_query(plan.operation))) return;
  const Name sent = step.publishes ? store_operations::kPublish : step.operation;
  const std::size_t times = draw_times(ctx, plan.key, enclosing, step);
  for (std::size_t time = 0; time < times; ++time) {
    const std::int64_t repetition = nth_repetition(enclosing, step, time);
    if (step.type == Step::Type::call)
      plan.calls.push_back({step.call, sent, position_of_step(repetition, step), step.has_own_origin});
    for (const Step& part : draw_parts(ctx, plan.key, repetition, step, plan.entity))
      add_drawn_calls(ctx, part, repetition, with_optional, plan);
  }
}

}  // namespace

IdempotencyKey key_of_step(IdempotencyKey job, std::int64_t repetition, const Step& step) {
  const IdempotencyKey first = idempotency_key(job, step.number);
  return repetition == 0 ? first : idempotency_key(first, repetition);
}

std::int64_t position_of_step(std::int64_t repetition, const Step& step) {
  return idempotency_key(repetition, step.number);
}

std::size_t draw_times(const Context& ctx, IdempotencyKey job, std::int64_t repetition, const Step& step) {
  if (is_made_once(step)) return 1;
  RandomStream random(ctx.seed(), static_cast<std::uint64_t>(key_of_step(job, repetition, step)));
  return random.chance(step.chance) ? static_cast<std::size_t>(random.between(step.times_min, step.times_max)) : 0;
}

std::int64_t nth_repetition(std::int64_t enclosing, const Step& step, std::size_t time) {
  return time == 0 ? enclosing : Digest().add(enclosing).add(step.number).add(time).value();
}

std::span<const Step> draw_parts(const Context& ctx, IdempotencyKey job, std::int64_t repetition, const Step& step,
                                 std::int64_t entity) {
  const std::span<const Step> parts = step.steps;
  if (step.type == Step::Type::one_of)
    return parts.subspan(draw_alternative(ctx, key_of_step(job, repetition, step), parts), 1);
  if (step.type != Step::Type::by_key || parts.empty()) return parts;
  return parts.subspan(static_cast<std::size_t>(KeyShare::group_of(entity, std::ssize(parts))), 1);
}

void add_needed_calls(const Context& ctx, const Step& step, std::int64_t enclosing, HandlerPlan& plan) {
  add_drawn_calls(ctx, step, enclosing, false, plan);
}

void add_intended_calls(const Context& ctx, const Step& step, std::int64_t enclosing, HandlerPlan& plan) {
  add_drawn_calls(ctx, step, enclosing, true, plan);
}

}  // namespace orrery::steps
