// How messages get into the logs of brokers, from one to the other, and out to consumers.
#include <algorithm>
#include <string>
#include <utility>

#include "base/core/log_holds.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/kafka/broker.h"
#include "patterns/publish_subscribe/kafka/broker_names.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr std::int64_t kCopiedAtOnce = 1000;  // records in one answer to a follower, but for a single larger batch

BrokerStatus status_of(AppendStatus status) {
  switch (status) {
    case AppendStatus::ok:
    case AppendStatus::duplicate: return BrokerStatus::ok;
    case AppendStatus::out_of_order_sequence: return BrokerStatus::out_of_order;
    default: return BrokerStatus::fenced;
  }
}

// One name for each partition, from kCoordination on.
std::vector<std::string> partition_names(const std::string& suffix) {
  std::vector<std::string> names{"coordination" + suffix};
  for (std::int32_t n = 0; n <= LogPlace::kPartitionsMax; ++n)
    names.push_back("partition-" + std::to_string(n) + suffix);
  return names;
}

}  // namespace

namespace pubsub {

Name log_name(std::int32_t partition) {
  static const std::vector<std::string> names = partition_names("");
  return Name(std::string_view(names[static_cast<std::size_t>(partition - kCoordination)]));
}

Name log_start_name(std::int32_t partition) {
  static const std::vector<std::string> names = partition_names("-start");
  return Name(std::string_view(names[static_cast<std::size_t>(partition - kCoordination)]));
}

}  // namespace pubsub

void Broker::on_produce(Context& ctx, NodeId publisher, const Produce& produce) {
  learn_partition(ctx, produce.partition);
  const auto answer = [&](BrokerStatus status, Offset first = 0) {
    if (produce.acks != Acks::none) ctx.send(publisher, Produced{produce.number, status, first, produce.partition});
  };
  if (!leads(produce.partition)) return answer(BrokerStatus::not_leader);
  if (ctx.is_stopping() || meets_outage(ctx, publisher, produce.batch)) return answer(BrokerStatus::unavailable);
  const Replica& replica = partition(produce.partition).replica;
  if (produce.acks == Acks::all && replica.leadership().in_sync.size() < cluster_.in_sync_min)
    return answer(BrokerStatus::not_enough_in_sync);
  const PartitionLog::Appended appended = append(ctx, produce.partition, produce.batch, publisher);
  const BrokerStatus status = status_of(appended.status);
  if (status != BrokerStatus::ok || produce.acks != Acks::all) return answer(status, appended.first);
  await(ctx, produce.partition, appended.last + 1,
        [publisher, number = produce.number, first = appended.first, n = produce.partition](Context& later,
                                                                                            bool is_committed) {
          later.send(publisher, Produced{number, is_committed ? BrokerStatus::ok : BrokerStatus::not_leader, first, n});
        });
}

void Broker::await(Context& ctx, std::int32_t n, Offset end, Continuation then) {
  Partition& here = partition(n);
  if (end <= here.replica.log().high_watermark()) return then(ctx, true);
  here.awaited.push_back({end, std::move(then)});
}

PartitionLog::Appended Broker::append(Context& ctx, std::int32_t n, const MessageBatch& batch, NodeId publisher) {
  Replica& replica = partition(n).replica;
  const std::size_t batches = replica.log().batches();
  const bool begins_transaction = !replica.log().has_open(batch.producer.id);
  const PartitionLog::Appended appended = replica.log().append(batch, replica.leadership().epoch, ctx.clock());
  if (appended.status != AppendStatus::ok) return appended;
  write(ctx, n, batches);
  if (batch.kind == MessageBatch::Kind::transactional && begins_transaction)
    ctx.record(kTransactionReached, {.producer = publisher, .partition = n, .place = {n, appended.first}});
  if (batch.is_marker())
    ctx.record(kTransactionMarked, {.producer = node_of(batch.producer),
                                    .partition = n,
                                    .place = {n, appended.first},
                                    .is_committed = batch.kind == MessageBatch::Kind::commit});
  if (n != kCoordination && batch.messages != nullptr) {
    Offset offset = appended.first;
    for (const StoredEvent& message : *batch.messages) record_stored(ctx, publisher, message, n, offset++);
  }
  if (advance(replica)) on_committed(ctx, n);
  answer_copiers(ctx, n);
  return appended;
}

void Broker::write(Context& ctx, std::int32_t n, std::size_t from) {
  const PartitionLog& log = partition(n).replica.log();
  for (std::size_t at = from; at < log.batches(); ++at)
    ctx.storage().append_shared(log_name(n), log.batch(at), log.batch(at)->size);
}

void Broker::delete_old(Context& ctx) {
  if (ctx.clock() < retention_due_) return;
  retention_due_ = ctx.clock() + retention_check_;
  if (retention_ > ctx.clock().since_start()) return;
  for (std::int32_t n = 0; n < partitions(); ++n) {
    PartitionLog& log = partition(n).replica.log();
    const Offset begin = log.begin();
    log.delete_before(ctx.clock() - retention_, segment_);
    save_log_start(ctx, n);
    if (leads(n) && log.begin() > begin)
      ctx.record(kMessagesDeleted, {.partition = n, .messages = log.begin() - begin, .log_start = log.begin()});
  }
}

// The write stands for the removal of files, so it has no size.
void Broker::save_log_start(Context& ctx, std::int32_t n) {
  const Offset start = partition(n).replica.log().begin();
  if (n != kCoordination && std::exchange(partition(n).saved_start, start) != start)
    ctx.storage().write(log_start_name(n), start, 0);
}

// A crash can undo the latest deletions, so a broker that may restart holds its whole log.
void Broker::compact(Context& ctx, std::int32_t n) {
  Partition& here = partition(n);
  PartitionLog& log = here.replica.log();
  const Offset held = n == kCoordination ? log.high_watermark() : log.begin();
  LogHolds* holds = log.is_worth_compacting(held) ? log_holds(ctx) : nullptr;
  if (holds == nullptr) return;
  holds->hold({brokers_.front(), n}, ctx.self(), {held, log.latest_epoch()}, LogHolds::kRestart);
  std::vector<NodeId> replicas;
  for (std::int32_t nth = 0; nth < cluster_.replicas_of(n); ++nth)
    replicas.push_back(brokers_[static_cast<std::size_t>(cluster_.replica(n, nth))]);
  Offset needed = holds->lowest({brokers_.front(), n}, replicas, log.latest_epoch());
  if (needed <= log.compacted_to()) return;
  const auto keep_for = [&](const CopyLog& request) {
    if (request.partition == n && request.epoch >= here.replica.leadership().epoch)
      needed = std::min(needed, request.from);
  };
  for (const auto& [follower, request] : here.copiers) keep_for(request);
  holds->for_each_undelivered([&](NodeId to, const Envelope& envelope) {
    if (const auto* request = envelope.as<CopyLog>(); request != nullptr && to == ctx.self()) keep_for(*request);
  });
  const std::vector<BatchPtr> freed = log.compact(ctx.storage(), log_name(n), needed);
  if (n == kCoordination) compacted_coordination_.replay(freed);
}

// The high watermark has risen.
void Broker::on_committed(Context& ctx, std::int32_t n) {
  Partition& here = partition(n);
  const Offset committed = here.replica.log().high_watermark();
  if (n != kCoordination && std::exchange(here.told_committed, committed) != committed)
    ctx.record(kCommittedTo, {.partition = n, .high_watermark = committed});
  while (!here.awaited.empty() && here.awaited.front().end <= here.replica.log().high_watermark()) {
    const Awaited done = std::move(here.awaited.front());
    here.awaited.pop_front();
    done.then(ctx, true);
  }
  answer_readers(ctx, n);
}

void Broker::end_leadership(Context& ctx, std::int32_t n) {
  Partition& here = partition(n);
  for (const Awaited& one : std::exchange(here.awaited, {})) one.then(ctx, false);
  // Followers may have heard before this broker that it leads in the next epoch, too.
  std::erase_if(here.copiers,
                [&](const auto& copier) { return copier.second.epoch < here.replica.leadership().epoch; });
  if (n == kCoordination) {
    groups_.clear();
    ctx.cancel_timer(std::exchange(expiry_timer_, {}));
    transactions_.clear();
    decided_.clear();
    markers_.clear();
  }
  if (!here.replica.leads()) answer_readers(ctx, n);
}

void Broker::on_fetch(Context& ctx, NodeId consumer, const FetchMessages& fetch) {
  learn_partition(ctx, fetch.partition);
  if (fetch.partition >= partitions())  // that it has not heard of yet
    return ctx.send(
        consumer,
        FetchedMessages{
            .number = fetch.number, .partition = fetch.partition, .status = BrokerStatus::not_leader, .messages = {}});
  const Reader reader{consumer, fetch, ctx.clock() + fetch_wait_};
  if (answer_reader(ctx, reader, false)) return;
  partition(fetch.partition).readers.push_back(reader);
  await_readers(ctx);
}

// False where there is nothing to tell yet, and it can wait longer.
bool Broker::answer_reader(Context& ctx, const Reader& reader, bool is_over) {
  const FetchMessages& fetch = reader.fetch;
  const Replica& replica = partition(fetch.partition).replica;
  const Isolation isolation = isolation_of(fetch);
  FetchedMessages answer{.number = fetch.number, .partition = fetch.partition, .messages = {}};
  answer.end =
      isolation == Isolation::read_committed ? replica.log().last_stable_offset() : replica.log().high_watermark();
  answer.begin = replica.log().begin();
  answer.next = fetch.from == FetchMessages::kLatest ? answer.end : fetch.from;
  if (!replica.leads()) {
    answer.status = BrokerStatus::not_leader;
  } else if (fetch.from > replica.log().end()) {
    answer.status = BrokerStatus::offset_out_of_range;
    answer.next = answer.end;
  } else if (fetch.from != FetchMessages::kLatest && fetch.from < answer.begin) {
    answer.status = BrokerStatus::offset_out_of_range;
    answer.next = answer.begin;
  } else if (fetch.from != FetchMessages::kLatest) {
    const PartitionLog::Read read = replica.log().read(fetch.from, isolation, fetch.max);
    if (read.next == fetch.from && !is_over) return false;
    answer.next = read.next;
    for (const PartitionLog::Record& record : read.records) answer.messages.push_back({record.offset, *record.message});
    answer.size = kDefaultWireSize * static_cast<Bytes>(1 + read.records.size());
  }
  ctx.send(reader.node, std::move(answer));
  return true;
}

void Broker::answer_readers(Context& ctx, std::int32_t n) {
  std::vector<Reader>& readers = partition(n).readers;
  const Instant now = ctx.clock();
  std::erase_if(readers, [&](const Reader& reader) { return answer_reader(ctx, reader, reader.until <= now); });
}

void Broker::await_readers(Context& ctx) {
  if (readers_timer_ != TimerId{}) return;
  Instant due = Instant::max();
  for (const Partition& one : partitions_)
    for (const Reader& reader : one.readers) due = std::min(due, reader.until);
  if (due != Instant::max()) readers_timer_ = ctx.set_timer(kReadersWaited, std::max(Duration(), due - ctx.clock()));
}

void Broker::copy(Context& ctx, std::int32_t n) {
  const Replica& replica = partition(n).replica;
  const Leadership& leadership = replica.leadership();
  if (leadership.leader == kNobody || replica.leads() || !has_copy(n) || is_fenced_) return;
  partition(n).asked = ctx.clock();
  ctx.send(brokers_[static_cast<std::size_t>(leadership.leader)],
           CopyLog{n, leadership.epoch, replica.log().end(), replica.log().latest_epoch()});
}

// Whoever is a step ahead in what the controller says is answered when this broker has heard it too.
void Broker::on_copy(Context& ctx, NodeId follower, const CopyLog& request) {
  grow(ctx, (request.partition + cluster_.topics) / cluster_.topics * cluster_.topics);
  partition(request.partition).copiers[static_cast<BrokerPlace>(index(follower) - index(brokers_.front()))] = request;
  answer_copiers(ctx, request.partition);
}

void Broker::answer_copiers(Context& ctx, std::int32_t n) {
  Partition& here = partition(n);
  Replica& replica = here.replica;
  if (!replica.leads()) return;
  bool has_committed = false;
  for (auto next = here.copiers.begin(); next != here.copiers.end();) {
    const auto [follower, request] = *next;
    if (request.epoch != replica.leadership().epoch) {
      ++next;
      continue;
    }
    const PartitionLog& log = replica.log();
    CopiedLog copied;
    copied.partition = n;
    copied.epoch = request.epoch;
    copied.from = request.from;
    copied.common = log.end_of_epoch(request.last_epoch);
    copied.has_diverged = copied.common.epoch != request.last_epoch || copied.common.end < request.from;
    if (!copied.has_diverged) {
      has_committed = replica.on_fetch(follower, request.from, ctx.clock()) || has_committed;
      if (request.from == log.end()) {
        ++next;
        continue;
      }
      copied.batches = log.batches_from(request.from, kCopiedAtOnce);
      for (const BatchPtr& batch : copied.batches) copied.size += batch->size;
    }
    copied.high_watermark = log.high_watermark();
    if (n != kCoordination) copied.log_start = log.begin();
    ctx.send(brokers_[static_cast<std::size_t>(follower)], std::move(copied));
    next = here.copiers.erase(next);
  }
  if (has_committed) on_committed(ctx, n);
  ask_for_in_sync(ctx, n);
}

void Broker::on_copied(Context& ctx, const CopiedLog& copied) {
  Replica& replica = partition(copied.partition).replica;
  PartitionLog& log = replica.log();
  if (replica.leads() || copied.epoch != replica.leadership().epoch || copied.from != log.end()) return;
  if (copied.has_diverged) {
    const Offset end = log.end();
    log.truncate(std::min(copied.common.end, log.end_of_epoch(copied.common.epoch).end));
    save_log_start(ctx, copied.partition);
    ctx.storage().truncate(log_name(copied.partition), log.batches());
    if (LogHolds* holds = log_holds(ctx)) holds->hold({brokers_.front(), copied.partition}, ctx.self(), {}, 0);
    if (log.end() < end && copied.partition != kCoordination)
      ctx.record(kLogCut, {.partition = copied.partition, .records = end - log.end(), .log_end = log.end()});
  } else {
    const std::size_t batches = log.batches();
    for (const BatchPtr& batch : copied.batches) log.copy(batch);
    write(ctx, copied.partition, batches);
    log.raise_high_watermark(copied.high_watermark);
    log.delete_to(copied.log_start);
    save_log_start(ctx, copied.partition);
  }
  copy(ctx, copied.partition);
}

}  // namespace orrery
