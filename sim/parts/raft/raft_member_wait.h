// A new leader's wait for silent members, after MongoDB's primary catch-up.
//
// The leader wants to know whether any member has a later log. So it commits nothing until each member has answered
// or counts as down. A member counts as down if it refuses connections, if a heartbeat to it times out after the
// election, or if it is silent for a whole election timeout after the election.
//
// Difference from MongoDB: the leader never copies entries from a member that is ahead.
#pragma once

#include <map>
#include <span>

#include "parts/raft/raft_settings.h"

namespace orrery::raft {

// The time until a heartbeat to a silent member next times out. The first unanswered one was sent `elapsed` ago.
// Each is followed by a pause of `interval`, which an election cuts short.
Duration next_heartbeat_failure(Duration elapsed, Duration interval, Duration timeout);

class MemberWait {
 public:
  explicit MemberWait(const Settings& settings) : settings_(settings) {}

  void on_leader_heard(const Context& ctx, NodeId leader);
  void on_elected(Context& ctx, std::span<const NodeId> members);
  // Ask it when the leader could commit. If it is true, one of the functions below will return true later.
  bool delays_commit(Context& ctx);

  // These return true if the leader should try to commit again.
  bool on_answer_or_reset(NodeId member) { return deadlines_.erase(member) > 0 && timer_ != TimerId{}; }
  bool on_timer(TimerId timer);

 private:
  const Settings& settings_;
  NodeId last_leader_ = kNoNode;
  Instant heard_;                        // from the last leader
  std::map<NodeId, Instant> deadlines_;  // of the members that have not answered
  TimerId timer_;
};

}  // namespace orrery::raft
