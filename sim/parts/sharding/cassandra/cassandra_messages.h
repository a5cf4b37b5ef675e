// The messages that Cassandra nodes exchange besides reads and writes: gossip, hints and streams.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "parts/sharding/leaderless/quorum_messages.h"

namespace orrery::cassandra {

enum class RingStatus : std::uint8_t { outside, joining, normal, leaving };

// What a node publishes of itself. Others only pass it on.
struct EndpointState {
  std::int64_t generation = 0;  // rises with each start; 0: never heard of
  std::int64_t heartbeat = 0;   // rises with each round, across restarts too
  bool is_stopped = false;
  RingStatus status = RingStatus::outside;
  std::int64_t status_version = 0;
  friend bool operator==(const EndpointState&, const EndpointState&) = default;
};
// The successive views of one node, by position in the group. Its messages share them: a copy in each would make the
// memory of a cluster cubic in its size.
struct ViewHistory {
  std::vector<EndpointState> first;
  std::vector<std::pair<std::size_t, EndpointState>> changes = {};
};
struct Gossip {
  static constexpr Name name{"Gossip"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::shared_ptr<const ViewHistory> views;
  std::uint32_t changes = 0;  // the sender's view is the first after so many changes
  bool wants_reply = false;
  void describe(Description& out) const { out.add("wants_reply", wants_reply); }
};
// Tests whether a node that gossip reports as alive can be reached directly.
struct GossipEcho {
  static constexpr Name name{"GossipEcho"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  bool is_reply = false;
  void describe(Description& out) const { out.add("is_reply", is_reply); }
};

struct HintBatch {
  static constexpr Name name{"HintBatch"};
  static constexpr MessageLook look = MessageLook::bulk;
  std::int64_t number = 0;
  std::vector<QuorumWrite> rows = {};
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const { out.add("rows", std::int64_t{std::ssize(rows)}); }
  Bytes wire_size() const { return size; }
};
struct HintsApplied {
  static constexpr Name name{"HintsApplied"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t number = 0;
  std::int64_t rows = 0;
  void describe(Description& out) const { out.add("rows", rows); }
};

// Ranges of key hashes, both ends included: the first hash of each by its last.
using HashRanges = std::map<std::uint64_t, std::uint64_t>;

// How far a stream is. Each message carries all of it, so only the node that joins or leaves keeps state.
struct StreamPosition {
  NodeId initiator = kNoNode;
  std::int64_t session = 0;
  std::shared_ptr<const HashRanges> ranges = {};
  std::optional<std::int64_t> last_key = {};  // rows are sent in the order of their keys
  bool is_complete = false;
};
// From the receiver: it has everything up to the position on its disk.
struct StreamRequest {
  static constexpr Name name{"StreamRequest"};
  StreamPosition position;
  void describe(Description& out) const { out.add("complete", position.is_complete); }
};
struct StreamBatch {
  static constexpr Name name{"StreamBatch"};
  static constexpr MessageLook look = MessageLook::bulk;
  StreamPosition position;  // after these rows
  std::vector<QuorumWrite> rows = {};
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const { out.add("rows", std::int64_t{std::ssize(rows)}); }
  Bytes wire_size() const { return size; }
};

}  // namespace orrery::cassandra
