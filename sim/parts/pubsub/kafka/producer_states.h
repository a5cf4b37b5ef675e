// What a partition remembers of those who write to it: enough to know a batch that was sent twice, to notice a gap, and
// to turn away a producer that was replaced. After Kafka's ProducerStateManager (KIP-98, KIP-360).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "parts/pubsub/message_batch.h"

namespace orrery::pubsub {

enum class AppendStatus : std::uint8_t {
  ok,
  duplicate,               // it is in the log already
  out_of_order_sequence,   // a batch before it is missing
  invalid_producer_epoch,  // a later life of the producer has written, or was announced by a marker
  invalid_txn_state,       // the producer has a transaction open, and the batch does not belong to it
  coordinator_fenced,      // the marker is of a transaction coordinator that was replaced
};

class ProducerStates {
 public:
  // Batches of a producer that are known again.
  static constexpr std::size_t kBatchesKept = 5;

  struct Verdict {
    AppendStatus status = AppendStatus::ok;
    Offset first = 0;  // of a duplicate: where the original is
  };
  // Whether a leader appends the batch.
  Verdict judge(const MessageBatch& batch) const;
  // The batch was appended, or copied from the leader. Gives the first offset of the transaction that a marker ends.
  std::optional<Offset> add(const MessageBatch& batch);
  // Forgets producers that have written nothing for so long and have no transaction open.
  void expire(Instant now, Duration after);
  // Whether a transaction of the producer is open.
  bool has_open(std::int64_t producer) const;

 private:
  struct Batch {
    std::int32_t sequence = 0, last_sequence = 0;
    Offset first = 0;
  };
  struct Producer {
    std::int32_t epoch = -1, coordinator_epoch = -1;
    std::deque<Batch> batches;          // of this epoch, the latest last
    std::optional<Offset> transaction;  // the first offset of the one that is open
    Instant last_written;
  };
  static bool is_next(std::int32_t last, std::int32_t next);

  std::map<std::int64_t, Producer> producers_;
};

}  // namespace orrery::pubsub
