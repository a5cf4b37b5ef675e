// A node's disk: its durable storage, and the queue in which syncs wait for one another.
//
// Each node has a disk of its own, also where nodes share a host. A sync takes a drawn time plus the bytes written
// since the last one over the disk's bandwidth. Writes are undone one by one at a crash, down to what is kept.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "base/core/distribution.h"
#include "base/core/log_compaction.h"
#include "base/core/random.h"
#include "base/core/record.h"
#include "engine/fabric.h"

namespace orrery {

class Disk final : public CompactableStorage {
 public:
  struct Sync {
    SyncId id;
    std::uint64_t covers;  // writes issued before it, over the life of the disk
    Bytes bytes;           // written since the sync before
    Instant asked;
    RecordId cause;
  };
  struct CrashLoss {
    std::uint64_t kept, lost;  // of the writes not yet synced
  };

  Disk(Fabric& fabric, NodeId node, Distribution sync_time, double bandwidth, RandomStream sync_random,
       RandomStream crash_random);

  std::size_t first(Name log) const override;
  std::size_t length(Name log) const override;
  void truncate(Name log, std::size_t length) override;
  void discard(Name log, std::size_t first) override;
  SyncId sync() override;
  std::size_t durable_length(Name log) const override;
  void compact(Name log, std::size_t first, StoredValue checkpoint) override;

  // What the handler that is running was caused by: the cause of the syncs it asks for.
  void set_cause(RecordId cause) { cause_ = cause; }
  // The sync that this event completes; nothing where the event is from before a crash, or the disk is stalled.
  std::optional<Sync> on_event(const Event& event);
  // Keeps a drawn prefix of what was not synced; drops the syncs that wait.
  CrashLoss crash();
  // The prefix of the next crash will be empty.
  void condemn_unsynced() { is_unsynced_condemned_ = !unsynced_.empty(); }
  // Keeps every write; drops the syncs that wait.
  CrashLoss flush() { return keep(unsynced_.size()); }
  // Loses everything.
  void wipe();

  // Syncs still complete, but cover only the writes that the kernel has written back by itself.
  void disable_fsync() { has_fsync_ = false; }
  void set_slowness(double factor) { slowness_ = factor; }
  // While stalled no sync completes. Stalls nest.
  void stall(bool stalled);
  std::int64_t begun_syncs() const { return begun_syncs_; }
  // Those that have waited for a stall. They count again if another stall outlasts that one.
  std::int64_t held_syncs() const { return held_syncs_; }

 protected:
  const StoredValue& read_cell(NameId cell) const override;
  void write_cell(NameId cell, StoredValue value, Bytes size) override;
  const StoredValue& read_entry(NameId log, std::size_t position) const override;
  void append_entry(NameId log, StoredValue value, Bytes size) override;

 private:
  using Cells = std::vector<std::pair<NameId, StoredValue>>;
  struct Log {
    std::size_t first = 0;  // the number of the oldest entry
    std::deque<StoredValue> entries;
    std::size_t length() const { return first + entries.size(); }
  };
  using Logs = std::vector<std::pair<NameId, Log>>;
  // How to take back one write: the cell's value before, or what it removed of the log and where the log began.
  struct Undo {
    enum class Kind : std::uint8_t { cell, append, truncate, discard } kind;
    NameId name;
    StoredValue before;
    std::vector<StoredValue> removed;
    std::size_t first_before = 0;
    Instant time = {};
  };

  StoredValue& cell(NameId name);
  Log& log(NameId name);
  void wrote(Undo undo, Bytes size);
  void take_back(Undo& undo);
  void begin_next();
  CrashLoss keep(std::uint64_t kept);

  Fabric& fabric_;
  const NodeId node_;
  const Distribution sync_time_;
  const double bandwidth_;
  RandomStream sync_random_, crash_random_;  // apart, so that a crash shifts no sync
  double slowness_ = 1;
  bool has_fsync_ = true, is_unsynced_condemned_ = false;

  Cells cells_;
  Logs logs_;
  std::vector<Undo> unsynced_;  // oldest first
  std::uint64_t synced_ = 0;    // writes that are durable
  Bytes unsynced_bytes_ = 0;    // since the last sync was asked for

  std::vector<Sync> syncs_;  // waiting; the first is under way
  std::uint64_t sync_count_ = 0;
  std::uint32_t epoch_ = 0;  // of the events under way; a crash starts the next one
  int stalls_ = 0;
  bool overdue_ = false;  // the first sync would be complete but for a stall
  RecordId cause_ = kNoCause;
  std::int64_t begun_syncs_ = 0, held_syncs_ = 0;
};

}  // namespace orrery
