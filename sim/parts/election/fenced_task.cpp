#include "parts/election/fenced_task.h"

#include "parts/coordination/fencing_support.h"
#include "parts/election/candidate.h"
#include "parts/protocol/fencing_token.h"

namespace orrery {

FencedTask::FencedTask(const ParameterValues& values) {
  if (!election::has_election(values)) return;
  const bool is_wanted = !values.has("election.fencing") || values.boolean("election.fencing");
  is_fenced_.reserve(values.calls().size());
  for (const Call& call : values.calls())
    is_fenced_.push_back(is_wanted && checks_fencing_tokens(system_of(values), call.target));
}

void FencedTask::before_call(Context&, const steps::Step& step, Operation& operation) {
  const bool is_writing = work_token_ != 0 && is_write(operation.what);
  is_writing_[&step] = is_writing;
  if (is_writing && is_fenced_[step.call]) operation.body = fencing_token(candidate()->name(), work_token_);
}

void FencedTask::after_call(Context& ctx, const steps::Step& step, NodeId target, const CallEnd& end) {
  if (!is_writing_[&step]) return;
  if (end.is_ok && !end.result.is_duplicate && end.result.version > 0) {
    ctx.record(election::kLeaderWrote,
               {.store = target, .token = work_token_, .key = end.key, .version = end.result.version});
    if (is_work_stale())
      ctx.record(election::kLateWriteAccepted, {.store = target, .token = work_token_, .key = end.key});
  }
  if (!is_stale_token(end.result)) return;
  ctx.record(election::kWriteFenced,
             {.store = target, .token = work_token_, .key = end.key, .highest_token = end.result.redirect.epoch});
  if (!is_work_stale()) candidate()->on_fenced(ctx);
}

}  // namespace orrery
