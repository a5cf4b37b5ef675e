#include "parts/pubsub/kafka/partition_log.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "base/core/log_compaction.h"

namespace orrery::pubsub {

PartitionLog::Appended PartitionLog::append(MessageBatch batch, std::int32_t leader_epoch, Instant now) {
  if (const auto known = batch.request ? requests_.find(*batch.request) : requests_.end(); known != requests_.end())
    return {AppendStatus::duplicate, known->second, known->second};
  const ProducerStates::Verdict verdict = producers_.judge(batch);
  if (verdict.status == AppendStatus::duplicate)
    return {verdict.status, verdict.first, verdict.first + batch.count - 1};
  if (verdict.status != AppendStatus::ok) return {verdict.status};
  batch.first = end();
  batch.leader_epoch = leader_epoch;
  batch.written = now;
  const Appended appended{AppendStatus::ok, batch.first, batch.end() - 1};
  add(std::make_shared<const MessageBatch>(std::move(batch)));
  return appended;
}

void PartitionLog::copy(BatchPtr batch) {
  ORRERY_CHECK(batch->first == end(), "a batch that follows the last");
  add(std::move(batch));
}

void PartitionLog::add(BatchPtr added) {
  const MessageBatch& batch = *added;
  const bool begins = batch.kind == MessageBatch::Kind::transactional &&
                      std::none_of(transactions_.begin() + static_cast<std::ptrdiff_t>(settled_), transactions_.end(),
                                   [&](const Transaction& known) {
                                     return known.producer == batch.producer.id && known.marker == kOpen;
                                   });
  if (begins) transactions_.push_back({batch.producer.id, batch.first});
  if (const auto ended = producers_.add(batch))
    for (Transaction& known : transactions_)
      if (known.first == *ended) {
        known.marker = batch.first;
        known.is_aborted = batch.kind == MessageBatch::Kind::abort;
      }
  if (batch.request) requests_.emplace(*batch.request, batch.first);
  batches_.push_back(std::move(added));
}

void PartitionLog::truncate(Offset end) {
  const Offset first = compacted_to();
  std::vector<BatchPtr> kept = std::move(batches_);
  while (!kept.empty() && kept.back()->end() > end) kept.pop_back();
  batches_.clear();
  ORRERY_CHECK(compacted_ == 0 || !kept.empty(), "no truncation of compacted batches");
  std::erase_if(transactions_, [&](const Transaction& known) { return known.first >= first; });
  for (Transaction& known : transactions_) known = {known.producer, known.first};
  settled_ = 0;
  producers_ = checkpoint_;
  requests_.clear();
  for (BatchPtr& batch : kept) add(std::move(batch));
  high_watermark_ = std::min(high_watermark_, this->end());
  deleted_ = std::min(deleted_, batches_.size());
}

void PartitionLog::recover(const Storage& storage, Name name) {
  if (const auto* saved = storage.read<ProducerStates>(name)) producers_ = checkpoint_ = *saved;
  compacted_ = storage.first(name);
  for (std::size_t at = compacted_; at < storage.length(name); ++at) add(storage.shared_entry<MessageBatch>(name, at));
}

// One durable batch remains, which tells the end of the log and its epoch.
std::vector<BatchPtr> PartitionLog::compact(Storage& storage, Name name, Offset needed) {
  auto* disk = dynamic_cast<CompactableStorage*>(&storage);
  if (disk == nullptr) return {};
  const std::size_t durable = disk->durable_length(name);
  std::vector<BatchPtr> freed;
  for (const BatchPtr& batch : batches_) {
    if (compacted_ + 1 >= durable || batch->end() >= needed || batch->request) break;
    checkpoint_.add(*batch);
    freed.push_back(batch);
    ++compacted_;
  }
  if (freed.empty()) return {};
  disk->compact(name, compacted_, StoredValue::of(checkpoint_));
  batches_.erase(batches_.begin(), batches_.begin() + std::ssize(freed));
  deleted_ -= std::min(deleted_, freed.size());
  settled_ -= std::min(
      settled_, std::erase_if(transactions_, [&](const Transaction& known) { return known.marker < compacted_to(); }));
  return freed;
}

// The log always begins with a segment, so the limits give the later ones.
void PartitionLog::delete_before(Instant written, const SegmentLimits& segment) {
  Bytes size = 0;
  for (std::size_t at = deleted_; at < batches_.size(); ++at) {
    const MessageBatch& batch = *batches_[at];
    size += batch.size;
    if (size > segment.size || batch.written - batches_[deleted_]->written > segment.time) {
      deleted_ = at;
      size = batch.size;
    }
    if (batch.written >= written || batch.end() > high_watermark_) return;
  }
  deleted_ = batches_.size();
}

void PartitionLog::delete_to(Offset start) {
  if (start <= begin()) return;
  deleted_ = position_of(start);
  raise_high_watermark(start);
}

void PartitionLog::raise_high_watermark(Offset to) {
  high_watermark_ = std::max(high_watermark_, std::min(to, end()));
  while (settled_ < transactions_.size() && transactions_[settled_].marker < high_watermark_) ++settled_;
}

Offset PartitionLog::last_stable_offset() const {
  for (std::size_t n = settled_; n < transactions_.size(); ++n)
    if (transactions_[n].marker >= high_watermark_) return std::min(transactions_[n].first, high_watermark_);
  return high_watermark_;
}

PartitionLog::EpochEnd PartitionLog::end_of_epoch(std::int32_t epoch) const {
  const auto later = std::partition_point(batches_.begin(), batches_.end(),
                                          [&](const BatchPtr& batch) { return batch->leader_epoch <= epoch; });
  if (later == batches_.begin()) return {};
  return {(*std::prev(later))->leader_epoch, (*std::prev(later))->end()};
}

std::size_t PartitionLog::position_of(Offset offset) const {
  const auto found = std::partition_point(batches_.begin(), batches_.end(),
                                          [&](const BatchPtr& batch) { return batch->end() <= offset; });
  return static_cast<std::size_t>(found - batches_.begin());
}

const StoredEvent& PartitionLog::message_at(Offset offset) const {
  const MessageBatch& batch = *batches_[position_of(offset)];
  return (*batch.messages)[static_cast<std::size_t>(offset - batch.first)];
}

std::vector<BatchPtr> PartitionLog::batches_from(Offset from, std::int64_t records_max) const {
  std::vector<BatchPtr> found;
  std::int64_t records = 0;
  for (std::size_t n = position_of(from); n < batches_.size(); ++n) {
    records += batches_[n]->count;
    if (records > records_max && !found.empty()) break;
    found.push_back(batches_[n]);
  }
  return found;
}

bool PartitionLog::is_aborted(const MessageBatch& batch) const {
  if (batch.kind != MessageBatch::Kind::transactional) return false;
  return std::any_of(transactions_.begin(), transactions_.end(), [&](const Transaction& known) {
    return known.is_aborted && known.producer == batch.producer.id && known.first <= batch.first &&
           batch.first < known.marker;
  });
}

PartitionLog::Read PartitionLog::read(Offset from, Isolation isolation, std::int64_t records_max) const {
  const bool hides_aborted = isolation == Isolation::read_committed;
  const Offset limit = hides_aborted ? last_stable_offset() : high_watermark_;
  Read read{{}, from};
  for (std::size_t n = position_of(from); n < batches_.size() && batches_[n]->first < limit; ++n) {
    const MessageBatch& batch = *batches_[n];
    const bool is_hidden = batch.is_marker() || (hides_aborted && is_aborted(batch));
    for (Offset offset = std::max(from, batch.first); offset < std::min(batch.end(), limit); ++offset) {
      if (!is_hidden) {
        if (static_cast<std::int64_t>(read.records.size()) == records_max) return read;
        const auto place = static_cast<std::size_t>(offset - batch.first);
        read.records.push_back({offset, batch.messages == nullptr ? nullptr : &(*batch.messages)[place]});
      }
      read.next = offset + 1;
    }
  }
  return read;
}

}  // namespace orrery::pubsub
