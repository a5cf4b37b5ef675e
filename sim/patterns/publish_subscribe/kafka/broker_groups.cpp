// Consumer groups at the broker that coordinates them: the leader of the partition that holds their positions.
#include <algorithm>
#include <utility>

#include "parts/calls/expiry.h"
#include "parts/pubsub/broker_events.h"
#include "patterns/publish_subscribe/kafka/broker.h"
#include "patterns/publish_subscribe/kafka/broker_names.h"

namespace orrery {

using namespace pubsub;

namespace {

// A group subscribes to one topic. Its coordinator sees only that topic, with partitions numbered from 0.
constexpr TopicId kTopic = 0;
constexpr std::int64_t kParkedKeyEntry = kGenerationKey - 1;  // its value is one of CommitOffsets::parked_keys
constexpr std::int64_t kExpiryEntry = kGenerationKey - 2;     // a tombstone for all offsets of the group

OffsetRetention::Now clocks_of(const Context& ctx) { return {ctx.clock(), ctx.wall_clock()}; }

void move_offsets(std::map<std::int32_t, Offset>& from, std::map<std::int32_t, Offset>& to) {
  for (const auto& [partition, offset] : std::exchange(from, {})) to[partition] = offset;
}

GroupMember within_topic(const GroupMember& member, std::int32_t topics) {
  GroupMember local{{kTopic}, member.instance, member.generation};
  for (const TopicPartition one : member.owned) local.owned.insert({kTopic, one.partition / topics});
  return local;
}

GroupStatus status_of(GroupCoordinator::Answer answer) { return static_cast<GroupStatus>(answer); }

MessageBatch about_group(NodeId group, std::vector<std::pair<std::int64_t, std::int64_t>> entries,
                         const StoredValue& body = {}) {
  std::vector<StoredEvent> messages;
  for (const auto& [key, value] : entries)
    messages.push_back({.what = {}, .key = key, .value = value, .origin = {.client = group}, .body = body});
  MessageBatch batch;
  batch.count = static_cast<std::int32_t>(messages.size());
  batch.messages = std::make_shared<const std::vector<StoredEvent>>(std::move(messages));
  return batch;
}

}  // namespace

bool Broker::may_commit(GroupCoordinator::Answer answer) const { return answer == GroupCoordinator::Answer::ok; }

void Broker::Coordination::replay(const std::vector<BatchPtr>& batches) {
  for (const BatchPtr& batch : batches)
    for (const StoredEvent& entry : *batch->messages) {
      if (entry.what == kTransactionEntry) {
        const Transaction& transaction = transactions[entry.key] = *entry.body.as<Transaction>();
        if (transaction.state == Transaction::State::committing) take_positions(transaction, positions);
      } else if (entry.key == kGenerationKey) {
        groups.insert_or_assign(entry.origin.client, *entry.body.as<LoggedGroup>());
      } else if (entry.key == kExpiryEntry)
        move_offsets(positions[entry.origin.client], expired_positions[entry.origin.client]);
      else if (entry.key == kParkedKeyEntry)
        parked_keys[entry.origin.client].insert(entry.value);
      else
        positions[entry.origin.client][static_cast<std::int32_t>(entry.key)] = entry.value;
    }
}

// A new coordinator knows what its log says, also of what is not committed yet: it will be.
void Broker::recall_coordination(Context& ctx) {
  Coordination known = compacted_coordination_;
  known.replay(partition(kCoordination).replica.log().batches_from(0));
  positions_ = std::move(known.positions);
  parked_keys_ = std::move(known.parked_keys);
  expired_positions_ = std::move(known.expired_positions);
  offset_retention_.restart(ctx.clock());
  for (auto& [id, logged] : known.groups) {
    if (logged.group.coordinator.assignment().empty()) offset_retention_.on_emptied(id, logged.since);
    logged.group.coordinator.restart_sessions(ctx.clock());
    groups_.insert_or_assign(id, std::move(logged.group));
  }
  settle_groups(ctx);
  await_expiry(ctx);
  transactions_.clear();
  for (const auto& [producer, transaction] : known.transactions) transactions_.recall(transaction, ctx.clock());
  const Offset end = partition(kCoordination).replica.log().end();
  for (const auto& [producer, transaction] : transactions_.all())
    if (transaction.is_ending())
      await(ctx, kCoordination, end, [this, id = producer](Context& later, bool is_kept) {
        if (is_kept) end_transaction(later, id);
      });
  await_transactions(ctx);
}

void Broker::take_positions(const Transaction& transaction, GroupPositions& positions) {
  if (!transaction.positions) return;
  for (const CommitOffsets::Position& position : transaction.positions->positions)
    positions[transaction.positions->group][position.partition] = position.next;
}

bool Broker::coordinates(Context& ctx, NodeId member_node, MemberId member) {
  if (leads(kCoordination)) return true;
  ctx.send(member_node, GroupAnswer{member, GroupStatus::not_coordinator});
  return false;
}

void Broker::on_join(Context& ctx, NodeId node, const JoinGroup& join) {
  if (!coordinates(ctx, node, join.member)) return;
  auto found = groups_.find(join.group);
  if (found == groups_.end()) {
    GroupCoordinator::Settings settings = join.settings;
    settings.initial_delay = initial_delay_;
    found = groups_.emplace(join.group, Group{GroupCoordinator(settings), {}, {}, 0}).first;
  }
  Group& group = found->second;
  // A cooperative member has not noticed that it was evicted: others may have worked on its partitions since.
  if (!join.subscription.owned.empty() && !group.coordinator.has(join.member))
    return ctx.send(node, GroupAnswer{join.member, GroupStatus::unknown_member});
  const bool was_gathering = group.coordinator.is_gathering();
  offset_retention_.on_joined(join.group);
  const bool is_new = group.nodes.insert_or_assign(join.member, node).second;
  group.partitions = std::max(group.partitions, join.partitions);
  group.topic = *join.subscription.topics.begin();
  const auto generation =
      group.coordinator.join(join.member, within_topic(join.subscription, cluster_.topics), ctx.clock());
  note_gathering(ctx, join.group, group, was_gathering);
  if (generation && is_new) log_generation(ctx, join.group, group);  // a static member has a new id
  if (generation)
    tell(ctx, join.group, *generation, join.member);
  else
    ctx.send(node, GroupAnswer{join.member, GroupStatus::rebalancing});
  settle_groups(ctx);
}

void Broker::note_gathering(Context& ctx, NodeId id, Group& group, bool was_gathering) {
  if (was_gathering || !group.coordinator.is_gathering()) return;
  group.gathering_since = ctx.clock();
  ctx.record(kRebalanceBegan, {.group = id, .generation = group.coordinator.generation()});
}

void Broker::on_leave(Context& ctx, const LeaveGroup& leave) {
  const auto group = groups_.find(leave.group);
  if (group == groups_.end()) return;
  const bool was_gathering = group->second.coordinator.is_gathering();
  group->second.coordinator.leave(leave.member, ctx.clock());
  note_gathering(ctx, leave.group, group->second, was_gathering);
  settle_groups(ctx);
}

void Broker::on_group_heartbeat(Context& ctx, NodeId node, const GroupHeartbeat& beat) {
  if (!coordinates(ctx, node, beat.member)) return;
  const auto group = groups_.find(beat.group);
  const GroupStatus status =
      group == groups_.end()
          ? GroupStatus::unknown_member
          : status_of(group->second.coordinator.heartbeat(beat.member, beat.generation, ctx.clock()));
  ctx.send(node, GroupAnswer{beat.member, status});
}

GroupCoordinator::Answer Broker::judge(Context& ctx, NodeId node, const CommitOffsets& commit) {
  const auto group = groups_.find(commit.group);
  const auto answer = group == groups_.end() ? GroupCoordinator::Answer::unknown_member
                                             : group->second.coordinator.may_commit(commit.member, commit.generation);
  if (!may_commit(answer)) {
    ctx.record(kCommitRefused,
               {.member = node,
                .generation = commit.generation,
                .current_generation = group == groups_.end() ? 0 : group->second.coordinator.generation()});
    return answer;
  }
  for (const CommitOffsets::Position& position : commit.positions)
    ctx.record(kOffsetCommitted, {.member = node,
                                  .generation = commit.generation,
                                  .place = {position.partition, position.next},
                                  .group = commit.group});
  return GroupCoordinator::Answer::ok;
}

void Broker::on_commit(Context& ctx, NodeId node, const CommitOffsets& commit) {
  if (!coordinates(ctx, node, commit.member)) return;
  if (const auto answer = judge(ctx, node, commit); answer != GroupCoordinator::Answer::ok)
    return ctx.send(node, CommittedOffsets{commit.member, commit.number, status_of(answer)});
  std::vector<std::pair<std::int64_t, std::int64_t>> entries;
  for (const CommitOffsets::Position& position : commit.positions)
    entries.emplace_back(position.partition, position.next);
  for (const std::int64_t key : commit.parked_keys) entries.emplace_back(kParkedKeyEntry, key);
  const auto appended = append(ctx, kCoordination, about_group(commit.group, std::move(entries)));
  await(ctx, kCoordination, appended.last + 1, [this, node, commit](Context& later, bool is_committed) {
    if (is_committed)
      for (const CommitOffsets::Position& position : commit.positions)
        positions_[commit.group][position.partition] = position.next;
    if (is_committed) parked_keys_[commit.group].insert(commit.parked_keys.begin(), commit.parked_keys.end());
    later.send(node, CommittedOffsets{commit.member, commit.number,
                                      is_committed ? GroupStatus::ok : GroupStatus::not_coordinator});
  });
}

void Broker::settle_groups(Context& ctx) {
  Instant due = Instant::max();
  for (auto& [id, group] : groups_) {
    const bool was_gathering = group.coordinator.is_gathering();
    const std::int32_t before = group.coordinator.generation();
    for (const MemberId member : group.coordinator.expired(ctx.clock()))
      if (group.nodes.contains(member)) spans::report_expiry(ctx, "session", group.nodes.at(member));
    const auto generation =
        group.coordinator.settle(ctx.clock(), {{kTopic, std::max(group.partitions, partitions()) / cluster_.topics}});
    for (const MemberId member : group.coordinator.take_evicted()) {
      const auto node = group.nodes.extract(member);
      ctx.record(kMemberEvicted, {.member = node.empty() ? kNoNode : node.mapped(), .generation = before});
    }
    note_gathering(ctx, id, group, was_gathering);
    if (generation) begin_generation(ctx, id, group, *generation);
    due = std::min(due, group.coordinator.due());
  }
  if (due == Instant::max()) return ctx.cancel_timer(std::exchange(groups_timer_, {}));
  ctx.reset_timer(groups_timer_, kGroupsDue, std::max(Duration::nanoseconds(1), due - ctx.clock()));
}

void Broker::begin_generation(Context& ctx, NodeId id, Group& group, const GroupCoordinator::Generation& generation) {
  if (generation.assignment.empty()) {
    offset_retention_.on_emptied(id, ctx.wall_clock());
    await_expiry(ctx);
  }
  log_generation(ctx, id, group);
  ctx.record(kRebalanceEnded, {.group = id,
                               .generation = generation.number,
                               .members = std::ssize(generation.assignment),
                               .duration = ctx.clock() - group.gathering_since});
  tell(ctx, id, generation, std::nullopt);
}

void Broker::log_generation(Context& ctx, NodeId id, const Group& group) {
  append(ctx, kCoordination,
         about_group(id, {{kGenerationKey, group.coordinator.generation()}},
                     StoredValue::of(LoggedGroup{group, ctx.wall_clock()})));
}

// Each flush calls this again, which follows a jump of the wall clock. So a later expiry needs no timer yet.
void Broker::await_expiry(Context& ctx) {
  if (!leads(kCoordination)) return;
  if (const Duration wait = offset_retention_.until_expiry(clocks_of(ctx)); wait <= flush_)
    ctx.reset_timer(expiry_timer_, kOffsetsDue, wait);
}

void Broker::expire_offsets(Context& ctx) {
  for (const NodeId id : offset_retention_.take_expired(clocks_of(ctx))) {
    if (positions_[id].empty()) continue;
    ctx.record(kOffsetsExpired, {.group = id, .offsets = std::ssize(positions_[id])});
    const auto appended = append(ctx, kCoordination, about_group(id, {{kExpiryEntry, 0}}));
    await(ctx, kCoordination, appended.last + 1, [this, id](Context&, bool is_committed) {
      if (is_committed) move_offsets(positions_[id], expired_positions_[id]);
    });
  }
  await_expiry(ctx);
}

// Members hear of a generation when it is committed, and so are all positions that were taken before it.
void Broker::tell(Context& ctx, NodeId id, const GroupCoordinator::Generation& generation,
                  std::optional<MemberId> only) {
  const Offset end = partition(kCoordination).replica.log().end();
  await(ctx, kCoordination, end, [this, id, generation, only](Context& later, bool is_committed) {
    const auto group = groups_.find(id);
    if (!is_committed || group == groups_.end()) return;
    const auto& committed = positions_[id];
    for (const auto& [member, partitions] : shared_out(generation.assignment)) {
      const auto node = group->second.nodes.find(member);
      if ((only && *only != member) || node == group->second.nodes.end()) continue;
      JoinedGroup joined{member, generation.number, {}, parked_keys_[id]};
      for (const TopicPartition one : partitions) {
        const std::int32_t n = one.partition * cluster_.topics + group->second.topic;
        const auto position = committed.find(n);
        joined.partitions.push_back({n, position == committed.end() ? FetchMessages::kLatest : position->second});
        if (position == committed.end() && expired_positions_[id].contains(n))
          joined.partitions.back().expired = expired_positions_[id].at(n);
      }
      later.send(node->second, std::move(joined));
    }
  });
}

}  // namespace orrery
