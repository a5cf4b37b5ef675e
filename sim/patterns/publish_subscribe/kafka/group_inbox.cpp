// Fetches ahead, polls for a batch, and gives out one message after the other.
#include "patterns/publish_subscribe/kafka/group_inbox.h"

#include <algorithm>
#include <utility>

#include "parts/events/consumer_events.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/publishing.h"

namespace orrery {

using namespace pubsub;

namespace {

Assignor assignor_of(const std::string& word) {
  if (word == "range") return Assignor::range;
  if (word == "round-robin") return Assignor::round_robin;
  return word == "sticky" ? Assignor::sticky : Assignor::cooperative_sticky;
}

}  // namespace

GroupInbox::GroupInbox(const ParameterValues& values)
    : values_(values),
      commits_before_(values.word("commit") == "before"),
      commits_with_results_(values.word("commit") == "with-results"),
      is_cooperative_(values.word("assignor") == "cooperative-sticky"),
      commit_every_(values.duration("commit_every")),
      group_settings_{
          assignor_of(values.word("assignor")), values.duration("session"), values.duration("max_poll_interval"), {}},
      heartbeat_(values.duration("heartbeat")),
      poll_interval_max_(values.duration("max_poll_interval")),
      request_timeout_(values.duration("request_timeout")),
      batch_max_(values.integer("batch")),
      isolation_(values.word("isolation") == "read-committed" ? Isolation::read_committed
                                                              : Isolation::read_uncommitted),
      failure_policy_(FailurePolicy::of(values)),
      view_(request_timeout_, values.duration("metadata_age")) {
  if (const GroupSpec* brokers = event_source(values)) topic_ = slot_of(*brokers, topic_of(values, "subscribes_to"));
}

void GroupInbox::start(Context& ctx, const Positions&) {
  group_ = subscription(ctx);
  member_ = std::int64_t{index(ctx.self())} << 40 | ctx.clock().nanoseconds() / 1'000'000;
  last_number_ = ctx.clock().nanoseconds();
  group_timer_ = ctx.set_timer(kGroupHeartbeat, heartbeat_);
  view_.start(ctx, ctx.group(values_.word("subscribes_to")));
  if (commits_with_results()) start_transactions(ctx);
}

void GroupInbox::on_message(Context& ctx, const Envelope& envelope) {
  if (transactional_ && transactional_->on_message(ctx, envelope)) return;
  match(
      envelope,  //
      [&](const FetchedMessages& fetched) { on_fetched(ctx, fetched); },
      [&](const GroupAnswer& answer) { on_group_answer(ctx, answer); },
      [&](const JoinedGroup& joined) { on_joined(ctx, envelope.from(), joined); },
      [&](const CommittedOffsets& committed) { on_committed(ctx, committed); },
      [&](const Metadata& metadata) { on_metadata(ctx, metadata); });
}

void GroupInbox::on_timer(Context& ctx, TimerId timer) {
  if (timer == group_timer_) return on_group_timer(ctx);
  if (!view_.on_timer(ctx, timer) && transactional_) transactional_->on_timer(ctx, timer);
}

// New metadata repeats the join, commit and fetches that were lost. The view limits the rate of its requests.
void GroupInbox::on_reset(Context& ctx, NodeId peer) {
  if (transactional_) transactional_->on_reset(ctx, peer);
  if (!view_.is_of(peer)) return;
  for (auto& [partition, owned] : owned_)
    if (owned.leader == peer) owned.question = 0;
  if (peer == view_.coordinator()) has_lost_coordinator_ = true;
  view_.on_reset(ctx, peer);
  view_.refresh(ctx);
}

void GroupInbox::on_stop(Context& ctx) {
  shutdown_ = Shutdown::finishing;
  if (activity_ == Activity::blocked) return abandon_batch(ctx);
  poll(ctx);
}

void GroupInbox::abandon_batch(Context& ctx) {
  activity_ = Activity::idle;
  return_batch();
  begin_next(ctx);
}

void GroupInbox::fetch_all(Context& ctx) {
  for (const auto& [partition, owned] : owned_) fetch(ctx, partition);
}

// It fetches ahead while it works, up to a batch for each partition.
void GroupInbox::fetch(Context& ctx, std::int32_t partition) {
  Owned& owned = owned_.at(partition);
  if (owned.question != 0 || static_cast<std::int64_t>(owned.messages.size()) >= batch_max_) return;
  const NodeId leader = view_.leader_of(partition);
  if (leader == kNoNode) return view_.refresh(ctx);
  owned.question = ++last_number_;
  owned.asked = ctx.clock();
  owned.leader = leader;
  ctx.send(leader, FetchMessages{owned.question, partition, owned.fetched, batch_max_, isolation_});
}

void GroupInbox::on_fetched(Context& ctx, const FetchedMessages& fetched) {
  const auto found = owned_.find(fetched.partition);
  if (found == owned_.end() || found->second.question != fetched.number) return;
  Owned& owned = found->second;
  owned.question = 0;
  if (fetched.status == BrokerStatus::not_leader) return view_.refresh(ctx);
  // Where the leader's log is shorter than what was read it goes on at its end (KIP-320).
  Offset next = fetched.next;
  if (fetched.status == BrokerStatus::offset_out_of_range && owned.fetched < fetched.begin) {
    if (values_.word("start_from") == "latest") next = fetched.end;
    if (owned.expired == 0 || next > owned.expired)
      ctx.record(
          kOffsetOutOfRange,
          {.partition = fetched.partition, .skipped = next - std::max(owned.fetched, owned.expired), .offset = next});
  }
  // A partition that was added later has no messages from before the group subscribed.
  if (owned.position == FetchMessages::kLatest && is_initial(fetched.partition))
    journal(ctx).subscribed(ctx.self(), fetched.partition);
  if (owned.position == FetchMessages::kLatest || fetched.status == BrokerStatus::offset_out_of_range)
    owned.position = next;
  owned.messages.insert(owned.messages.end(), fetched.messages.begin(), fetched.messages.end());
  owned.fetched = next;
  owned.end = fetched.end;
  fetch(ctx, fetched.partition);
  poll(ctx);
}

bool GroupInbox::is_initial(std::int32_t partition) const {
  const GroupSpec* brokers = event_source(values_);
  return brokers == nullptr || partition / topic_.count < brokers->values.integer("partitions");
}

// Takes what the partitions have, one after the other, when the last batch is done and its position committed.
void GroupInbox::poll(Context& ctx) {
  if (is_busy() || committing_ || !batch_.empty() || (!published_.empty() && !commits_first())) return;
  if (shutdown_ != Shutdown::none) return shut_down(ctx);
  const bool may_wait = commit_every_ > Duration() && !to_commit_.empty();
  if (may_wait && (must_join_ || ctx.clock() - committed_ >= commit_every_)) return commit(ctx);
  if (must_join_ && membership_ != Membership::joining) return join(ctx);
  polled_ = ctx.clock();
  for (auto& [partition, owned] : owned_) {
    while (!owned.messages.empty() && static_cast<std::int64_t>(batch_.size()) < batch_max_) {
      batch_.push_back({partition, std::move(owned.messages.front())});
      owned.messages.pop_front();
      owned.position = batch_.back().message.offset + 1;
      to_commit_[partition] = owned.position;
    }
    fetch(ctx, partition);
  }
  if (batch_.empty()) return;
  if (commits_first()) return commit(ctx);
  begin_next(ctx);
}

void GroupInbox::begin_next(Context& ctx) {
  if (is_busy()) return;
  if (has_failed_) return begin_batch_anew(ctx);
  // A batch whose offsets are already committed would be lost, so it is finished even during a shutdown.
  if (shutdown_ != Shutdown::none && !commits_first()) return_batch();
  if (batch_.empty()) return commits_first() || commit_every_ > Duration() ? poll(ctx) : commit(ctx);
  activity_ = Activity::offered;
  const std::size_t next = next_in_batch(batch_.size());
  if (next != 0) std::swap(batch_[0], batch_[next]);
}

std::optional<Inbox::Taken> GroupInbox::take(Context&) {
  if (activity_ != Activity::offered) return {};
  activity_ = Activity::taken;
  Work& work = batch_.front();
  work.receipt = ++last_receipt_;
  return taken_of(work);
}

Inbox::Taken GroupInbox::taken_of(const Work& work) const {
  return Taken{work.receipt, work.message.event, parked_keys_.contains(work.message.event.key),
               LogPlace{work.partition, work.message.offset}.number()};
}

void GroupInbox::on_pending(Context& ctx, Receipt) {
  published_.push_back(pop_batch());
  begin_next(ctx);
}

GroupInbox::Work GroupInbox::pop_batch() {
  Work work = std::move(batch_.front());
  batch_.pop_front();
  activity_ = Activity::idle;
  return work;
}

void GroupInbox::finish(Context& ctx, Receipt receipt, const StoredEvent& event, Verdict verdict) {
  if (activity_ != Activity::taken || receipt != last_receipt_) return on_result(ctx, receipt);
  if (verdict == Verdict::block) {
    activity_ = Activity::blocked;
    if (shutdown_ == Shutdown::none) return;
  }
  if (verdict == Verdict::block || verdict == Verdict::abandon) return abandon_batch(ctx);
  Work work = pop_batch();
  if (verdict == Verdict::dead_letter || verdict == Verdict::skip) {
    if (values_.boolean("sequenced_dead_letters") && parked_keys_.insert(event.key).second)
      keys_to_commit_.push_back(event.key);
  } else if (transactional_) {
    work.message.event = event;
    publish_in_transaction(ctx, work);
  }
  begin_next(ctx);
}

void GroupInbox::on_result(Context& ctx, Receipt receipt) {
  published_.erase(std::ranges::find(published_, receipt, &Work::receipt));
  if (published_.empty() && batch_.empty() && !is_busy() && !commits_first() && !committing_) begin_next(ctx);
}

// The same for every consumer of the group, and another for each group.
IdempotencyKey GroupInbox::effect_of(const StoredEvent& event) const {
  return idempotency_key(event.effect, index(group_));
}

void GroupInbox::settle(Context& ctx) {
  auto behind = static_cast<std::int64_t>(batch_.size());
  std::int64_t held = behind;
  for (const auto& [partition, owned] : owned_) {
    if (owned.position != FetchMessages::kLatest) behind += std::max<Offset>(0, owned.end - owned.position);
    held += std::ssize(owned.messages);
  }
  ctx.hold_events(held);
  ctx.expose(kLag, behind);
  ctx.expose(kGeneration, generation_);
  ctx.expose(kMembership, membership_ == Membership::member    ? kConsuming
                          : membership_ == Membership::joining ? kJoining
                                                               : kOutside);
}

// The coordinator reports the committed offsets. A consumer that is stuck gets to the messages in its memory only after
// a restart, when it has to fetch them again.
void GroupInbox::audit(Context& ctx, Audit& audit) const {
  const NodeId self = ctx.self();
  if (activity_ == Activity::blocked ||
      (!batch_.empty() && failure_policy_.sticks_at(batch_.front().message.event.key))) {
    if (!batch_.empty()) audit.offers_to(self, batch_.front().message.event);
    return;
  }
  for (const auto& [partition, owned] : owned_) {
    audit.resumes(self, partition / topic_.count, owned.fetched, {});
    for (const FetchedMessages::Message& message : owned.messages) audit.offers_to(self, message.event);
  }
  for (const std::deque<Work>* undone : {&batch_, &published_})
    for (const Work& work : *undone) audit.offers_to(self, work.message.event);
  audit_fetched(self, audit);
}

}  // namespace orrery
