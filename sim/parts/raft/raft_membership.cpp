// Membership changes, one server at a time: dissertation, chapter 4.
//
// Majorities of configurations that differ in one server overlap, so that each change is one entry of the log and the
// cluster serves on throughout. A change waits until the leader has committed an entry of its own term: without that,
// two leaders in turn could each begin one, and the two need not overlap (the flaw found in 2015).
#include <algorithm>

#include "parts/raft/raft.h"
#include "parts/raft/raft_events.h"

namespace orrery {

using namespace raft;

void Raft::show_configuration(Context& ctx) const {
  ctx.record(kConfigurationAdopted,
             {.index = configurations_.latest_index(), .members = configuration().positions_in(group_)});
}

void Raft::refuse_order(Context& ctx, NodeId peer, std::string_view reason) const {
  ctx.record(kOrderRefused, {.server = peer, .term = term()});
  ctx.reject_order(reason);
}

std::string_view Raft::objection_to(const Order& order) const {
  if (role_ != Role::leader) return "it is not the leader";
  if (change_) return "another membership change is in progress";
  if (transfer_) return "a leadership transfer is in progress";
  if (std::ranges::count(group_, order.peer) == 0) return "the server is not a member";
  const bool is_learner = configuration().has_learner(order.peer);
  if (order.what == kAddServer) {
    if (is_learner) return "the server is a learner: use promote-learner";
    return is_member(order.peer) ? "the server is already a member" : "";
  }
  if (order.what == kPromoteLearner) {
    if (!is_learner) return "the server is not a learner";
    // etcd's readyPercent.
    return progress_of(order.peer).match() * 10 < log_.last_index() * 9 ? "the learner is not in sync with the leader"
                                                                        : "";
  }
  if (is_learner) return {};
  if (!is_member(order.peer)) return "the server is not a member";
  return configuration().size() == 1 ? "the last member cannot be removed" : "";
}

void Raft::change_membership(Context& ctx, const Order& order) {
  if (const std::string_view reason = objection_to(order); !reason.empty())
    return refuse_order(ctx, order.peer, reason);
  change_ = Change{order.what, order.peer, order.value};
  continue_change(ctx);
}

void Raft::append_change(Context& ctx, Configuration next) {
  change_->round = 0;
  change_->index = log_.last_index() + 1;
  append(ctx, std::make_shared<const Entry>(Entry::change(term(), std::move(next))));
  replicate(ctx);
}

// Section 4.1, and its correction: the change before must be committed, and an entry of this term. While the leadership
// is handed over nothing is appended (3.10), or the target would never have the whole log.
void Raft::continue_change(Context& ctx) {
  if (transfer_ || !change_ || change_->is_begun || !has_committed_in_its_term() ||
      configurations_.latest_index() > commit_)
    return;
  change_->is_begun = true;
  const NodeId peer = change_->peer;
  if (change_->order == kRemoveServer) {
    append_change(ctx, configuration().without(peer));
    return advance_commitment(ctx);
  }
  if (change_->order == kPromoteLearner) return append_change(ctx, configuration().with(peer));
  Progress& progress = progress_of(peer);
  progress = Progress(log_.last_index() + 1);
  progress.heard = ctx.clock();
  switch (static_cast<JoinAs>(change_->join_as)) {
    case JoinAs::voter: return append_change(ctx, configuration().with(peer));
    case JoinAs::learner: return append_change(ctx, configuration().with_learner(peer));
    case JoinAs::caught_up: break;
  }
  // Section 4.2.1: a new server first catches up without a vote, or nothing could be committed until it has.
  change_->round = 1;
  change_->round_end = log_.last_index();
  change_->round_began = ctx.clock();
  send_heartbeats(ctx);
}

// Section 4.2.1: in each round the new server receives what was in the log when the round began. It is added after a
// round that took less than an election timeout: what it lacks then holds nobody up for long. It is given up after too
// many rounds, or when it is not heard.
void Raft::continue_catching_up(Context& ctx) {
  if (role_ != Role::leader || transfer_ || !change_ || change_->round == 0) return;
  const Progress& newcomer = progress_of(change_->peer);
  if (newcomer.match() < change_->round_end) {
    if (ctx.clock() - newcomer.heard >= settings_.election_timeout.high) abort_change(ctx);
    return;
  }
  if (ctx.clock() - change_->round_began < settings_.election_timeout.low) {
    ctx.record(kCaughtUp, {.server = change_->peer, .term = term(), .rounds = change_->round});
    return append_change(ctx, configuration().with(change_->peer));
  }
  if (change_->round == settings_.catch_up_rounds) return abort_change(ctx);
  ++change_->round;
  change_->round_end = log_.last_index();
  change_->round_began = ctx.clock();
}

void Raft::abort_change(Context& ctx) {
  ctx.record(kChangeAborted, {.server = change_->peer, .term = term(), .rounds = change_->round});
  change_.reset();
}

// Section 4.2.2: a leader that is no member leads until the configuration without it is committed.
void Raft::on_configuration_committed(Context& ctx) {
  if (change_ && change_->index != 0 && change_->index <= commit_) {
    ctx.record(kChangeCommitted, {.server = change_->peer,
                                  .term = term(),
                                  .index = change_->index,
                                  .members = configuration().positions_in(group_)});
    change_.reset();
  }
  if (is_member(ctx.self()) || configurations_.latest_index() > commit_) return;
  ctx.record(kLeftCluster, {.term = term()});
  become_follower(ctx, term(), kNoNode);
}

}  // namespace orrery
