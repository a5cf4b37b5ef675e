#include "patterns/leader_election/classic/bully.h"

namespace orrery {

using namespace election;

namespace {
constexpr Name kAnswerDue{"bully-answer-due"};
}  // namespace

const Parameters& Bully::parameters() {
  static const Parameters all = parameters_with({});
  return all;
}

void Bully::on_message(Context& ctx, const Envelope& envelope) {
  const bool is_handled = match(
      envelope, [&](const BullyElection&) { on_election(ctx, envelope.from()); },
      [&](const BullyAnswer&) { on_answer(ctx); },
      [&](const BullyCoordinator& coordinator) {
        follow(ctx, {envelope.from(), coordinator.id});
        settled_until_ = ctx.clock() + answer_timeout();
      });
  if (!is_handled) RankedNode::on_message(ctx, envelope);
}

void Bully::on_timer(Context& ctx, TimerId timer) {
  if (timer == answer_timer_) return win(ctx, Victory::unanswered);
  RankedNode::on_timer(ctx, timer);
}

void Bully::start_election(Context& ctx) {
  become_candidate(ctx);
  const auto higher = ctx.peers().subspan(ctx.position() + 1);
  if (higher.empty()) return win(ctx, Victory::highest_id);
  const Context::Parcel election = ctx.pack(BullyElection{});
  for (const NodeId peer : higher) ctx.send(peer, election, transport());
  awaits_ = Awaits::answer;
  ctx.reset_timer(answer_timer_, kAnswerDue, answer_timeout());
}

void Bully::on_election(Context& ctx, NodeId from) {
  ctx.send(from, BullyAnswer{}, transport());
  if (is_leader()) return ctx.send(from, BullyCoordinator{self().id}, transport());
  if (awaits_ == Awaits::nothing && ctx.clock() >= settled_until_) start_election(ctx);
}

// The node that answered needs up to one answer timeout to win.
void Bully::on_answer(Context& ctx) {
  if (awaits_ != Awaits::answer) return;
  awaits_ = Awaits::coordinator;
  ctx.cancel_timer(answer_timer_);
  await_leader(ctx, answer_timeout());
}

void Bully::follow(Context& ctx, Contender leader) {
  awaits_ = Awaits::nothing;
  ctx.cancel_timer(answer_timer_);
  RankedNode::follow(ctx, leader);
}

void Bully::win(Context& ctx, Victory victory) {
  awaits_ = Awaits::nothing;
  become_leader(ctx, victory);
  const Context::Parcel coordinator = ctx.pack(BullyCoordinator{self().id});
  for (const NodeId peer : ctx.peers().first(ctx.position())) ctx.send(peer, coordinator, transport());
}

}  // namespace orrery
