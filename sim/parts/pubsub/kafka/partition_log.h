// The log of one partition at one replica: a leader appends what publishers send, followers copy it batch by batch and
// cut off what the leader of a later epoch does not have. Consumers see it up to the high watermark, which every
// in-sync replica has; with read_committed only up to the first transaction that is open.
//
// Deviation from Kafka: the replica itself leaves out aborted records; there the consumer does, by a list that comes
// with what it has fetched.
#pragma once

#include <cstdint>
#include <limits>
#include <unordered_map>
#include <vector>

#include "parts/pubsub/kafka/producer_states.h"
#include "parts/pubsub/message_batch.h"

namespace orrery::pubsub {

enum class Isolation : std::uint8_t { read_uncommitted, read_committed };

class PartitionLog {
 public:
  struct Appended {
    AppendStatus status = AppendStatus::ok;
    Offset first = 0, last = 0;  // of what is ok or a duplicate
  };
  // At the leader; it sets the batch's offset. `now` is the leader's clock.
  Appended append(MessageBatch batch, std::int32_t leader_epoch, Instant now);
  // At a follower: the next batch of the leader's log.
  void copy(BatchPtr batch);
  // Drops every batch that does not end at or before `end`; the high watermark falls to the new end where it was above.
  void truncate(Offset end);

  // Of an empty log: reads the batches that its owner has appended to `name`.
  void recover(const Storage& storage, Name name);
  // Frees durable batches that end before `needed`, here and in `name` (base/core/log_compaction.h), and returns them. It
  // stops at the batch of a request, which a retry can ask for at any time.
  std::vector<BatchPtr> compact(Storage& storage, Name name, Offset needed);
  bool is_worth_compacting(Offset needed) const { return needed - compacted_to() >= kCompactedAtOnce; }
  Offset compacted_to() const { return batches_.empty() ? 0 : batches_.front()->first; }

  Offset end() const { return batches_.empty() ? 0 : batches_.back()->end(); }
  // What lies before it was deleted: readers do not get it any more.
  Offset begin() const { return deleted_ == batches_.size() ? end() : batches_[deleted_]->first; }
  // A batch begins a new segment if it would exceed either limit (LogSegment.shouldRoll).
  struct SegmentLimits {
    Bytes size = 0;
    Duration time = Duration::max();
  };
  // Deletes the segments whose batches are all committed, and were written before that.
  void delete_before(Instant written, const SegmentLimits& segment);
  // Repeats a deletion of the leader or of an earlier process. What it deletes is therefore committed.
  void delete_to(Offset start);
  Offset high_watermark() const { return high_watermark_; }
  // Of transactions that are open, or whose end is above the high watermark, the first begins here at the earliest.
  Offset last_stable_offset() const;
  // Never lowers it, and never goes beyond the end.
  void raise_high_watermark(Offset to);

  // Where the log of a replica whose last batch has this leader epoch may agree with this one at most: the end of that
  // epoch here (KIP-101).
  struct EpochEnd {
    std::int32_t epoch = -1;  // the latest here that is not later than the one asked for
    Offset end = 0;
  };
  EpochEnd end_of_epoch(std::int32_t epoch) const;
  const BatchPtr& batch(std::size_t position) const { return batches_[position - compacted_]; }
  std::size_t batches() const { return compacted_ + batches_.size(); }
  std::int32_t latest_epoch() const { return batches_.empty() ? -1 : batches_.back()->leader_epoch; }

  // The batches from the one that holds `from` on, at most `records_max` records but at least one batch.
  std::vector<BatchPtr> batches_from(Offset from, std::int64_t records_max = std::numeric_limits<Offset>::max()) const;

  struct Record {
    Offset offset = 0;
    const StoredEvent* message = nullptr;  // nullptr where the batch came without messages
  };
  struct Read {
    std::vector<Record> records;
    Offset next = 0;  // from where to go on; beyond the last record where markers or aborted ones follow it
  };
  // What a consumer sees from `from` on, at most `records_max` records.
  Read read(Offset from, Isolation isolation, std::int64_t records_max = std::numeric_limits<Offset>::max()) const;

  // The offset must be that of a message.
  const StoredEvent& message_at(Offset offset) const;
  bool has_request(IdempotencyKey key) const { return requests_.contains(key); }
  // Whether the producer has a transaction open here.
  bool has_open(std::int64_t producer) const { return producers_.has_open(producer); }
  void expire_producers(Instant now, Duration after) { producers_.expire(now, after); }

 private:
  struct Transaction {
    std::int64_t producer = 0;
    Offset first = 0;
    Offset marker = kOpen;
    bool is_aborted = false;
  };
  static constexpr Offset kOpen = std::numeric_limits<Offset>::max();
  static constexpr Offset kCompactedAtOnce = 1024;

  void add(BatchPtr batch);
  std::size_t position_of(Offset offset) const;  // of the batch that holds it, or the number of batches
  bool is_aborted(const MessageBatch& batch) const;

  std::vector<BatchPtr> batches_;          // those included that were deleted, for copies that lack them
  std::size_t deleted_ = 0;                // so many of them, from the first on
  std::vector<Transaction> transactions_;  // by their first offset
  std::size_t settled_ = 0;                // transactions before this one end below the high watermark
  Offset high_watermark_ = 0;
  ProducerStates producers_;
  std::size_t compacted_ = 0;  // the batches before batches_
  ProducerStates checkpoint_;  // after those
  std::unordered_map<IdempotencyKey, Offset> requests_;
};

}  // namespace orrery::pubsub
