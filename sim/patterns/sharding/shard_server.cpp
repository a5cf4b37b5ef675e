#include "patterns/sharding/shard_server.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "parts/calls/reasons.h"
#include "parts/data/feed_numbers.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/service_events.h"
#include "parts/sharding/sharding_events.h"

namespace orrery {

using namespace sharding;

namespace {

constexpr Name kLog{"shard_log"}, kSnapshot{"shard_snapshot"};
constexpr Name kAskAgain{"ask_for_map"};
constexpr Name kMissDraws{"pages-missed"};
constexpr Duration kAskEvery = Duration::seconds(1), kAskSoon = Duration::milliseconds(50);
constexpr Bytes kShardRowSize = 32;    // a key, its value and its version
constexpr std::size_t kLogMax = 4096;  // entries; then the log is folded into a snapshot

}  // namespace

ShardServer::ShardServer(const ParameterValues& values)
    : data_(make_machine(values, kShardRowSize)),
      directory_name_(values.word("directory")),
      replicas_(values.integer("replication_factor")),
      system_(system_of(values)),
      copy_speed_(values.has("copy.speed") ? values.number("copy.speed") : 0),
      counts_owned_(values.word("counts") == "owned"),
      fetch_time_(values.duration("fetch_time")),
      memory_(values.has("memory") ? values.size("memory") : 0),
      disk_time_(values.distribution("disk_time")),
      compacts_(values.boolean("compacts")),
      server_(MessageSize(values.distribution("answer_size"))),
      pool_(values) {
  server_.set_key_rules(KeyRules(values, true));
}

void ShardServer::open_feed(const Context& ctx) {
  if (!changes_ && is_followed(system_, system_.group_of(ctx.self()))) changes_ = std::make_unique<ChangeFeed>();
}

void ShardServer::on_start(Context& ctx) {
  open_feed(ctx);
  self_ = ctx.self();
  directory_ = ctx.group(directory_name_).front();
  pending_orders_.start(ctx, directory_);
  ask_for_map(ctx);
  show(ctx);
}

void ShardServer::on_restart(Context& ctx) {
  open_feed(ctx);
  Storage& storage = ctx.storage();
  std::size_t from = storage.first(kLog);
  if (const Kept* kept = storage.read<Kept>(kSnapshot)) {
    data_.join(kept->data.state);
    from = std::max(from, kept->log_length);
    if (changes_) {
      changes_->log() = kept->changes;
      changes_->feed().grow_to(ctx, kept->committed);
    }
  }
  for (; from < storage.length(kLog); ++from) {
    const Written& written = storage.entry<Written>(kLog, from);
    data_.take_in(written);
    if (changes_) add_to_feed(written);
  }
  if (const std::int64_t unused = first_unused_position(ctx); changes_ && changes_->log().size() < unused) {
    changes_->commit_to(ctx, changes_->log().size());
    changes_->log().skip_to(unused);
    fold_log(storage);
  }
  // The disk may have kept writes whose sync had not completed.
  if (changes_) changes_->commit_to(ctx, changes_->log().size());
  on_start(ctx);
}

void ShardServer::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (pool_.on_probe(ctx, envelope)) return take_up(ctx);
  const bool is_call = server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, from, call); });
  if (!is_call) {
    match(
        envelope, [&](const MapTold& told) { on_map(ctx, told); },
        [&](const OrdersKept& kept) { pending_orders_.on_kept(kept); },
        [&](const Fetch& fetch) {
          if (changes_) changes_->feed().on_fetch(ctx, from, fetch);
        },
        [&](const RangeTold& told) {
          if (!map_.is_empty()) learn(ctx, told.entry);
        });
    let_held_go_on(ctx);
  }
  show(ctx);
}

void ShardServer::on_timer(Context& ctx, TimerId timer) {
  if (const auto slot = pool_.on_timer(ctx, timer)) {
    on_served(ctx, *slot);
  } else if (timer == ask_timer_) {
    ask_for_map(ctx);
  } else if (!pending_orders_.on_timer(ctx, timer) && changes_) {
    changes_->feed().on_timer(ctx, timer);
  }
  show(ctx);
}

void ShardServer::on_order(Context& ctx, const Order& order) { pending_orders_.pass_on(ctx, order); }

// News from the directory may have been lost.
void ShardServer::on_reset(Context& ctx, NodeId peer) {
  if (peer == directory_) ask_soon(ctx);
}

void ShardServer::ask_for_map(Context& ctx) {
  ctx.send(directory_, AskMap{heard_to_, is_new_life_, replicas_, splits()});
  if (!grown_.empty()) tell_sizes(ctx);
  ctx.reset_timer(ask_timer_, kAskAgain, is_in_a_hurry() ? kAskSoon : kAskEvery);
}

void ShardServer::tell_sizes(Context& ctx) {
  std::map<std::int64_t, Bytes> sizes;
  for (const auto& [position, size] : grown_) sizes[map_.at(position).range.from] += size;
  // To split a chunk, the directory has to know where in it the data lies.
  const std::map<std::int64_t, Bytes>& told = keyspace_.range_max > 0 ? grown_ : sizes;
  ctx.send(directory_, SizesTold{{told.begin(), told.end()}});
  grown_.clear();
  if (keyspace_.range_max == 0 || !splits()) return;
  for (const auto& [from, size] : sizes)
    if (const ShardMap::Entry entry = map_.at(from); owns(from) && size_of(entry.range) > keyspace_.range_max)
      ctx.send(directory_, AskSplit{entry, middle_of(entry.range)});
}

// The first position that has half of the range's data before it. Where one position has more than that, it stands
// alone.
std::int64_t ShardServer::middle_of(Range range) const {
  std::vector<std::int64_t> added;
  data_.machine().part([&](std::int64_t key) {
    const std::int64_t position = key > keyspace_.items ? keyspace_.position(key) : -1;
    if (range.contains(position)) added.push_back(position);
    return false;
  });
  std::sort(added.begin(), added.end());
  const auto before = [&](std::int64_t position) {
    const auto count = std::lower_bound(added.begin(), added.end(), position) - added.begin();
    return keyspace_.size_of({range.from, position}) + static_cast<Bytes>(count) * keyspace_.value_size;
  };
  const Bytes half = before(range.to) / 2;
  std::int64_t low = range.from, high = range.to - 1;
  while (low < high) {
    const std::int64_t middle = low + (high - low) / 2;
    if (before(middle) < half)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

void ShardServer::ask_soon(Context& ctx) { ctx.reset_timer(ask_timer_, kAskAgain, kAskSoon); }

void ShardServer::on_map(Context& ctx, const MapTold& told) {
  if (!told.is_of_use_after(heard_to_)) return;
  is_new_life_ = false;
  heard_to_ = std::max(heard_to_, told.epoch);
  if (!map_.is_empty()) {
    told.for_each([&](const ShardMap::Entry& entry) { learn(ctx, entry); });
    if (map_.epoch() == told.epoch) map_ = *told.map;
    return;
  }
  is_weight_old_ = true;
  keyspace_ = told.keyspace;
  map_ = *told.map;
  const std::vector<ShardMap::Entry> entries(map_.entries().begin(), map_.entries().end());
  for (std::size_t i = 0, end = 0; i < entries.size(); i = end) {
    for (end = i + 1; end < entries.size() && entries[end].owner == entries[i].owner;) ++end;
    if (entries[i].owner == self_)
      ctx.record(kTookOver,
                 {.start = entries[i].range.from, .end = entries[end - 1].range.to, .epoch = entries[i].epoch});
  }
  for (const ShardMap::Entry& entry : entries) on_range(ctx, entry, entry);
}

void ShardServer::learn(Context& ctx, const ShardMap::Entry& entry) {
  const ShardMap::Entry before = map_.at(entry.range.from);
  if (!map_.learn(entry)) return;
  is_weight_old_ = is_weight_old_ || before.owner == self_ || entry.owner == self_;
  on_range(ctx, before, entry);
}

void ShardServer::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (pool_.rejects(ctx, from, call)) return server_.respond(ctx, from, {call.from, AnswerStatus::rejected});
  enqueue(ctx, {.from = from, .call = call, .deadline = limit_after(ctx.clock(), call.deadline)});
}

void ShardServer::work_on(Context& ctx, Bytes copied, Chore chore) {
  enqueue(ctx, {.copied = copied, .chore = std::move(chore)});
}

void ShardServer::free_worker(Context& ctx) {
  pool_.release();
  take_up(ctx);
}

void ShardServer::enqueue(Context& ctx, Request request) {
  const Origin origin = request.call.origin;
  pool_.push(ctx, requests_.add(std::move(request)), origin);
  take_up(ctx);
}

void ShardServer::take_up(Context& ctx) {
  while (const auto slot = pool_.next(ctx))
    pool_.start(ctx, *slot, time_for(ctx, requests_[*slot]), requests_[*slot].call.origin);
}

Duration ShardServer::time_for(Context& ctx, const Request& request) {
  Duration time;
  if (request.chore) {
    if (copy_speed_ > 0)
      time = Duration::nanoseconds(std::llround(static_cast<double>(request.copied) / copy_speed_ * 1e9));
  } else {
    time = pool_.draw_time(ctx);
    // What does not fit into memory is read from the disk.
    if (memory_ > 0 && in_files_ > memory_ &&
        ctx.random(kMissDraws).chance(1 - static_cast<double>(memory_) / static_cast<double>(in_files_)))
      time += disk_time_.sample_duration(ctx.random(kMissDraws));
    if (request.call.operation.what == store_operations::kCount && counts_owned_)
      time += fetch_time_ * (size_ / std::max<Bytes>(1, keyspace_.value_size));
  }
  return time;
}

void ShardServer::on_served(Context& ctx, std::uint32_t slot) {
  pool_.release();
  if (requests_[slot].chore) {
    const Chore chore = requests_.take(slot).chore;
    chore(ctx);
  } else {
    carry_out(ctx, slot);
  }
  take_up(ctx);
}

void ShardServer::carry_out(Context& ctx, std::uint32_t slot) {
  const Request& request = requests_[slot];
  const ServiceCall& call = request.call;
  if (map_.is_empty()) return answer(ctx, slot, AnswerStatus::redirected);
  if (call.operation.what == store_operations::kCount) return answer(ctx, slot, count(call.operation));
  if (call.operation.body.holds<ShardFence>()) {
    const Result result = raise(ctx, *call.operation.body.as<ShardFence>());
    replies_.push_back({awaited(), slot, result});
    return answer_durable(ctx);
  }
  const std::int64_t position = keyspace_.position(call.operation.key);
  const bool is_read =
      call.operation.what == store_operations::kGetMany || data_.machine().is_read(call.operation.what);
  if (is_held(position) || (!is_read && holds_writes())) return held_.push_back(slot);
  if (const std::optional<Result> instead = refusal(call, position)) {
    if (instead->status == AnswerStatus::redirected)
      ctx.record(kMisrouted, {.owner = instead->redirect.node,
                              .operation = call.origin.operation,
                              .position = position,
                              .client = call.origin.client});
    else
      spans::blame(ctx, call.from,
                   instead->status == AnswerStatus::failed ? spans::kUnsupported : spans::kKeysUnavailable);
    return answer(ctx, slot, *instead);
  }
  if (ctx.clock() >= request.deadline) {
    spans::blame(ctx, call.from, service::kRequestExpired);
    return answer(ctx, slot, AnswerStatus::expired);
  }
  if (const auto change = hot_key_.count(ctx.clock(), call.operation.key)) {
    const std::int64_t at = keyspace_.position(change->key);
    if (change->percent > 0)
      ctx.record(kKeyHot, {.position = at, .key = change->key, .percent = change->percent});
    else
      ctx.record(kKeyCooled, {.position = at, .key = change->key});
  }
  const Result result = is_read ? read(call.operation) : write(ctx, request);
  // What a read saw may not be on the disk yet.
  replies_.push_back({awaited(), slot, result});
  answer_durable(ctx);
}

// Of several keys their number is answered.
Result ShardServer::read(const Operation& operation) const {
  if (operation.what == store_operations::kGetMany) return {AnswerStatus::ok, operation.value};
  return data_.read(operation);
}

// Who asks says by which map, and what this shard has by it. Where that is another the whole question is asked anew.
Result ShardServer::count(const Operation& operation) const {
  std::int64_t records = counts_owned_ ? 0 : others_items();
  if (counts_owned_ && operation.body.holds<std::vector<Range>>()) {
    for (const Range range : *operation.body.as<std::vector<Range>>()) {
      for (std::int64_t at = range.from; at < range.to; at = map_.at(at).range.to)
        if (!owns(at)) return AnswerStatus::conflict;
      records += records_in(range);
    }
    return {AnswerStatus::ok, records};
  }
  for (const ShardMap::Entry& entry : map_.entries())
    if (owns(entry.range.from)) records += records_in(entry.range);
  return {AnswerStatus::ok, records};
}

std::int64_t ShardServer::records_in(Range range) const {
  return size_of(range) / std::max<Bytes>(1, keyspace_.value_size);
}

Bytes ShardServer::size_of(Range range) const {
  return keyspace_.size_of(range) + size_of_new(keyspace_.keys_in(range));
}

// Of the values of keys that were not there from the start.
Bytes ShardServer::size_of_new(const StateMachine::KeyTest& is_wanted) const {
  const auto part = data_.machine().part([&](std::int64_t key) { return key > keyspace_.items && is_wanted(key); });
  return part.size / kShardRowSize * keyspace_.value_size;
}

Result ShardServer::write(Context& ctx, const Request& request) {
  ServiceCall call = request.call;
  data_.forget(call.origin);
  call.idempotency_key = server_.key_of_attempt(
      call.operation, call.idempotency_key, [&](IdempotencyKey key) { return data_.effects().has(call.origin, key); });
  if (has_done(call)) {
    ctx.record(service::kEffectKnown, {.caller = request.from,
                                       .operation = call.origin.operation,
                                       .idempotency_key = call.idempotency_key,
                                       .client = call.origin.client});
    return data_.effects().answer(call.origin, call.idempotency_key).value_or(Result());
  }
  Written written{.is_local = true};
  if (call.operation.what == kRaise && call.operation.body.holds<Barrier>())
    written.handover = std::make_shared<const Handover>(Handover{.barrier = *call.operation.body.as<Barrier>()});
  const Result result = data_.carry_out(call.origin, call.idempotency_key, call.operation, written.events);
  for (const StoredEvent& event : written.events) {
    on_event(event);
    journal(ctx).applied(ctx.self(), event);
    count_new(event);
    const std::int64_t position = keyspace_.position(event.key);
    ctx.record(kStored, {.key = event.key, .position = position, .new_version = event.version});
  }
  if (!written.events.empty())
    ctx.record(service::kEffectApplied, {.caller = request.from,
                                         .operation = call.origin.operation,
                                         .idempotency_key = call.idempotency_key,
                                         .client = call.origin.client});
  keep(ctx, written, kShardRowSize + inserted_bytes(call.operation));
  return result;
}

Result ShardServer::raise(Context& ctx, const ShardFence& fence) {
  for (const Range range : fence.ranges)
    for (std::int64_t at = range.from; at < range.to; at = map_.at(at).range.to)
      if (!owns(at) || is_held(at)) return AnswerStatus::conflict;
  const Written written = fence.change();
  data_.take_in(written);
  keep(ctx, written, kShardRowSize);
  return {AnswerStatus::ok, changes_ ? changes_->log().size() : 0};
}

void ShardServer::add_to_feed(const Written& written) {
  if (written.handover) changes_->log().append_barrier(written.handover->barrier);
  if (written.is_local)
    for (const StoredEvent& event : written.events) changes_->log().append(event);
}

void ShardServer::answer_durable(Context& ctx) {
  for (; !replies_.empty() && disk_.is_durable(replies_.front().write); replies_.pop_front())
    answer(ctx, replies_.front().slot, replies_.front().result);
}

void ShardServer::answer(Context& ctx, std::uint32_t slot, const Result& result) {
  const Request request = requests_.take(slot);
  server_.respond(ctx, request.from, {request.call.from, result});
}

void ShardServer::let_held_go_on(Context& ctx) {
  for (const std::uint32_t slot : std::exchange(held_, {})) carry_out(ctx, slot);
}

void ShardServer::count_new(const StoredEvent& event) {
  if (event.version != 1 || event.key <= keyspace_.items) return;
  grown_[keyspace_.position(event.key)] += keyspace_.value_size;
  size_ += keyspace_.value_size;
  in_files_ = std::max(in_files_, size_);
}

void ShardServer::keep(Context& ctx, const Written& written, Bytes size) {
  Storage& storage = ctx.storage();
  storage.append(kLog, written, size);
  on_kept(ctx, written, size);
  if (changes_) add_to_feed(written);
  if (storage.length(kLog) - storage.first(kLog) > kLogMax) fold_log(storage);
  disk_.wrote();
  if (changes_) feed_ends_.emplace_back(disk_.latest(), changes_->log().size());
  begin_sync(ctx);
}

void ShardServer::fold_log(Storage& storage) {
  const std::size_t length = storage.length(kLog);
  Kept snapshot{data_.part(), length};
  if (changes_) {
    snapshot.changes = changes_->log();
    snapshot.committed = changes_->feed().end();
  }
  storage.write(kSnapshot, std::move(snapshot), kShardRowSize);
  storage.discard(kLog, length);
}

std::int64_t ShardServer::log_length(Context& ctx) const {
  return static_cast<std::int64_t>(ctx.storage().length(kLog));
}

std::int64_t ShardServer::writes_among_last(Context& ctx, std::int64_t entries) const {
  const Storage& storage = ctx.storage();
  std::int64_t writes = 0;
  for (std::size_t at = storage.length(kLog); entries-- > 0 && at-- > 0;)
    writes += at < storage.first(kLog) || !storage.entry<Written>(kLog, at).events.empty();
  return writes;
}

void ShardServer::on_synced(Context& ctx, SyncId sync) {
  if (!disk_.on_synced(sync)) return;
  std::optional<std::int64_t> feed_end;
  for (; !feed_ends_.empty() && disk_.is_durable(feed_ends_.front().first); feed_ends_.pop_front())
    feed_end = feed_ends_.front().second;
  if (feed_end) changes_->commit_to(ctx, *feed_end);
  answer_durable(ctx);
  on_durable(ctx);
  begin_sync(ctx);
  show(ctx);
}

void ShardServer::weigh() {
  std::int64_t positions = 0;
  size_ = size_of_new([&](std::int64_t key) { return owns(keyspace_.position(key)); });
  for (const ShardMap::Entry& entry : map_.entries()) {
    if (!has(entry)) continue;
    positions += entry.range.to - entry.range.from;
    size_ += keyspace_.size_of(entry.range);
  }
  share_ = (100 * positions + map_.end() / 2) / std::max<std::int64_t>(1, map_.end());
  // A page that has lost some of its records is still a page.
  in_files_ = compacts_ ? size_ : std::max(in_files_, size_);
}

void ShardServer::show(Context& ctx) {
  if (std::exchange(is_weight_old_, false)) {
    weigh();
    ctx.expose(kShare, share_);
  }
  pool_.report(ctx);
  ctx.expose(kMoving, hand_over());
  ctx.expose(kWaiting, pool_.waiting() + std::ssize(held_));
}

bool ShardServer::audit(Context&, Audit& audit) {
  audit.holds(data_.machine());
  if (changes_) changes_->audit(audit);
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  return true;
}

}  // namespace orrery
