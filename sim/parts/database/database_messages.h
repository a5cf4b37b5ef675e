// What the servers of a database send each other. Heartbeats and votes are datagrams, so that they do not queue behind
// the log.
#pragma once

#include "parts/database/replication_slots.h"
#include "parts/database/write_ahead_log.h"

namespace orrery::database {

// What every message of a primary carries.
struct PrimaryState {
  std::int64_t timeline = 0;
  History history = {};
  std::int64_t flushed = 0;
  Duration key_age = {};  // the time since it renewed its leader key
  std::int64_t flushed_rows = 0;
};

struct PrimaryHeartbeat {
  static constexpr Name name{"PrimaryHeartbeat"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  PrimaryState primary;
  Instant sent;
  std::optional<ReplicationSlots> slots = {};  // with slots.failover
  std::vector<NodeId> named = {};              // the synchronous standbys
  void describe(Description& out) const {
    out.add("timeline", primary.timeline);
    out.add("position", primary.flushed);
  }
};

struct StreamLog {
  static constexpr Name name{"StreamLog"};
  PrimaryState primary;
  std::int64_t from = 0;
  std::vector<LogRecordPtr> records = {};
  Bytes size = 0;  // of the records; of a base backup, of all the data
  void describe(Description& out) const {
    out.add("timeline", primary.timeline);
    out.add("from", from);
    out.add("records", static_cast<std::int64_t>(records.size()));
  }
  Bytes wire_size() const { return kDefaultWireSize + size; }
};

// Also the response to a primary whose timeline is outdated.
struct StandbyStatus {
  static constexpr Name name{"StandbyStatus"};
  static constexpr MessageLook look = MessageLook::reply;
  std::int64_t timeline = 0;
  NodeId upstream = kNoNode;  // the primary of that timeline whose log it follows
  Instant started = {};       // tells the standby's processes apart
  std::int64_t received = 0, flushed = 0, replayed = 0;
  bool is_blank = false;
  bool has_gap = false;                   // it got records that do not follow its log
  std::optional<Instant> heartbeat = {};  // PrimaryHeartbeat::sent, in the response to one
  bool is_stopping = false;               // in such a response
  void describe(Description& out) const {
    out.add("timeline", timeline);
    out.add("flushed", flushed);
    out.add("replayed", replayed);
  }
};

// The primary has stepped down in favour of the receiver.
struct TakeOver {
  static constexpr Name name{"TakeOverAsPrimary"};
  std::int64_t timeline = 0;
  std::optional<ReplicationSlots> slots = {};
  void describe(Description& out) const { out.add("timeline", timeline); }
};

// A poll changes nothing at the receiver. A vote makes it leave the old primary for good.
struct AskPromotion {
  static constexpr Name name{"AskPromotion"};
  static constexpr MessageLook look = MessageLook::vote;
  std::int64_t timeline = 0;  // the new one
  LogEnd log;
  bool is_poll = false, is_switchover = false;
  bool is_blank = false;  // the candidate has lost its disk
  void describe(Description& out) const {
    out.add("timeline", timeline);
    out.add("position", log.position);
    out.add("poll", is_poll);
  }
};

struct PromotionVote {
  static constexpr Name name{"PromotionVote"};
  static constexpr MessageLook look = MessageLook::vote_reply;
  // veto: the voter has a more advanced log, or a working primary. blank_yes: it agrees, but may have lost commits.
  enum class Answer : std::uint8_t { yes, no, veto, blank_yes };
  std::int64_t timeline = 0;  // that was asked for
  bool is_poll = false;
  Answer answer = Answer::no;
  std::int64_t own_timeline = 0;
  bool is_granted() const { return answer == Answer::yes || answer == Answer::blank_yes; }
  void describe(Description& out) const {
    out.add("timeline", timeline);
    out.add("granted", is_granted());
  }
};

}  // namespace orrery::database
