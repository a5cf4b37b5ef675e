// The storage of a Cassandra node: rows in memory, and a commit log that is synced periodically or for each write.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <span>
#include <utility>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/data/synced_disk.h"
#include "parts/sharding/leaderless/quorum_events.h"
#include "parts/sharding/leaderless/row_table.h"

namespace orrery::cassandra {

inline Duration grace_of(const ParameterValues& values) {
  constexpr Duration kTenDays = Duration::seconds(864'000);
  return values.has("grace") ? values.duration("grace") : kTenDays;
}

class Replica {
 public:
  using Action = std::function<void(Context&)>;

  explicit Replica(const ParameterValues& values)
      : is_periodic_(values.word("commitlog_sync") == "periodic"),
        value_size_(values.size("value_size")),
        rows_(grace_of(values)) {}

  void start(Context& ctx) {
    const Storage& storage = ctx.storage();
    replay_rows(storage, storage.length(quorum::kRows), [&](const QuorumWrite& write) {
      latest_version_ = std::max(latest_version_, write.version);
      rows_.restore(write);
    });
  }

  const RowTable& rows(const Context& ctx) {
    rows_.purge(ctx.wall_clock());
    return rows_;
  }
  void audit(Audit& audit, const std::function<bool(std::int64_t)>& is_stranded) const {
    rows_.audit(audit, is_stranded);
  }
  std::int64_t latest_version() const { return latest_version_; }
  Bytes size_of(std::size_t rows) const { return value_size_ * static_cast<Bytes>(rows); }

  void apply(Context& ctx, NodeId from, std::span<const QuorumWrite> writes) {
    rows_.purge(ctx.wall_clock());
    std::int64_t resurrected = 0;
    for (const QuorumWrite& write : writes) {
      resurrected += rows_.resurrects(write) ? 1 : 0;
      if (!rows_.apply(write)) continue;
      latest_version_ = std::max(latest_version_, write.version);
      persist_row(ctx.storage(), write);
      wrote(ctx);
    }
    if (resurrected > 0) ctx.record(quorum::kReturned, {.source = from, .rows = resurrected});
  }
  // Runs the action when the writes so far may be acknowledged: at once with periodic syncs.
  void when_committed(Context& ctx, Action action) {
    if (is_periodic_) return action(ctx);
    when_durable(ctx, std::move(action));
  }
  void when_durable(Context& ctx, Action action) {
    if (is_durable()) return action(ctx);
    waiting_.emplace_back(disk_.latest(), std::move(action));
    sync(ctx);
  }

  // Call it after any write to the node's storage.
  void wrote(Context& ctx) {
    disk_.wrote();
    if (!is_periodic_ || ctx.is_stopping()) sync(ctx);
  }
  void sync(Context& ctx) {
    wanted_ = disk_.latest();
    disk_.begin_sync(ctx);
  }
  bool is_durable() const { return disk_.is_durable(disk_.latest()); }
  void on_synced(Context& ctx, SyncId id) {
    disk_.on_synced(id);
    while (!waiting_.empty() && disk_.is_durable(waiting_.front().first)) {
      const Action action = std::move(waiting_.front().second);
      waiting_.pop_front();
      action(ctx);
    }
    if (!disk_.is_durable(wanted_)) disk_.begin_sync(ctx);
  }

 private:
  const bool is_periodic_;
  const Bytes value_size_;
  RowTable rows_;
  std::int64_t latest_version_ = 0;
  SyncedDisk disk_;
  SyncedDisk::Write wanted_ = 0;  // the latest write that a sync was requested for
  std::deque<std::pair<SyncedDisk::Write, Action>> waiting_;
};

}  // namespace orrery::cassandra
