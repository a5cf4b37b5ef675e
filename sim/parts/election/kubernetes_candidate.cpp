#include "parts/election/kubernetes_candidate.h"

#include <utility>

#include <fmt/format.h>

#include "parts/calls/expiry.h"

namespace orrery::election {

namespace {
constexpr Name kLeaseRetry{"lease-retry"};  // a timer, and the random stream of its lengths
}  // namespace

void KubernetesCandidate::join(Context& ctx) {
  identity_ = fmt::format("{}-{}_{}", name(), ctx.position() + 1, ctx.clock().nanoseconds());
  poll(ctx);
}

// An empty holder frees the lease (ReleaseOnCancel).
void KubernetesCandidate::leave(Context& ctx) {
  ctx.cancel_timer(retry_timer_);
  if (std::exchange(may_hold_, false)) write_if_holder(ctx, Step::other, "");
}

bool KubernetesCandidate::on_timer(Context& ctx, TimerId timer) {
  if (timer != retry_timer_) return Candidate::on_timer(ctx, timer);
  if (has_resigned()) return true;
  if (token() != 0)
    write_if_holder(ctx, Step::renew, identity_);
  else
    poll(ctx);
  return true;
}

void KubernetesCandidate::on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) {
  if (has_resigned()) return;
  switch (static_cast<Step>(ticket)) {
    case Step::poll: return on_polled(ctx, response.keys);
    case Step::acquire:
      if (response.succeeded) {
        if (is_held_by_other_) spans::report_expiry(ctx, "election.lease_duration", ctx.self());
        load_checkpoint(response);
        extend(ctx, sent_);
        become_leader(ctx, response.revision);
      }
      if (token() == 0) ctx.expose(kCandidateRole, kFollower);
      return wait(ctx);
    case Step::renew:
      if (!response.succeeded) step_down(ctx, StepDownReason::lease_lost);
      if (token() != 0) extend(ctx, sent_);
      return wait(ctx);
    case Step::save: return on_saved(ctx);
    default: return;
  }
}

// The range holds the record and its timestamp.
void KubernetesCandidate::poll(Context& ctx) {
  send(ctx, Step::poll, etcd::Get{.range = {key(), settings().uses_wall_clock ? key() + "!" : ""}});
}

std::vector<etcd::TxnOperation> KubernetesCandidate::writes(Context& ctx, const std::string& holder) const {
  std::vector<etcd::TxnOperation> puts{etcd::Put{key(), holder}};
  if (settings().uses_wall_clock)
    puts.emplace_back(etcd::Put{key() + " renewed", std::to_string(ctx.wall_clock().nanoseconds())});
  return puts;
}

void KubernetesCandidate::on_polled(Context& ctx, const std::vector<etcd::KeyValue>& keys) {
  const etcd::KeyValue record = keys.empty() ? etcd::KeyValue() : keys.front();
  if (std::exchange(observed_, record.mod_revision) != record.mod_revision) observed_at_ = ctx.clock();
  const Duration age = keys.size() > 1 ? ctx.wall_clock() - Instant::nanoseconds(std::stoll(keys.back().value))
                                       : ctx.clock() - observed_at_;
  is_held_by_other_ = !record.value.empty() && record.value != identity_;
  may_hold_ = !is_held_by_other_ || age >= settings().lease_duration;
  ctx.expose(kCandidateRole, may_hold_ ? kCandidate : kFollower);
  if (!may_hold_) return wait(ctx);
  ctx.record(kTakeoverStarted);
  sent_ = ctx.clock();
  const etcd::Compare is_unchanged{.target = etcd::Target::mod, .range = {key()}, .number = observed_};
  etcd::Txn takeover{{is_unchanged}, writes(ctx, identity_), {}};
  takeover.on_success.emplace_back(read_checkpoint());
  send(ctx, Step::acquire, std::move(takeover));
}

void KubernetesCandidate::write_if_holder(Context& ctx, Step step, const std::string& holder) {
  sent_ = ctx.clock();
  const etcd::Compare is_holder{.target = etcd::Target::value, .range = {key()}, .value = identity_};
  send(ctx, step, etcd::Txn{{is_holder}, writes(ctx, holder), {}});
}

void KubernetesCandidate::wait(Context& ctx) {
  const double jitter = token() != 0 ? 0 : kRetryJitter * ctx.random(kLeaseRetry).uniform();
  const Duration period = settings().retry_period;
  retry_timer_ = ctx.set_timer(kLeaseRetry, period + Duration::from_seconds(period.seconds() * jitter));
}

}  // namespace orrery::election
