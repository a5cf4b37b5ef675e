// The primary's side of streaming replication: what it knows of each standby, and what it sends to it.
// Only flushed records are sent, so a standby is never ahead of its own primary.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "parts/database/database_messages.h"
#include "parts/database/lag_query.h"
#include "parts/database/replica.h"

namespace orrery::database {

class LogSenders {
 public:
  struct Standby {
    NodeId node = kNoNode;
    std::optional<Instant> started = {};    // of its process; nothing until it has responded
    std::optional<std::int64_t> next = {};  // to send; nothing until its next status says where
    std::int64_t flushed = 0, replayed = 0;
    std::int64_t retained = 0;              // its slot
    std::optional<Instant> heartbeat = {};  // when the latest one that it has answered was sent
    Duration lag = {};                      // the highest since the last measurement
    std::optional<Instant> heard = {};      // when its latest status arrived
    bool is_streaming = false;              // it is connected, has a copy of the data, and is not stopping
  };

  // `first`: the oldest position of the retained log, here and below.
  LogSenders(Context& ctx, const Replica& replica, std::int64_t first);

  void send_heartbeats(Context& ctx) const;
  void send_log(Context& ctx, std::int64_t first);
  void on_status(Context& ctx, NodeId from, const StandbyStatus& status, std::int64_t first);
  void on_reset(Context& ctx, NodeId peer);
  void measure_lag(Context& ctx);
  LagReport report_lag(Context& ctx, const LagQuery& query) const;

  // The highest flushed or replayed position that `count` standbys have reached; the primary's own for 0.
  std::int64_t reached_by(std::size_t count, std::int64_t Standby::* position) const;
  // The number of standbys that have answered a heartbeat sent within `time`.
  std::size_t heard_within(Instant now, Duration time) const;
  // The oldest position from `limit` on that a standby's slot retains; the end of the log if there is none.
  std::int64_t oldest_retained(std::int64_t limit) const;
  // The oldest record that it may still send, or read to measure a lag.
  std::int64_t oldest_needed() const;
  const std::vector<Standby>& standbys() const { return standbys_; }

  // With a configuration store, commits wait for all named standbys.
  const std::vector<NodeId>& named() const { return named_; }
  bool is_named(NodeId node) const { return std::ranges::count(named_, node) > 0; }
  void name(std::vector<NodeId> standbys) { named_ = std::move(standbys); }
  std::vector<Standby> pick_synchronous(Instant now) const;
  // The position up to which the standbys allow a commit.
  std::int64_t confirmed() const;

 private:
  void send_log(Context& ctx, Standby& standby, std::int64_t first) const;
  PrimaryState state(Instant now) const;
  void send_records(Context& ctx, Standby& standby, std::int64_t from, std::int64_t end, Bytes size) const;
  void send_base_backup(Context& ctx, Standby& standby) const;
  Duration age_of(Context& ctx, std::int64_t position) const;
  std::int64_t replayed_by(const Standby& standby) const { return standby.started ? standby.replayed : began_; }
  bool is_silent(const Standby& standby, Instant now) const;

  const Replica& replica_;
  const std::int64_t began_;                      // the length of the log when this server became primary
  std::vector<Standby> standbys_;                 // ordered by node
  std::vector<std::int64_t> flushed_, replayed_;  // the positions of the standbys, in ascending order
  std::vector<NodeId> named_;
};

}  // namespace orrery::database
