// Which steps a job makes, and with which idempotency keys. Everything derives from the job's key, so the plan that the
// ledger gets agrees with the execution, and so does each retry. A `repetition` is a digest of the enclosing ones.
#pragma once

#include <cstdint>
#include <span>

#include "parts/data/journal.h"
#include "parts/kit/steps.h"
#include "parts/protocol/service_call.h"

namespace orrery::steps {

IdempotencyKey key_of_step(IdempotencyKey job, std::int64_t repetition, const Step& step);
std::int64_t position_of_step(std::int64_t repetition, const Step& step);
std::int64_t nth_repetition(std::int64_t enclosing, const Step& step, std::size_t time);

inline bool is_made_once(const Step& step) { return step.chance == 1 && step.times_min == 1 && step.times_max == 1; }
std::size_t draw_times(const Context& ctx, IdempotencyKey job, std::int64_t repetition, const Step& step);
// All of `step.steps`, or the one that the entity or a draw selects.
std::span<const Step> draw_parts(const Context& ctx, IdempotencyKey job, std::int64_t repetition, const Step& step,
                                 std::int64_t entity);

// Adds the calls without which the step cannot succeed.
void add_needed_calls(const Context& ctx, const Step& step, std::int64_t enclosing, HandlerPlan& plan);
// Adds the calls that the step makes if none fails, also the optional ones.
void add_intended_calls(const Context& ctx, const Step& step, std::int64_t enclosing, HandlerPlan& plan);

}  // namespace orrery::steps
