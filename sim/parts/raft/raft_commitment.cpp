// Commitment: sections 5.3 and 5.4.2, and how committed entries reach the state machine.
#include <algorithm>

#include "parts/data/journal.h"
#include "parts/protocol/fencing_token.h"
#include "parts/raft/raft.h"
#include "parts/raft/raft_events.h"

namespace orrery {

using namespace raft;

// Figure 2, leaders: an entry that a majority has stored is committed, and with it all before it. The leader counts
// itself only for what its own disk has kept (dissertation, section 10.2.1), and only as a member (section 4.2.2).
void Raft::advance_commitment(Context& ctx) {
  const LogIndex stored = configuration().reached_by_majority(
      [&](NodeId member) { return member == ctx.self() ? durable_index() : progress_of(member).match(); });
  if (stored <= commit_ || !may_commit(stored) || activation_timer_ != TimerId{}) return;
  if (member_wait_ && member_wait_->delays_commit(ctx)) return;
  commit_to(ctx, stored);
}

// Section 5.4.2: only entries of the leader's own term are committed by counting; those of earlier terms may yet be
// overwritten (figure 8), and are committed with the first that may not.
bool Raft::may_commit(LogIndex index) const { return log_.term_at(index) == term(); }

bool Raft::has_committed_in_its_term() const { return log_.term_at(commit_) == term(); }

void Raft::commit_to(Context& ctx, LogIndex index) {
  if (index > commit_) {
    commit_ = index;
    if (role_ == Role::leader) ctx.record(kEntriesCommitted, {.index = commit_, .term = term()});
  }
  apply_committed(ctx);
  if (role_ == Role::leader) on_configuration_committed(ctx);
  // The first commitment of a term is what waiting reads and changes of membership wait for.
  if (role_ == Role::leader) begin_read_round(ctx);
  if (role_ == Role::leader) continue_change(ctx);
}

LogIndex Raft::applicable_index() const { return commit_; }

// Figure 2, all servers: what is committed is applied, in the order of the log.
void Raft::apply_committed(Context& ctx) {
  const LogIndex last = std::min(applicable_index(), log_.last_index());
  if (applied_ >= last) return;
  while (applied_ < last) {
    ++applied_;
    apply(ctx, applied_, *log_.entry(applied_));
  }
  // A leader applies each entry before any follower does.
  if (changes_ && role_ == Role::leader) changes_->commit_to(ctx, changes_->log().size());
  if (changes_) changes_->feed().grow_to(ctx, changes_->log().size());
  begin_snapshot(ctx);
}

// Dissertation, section 6.3: a request takes effect once, wherever in the log it stands again.
void Raft::apply(Context& ctx, LogIndex index, const Entry& entry) {
  if (entry.kind != Entry::Kind::command) {
    // The leader has put the first unused position of the feed here, so that all replicas skip the same ones.
    if (changes_ && entry.kind == Entry::Kind::no_op) changes_->log().skip_to(entry.operation.value);
    apply_internal(ctx, entry);
    ctx.record(kEntryApplied, {.index = index, .digest = machine().running_digest()});
    return;
  }
  const bool is_duplicate = has_taken_effect(entry.origin, entry.effect);
  events_.clear();
  const std::optional<Result> result =
      is_duplicate ? data_.effects().answer(entry.origin, entry.effect) : std::optional(execute(entry, events_));
  for (const StoredEvent& event : events_) {
    if (changes_) changes_->log().append(event);
    if (role_ == Role::leader) journal(ctx).applied(ctx.self(), event);
  }
  data_.forget(entry.origin);
  ctx.record(kEntryApplied, {.client = entry.origin.client,
                             .index = index,
                             .request = entry.origin.operation,
                             .digest = machine().running_digest()});
  const bool is_refused = result && result->status != AnswerStatus::ok &&
                          (result->status != AnswerStatus::conflict || is_stale_token(*result));
  const bool is_redeliverable = entry.origin.answered_to == kRedeliverable;
  if (records_keys_ && (is_redeliverable || entry.effect != idempotency_key(entry.origin)))
    ctx.record(kEntryKeyed, {.index = index, .idempotency_key = entry.effect});
  if (records_keys_ && is_refused) ctx.record(kEntryRefused, {.index = index});
  if (is_duplicate)
    ctx.record(kDuplicateSkipped, {.client = entry.origin.client, .index = index, .request = entry.origin.operation});

  const auto asked = pending_.extract(entry.effect);
  if (asked.empty()) return;
  if (!result) return server_.abandon(ctx, asked.mapped().to);
  // A redelivery may have replaced the request that the entry was made for.
  const Asker& asker = asked.mapped();
  answer(ctx, asker, is_redeliverable ? data_.effects().answer(asker.origin, entry.effect).value_or(*result) : *result);
}

Result Raft::execute(const Entry& entry, std::vector<StoredEvent>& published) {
  return data_.carry_out(entry.origin, entry.effect, entry.operation, published);
}

bool Raft::has_taken_effect(const Origin& origin, IdempotencyKey effect) const {
  return data_.effects().has(origin, effect);
}

// A log that ends in the latest term has everything that was committed before its end, even if the server does not
// know yet. The run is over, so the rest of the log may be applied.
bool Raft::audit(Context&, Audit& audit) {
  audit.ranks(Audit::kOwnPartition, log_.last().term, true);
  if (changes_) changes_->audit(audit);
  events_.clear();
  for (LogIndex index = applied_ + 1; index <= log_.last_index(); ++index) {
    const Entry& entry = *log_.entry(index);
    if (entry.kind != Entry::Kind::command) continue;
    if (!has_taken_effect(entry.origin, entry.effect)) execute(entry, events_);
    data_.forget(entry.origin);
  }
  for (const StoredEvent& event : events_) {
    audit.carries(event.origin);
    audit.offers(Audit::kOwnPartition, Audit::kAfterAll, event);
  }
  audit.holds(machine());
  return true;
}

}  // namespace orrery
