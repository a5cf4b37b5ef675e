#include "patterns/sharding/replica_shard.h"

#include <algorithm>
#include <utility>

#include "parts/data/machines.h"
#include "parts/raft/raft_events.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/shard_fence.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kAskMapAgain{"replicas_ask_for_map"}, kCommitMoveAgain{"replicas_commit_again"};
constexpr Duration kAskRarely = Duration::seconds(1), kAskOften = Duration::milliseconds(50);
constexpr Bytes kCommandSize = 128;

}  // namespace

const Parameters& ReplicaShard::parameters() {
  static const Parameters all = [] {
    std::vector<Parameter> list{{"directory", ParameterType::group_name, "", "shard-directory",
                                 "Name of the shard-directory group, which records the shard that owns each key"},
                                {"replication_factor", ParameterType::integer, "3", "1..100",
                                 "Number of nodes that store each shard (a replica set). With 3, the first three nodes "
                                 "store the first shard, the next three the second, and so on"},
                                {"copy.batch", ParameterType::size, "1MiB", "1B..1GiB",
                                 "Amount of data sent in one batch when keys move to another shard. The receiving "
                                 "shard writes each batch to its Raft log"},
                                {"copy.pause", ParameterType::duration, "0ns", "0ns..24h",
                                 "Delay between two batches of data when keys move to another shard"}};
    list.insert(list.end(), Raft::store_parameters().begin(), Raft::store_parameters().end());
    return Parameters(std::move(list));
  }();
  return all;
}

const std::vector<Field>& ReplicaShard::fields() {
  static const std::vector<Field> all = [] {
    std::vector<Field> fields = Raft::fields;
    fields.insert(fields.end(), {kShare, kMoving});
    return fields;
  }();
  return all;
}

const std::vector<DomainEvent>& ReplicaShard::events() {
  static const std::vector<DomainEvent> all = [] {
    std::vector<DomainEvent> events = Raft::events;
    events.insert(events.end(), {kTookOver, kHandedOver, kPaused, kBatchSent, kBatchReceived, sharding::kStored});
    return events;
  }();
  return all;
}

const std::vector<std::string_view>& ReplicaShard::orders() {
  static const std::vector<std::string_view> all = [] {
    std::vector<std::string_view> orders{kAddShard.text(), kRemoveShard.text(), kAbandonShard.text(), kMoveRange.text(),
                                         kSplitRange.text()};
    orders.push_back(raft::kTransferLeadership.text());
    return orders;
  }();
  return all;
}

std::unique_ptr<Node> ReplicaShard::make(const ParameterValues& values) {
  return std::make_unique<ReplicaShard>(values);
}

ReplicaShard::ReplicaShard(const ParameterValues& values)
    : ReplicaShard(values, new OwnedStore(make_machine(values, values.size("bytes_per_key")))) {}

ReplicaShard::ReplicaShard(const ParameterValues& values, OwnedStore* machine)
    : Raft(values, std::unique_ptr<StateMachine>(machine)),
      directory_name_(values.word("directory")),
      replicas_(values.integer("replication_factor")),
      copy_rules_{
          .batch = values.size("copy.batch"), .pause = values.duration("copy.pause"), .patience = Duration::seconds(1)},
      store_(*machine),
      migrator_(copy_rules_, *this) {}

std::span<const NodeId> ReplicaShard::servers(Context& ctx) const {
  const auto count = static_cast<std::size_t>(replicas_);
  const auto all = ctx.peers();
  const std::size_t first = ctx.position() / count * count;
  return all.subspan(first, std::min(count, all.size() - first));
}

void ReplicaShard::on_start(Context& ctx) {
  group_ = ctx.peers();
  shard_ = servers(ctx).front();
  store_.be(shard_);
  directory_ = ctx.group(directory_name_).front();
  pending_orders_.start(ctx, directory_);
  last_number_ = ctx.clock().nanoseconds();
  Raft::on_start(ctx);
}

NodeId ReplicaShard::shard_of(NodeId node) const {
  const auto place = index(node) - index(group_.front());
  return group_[place / static_cast<std::size_t>(replicas_) * static_cast<std::size_t>(replicas_)];
}

void ReplicaShard::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  const bool is_of_shards = match(
      envelope, [&](const MapTold& told) { on_map(ctx, told); },
      [&](const RangeTold& told) {
        news_.push_back(told.entry);
        learn_news(ctx);
      },
      [&](const CopyBatch& batch) {
        if (role() == Role::leader) return take_batch(ctx, from, batch);
        if (leader() != kNoNode) ctx.send(from, ShardLeader{leader()});
      },
      [&](const ShardLeader& told) {
        const NodeId target = shard_of(from);
        if (giving_ && giving_->next == target && std::exchange(leaders_[target], told.leader) != told.leader)
          ctx.send(told.leader, sent_);
      },
      [&](const OrdersKept& kept) { pending_orders_.on_kept(kept); },
      [&](const BatchTaken& taken) { migrator_.on_taken(ctx, shard_of(from), taken); },
      [&](const ServiceAnswer& answer) { on_proposed(ctx, answer); });
  if (!is_of_shards) Raft::on_message(ctx, envelope);
  act(ctx);
}

void ReplicaShard::on_timer(Context& ctx, TimerId timer) {
  if (timer == ask_timer_) {
    if (role() == Role::leader) ctx.send(directory_, AskMap{heard_to_, is_new_life_, replicas_});
    if (!growth_.sizes.empty()) ctx.send(directory_, std::exchange(growth_, {}));
    ctx.reset_timer(ask_timer_, kAskMapAgain, store_.map().is_empty() || is_new_life_ ? kAskOften : kAskRarely);
  } else if (timer == commit_timer_) {
    on_copied(ctx);
  } else if (!migrator_.on_timer(ctx, timer) && !pending_orders_.on_timer(ctx, timer)) {
    Raft::on_timer(ctx, timer);
  }
  act(ctx);
}

void ReplicaShard::on_synced(Context& ctx, SyncId sync) {
  Raft::on_synced(ctx, sync);
  act(ctx);
}

void ReplicaShard::on_order(Context& ctx, const Order& order) {
  if (order.what == raft::kTransferLeadership) return Raft::on_order(ctx, order);
  pending_orders_.pass_on(ctx, order);
}

void ReplicaShard::on_reset(Context& ctx, NodeId peer) {
  Raft::on_reset(ctx, peer);
  if (role() != Role::leader) return;
  if (peer == directory_) ctx.reset_timer(ask_timer_, kAskMapAgain, kAskOften);
  if (const auto target = giving_ ? leaders_.find(giving_->next) : leaders_.end();
      target != leaders_.end() && target->second == peer)
    migrator_.on_reset(ctx);
}

Result ReplicaShard::execute(const raft::Entry& entry, std::vector<StoredEvent>& published) {
  const Operation& operation = entry.operation;
  if (operation.body.holds<ShardFence>()) {
    const ShardFence& fence = *operation.body.as<ShardFence>();
    if (!store_.accepts_writes(fence.ranges)) return AnswerStatus::conflict;
    data().take_in(fence.change());
    return {AnswerStatus::ok, changes() != nullptr ? changes()->log().size() : 0};
  }
  const Result result = Raft::execute(entry, published);
  if (changes() == nullptr) return result;
  if (operation.what == OwnedStore::kLearnRanges || operation.what == OwnedStore::kPauseRange) {
    published.clear();
  } else if (operation.body.holds<Barrier>() && operation.what == kRaise) {
    changes()->log().append_barrier(*operation.body.as<Barrier>());
  } else if (operation.body.holds<Data::Change>()) {
    if (const auto& handover = operation.body.as<Data::Change>()->handover)
      changes()->log().append_barrier(handover->barrier);
  }
  return result;
}

// At the end of every handler: whoever leads looks what has happened to the machine.
void ReplicaShard::act(Context& ctx) {
  const std::vector<StoredEvent> events = store_.take_recent();
  const bool leads = role() == Role::leader;
  if (leads && !is_leading_) {
    is_new_life_ = true;
    has_caught_up_ = is_informed_ = false;
    followed_ = 0;
    heard_to_ = 0;
    ctx.reset_timer(ask_timer_, kAskMapAgain, Duration());
  } else if (!leads && is_leading_) {
    migrator_.stop(ctx);
    ctx.cancel_timer(commit_timer_);
    giving_.reset();
    proposed_.clear();
    taken_ = {};
  }
  is_leading_ = leads;
  if (!leads) return;
  for (const StoredEvent& event : events) {
    migrator_.on_event(event);
    const std::int64_t position = store_.keyspace().position(event.key);
    if (store_.map().owner(position) != shard_) continue;  // it came with a copy
    ctx.record(sharding::kStored, {.key = event.key, .position = position, .new_version = event.version});
    if (const Keyspace& keyspace = store_.keyspace();
        keyspace.range_max > 0 && event.version == 1 && event.key > keyspace.items)
      growth_.sizes.emplace_back(position, keyspace.value_size);
  }
  if (!is_informed_) return;
  if (std::exchange(has_learned_, false)) follow(ctx);
  if (const auto early = std::exchange(early_, std::nullopt)) take_batch(ctx, early->source, early->batch);
}

// The map in the log has changed.
void ReplicaShard::follow(Context& ctx) {
  const std::int64_t before = std::exchange(followed_, store_.map().epoch());
  if (giving_ && store_.map().at(giving_->range.from) != *giving_) {
    const ShardMap::Entry given = *std::exchange(giving_, std::nullopt);
    ctx.cancel_timer(commit_timer_);
    migrator_.stop(ctx);
    if (const NodeId owner = store_.map().owner(given.range.from); owner != shard_) {
      ctx.record(kHandedOver, {.target = owner,
                               .start = given.range.from,
                               .end = given.range.to,
                               .pause = ctx.clock() - paused_since_});
      const Bytes size = kCommandSize;
      propose(ctx, {Step::clean},
              {Data::kTakeIn, 0, 0, kAnyVersion,
               StoredValue::of(Data::Change{.gone = store_.keyspace().keys_in(given.range)})},
              size);
    }
  }
  std::int64_t owned = 0;
  for (const ShardMap::Entry& entry : store_.map().entries()) {
    if (entry.owner != shard_) continue;
    owned += entry.range.to - entry.range.from;
    if (entry.epoch > before)
      ctx.record(kTookOver, {.start = entry.range.from, .end = entry.range.to, .epoch = entry.epoch});
    if (giving_ || entry.next == kNoNode) continue;
    giving_ = entry;
    const Keyspace& keyspace = store_.keyspace();
    const Bytes size = store_.records_in(entry.range) * keyspace.value_size;
    const Bytes batch = std::max(copy_rules_.batch, keyspace.value_size);
    const std::int64_t batches = std::max<std::int64_t>(1, (size + batch - 1) / batch);
    values_in_batch_ = size / batches;
    migrator_.begin(ctx, first_copy_of(entry), entry.range, entry.next, keyspace.keys_in(entry.range),
                    batches * copy_rules_.batch);
  }
  const std::int64_t end = store_.map().end();
  ctx.expose(kShare, (100 * owned + end / 2) / std::max<std::int64_t>(1, end));
  ctx.expose(kMoving, giving_ ? kGiving : kSteady);
}

void ReplicaShard::on_map(Context& ctx, const MapTold& told) {
  if (role() != Role::leader || !told.is_of_use_after(heard_to_)) return;
  heard_to_ = told.epoch;
  if (told.is_whole()) is_new_life_ = false;
  const bool is_first = store_.map().is_empty() && told.is_whole();
  if (is_first)
    propose(ctx, {Step::learn},
            {OwnedStore::kLearnRanges, 0, told.epoch, kAnyVersion,
             StoredValue::of(OwnedStore::Ranges{told.keyspace, told.map})},
            told.wire_size());
  // Also for a first map: after a restart, the log may hold an older one that is not applied yet.
  told.for_each([&](const ShardMap::Entry& entry) { news_.push_back(entry); });
  learn_news(ctx);
}

// What the log does not have yet is put there, one command after the other.
void ReplicaShard::learn_news(Context& ctx) {
  const ShardMap& known = store_.map();
  const bool is_learning =
      std::any_of(proposed_.begin(), proposed_.end(), [](const auto& one) { return one.second.step == Step::learn; });
  if (role() != Role::leader || is_learning || known.is_empty()) return;
  std::erase_if(news_, [&](const ShardMap::Entry& entry) { return entry.epoch <= known.at(entry.range.from).epoch; });
  if (news_.empty() && has_caught_up_) {
    is_informed_ = is_informed_ || heard_to_ > 0;
    return;
  }
  const Bytes size = kCommandSize + kEntrySize * static_cast<Bytes>(news_.size());
  propose(ctx, {Step::learn},
          {OwnedStore::kLearnRanges, 0, known.epoch(), kAnyVersion,
           StoredValue::of(OwnedStore::Ranges{store_.keyspace(), nullptr, std::exchange(news_, {})})},
          size);
}

// It asks itself as a client would: the command is in the log when the answer comes.
void ReplicaShard::propose(Context& ctx, Proposed what, Operation operation, Bytes size) {
  const std::int64_t number = ++last_number_;
  const std::int64_t answered_to = proposed_.empty() ? number - 1 : proposed_.begin()->first - 1;
  proposed_.emplace(number, std::move(what));
  const Origin origin{ctx.self(), number, answered_to};
  ctx.send(ctx.self(), ServiceCall{.from = {number, 0, 0},
                                   .origin = origin,
                                   .idempotency_key = idempotency_key(origin),
                                   .operation = std::move(operation),
                                   .size = size});
}

void ReplicaShard::on_proposed(Context& ctx, const ServiceAnswer& answer) {
  auto found = proposed_.extract(answer.to.number);
  if (found.empty()) return;
  const Proposed& done = found.mapped();
  if (answer.result.status != AnswerStatus::ok) {
    heard_to_ = 0;
    taken_ = {};
    return;
  }
  has_caught_up_ = true;
  if (done.step == Step::learn) {
    has_learned_ = true;
    learn_news(ctx);
  }
  if (done.step == Step::pause && giving_ && store_.is_paused(*giving_)) migrator_.on_paused(ctx);
  if (done.step == Step::take_batch) {
    taken_.take(done.source, done.batch);
    ctx.record(kBatchReceived,
               {.shard = done.source, .bytes = done.batch.size, .copy = done.batch.copy, .batch = done.batch.number});
    ctx.send(done.source, taken_.answer(done.source, done.batch));
  }
}

void ReplicaShard::take_batch(Context& ctx, NodeId source, const CopyBatch& batch) {
  const bool is_under_way = std::any_of(proposed_.begin(), proposed_.end(), [&](const auto& one) {
    return one.second.step == Step::take_batch && one.second.batch.copy == batch.copy &&
           one.second.batch.number == batch.number && one.second.source == source;
  });
  const BatchTiming timing = is_informed_ ? timing_of(batch, store_.map()) : BatchTiming::early;
  if (timing == BatchTiming::early) early_ = EarlyBatch{source, batch};
  if (is_under_way || timing != BatchTiming::due) return;
  const auto verdict = taken_.judge(source, batch);
  if (verdict != CopiesTaken::Verdict::first && verdict != CopiesTaken::Verdict::next)
    return ctx.send(source, taken_.answer(source, batch));
  Data::Change change = change_of(batch, verdict == CopiesTaken::Verdict::first, store_.keyspace());
  propose(ctx, {Step::take_batch, source, batch},
          {Data::kTakeIn, 0, batch.number, kAnyVersion, StoredValue::of(std::move(change))}, batch.size);
}

StateMachine::Part ReplicaShard::part_to_copy(const StateMachine::KeyTest& is_wanted) {
  StateMachine::Part part = data().part(is_wanted);
  part.size += values_in_batch_;
  return part;
}

void ReplicaShard::send_batch(Context& ctx, NodeId target, CopyBatch batch) {
  // Sent again: perhaps another leads there by now.
  NodeId& leader = leaders_.try_emplace(target, target).first->second;
  if (sent_.copy == batch.copy && sent_.number == batch.number)
    leader = NodeId{index(target) + (index(leader) - index(target) + 1) % static_cast<std::uint32_t>(replicas_)};
  ctx.record(kBatchSent, {.shard = leader, .bytes = batch.size, .copy = batch.copy, .batch = batch.number});
  if (batch.is_last)
    batch.handover = handover_of(data(), changes(), ctx.position() / static_cast<std::size_t>(replicas_));
  sent_ = std::move(batch);
  ctx.send(leader, sent_);
}

bool ReplicaShard::on_pause(Context& ctx) {
  paused_since_ = ctx.clock();
  ctx.record(kPaused, {.target = giving_->next, .start = giving_->range.from, .end = giving_->range.to});
  if (store_.is_paused(*giving_)) return true;
  propose(ctx, {Step::pause}, {OwnedStore::kPauseRange, 0, giving_->epoch, kAnyVersion, StoredValue::of(*giving_)},
          kCommandSize);
  return false;
}

void ReplicaShard::on_copied(Context& ctx) {
  ctx.send(directory_, CommitMove{*giving_});
  ctx.reset_timer(commit_timer_, kCommitMoveAgain, Duration::milliseconds(200));
}

}  // namespace orrery
