// How far views were behind what they follow, over a run, and how old the answers were that readers got.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "run_file/run_file.h"
#include "services/data/commit_history.h"
#include "services/metrics/read_ages.h"

namespace orrery::gui {

// A store with its views, or one of them: how many changes it had after each part of the run.
struct ChangeCurve {
  NodeId node = kNoNode;
  std::vector<std::int64_t> counts;  // by part
};

struct FollowedStore {
  ChangeCurve written;
  std::vector<ChangeCurve> shown;
};

struct ReadCounts {
  std::uint32_t recent = 0, old = 0, misses_own = 0;
};

// Refers to the file, which must outlive it. Read in pieces, so that a long run freezes nothing.
class ViewHistory {
 public:
  explicit ViewHistory(const run_file::RunFile& file);

  // Reads on; false where all that the file holds is read.
  bool readOn(std::size_t events);

  const std::vector<FollowedStore>& stores() const { return stores_; }
  const std::vector<ReadCounts>& reads() const { return reads_; }  // by part of the run
  Duration bucket() const { return bucket_; }
  std::size_t bucketOf(Instant time) const;

  static constexpr std::size_t kBuckets = 2000;

 private:
  bool readChanges(std::size_t events);
  void followChange(const Record& record);
  ChangeCurve& shownBy(const Record& projected);
  bool readOperations(std::size_t events);
  FollowedStore& storeOf(NodeId source);
  NodeId sourceOf(const Record& projected) const;

  const run_file::RunFile& file_;
  Duration bucket_;
  RecordId changesRead_{};
  std::map<NodeId, NodeId> relayed_;        // by the first node of a broker: the store that relays bring to it
  std::map<NodeId, NodeId> producers_;  // of each view that one group feeds: that group's first node
  CommitHistory commits_;
  RecordId operationsRead_{};
  ReadAges ages_;
  std::vector<FollowedStore> stores_;
  std::vector<ReadCounts> reads_;
};

}  // namespace orrery::gui
