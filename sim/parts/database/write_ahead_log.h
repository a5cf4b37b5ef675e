// The log of one database server, and the timelines that its records belong to.
//
// Positions count records from 0. Base backups and snapshots for consumers are made of records, so compaction follows
// what can still be read (Replica::compact_log). Which part counts as retained log is decided by ReplicationSlots.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "parts/data/data.h"
#include "parts/data/synced_disk.h"
#include "parts/database/log_volume.h"

namespace orrery::database {

// What one primary has written, from its promotion on.
struct Timeline {
  std::int64_t number = 1;
  std::int64_t id = 0;     // unique, even if two promotions use one number
  std::int64_t start = 0;  // the position of its promotion record; the first timeline has none
};
using History = std::shared_ptr<const std::vector<Timeline>>;

// A change, a bulk insert, marks of the outbox, or a promotion.
struct LogRecord {
  std::optional<StoredEvent> change = {};
  std::vector<std::int64_t> sent = {};
  std::optional<Timeline> begins = {};
  Instant written = {};
  std::int64_t changes = 0;    // in the log up to and including this record
  std::int64_t committed = 0;  // the primary's commit position when it wrote this record
  std::int64_t rows = 1;       // more in a bulk insert
};
using LogRecordPtr = std::shared_ptr<const LogRecord>;

// Greater means more advanced.
struct LogEnd {
  std::int64_t timeline = 1, position = 0;
  friend auto operator<=>(const LogEnd&, const LogEnd&) = default;
};

class WriteAheadLog {
 public:
  struct Checkpoint {
    StateMachine::Part tables;
    std::int64_t replayed = 0;  // the tables hold the log up to here
    History history = {};       // of the compacted records
    LogVolume volume = {};      // of the compacted records
  };

  void recover(Storage& storage);
  // Restores the tables of the latest checkpoint, if any. Returns the position up to which they hold the log.
  static std::int64_t restore(const Storage& storage, Data& tables);
  // Ask after each append.
  static bool is_compaction_due(Storage& storage);
  // The records of the checkpoint must never be truncated. Does nothing unless they are durable.
  void compact(Storage& storage, Checkpoint checkpoint);
  void append(Storage& storage, LogRecordPtr record, Bytes size);
  // The record stays in memory until write_buffer().
  void buffer(LogRecordPtr record, Bytes size);
  void write_buffer(Storage& storage);
  void truncate(Storage& storage, std::int64_t length);

  std::int64_t first() const { return first_; }
  std::int64_t length() const { return first_ + std::ssize(records_); }
  std::int64_t flushed() const { return flushed_; }
  LogEnd end() const { return {history_->back().number, length()}; }
  const LogRecordPtr& at(std::int64_t position) const {
    ORRERY_CHECK(position >= first_, "no read of a compacted record");
    return records_[static_cast<std::size_t>(position - first_)];
  }
  std::int64_t changes_before(std::int64_t position) const { return position == 0 ? 0 : at(position - 1)->changes; }
  // A lower bound of what has been committed.
  std::int64_t known_committed() const { return records_.empty() ? 0 : records_.back()->committed; }
  const LogVolume& volume() const { return volume_; }
  std::int64_t rows() const { return volume_.before(length()); }
  std::int64_t flushed_rows() const { return volume_.before(flushed_); }
  const History& history() const { return history_; }
  // How much of this log is also in the log of a primary with that history.
  std::int64_t common_length(const std::vector<Timeline>& primary) const;

  // Other state shares the log's syncs.
  SyncedDisk& disk() { return disk_; }
  void sync(Context& ctx);
  void on_synced(SyncId sync);

 private:
  void hold(LogRecordPtr record);

  std::vector<LogRecordPtr> records_;
  std::vector<Bytes> buffered_;  // the sizes of the last records, which are not written yet
  std::int64_t first_ = 0;       // the position of records_[0]
  History history_ = std::make_shared<const std::vector<Timeline>>(1);
  LogVolume volume_;
  SyncedDisk disk_;
  std::int64_t flushed_ = 0;
  std::int64_t flushing_ = 0;
};

}  // namespace orrery::database
