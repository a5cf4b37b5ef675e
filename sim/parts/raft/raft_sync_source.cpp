#include "parts/raft/raft_sync_source.h"

#include <algorithm>
#include <utility>

#include "parts/raft/raft_events.h"

namespace orrery::raft {

bool SyncSource::admits(Context& ctx, NodeId leader, const AppendEntries& request) {
  if (leader == blocker_) unblock(ctx);
  const bool is_silent = ctx.clock() - heard_ >= std::min(settings_.heartbeat * 2, settings_.election_timeout.low);
  if (source_ != kNoNode && source_ != leader && is_silent) block(ctx);
  if (fetch_timer_ != TimerId{}) {
    deferred_ = Entries{leader, request};
    send_sign_of_life(ctx, leader, request.term);
    return false;
  }
  deferred_.reset();
  source_ = leader;
  heard_ = ctx.clock();
  return true;
}

void SyncSource::block(Context& ctx) {
  const NodeId silent = std::exchange(source_, kNoNode);
  const Duration silence = ctx.clock() - heard_;
  if (silence >= std::max(settings_.fetch_timeout, settings_.report_timeout)) return;
  blocker_ = silent;
  ctx.send(blocker_, SyncSourceProbe{}, settings_.transport);
  if (silence < settings_.fetch_timeout)
    ctx.reset_timer(fetch_timer_, kFetchTimeout, settings_.fetch_timeout - silence);
  report_deadline_ = heard_ + settings_.report_timeout;
  schedule_report(ctx);
  ctx.record(kSyncSourceSilent, {.server = blocker_});
}

void SyncSource::unblock(Context& ctx) {
  blocker_ = kNoNode;
  ctx.cancel_timer(std::exchange(fetch_timer_, TimerId{}));
  ctx.cancel_timer(std::exchange(report_timer_, TimerId{}));
  send_report(ctx);
}

void SyncSource::reply(Context& ctx, NodeId leader, const AppendEntriesReply& reply) {
  if (report_timer_ == TimerId{} || !reply.success) return ctx.send(leader, reply, settings_.transport);
  if (!unsent_ || unsent_->reply.term != reply.term) unsent_ = Report{leader, reply};
  unsent_->reply.index = std::max(unsent_->reply.index, reply.index);
  unsent_->reply.round = std::max(unsent_->reply.round, reply.round);
  send_sign_of_life(ctx, leader, reply.term);
}

// It confirms no entry and no read, but it keeps the leader's quorum.
void SyncSource::send_sign_of_life(Context& ctx, NodeId leader, Term term) const {
  ctx.send(leader, AppendEntriesReply{.term = term, .success = true}, settings_.transport);
}

void SyncSource::send_report(Context& ctx) {
  if (const auto report = std::exchange(unsent_, std::nullopt))
    ctx.send(report->leader, report->reply, settings_.transport);
}

void SyncSource::schedule_report(Context& ctx) {
  const Duration left = report_deadline_ - ctx.clock();
  if (left > Duration()) ctx.reset_timer(report_timer_, kPositionReport, std::min(left, settings_.heartbeat));
}

std::optional<SyncSource::Entries> SyncSource::take_deferred() {
  return fetch_timer_ == TimerId{} ? std::exchange(deferred_, std::nullopt) : std::nullopt;
}

void SyncSource::on_probe(Context& ctx, NodeId from, const SyncSourceProbe& probe) {
  if (!probe.is_reply) return ctx.send(from, SyncSourceProbe{.is_reply = true}, settings_.transport);
  if (from == blocker_) unblock(ctx);
}

void SyncSource::on_reset(Context& ctx, NodeId peer) {
  if (peer == source_) source_ = kNoNode;
  if (peer == blocker_) unblock(ctx);
}

void SyncSource::on_timer(Context& ctx, TimerId timer) {
  if (timer == fetch_timer_) {
    fetch_timer_ = {};
    ctx.record(kSyncSourceTimedOut, {.server = blocker_});
  } else if (timer == report_timer_) {
    report_timer_ = {};
    send_report(ctx);
    schedule_report(ctx);
  }
}

void SyncSource::on_elected(Context& ctx) {
  source_ = kNoNode;
  deferred_.reset();
  unsent_.reset();
  unblock(ctx);
}

}  // namespace orrery::raft
