// How the circuit breakers of a run went: the states of each, and what they heard and kept back over time.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "parts/calls/breaker/breaker_history.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/record_feed.h"

namespace orrery::view {

struct BreakerLane {
  NodeId node = kNoNode;  // whose breaker
  std::string on;         // "database", an endpoint's name, or empty: on several groups
  std::vector<BreakerPeriod> periods;
};

struct CallCounts {
  std::uint32_t heard = 0, failed = 0, refused = 0;
};

struct BreakerCall {
  Duration took = {};
  bool hasFailed = false, isRejected = false;
  bool isLate = false;  // it was sent before the half-open period in which it counts
};

// One breaker, call by call.
struct BreakerLog {
  using Calls = picture::diagrams::Timeline<BreakerCall>;
  picture::diagrams::Timeline<BreakerPeriod> periods;
  Calls recorded;  // those that it let through
  Calls calls;     // those and the rejected ones
  picture::diagrams::Tally failures, rejections;
  picture::diagrams::Tally trips, reopenings;  // from closed and from half-open to open, across restarts

  // The last calls of its present window, oldest first.
  std::span<const Calls::Entry> window(std::int64_t size, RecordId now) const;
};

// Refers to the file, which must outlive it. Read in pieces, so that a long run freezes nothing.
class BreakerModel {
 public:
  explicit BreakerModel(const run_file::RunFile& file);

  // Reads on; false where all that the file holds is read.
  bool readOn(std::size_t events, const std::function<void(const Record&)>& onRead = {});

  // `peer` is the target in the breaker's events. Empty if the breaker has done nothing.
  const BreakerLog& log(NodeId node, NodeId peer) const;

  const std::vector<BreakerLane>& lanes() const { return lanes_; }
  // Of all breakers of a node, by equal parts of the run.
  const std::vector<CallCounts>& counts(NodeId node) const { return counts_.at(index(node)); }
  Duration bucket() const { return bucket_; }

  static constexpr std::size_t kBuckets = 2000;

 private:
  void count(const Record& record);
  void add(const BreakerHistory::Transition& transition);
  void addToLane(const BreakerPeriod& begun);

  const run_file::RunFile& file_;
  Duration bucket_;
  picture::RecordFeed feed_;
  BreakerHistory history_;
  std::map<BreakerHistory::Key, BreakerLog> logs_;
  std::vector<BreakerLane> lanes_;
  std::vector<std::vector<CallCounts>> counts_;  // by node
};

}  // namespace orrery::view
