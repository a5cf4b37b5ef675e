// What a publisher sends and a partition keeps: records in batches, as in Kafka's format since 0.11.
#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/time.h"
#include "parts/data/state_machine.h"

namespace orrery::pubsub {

using Offset = std::int64_t;  // of a record in its partition, from 0

// Numbers that the broker gives a producer, so that it knows a repeated batch and fences a producer's earlier life.
struct ProducerId {
  std::int64_t id = -1;  // -1: none, the batch is taken as often as it comes
  std::int32_t epoch = -1;
  friend constexpr bool operator==(ProducerId, ProducerId) = default;
};

// A node has one producer in each of its lives; one of transactions is the same in all of them: life 0.
constexpr std::int64_t producer_id(NodeId node, std::int64_t life) { return std::int64_t{index(node)} << 40 | life; }
constexpr NodeId node_of(ProducerId producer) { return NodeId{static_cast<std::uint32_t>(producer.id >> 40)}; }

struct MessageBatch {
  enum class Kind : std::uint8_t { data, transactional, commit, abort };  // the last two are markers of one record

  Kind kind = Kind::data;
  bool is_deduplicated = true;  // false: the sequence only preserves the order, and a topic stores a retry again
  std::int32_t count = 1;
  ProducerId producer;
  std::optional<IdempotencyKey> request;  // of the request that published it; a log stores each request once
  std::int32_t sequence = -1;             // of the first record; wraps around to 0 after 2^31 - 1
  std::int32_t coordinator_epoch = -1;    // of a marker: of the transaction coordinator that writes it
  Offset first = 0;                       // given by the leader, like the two that follow
  std::int32_t leader_epoch = 0;
  Instant written;
  Bytes size = kDefaultWireSize;                             // on the wire and on a disk
  std::shared_ptr<const std::vector<StoredEvent>> messages;  // of data; none where only offsets matter

  bool is_marker() const { return kind == Kind::commit || kind == Kind::abort; }
  Offset end() const { return first + count; }  // the offset after its last
  std::int32_t last_sequence() const {
    constexpr auto kMax = std::numeric_limits<std::int32_t>::max();
    return sequence > kMax - (count - 1) ? count - 1 - (kMax - sequence) - 1 : sequence + (count - 1);
  }
};

// Immutable once it has an offset: every replica holds the same.
using BatchPtr = std::shared_ptr<const MessageBatch>;

}  // namespace orrery::pubsub
