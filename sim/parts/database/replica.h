// What a database server has in either role: its log, its tables, its slots and its timeline.
#pragma once

#include <vector>

#include "parts/data/data.h"
#include "parts/database/config_store.h"
#include "parts/database/replication_slots.h"
#include "parts/database/write_ahead_log.h"
#include "parts/protocol/ticks.h"

namespace orrery::database {

class Replica {
 public:
  // On the disk.
  struct Control {
    std::int64_t timeline = 0;  // the latest that it knows of; it follows no primary of an earlier one
    bool is_primary = false;
    bool is_blank = true;  // it started with an empty disk, and has not caught up since
  };

  Replica(const Context& ctx, const ParameterValues& values);

  // After a restart. Replays nothing.
  void recover(Context& ctx);
  const Control& control() const { return control_; }
  void set_control(Context& ctx, const Control& control);
  // Writes the slots if they have changed.
  void save_slots(Context& ctx);

  // The tables that reads see: the log up to replayed().
  const Data& tables() const { return *tables_; }
  std::int64_t replayed() const { return replayed_; }
  void replay_to(std::int64_t position);
  Data copy_of_tables() const;
  // Discards the log from `length` on, as pg_rewind does.
  void rewind(Context& ctx, std::int64_t length);
  // Call when compaction is due. Takes a checkpoint, and frees its records at the first call at which every server has
  // them and every follower has passed them. The caller itself reads from `needed` on.
  void compact_log(Context& ctx, std::int64_t needed);

  // Sends the message once everything written so far is durable.
  void send_when_durable(NodeId to, Context::Parcel message) {
    unsent_.push_back({log.disk().latest(), to, std::move(message)});
  }
  bool has_unsent() const { return !unsent_.empty(); }
  // At the end of each handler.
  void sync(Context& ctx);

  const Settings settings;
  WriteAheadLog log;
  ReplicationSlots slots;
  std::optional<Ticks> renewals;       // of a primary's leader key, with failover.loop_wait
  std::unique_ptr<ConfigStore> store;  // with failover.arbiter: store

 private:
  struct Deferred {
    SyncedDisk::Write write;
    NodeId to;
    Context::Parcel message;
  };
  Data empty_tables() const;
  void hold_log(Context& ctx, std::int64_t position) const;
  std::int64_t held_by_servers(Context& ctx) const;

  const std::vector<NodeId> followers_;
  std::optional<WriteAheadLog::Checkpoint> pending_checkpoint_;
  Control control_;
  ReplicationSlots saved_slots_;
  std::unique_ptr<Data> tables_;
  std::int64_t replayed_ = 0;
  std::vector<Deferred> unsent_;
};

}  // namespace orrery::database
