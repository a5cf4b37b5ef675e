// The settings of a database, read once. Sizes of the log are in records.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "base/core/parameters.h"
#include "parts/kit/system_graph.h"

namespace orrery::database {

const Parameters& parameters();
// As NodeKind::contradiction and NodeKind::misfit.
std::string contradiction(const ParameterValues& values);
std::string misfit(const GroupSpec& group);

enum class Commit : std::uint8_t { asynchronous, synchronous, remote_apply };

struct Settings {
  Settings(const ParameterValues& values, std::size_t server_count, std::vector<NodeId> excluded_servers = {});

  // The votes that a promotion needs, the candidate's included. They meet every set of servers that holds a commit.
  std::size_t votes_needed() const;
  // The standbys that keep every promotion from happening, or that make a record survive it.
  std::size_t standbys_to_block() const { return servers - votes_needed(); }
  // How long a primary relies on a heartbeat or on its leader key. The margin is for clock drift.
  Duration lease() const { return failover_after - failover_after / 10; }
  // A primary that is cut off stops serving before it can be replaced.
  bool is_fenced() const;
  bool names_standbys() const { return has_store && synchronous_standbys > 0; }
  bool is_linearizable() const;
  bool is_excluded(NodeId server) const { return std::ranges::binary_search(excluded, server); }

  std::size_t servers;
  std::vector<NodeId> excluded;  // from failover, in order
  std::string data;
  std::int64_t initial_balance;
  Bytes data_size;
  Commit commit;
  std::size_t synchronous_standbys;  // 0 with asynchronous commit
  std::optional<Duration> synchronous_timeout, flush_delay;
  bool standbys_serve_reads;
  Duration replay_time, replay_delay, heartbeat;
  bool is_automatic, has_fencing, has_store, is_strict;
  std::string store_group;  // empty: the built-in store
  Duration failover_after, retry_timeout;
  std::optional<Duration> loop_wait, poll_timeout;
  Distribution shutdown_time, promotion_time;
  Bytes record_size;
  std::int64_t log_keep, slot_limit, log_disk, failover_max_lag;
  bool has_standby_slots, slots_fail_over, feed_waits_for_standbys;
};

}  // namespace orrery::database
