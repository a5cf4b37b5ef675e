// A follower's tie to the server that it replicates from, after MongoDB's OplogFetcher and SyncSourceFeedback.
//
// A MongoDB secondary pulls the log from its sync source, and reports its position there. An election interrupts
// neither request. So if the old leader is silent, the follower passes through these states:
//
//   free --hears a new leader--> fetch blocked --fetch_timeout--> report blocked --report_timeout--> free
//
// While the fetch is blocked, it takes no entries. While the report is blocked, the leader learns its position only
// once per heartbeat. Both end as soon as the old leader answers or its connection is reset.
//
// Difference from MongoDB: the sync source is always a leader, never another follower.
#pragma once

#include <optional>

#include "parts/raft/raft_messages.h"
#include "parts/raft/raft_settings.h"

namespace orrery::raft {

class SyncSource {
 public:
  struct Entries {
    NodeId leader;
    AppendEntries request;
  };

  explicit SyncSource(const Settings& settings) : settings_(settings) {}

  // Call it for each request of the current leader. False: the request is deferred, and has been answered.
  bool admits(Context& ctx, NodeId leader, const AppendEntries& request);
  // Sends the reply, or delays the progress that it reports.
  void reply(Context& ctx, NodeId leader, const AppendEntriesReply& reply);
  // The latest deferred request, once the fetch is no longer blocked.
  std::optional<Entries> take_deferred();

  void on_probe(Context& ctx, NodeId from, const SyncSourceProbe& probe);
  void on_reset(Context& ctx, NodeId peer);
  void on_timer(Context& ctx, TimerId timer);
  void on_elected(Context& ctx);

 private:
  struct Report {
    NodeId leader;
    AppendEntriesReply reply;
  };

  void block(Context& ctx);
  void unblock(Context& ctx);
  void send_report(Context& ctx);
  void schedule_report(Context& ctx);
  void send_sign_of_life(Context& ctx, NodeId leader, Term term) const;

  const Settings& settings_;
  NodeId source_ = kNoNode;
  Instant heard_;             // from the source
  NodeId blocker_ = kNoNode;  // the silent former source
  Instant report_deadline_;
  TimerId fetch_timer_, report_timer_;  // each is pending while its request is blocked
  std::optional<Entries> deferred_;
  std::optional<Report> unsent_;
};

}  // namespace orrery::raft
