// The logs and elections of Raft servers at any event, for their cards, diagram and panel.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "run/run_file/run_file.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::picture {

class RaftModel {
 public:
  struct Log {
    std::int64_t last = 0;     // the index of its last entry; 0: none
    std::int64_t applied = 0;  // the server knows that the entries up to here are committed
    std::size_t stretch = 0;   // for term_of
  };

  static std::vector<Name> events();
  // Takes these events and restarts, in order, and ignores other kinds of record.
  void follow(const Record& record);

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
  // Consecutive entries of one term. All versions of a log share their common stretches.
  struct Stretch {
    std::int64_t first = 0, term = 0;
    std::size_t previous = 0;
  };
  struct Ballots {
    RecordId campaign = {}, read = {};
    std::map<NodeId, RecordId> arrived = {};  // by voter
  };
  std::size_t stretch_of(const Log& log, std::int64_t entry) const;
  void append(Log& log, std::int64_t entry, std::int64_t term);

  std::vector<Stretch> stretches_ = std::vector<Stretch>(1);
  std::map<NodeId, diagrams::Timeline<Log>> logs_;
  std::vector<Record> votes_;
  RecordIndex records_;
  std::map<NodeId, Ballots> ballots_;   // a cache of one campaign for each candidate
  std::map<RecordId, double> batches_;  // a cache, by the start of the block
};

}  // namespace orrery::picture
