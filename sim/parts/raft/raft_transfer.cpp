// Leadership transfer: dissertation, section 3.10.
#include "parts/raft/raft.h"
#include "parts/raft/raft_events.h"

namespace orrery {

using namespace raft;

// (1) The leader stops accepting requests (on_command). Without a target it chooses whoever is furthest, the first of
// them.
void Raft::transfer_leadership(Context& ctx, NodeId target) {
  if (role_ == Role::leader && target == kNoNode) {
    for (const NodeId member : configuration().members())
      if (member != ctx.self() && (target == kNoNode || progress_of(member).match() > progress_of(target).match()))
        target = member;
  }
  if (role_ != Role::leader) return refuse_order(ctx, target, "it is not the leader");
  if (transfer_) return refuse_order(ctx, target, "a leadership transfer is already in progress");
  if (target == ctx.self()) return refuse_order(ctx, target, "it is already the leader");
  if (!is_member(target))
    return refuse_order(ctx, target, target == kNoNode ? "it is the only member" : "the target is not a member");
  begin_transfer(ctx, target);
}

// A stopping leader chooses among the followers that it has heard from recently, and tries once for each member.
void Raft::transfer_before_stop(Context& ctx) {
  if (role_ != Role::leader || transfer_ || ++stop_transfers_ >= configuration().size()) return;
  NodeId target = kNoNode;
  for (const NodeId member : configuration().members()) {
    if (member == ctx.self() || ctx.clock() - progress_of(member).heard >= settings_.election_timeout.low) continue;
    if (target == kNoNode || progress_of(member).match() > progress_of(target).match()) target = member;
  }
  if (target != kNoNode) begin_transfer(ctx, target);
}

void Raft::begin_transfer(Context& ctx, NodeId target) {
  transfer_ = Transfer{target, false};
  ctx.record(kTransferStarted, {.server = target, .term = term()});
  ctx.reset_timer(transfer_timer_, kTransferTimeout, settings_.election_timeout.low);
  send_heartbeats(ctx);
  continue_transfer(ctx);
}

// (2) The target's log must be the leader's, or it could not win: the heartbeat that a transfer begins with brings to
// light what it lacks. (3) Then it is asked to begin an election at once.
void Raft::continue_transfer(Context& ctx) {
  if (!transfer_ || transfer_->is_asked || progress_of(transfer_->target).match() < log_.last_index()) return;
  transfer_->is_asked = true;
  has_asked_for_election_ = true;
  send(ctx, transfer_->target, TimeoutNow{term()});
}

// If nobody else leads after about an election timeout, the leader accepts requests again.
void Raft::on_transfer_timeout(Context& ctx) {
  if (!transfer_) return;
  ctx.record(kTransferAborted, {.server = transfer_->target, .term = term()});
  transfer_.reset();
  if (ctx.is_stopping()) transfer_before_stop(ctx);
  continue_change(ctx);
}

// The target neither waits for its timeout nor asks first whether it could win.
void Raft::on_timeout_now(Context& ctx, const TimeoutNow& request) {
  if (request.term == term() && role_ == Role::follower && is_member(ctx.self()) && !ctx.is_stopping())
    become_candidate(ctx, true);
}

}  // namespace orrery
