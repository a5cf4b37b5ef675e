#include "parts/election/queued_candidate.h"

#include <utility>

namespace orrery::election {

void QueuedCandidate::join(Context& ctx) {
  has_session_ = true;
  client().open_session(ctx, settings().lease_duration);
}

void QueuedCandidate::leave(Context& ctx) {
  revision_ = 0;
  is_first_ = false;
  if (std::exchange(has_session_, false)) client().close_session(ctx);
}

void QueuedCandidate::on_queued(Context& ctx, std::int64_t revision) {
  revision_ = revision;
  ctx.expose(kCandidateRole, kFollower);
  ctx.record(kCandidateQueued, {.revision = revision, .lease = client().session()});
}

void QueuedCandidate::on_first(Context& ctx) {
  is_first_ = true;
  become_leader(ctx, revision_);
}

void QueuedCandidate::on_session_renewed(Context& ctx, Instant valid_until) {
  extend(ctx, valid_until - client().session_ttl());
  if (is_first_) become_leader(ctx, revision_);
}

void QueuedCandidate::on_session_expired(Context& ctx) {
  has_session_ = false;
  step_down(ctx, StepDownReason::lease_lost);
  rejoin(ctx);
}

}  // namespace orrery::election
