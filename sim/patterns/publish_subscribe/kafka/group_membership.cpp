// How a consumer joins its group, learns its partitions and says how far it is.
#include <algorithm>
#include <utility>

#include "parts/pubsub/broker_events.h"
#include "patterns/publish_subscribe/kafka/group_inbox.h"

namespace orrery {

using namespace pubsub;

// Only between two batches. An eager member gives all its partitions up before it asks for new ones; a cooperative one
// goes on with them meanwhile.
void GroupInbox::join(Context& ctx) {
  if (view_.coordinator() == kNoNode) return view_.refresh(ctx);
  // A repeated request may come too late for this generation: a new reason to join waits for the next.
  if (std::exchange(membership_, Membership::joining) != Membership::joining) must_join_ = false;
  if (!is_cooperative_) give_up_partitions(ctx);
  GroupMember subscription{.topics = {topic_.index}, .instance = {}, .generation = generation_};
  if (values_.boolean("static_members")) subscription.instance = static_cast<std::int64_t>(ctx.position());
  for (const auto& [partition, owned] : owned_) subscription.owned.insert({topic_.index, partition});
  was_answered_ = false;
  ctx.send(view_.coordinator(),
           JoinGroup{group_, member_, std::move(subscription), group_settings_, view_.partitions()});
}

void GroupInbox::give_up_partitions(Context& ctx) {
  for (const auto& [partition, owned] : std::exchange(owned_, {}))
    ctx.record(kPartitionGivenUp, {.partition = partition, .generation = generation_});
}

// The coordinator goes on without this member: its partitions have other owners, or will have.
void GroupInbox::lose_membership(Context& ctx) {
  give_up_partitions(ctx);
  membership_ = Membership::outside;
  must_join_ = true;
}

void GroupInbox::on_group_timer(Context& ctx) {
  group_timer_ = ctx.set_timer(kGroupHeartbeat, heartbeat_);
  const Instant now = ctx.clock();
  for (auto& [partition, owned] : owned_) {
    if (owned.question == 0 || owned.asked + request_timeout_ > now) continue;
    owned.question = 0;
    view_.refresh(ctx);
  }
  // A coordinator that has forgotten the member may have lost its commit, too. New metadata repeats the commit.
  const bool is_commit_lost =
      committing_ && (membership_ == Membership::outside || commit_sent_ + request_timeout_ <= now);
  if (!was_answered_ || is_commit_lost) view_.refresh(ctx);
  if (membership_ == Membership::outside) return poll(ctx);
  if (commit_every_ > Duration()) poll(ctx);
  if (membership_ == Membership::member && is_busy() && polled_ + poll_interval_max_ <= now) {
    ctx.record(kPollIntervalExceeded, {.messages = std::ssize(batch_)});
    // A static member only falls silent. If it returns within its session, it gets its partitions back (KIP-345).
    if (values_.boolean("static_members"))
      generation_ = 0;
    else if (view_.coordinator() != kNoNode)
      ctx.send(view_.coordinator(), LeaveGroup{group_, member_});
    return lose_membership(ctx);
  }
  was_answered_ = false;
  send_heartbeat(ctx);
}

void GroupInbox::send_heartbeat(Context& ctx) {
  if (membership_ == Membership::member && view_.coordinator() != kNoNode)
    ctx.send(view_.coordinator(), GroupHeartbeat{group_, member_, generation_});
}

void GroupInbox::on_metadata(Context& ctx, const Metadata& metadata) {
  view_.on_metadata(ctx, metadata);
  // New partitions are assigned once a member knows of them.
  if (std::exchange(partitions_known_, view_.partitions()) < view_.partitions()) must_join_ = true;
  if (transactional_) transactional_->on_coordinators(ctx);
  if (has_lost_coordinator_ && view_.coordinator() == kNoNode) view_.refresh(ctx);
  if (view_.coordinator() != kNoNode && std::exchange(has_lost_coordinator_, false)) send_heartbeat(ctx);
  if (membership_ == Membership::joining) join(ctx);
  if (committing_) commit(ctx);
  fetch_all(ctx);
  poll(ctx);
}

void GroupInbox::on_group_answer(Context& ctx, const GroupAnswer& answer) {
  if (answer.member != member_) return;
  was_answered_ = true;
  if (answer.status == GroupStatus::not_coordinator) return view_.refresh(ctx);
  const bool is_evicted = answer.status == GroupStatus::unknown_member && !owned_.empty();
  if ((membership_ != Membership::member && !is_evicted) || answer.status == GroupStatus::ok) return;
  if (answer.status == GroupStatus::rebalancing)
    must_join_ = true;
  else
    lose_membership(ctx);
  poll(ctx);
}

void GroupInbox::on_joined(Context& ctx, NodeId coordinator, const JoinedGroup& joined) {
  if (joined.member != member_ || membership_ != Membership::joining || joined.generation <= generation_) return;
  membership_ = Membership::member;
  generation_ = joined.generation;
  parked_keys_.insert(joined.parked_keys.begin(), joined.parked_keys.end());
  std::map<std::int32_t, Owned> before = std::exchange(owned_, {});
  for (const JoinedGroup::Owned& one : joined.partitions) {
    Owned& owned = owned_[one.partition];
    if (auto kept = before.extract(one.partition); !kept.empty()) {
      owned = std::move(kept.mapped());
    } else {
      const bool begins_at_start = one.committed == FetchMessages::kLatest && values_.word("start_from") == "earliest";
      owned.position = owned.fetched = begins_at_start ? 0 : one.committed;
      owned.expired = one.expired.value_or(0);
      if (one.expired)
        ctx.record(kOffsetReset, {.coordinator = coordinator,
                                  .partition = one.partition,
                                  .is_latest = !begins_at_start,
                                  .offset = *one.expired});
    }
    // What it keeps it may be working on: it goes on from the first message that is not done.
    Offset from = owned.position;
    for (const std::deque<Work>* undone : {&published_, &batch_})
      for (const Work& work : *undone)
        if (work.partition == one.partition) from = std::min(from, work.message.offset);
    ctx.record(kPartitionTaken,
               {.coordinator = coordinator, .partition = one.partition, .generation = generation_, .offset = from});
  }
  // What it has given up is handed out in a further rebalance (KIP-429).
  for (const auto& [partition, owned] : before)
    ctx.record(kPartitionGivenUp, {.partition = partition, .generation = generation_});
  if (!before.empty()) must_join_ = true;
  fetch_all(ctx);
  poll(ctx);
}

void GroupInbox::commit(Context& ctx) {
  if (to_commit_.empty()) return poll(ctx);
  if (!published_.empty() && !commits_with_results() && !commits_first()) return;  // until it is known that they are
  if (commits_with_results() && committing_) return;
  committing_ = ++last_number_;
  commit_sent_ = ctx.clock();
  CommitOffsets commit{group_, member_, generation_, *committing_, {}, keys_to_commit_};
  for (const auto& [partition, next] : to_commit_) commit.positions.push_back({partition, next});
  if (commits_with_results()) return transactional_->commit(ctx, std::move(commit));
  if (view_.coordinator() == kNoNode) return view_.refresh(ctx);
  ctx.send(view_.coordinator(), std::move(commit));
}

void GroupInbox::on_committed(Context& ctx, const CommittedOffsets& committed) {
  if (committing_ != committed.number) return;
  if (committed.status == GroupStatus::not_coordinator) return view_.refresh(ctx);
  committing_.reset();
  to_commit_.clear();
  committed_ = ctx.clock();
  if (committed.status != GroupStatus::ok) {
    // Others have its partitions by now: what it has not begun is theirs.
    batch_.resize(is_busy() ? 1 : 0);
    if (membership_ == Membership::member) lose_membership(ctx);
    return poll(ctx);
  }
  keys_to_commit_.clear();
  if (commits_first()) return begin_next(ctx);
  poll(ctx);
}

bool GroupInbox::commits_on_stop() const {
  return values_.boolean("checkpoint_on_stop") || commits_first() || commits_with_results();
}

// The messages of the batch stay uncommitted, for the next owner of their partition.
void GroupInbox::return_batch() {
  if (!batch_.empty() && !commits_on_stop()) to_commit_.clear();
  for (const Work& work : std::exchange(batch_, {})) {
    const Offset offset = work.message.offset;
    if (const auto next = to_commit_.find(work.partition); next != to_commit_.end())
      next->second = std::min(next->second, offset);
    if (const auto owned = owned_.find(work.partition); owned != owned_.end() && !commits_first())
      owned->second.position = std::min(owned->second.position, offset);
  }
}

// Like KafkaConsumer.close(). The last commit includes partitions without any message so far, so that their next owner
// does not skip to the end. A static member does not leave: it expects to return within its session (KIP-345).
void GroupInbox::shut_down(Context& ctx) {
  if (shutdown_ == Shutdown::left) return;
  if (std::exchange(shutdown_, Shutdown::committing) == Shutdown::finishing)
    for (const auto& [partition, owned] : owned_)
      if (owned.position != FetchMessages::kLatest) to_commit_[partition] = owned.position;
  if (!to_commit_.empty() && commits_on_stop()) return commit(ctx);
  leave_group(ctx, !values_.boolean("static_members"));
}

void GroupInbox::leave_group(Context& ctx, bool tells_coordinator) {
  if (membership_ != Membership::outside && view_.coordinator() != kNoNode && tells_coordinator)
    ctx.send(view_.coordinator(), LeaveGroup{group_, member_});
  lose_membership(ctx);
  shutdown_ = Shutdown::left;
}

// What is not committed is left to the next leader.
void GroupInbox::leave(Context& ctx) {
  if (transactional_ && !published_.empty()) ctx.record(kTransactionAbandoned, {.results = std::ssize(published_)});
  leave_group(ctx, true);
  batch_.clear();
  settle(ctx);
}

}  // namespace orrery
