// Clients, and services that ask for them: section 8 of the paper, and chapter 6 of the dissertation.
#include "parts/raft/raft.h"
#include "parts/calls/reasons.h"

namespace orrery {

using namespace raft;

// Section 8: only a leader serves; whoever else is asked names the leader that it knows.
void Raft::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  const Asker asker{from, call.from, call.attempt, call.origin};
  if (settings_.reads == Reads::local && machine().is_read(call.operation.what))
    return serve_read(ctx, asker, call.operation);
  if (role_ != Role::leader && forwarder_) return forwarder_->hold(ctx, from, call);
  if (role_ != Role::leader) return decline(ctx, asker, AnswerStatus::redirected, leader_);
  if (settings_.reads != Reads::log && machine().is_read(call.operation.what))
    return on_read(ctx, asker, call.operation);
  if (from == ctx.self() || machine().is_read(call.operation.what)) return on_command(ctx, asker, call);
  // The entries of this term are in pending_ until they are applied, but those of earlier leaders are not.
  const auto is_taken = [&](IdempotencyKey key) {
    for (LogIndex at = applied_ + 1; at <= log_.last_index() && log_.entry(at)->term < term(); ++at)
      if (log_.entry(at)->effect == key) return true;
    return pending_.contains(key) || has_taken_effect(call.origin, key);
  };
  ServiceCall attempt = call;
  attempt.idempotency_key = server_.key_of_attempt(call.operation, call.idempotency_key, is_taken);
  on_command(ctx, asker, attempt);
}

// Dissertation, section 6.3: what has taken effect is answered again, what is on its way is answered when it is there,
// and only what is new enters the log. Another leader may have it in the log already: then it is skipped when its
// second entry is applied.
void Raft::on_command(Context& ctx, const Asker& asker, const ServiceCall& call) {
  if (has_taken_effect(call.origin, call.idempotency_key)) {
    const auto result = data_.effects().answer(call.origin, call.idempotency_key);
    const bool is_awaited = asker.node != call.origin.client || !data_.effects().is_forgotten(call.origin);
    return result && is_awaited ? answer(ctx, asker, *result) : server_.abandon(ctx, asker.to);
  }
  if (const auto known = pending_.find(call.idempotency_key); known != pending_.end()) {
    // The latest attempt is answered; of one node's an earlier one may have been overtaken.
    Asker& earlier = known->second;
    const bool is_later = earlier.node != asker.node || earlier.attempt <= asker.attempt ||
                          earlier.origin.operation < asker.origin.operation;
    return server_.abandon(ctx, is_later ? std::exchange(earlier, asker).to : asker.to);
  }
  if (transfer_) {
    // Section 3.10: nothing new until the other one leads. A first attempt is nowhere in any log, so that it is safe
    // to say that it will never take effect; of a later one that is not known.
    const AnswerStatus status = call.attempt == 1 ? AnswerStatus::rejected : AnswerStatus::redirected;
    spans::blame(ctx, call.from, spans::kNotLeading);
    return decline(ctx, asker, status, kNoNode);
  }
  pending_.emplace(call.idempotency_key, asker);
  append(ctx, std::make_shared<const Entry>(Entry::command(term(), call)));
  replicate(ctx);
  on_command_appended(ctx, asker, call.operation);
}

bool Raft::propose(Context& ctx, const Operation& operation) {
  if (transfer_) return false;
  append(ctx, std::make_shared<const Entry>(Entry::internal(term(), operation)));
  replicate(ctx);
  return true;
}

// The client hears nothing before the entry is committed and applied.
void Raft::on_command_appended(Context&, const Asker&, const Operation&) {}

void Raft::answer(Context& ctx, const Asker& asker, const Result& result) {
  server_.respond(ctx, asker.node, {.to = asker.to, .result = result});
}

void Raft::decline(Context& ctx, const Asker& asker, AnswerStatus status, NodeId instead) {
  answer(ctx, asker, {status, 0, 0, {instead, term()}});
}

// Any server can respond, because the feed holds only applied entries. A leader that has lost contact with a majority
// does not name itself, so that the reader tries another server.
void Raft::on_fetch(Context& ctx, NodeId reader, const Fetch& fetch) {
  if (!changes_) return;
  const auto heard = [&](NodeId member) {
    return (member == ctx.self() ? ctx.clock() : progress_of(member).heard).nanoseconds();
  };
  const bool is_cut_off = role_ == Role::leader && configuration().reached_by_majority(heard) <
                                                       (ctx.clock() - settings_.election_timeout.high).nanoseconds();
  changes_->feed().on_fetch(ctx, reader, fetch, is_cut_off ? kNoNode : leader_);
}

}  // namespace orrery
