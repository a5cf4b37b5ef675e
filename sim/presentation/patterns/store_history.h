// An event store through a run: its log at every moment, and where those who write to it and read from it stand.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "run_file/frame.h"
#include "run_file/run_file.h"
#include "services/data/commit_history.h"

namespace orrery::gui {

// Somebody's place in the log.
struct LogPin {
  NodeId node = kNoNode;
  std::int64_t position = 0;  // of a writer: its latest event; of a reader: the next that it will handle
  bool isLive = true;         // of a reader: it does not work on the past
};

// Refers to the file, which must outlive it.
class StoreHistory {
 public:
  StoreHistory(const run_file::RunFile& file, NodeId store) : file_(file), store_(store) {}

  // What the file holds by now.
  void readOn();

  NodeId store() const { return store_; }
  // The log after the event, by position.
  std::span<const Commit> log(RecordId after) const;
  // Those whose events are among the latest, in the order of their places.
  std::vector<LogPin> writers(RecordId after) const;
  std::vector<LogPin> readers(const run_file::Frame& frame) const;
  // Positions of the events up to which a snapshot is kept, of those that are parked, and of those that left an entity
  // as none may be.
  std::vector<std::int64_t> snapshots(RecordId after) const { return until(snapshots_, after); }
  std::vector<std::int64_t> parked(RecordId after) const { return until(parked_, after); }
  std::vector<std::int64_t> wrong(RecordId after) const { return until(wrong_, after); }

 private:
  // From the start of the run, or from a crash of the store, on.
  struct Era {
    RecordId since{};
    std::vector<Commit> events;
  };
  struct Mark {
    RecordId event{};
    std::int64_t position = 0;
  };
  static std::vector<std::int64_t> until(const std::vector<Mark>& marks, RecordId after);

  const run_file::RunFile& file_;
  const NodeId store_;
  RecordId read_{};
  std::vector<Era> eras_{Era{}};
  std::vector<Mark> snapshots_, parked_, wrong_;
};

}  // namespace orrery::gui
