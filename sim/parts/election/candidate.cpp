#include "parts/election/candidate.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::election {

namespace {

constexpr Name kRenewDeadline{"renew-deadline"}, kLeaseExpiry{"lease-expiry"};

coordination::Client::Settings client_settings(const Settings& settings) {
  coordination::Client::Settings client{
      .group = settings.coordinator->name,
      .api = settings.recipe == Recipe::zookeeper ? coordination::Api::zookeeper : coordination::Api::etcd};
  client.timeout = std::min(client.timeout, settings.lease_duration / 3);
  return client;
}

}  // namespace

Candidate::Candidate(const ParameterValues& values)
    : values_(values), settings_(values), client_(client_settings(settings_), *this) {}

void Candidate::start(Context& ctx) {
  name_ = system_of(values_).group_of(ctx.self())->name;
  client_.start(ctx);
  ctx.expose(kCandidateRole, kCandidate);
  ctx.expose(kFencingToken, token_);
  join(ctx);
}

bool Candidate::on_timer(Context& ctx, TimerId timer) {
  if (timer == deadline_timer_)
    step_down(ctx, StepDownReason::renewal_failed);
  else if (timer == expiry_timer_)
    ctx.record(kLeaseOutlived);
  else
    return client_.on_timer(ctx, timer);
  return true;
}

void Candidate::resign(Context& ctx) {
  if (std::exchange(has_resigned_, true)) return;
  flush(ctx);
  step_down(ctx, StepDownReason::shutdown);
  if (settings_.releases_on_stop) leave(ctx);
}

void Candidate::on_fenced(Context& ctx) {
  step_down(ctx, StepDownReason::fenced);
  rejoin(ctx);
}

void Candidate::rejoin(Context& ctx) {
  if (has_resigned_) return;
  client_.cancel_requests();
  is_saving_ = false;
  leave(ctx);
  ctx.expose(kCandidateRole, kCandidate);
  join(ctx);
}

void Candidate::extend(Context& ctx, Instant sent) {
  deadline_ = sent + settings_.renew_deadline;
  if (deadline_ <= ctx.clock()) return;
  if (token_ != 0) set_timers(ctx);
  record_lease(ctx);
}

// A lease of the kubernetes recipe has no expiry of its own: each other candidate decides when it is over.
void Candidate::set_timers(Context& ctx) {
  const Duration left = deadline_ - ctx.clock(), excess = settings_.renew_deadline - settings_.lease_duration;
  ctx.reset_timer(deadline_timer_, kRenewDeadline, left);
  if (excess > Duration() && settings_.recipe != Recipe::kubernetes)
    ctx.reset_timer(expiry_timer_, kLeaseExpiry, std::max(Duration(), left - excess));
}

void Candidate::record_lease(Context& ctx) {
  const Duration left = deadline_ - ctx.clock();
  const Duration margin = settings_.lease_duration - settings_.renew_deadline;
  ctx.record(kLeaseRenewed, {.expires_in = left + margin, .gives_up_in = left, .token = token_});
}

void Candidate::become_leader(Context& ctx, std::int64_t token) {
  if (token_ != 0 || has_resigned_ || deadline_ <= ctx.clock()) return;
  token_ = token;
  set_timers(ctx);
  ctx.expose(kFencingToken, token);
  ctx.expose(kCandidateRole, kLeader);
  ctx.record(kLeadershipAcquired, {.token = token});
}

void Candidate::step_down(Context& ctx, StepDownReason reason) {
  if (token_ == 0) return;
  ctx.record(kLeadershipLost, {.token = std::exchange(token_, 0), .reason = reason});
  ctx.cancel_timer(deadline_timer_);
  ctx.cancel_timer(expiry_timer_);
  has_unsaved_ = false;
  ctx.expose(kCandidateRole, kFollower);
  ctx.expose(kFencingToken, token_);
}

void Candidate::save(Context& ctx, const Checkpoint& checkpoint) {
  if (token_ == 0 || checkpoint == checkpoint_) return;
  checkpoint_ = checkpoint;
  has_unsaved_ = true;
  if (!is_saving_) flush(ctx);
}

void Candidate::on_saved(Context& ctx) {
  is_saving_ = false;
  flush(ctx);
}

void Candidate::flush(Context& ctx) {
  if (!std::exchange(has_unsaved_, false)) return;
  is_saving_ = true;
  write_checkpoint(ctx, fmt::format("{}", fmt::join(checkpoint_, " ")));
}

void Candidate::write_checkpoint(Context& ctx, std::string text) {
  send(ctx, Step::save, etcd::Put{checkpoint_key(), std::move(text)});
}

void Candidate::load_checkpoint(const std::string& text) {
  checkpoint_.clear();
  const char* const begin = text.data();
  for (std::size_t at = 0; at < text.size();) {
    const char* const next = std::from_chars(begin + at, begin + text.size(), checkpoint_.emplace_back()).ptr;
    at = static_cast<std::size_t>(next - begin) + 1;
  }
}

void Candidate::load_checkpoint(const etcd::Response& transaction) {
  const std::vector<etcd::KeyValue>& found = transaction.results.back().keys;
  load_checkpoint(found.empty() ? std::string() : found.front().value);
}

}  // namespace orrery::election
