#include "parts/pubsub/kafka/producer_states.h"

#include <limits>
#include <utility>

namespace orrery::pubsub {

bool ProducerStates::is_next(std::int32_t last, std::int32_t next) {
  return last == std::numeric_limits<std::int32_t>::max() ? next == 0 : next == last + 1;
}

ProducerStates::Verdict ProducerStates::judge(const MessageBatch& batch) const {
  if (batch.producer.id < 0) return {};
  const auto found = producers_.find(batch.producer.id);
  if (found == producers_.end()) return {};  // perhaps forgotten: any sequence is taken
  const Producer& producer = found->second;
  const std::int32_t epoch = batch.producer.epoch;
  if (batch.is_marker()) {
    if (epoch < producer.epoch) return {AppendStatus::invalid_producer_epoch};
    if (batch.coordinator_epoch < producer.coordinator_epoch) return {AppendStatus::coordinator_fenced};
    return {};
  }
  if (epoch == producer.epoch)
    for (const Batch& known : producer.batches)
      if (known.sequence == batch.sequence && known.last_sequence == batch.last_sequence())
        return {AppendStatus::duplicate, known.first};
  if (epoch < producer.epoch) return {AppendStatus::invalid_producer_epoch};
  const bool is_first = epoch != producer.epoch || producer.batches.empty();
  if (is_first ? batch.sequence != 0 : !is_next(producer.batches.back().last_sequence, batch.sequence))
    return {AppendStatus::out_of_order_sequence};
  if (producer.transaction && batch.kind != MessageBatch::Kind::transactional) return {AppendStatus::invalid_txn_state};
  return {};
}

std::optional<Offset> ProducerStates::add(const MessageBatch& batch) {
  if (batch.producer.id < 0) return {};
  Producer& producer = producers_[batch.producer.id];
  if (producer.epoch != batch.producer.epoch) producer.batches.clear();
  producer.epoch = batch.producer.epoch;
  producer.last_written = batch.written;
  if (batch.is_marker()) {
    producer.coordinator_epoch = batch.coordinator_epoch;
    return std::exchange(producer.transaction, std::nullopt);
  }
  if (producer.batches.size() == kBatchesKept) producer.batches.pop_front();
  producer.batches.push_back({batch.sequence, batch.last_sequence(), batch.first});
  if (batch.kind == MessageBatch::Kind::transactional && !producer.transaction) producer.transaction = batch.first;
  return {};
}

bool ProducerStates::has_open(std::int64_t producer) const {
  const auto found = producers_.find(producer);
  return found != producers_.end() && found->second.transaction.has_value();
}

void ProducerStates::expire(Instant now, Duration after) {
  std::erase_if(producers_, [&](const auto& entry) {
    return !entry.second.transaction && now - entry.second.last_written >= after;
  });
}

}  // namespace orrery::pubsub
