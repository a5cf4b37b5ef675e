// The messages among the nodes of a leaderless store.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "base/core/ids.h"
#include "base/core/message.h"

namespace orrery {

struct QuorumWrite {
  static constexpr Name name{"QuorumWrite"};
  std::uint32_t slot = 0;
  std::int64_t number = 0;
  std::int64_t key = 0, value = 0, version = 0;
  bool is_deletion = false;
  void describe(Description& out) const {
    out.add("key", key);
    out.add("version", version);
  }
};
struct QuorumWritten {
  static constexpr Name name{"QuorumWritten"};
  static constexpr MessageLook look = MessageLook::reply;
  std::uint32_t slot = 0;
  std::int64_t number = 0;
  std::int64_t version = 0;  // that the replica has now; with `like: cassandra` only
  void describe(Description& out) const { out.add("number", number); }
};
struct QuorumRead {
  static constexpr Name name{"QuorumRead"};
  std::uint32_t slot = 0;
  std::int64_t number = 0;
  std::int64_t key = 0;
  void describe(Description& out) const { out.add("key", key); }
};
struct QuorumRow {
  static constexpr Name name{"QuorumRow"};
  static constexpr MessageLook look = MessageLook::reply;
  std::uint32_t slot = 0;
  std::int64_t number = 0;
  std::int64_t value = 0, version = 0;
  bool is_deletion = false;
  void describe(Description& out) const {
    out.add("value", value);
    out.add("version", version);
  }
};

// Who has the data, and who is to have it: `next` is empty where nobody joins or leaves.
struct QuorumRing {
  std::int64_t epoch = 0;
  std::vector<NodeId> members = {}, next = {};
  bool reads_next = false;
  NodeId changes = kNoNode;  // the node that joins or leaves
};
struct RingTold {
  static constexpr Name name{"Ring"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  QuorumRing ring;
  void describe(Description& out) const { out.add("epoch", ring.epoch); }
};
struct RingHeard {
  static constexpr Name name{"RingHeard"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t epoch = 0;
  bool has_copied = false;  // whoever gains rows from the sender has them
  void describe(Description& out) const { out.add("epoch", epoch); }
};
// An operator wants the node to join or to leave, and the node wants the others to send rows to whoever gains them.
struct AskChange {
  static constexpr Name name{"AskChange"};
  bool joins = false;
  void describe(Description& out) const { out.add("joins", joins); }
};
struct ChangeTaken {
  static constexpr Name name{"ChangeTaken"};
  static constexpr MessageLook look = MessageLook::reply;
  bool joins = false;
  void describe(Description& out) const { out.add("joins", joins); }
};
struct AskRows {
  static constexpr Name name{"AskRows"};
  std::int64_t epoch = 0;
  void describe(Description& out) const { out.add("epoch", epoch); }
};
// Rows that another is to have: of a ring that changes, or of a repair.
struct QuorumRows {
  static constexpr Name name{"Rows"};
  static constexpr MessageLook look = MessageLook::bulk;
  std::int64_t epoch = 0;  // 0: of a repair
  std::shared_ptr<const std::vector<QuorumWrite>> rows;
  Bytes size = kDefaultWireSize;
  void describe(Description& out) const { out.add("rows", static_cast<std::int64_t>(rows->size())); }
  Bytes wire_size() const { return size; }
};
struct RowsTaken {
  static constexpr Name name{"RowsTaken"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t epoch = 0;
  std::int64_t last_key = 0;  // of the batch
  void describe(Description& out) const { out.add("epoch", epoch); }
};

namespace quorum {
inline constexpr Name kRows{"rows"};  // the log of writes on the disk
inline constexpr Bytes kRowSize = 64;
inline constexpr Bytes kStreamBatch = 1 << 20;
inline constexpr Name kLate{"quorum-late"}, kOnItsWay{"on-its-way"}, kRepair{"quorum-repair"};  // timers
inline constexpr Name kDelayDraws{"quorum-delays"};
}  // namespace quorum

}  // namespace orrery
