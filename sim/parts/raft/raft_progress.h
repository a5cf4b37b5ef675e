// What a leader knows of a follower: nextIndex and matchIndex of figure 2, and how it sends to it.
#pragma once

#include <algorithm>
#include <cstddef>

#include "base/core/check.h"
#include "base/core/ring.h"
#include "base/core/time.h"
#include "parts/raft/raft_entry.h"

namespace orrery::raft {

// probe:      the leader does not know where the logs agree, so it sends one message and waits for the reply
// replicate:  the logs agree, and messages are pipelined (dissertation, section 10.2.1)
// snapshot:   a snapshot is in flight, and only heartbeats are sent besides
//
// Unlike in etcd, a rejection can move `next` to or below `match`, because a follower can lose its disk.
class Progress {
 public:
  enum class Mode : std::uint8_t { probe, replicate, snapshot };

  // A new leader assumes nothing of a follower, and probes it with its own next entry (figure 2).
  explicit Progress(LogIndex next = 1) : next_(next) { check_invariants(); }

  Mode mode() const { return mode_; }
  LogIndex match() const { return match_; }
  LogIndex next() const { return next_; }

  // Whether a message with entries may be sent now. At most `window` messages may be in flight.
  bool may_send(std::size_t window) const {
    if (mode_ == Mode::probe) return !is_probing_;
    return mode_ == Mode::replicate && in_flight_.size() < window;
  }
  // The entries from next() to `last` were sent. Requires may_send().
  void on_sent(LogIndex last) {
    ORRERY_CHECK(last >= next_, "a message that includes the follower's next entry");
    if (mode_ == Mode::replicate) {
      in_flight_.push_back(last);
      next_ = last + 1;
    } else {
      ORRERY_CHECK(mode_ == Mode::probe, "no entries to be sent while a snapshot is in flight");
      ORRERY_CHECK(!is_probing_, "only one probe in flight");
      is_probing_ = true;
    }
  }
  // The follower's log equals the leader's up to `index`. A late reply changes nothing.
  void on_match(LogIndex index) {
    match_ = std::max(match_, index);
    next_ = std::max(next_, match_ + 1);
    if (mode_ == Mode::replicate) {
      while (!in_flight_.empty() && in_flight_.front() <= match_) in_flight_.pop_front();
    } else if (match_ >= snapshot_index_) {
      become(Mode::replicate, next_);
    }
  }
  // The follower lacks `refused`, and may have the entries before `next`. False if the rejection is outdated.
  bool on_refused(LogIndex refused, LogIndex next) {
    if (mode_ == Mode::snapshot) return false;
    if (mode_ == Mode::probe ? refused != next_ - 1 : refused >= next_) return false;
    become(Mode::probe, std::max<LogIndex>(next, 1));
    return true;
  }
  // The connection was reset, so the messages in flight may be lost.
  void on_reset() {
    if (mode_ != Mode::snapshot) become(Mode::probe, match_ + 1);
  }
  // The leader has compacted the entries up to `base`. A follower that lacks them will reject the next heartbeat.
  void on_discarded(LogIndex base) {
    if (mode_ != Mode::snapshot && next_ <= base) become(Mode::probe, base + 1);
  }
  void on_snapshot_sent(LogIndex last, Instant when) {
    ORRERY_CHECK(last >= next_ - 1, "a snapshot that covers the entries before the follower's next one");
    become(Mode::snapshot, last + 1);
    snapshot_sent_ = when;
  }

  // By the leader's own clock. It has a meaning only in snapshot mode.
  Instant snapshot_sent() const { return snapshot_sent_; }
  Instant heard = {};             // when the last reply came
  std::int64_t acknowledged = 0;  // the latest round that it has answered; it never decreases

 private:
  // The only way into a mode.
  void become(Mode mode, LogIndex next) {
    check_invariants();
    mode_ = mode;
    next_ = next;
    is_probing_ = false;
    in_flight_.clear();
    snapshot_index_ = mode == Mode::snapshot ? next - 1 : 0;
    check_invariants();
  }
  // It runs at each change of mode. Between these, the checks of on_sent() preserve the invariants.
  void check_invariants() const {
    ORRERY_CHECK(next_ >= 1, "a next index of at least 1");
    ORRERY_CHECK(mode_ != Mode::replicate || next_ > match_, "replication to continue after the matched entries");
    ORRERY_CHECK(mode_ == Mode::probe || !is_probing_, "a probe in flight only in probe mode");
    ORRERY_CHECK(mode_ == Mode::replicate || in_flight_.empty(), "pipelined messages only in replicate mode");
    ORRERY_CHECK(in_flight_.empty() || in_flight_.front() > match_, "no acknowledged message in flight");
    ORRERY_CHECK(in_flight_.empty() || in_flight_.back() == next_ - 1, "the next entry to follow those in flight");
    ORRERY_CHECK((mode_ == Mode::snapshot) == (snapshot_index_ > 0), "a snapshot index exactly in snapshot mode");
  }

  Mode mode_ = Mode::probe;
  // Whether a probe awaits its reply. Invariant: false unless the mode is probe.
  bool is_probing_ = false;
  // The highest index that the follower has acknowledged. Invariant: it never decreases.
  LogIndex match_ = 0;
  // The first entry of the next message. Invariant: it is at least 1, and in replicate mode above match_.
  LogIndex next_;
  // The last index of each unacknowledged message with entries. Invariant: empty unless the mode is replicate. The
  // indices rise, from above match_ to next_ - 1.
  Ring<LogIndex> in_flight_;
  // The last entry that the snapshot in flight covers. Invariant: positive in snapshot mode, and otherwise 0.
  LogIndex snapshot_index_ = 0;
  Instant snapshot_sent_;
};

}  // namespace orrery::raft
