// The logs and elections of Raft servers at any event, for their cards, diagram and panel. The logs come from
// ServerLogs.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "parts/raft/checks/server_logs.h"
#include "run/run_file/run_file.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::picture {

class RaftModel {
 public:
  struct Log {
    std::int64_t last = 0;      // the index of its last entry; 0: none
    std::int64_t applied = 0;   // the server knows that the entries up to here are committed
    std::int64_t received = 0;  // it got the entries before this one only in a snapshot
    NodeId set = kNoNode;       // whose history has the last entry; set whenever `last` is positive
    std::uint32_t slot = 0;     // of that LogEntry
  };

  explicit RaftModel(const run_file::RunFile& file);

  static std::vector<Name> events();
  // Takes these events and restarts, in order, and ignores other kinds of record.
  void follow(const Record& record);

  // The first node of the server's replica set.
  NodeId set_of(NodeId server) const { return sets_.at(index(server)); }
  // The log of a crashed server stays as it was.
  Log log(NodeId server, RecordId now) const { return diagrams::value_at(logs_, server, now); }
  // 0 if the log lacks the entry, or received it in a snapshot.
  std::int64_t term_of(const Log& log, std::int64_t entry) const;
  // The vote_granted events of a closed interval.
  std::span<const Record> votes_between(Instant from, Instant to) const;
  // The events other than those of single entries. snapshot_sent and change_committed are filed under their peer.
  const RecordIndex& records() const { return records_; }

  // The votes that have reached a candidate, including its own, since its campaign_started or pre_vote_started.
  std::int64_t votes_held(const run_file::RunFile& file, const Record& campaign, RecordId now);
  // The entries that the fastest disk saved with each flush, in the last whole block of events. 0 if that block began
  // more than a second before `time`, or has few flushes.
  double batch_size(const run_file::RunFile& file, RecordId now, Instant time);

 private:
  struct Ballots {
    RecordId campaign = {}, read = {};
    std::map<NodeId, RecordId> arrived = {};  // by voter
  };
  void follow_log(const Record& record);

  std::vector<NodeId> sets_;                // by node
  std::map<NodeId, ServerLogs> histories_;  // by set
  std::map<NodeId, diagrams::Timeline<Log>> logs_;
  std::vector<Record> votes_;
  RecordIndex records_;
  std::map<NodeId, Ballots> ballots_;   // a cache of one campaign for each candidate
  std::map<RecordId, double> batches_;  // a cache, by the start of the block
};

}  // namespace orrery::picture
