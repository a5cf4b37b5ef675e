// Decides which hosts may take an attempt now: backup hosts, a limit of requests for each host with one queue for all
// of them, and slow start. After nginx 1.22.1 (ngx_http_upstream_round_robin.c) and HAProxy 2.6.12 (queue.c, and
// server_recalc_eweight in server.c).
//
// The balancer does not see queued attempts. A host takes the oldest ones when it ends a request, recovers or raises
// its limit. A backup that takes over does none of these, so it leaves the queue alone.
//
// Deviation: if the first backup fails, any host may take the attempts that wait for it.
#pragma once

#include <deque>
#include <functional>
#include <set>

#include "parts/calls/policies/balancer.h"

namespace orrery {

extern const PolicyRows host_admission_rows;
std::string contradiction_of_host_admission(const ParameterValues& policies);

struct HostAdmissionSettings {
  enum class BackupMode : std::uint8_t { overflow, first, all };

  // Null if the call has none of these policies.
  static std::shared_ptr<const HostAdmissionSettings> of(const ParameterValues& policies);

  std::vector<std::int64_t> limits, backups;  // as in host_values.h; empty: none
  BackupMode backup_mode = BackupMode::overflow;
  Duration queue_timeout;  // 0: there is no queue
  std::int64_t requeue_every = 1;
  std::int64_t slow_start_steps = 0;
  bool queues_in_order = false;   // while attempts wait, a new one joins them even if a host has room
  bool queues_at_backup = false;  // attempts that find the first backup full wait for that host alone
  bool tracks_all_retries = true;
};

class HostAdmission {
 public:
  static constexpr Duration kSlowStartStep = Duration::seconds(1);

  // Both arguments outlive it. `count` is the size of the target group.
  HostAdmission(const HostAdmissionSettings& settings, HostSet& hosts, std::size_t count);

  // The set has added a host in place of this removed one.
  void on_return(HostId removed);
  // Follows the hosts' health and the progress of slow start. Call it before `pick` and `dequeue`.
  void update(Instant now);
  // When slow start next needs an update; Instant::max() if no host is in slow start.
  Instant next_step() const { return next_step_; }

  struct Retry {
    std::span<const HostId> excluded = {};
    std::span<const HostId> avoided = {};  // picked only if no other host has room
  };
  std::optional<HostId> pick(Balancer& balancer, std::uint64_t key, RandomStream& random, const Retry& retry) const;
  // Whether a new attempt may go to the host. Queued attempts have priority.
  bool has_room(HostId host) const { return !is_full(host) && !taking_.contains(host); }
  bool is_starting(HostId host) const { return states_[index(host)].slow_start_began.has_value(); }

  // The tries of an untracked call do not count in the set. A call is identified by the number of its first try.
  // Its tracking may change only while it has no try in flight.
  void set_tracked(std::int64_t call, bool is_tracked);
  bool is_tracked(std::int64_t call) const { return !untracked_.contains(call); }
  void on_untracked_begin(HostId host) { ++states_[index(host)].untracked; }
  void on_untracked_end(HostId host);
  // After the set has counted the end of a request.
  void on_release(HostId host);

  bool must_queue() const { return settings_.queues_in_order && waiting_for_any_ > 0; }
  void enqueue(std::uint32_t slot);
  void remove_queued(std::uint32_t slot);
  std::int64_t queued() const { return static_cast<std::int64_t>(queue_.size()); }
  struct Assignment {
    std::uint32_t slot;
    HostId host;
  };
  // Removes the oldest attempt that a host takes. Call it until it returns nothing.
  std::optional<Assignment> dequeue(const std::function<bool(Assignment)>& is_allowed);

 private:
  struct State {
    std::int64_t limit = 0;  // 0: none
    bool is_backup = false;
    bool is_healthy = true, is_eligible = true;  // at the latest update
    std::optional<Instant> slow_start_began = {};
    std::int64_t limit_percent = 100;
    std::int64_t untracked = 0;  // tries in flight
  };
  struct Waiter {
    std::uint32_t slot;
    std::optional<HostId> backup;  // the only host that it waits for
  };
  bool is_full(HostId host, std::int64_t extra_requests = 0) const;
  void offer_queue_to(HostId host);
  bool can_take(HostId host, const Waiter& waiter) const;
  bool is_backup(HostId host) const { return states_[index(host)].is_backup; }
  HostIds idle_backups() const;
  void advance_slow_start(HostId host, Instant began, Instant now);

  const HostAdmissionSettings& settings_;
  HostSet& hosts_;
  std::vector<State> states_;  // by HostId
  std::uint64_t version_ = 0;  // of the set, at the latest update
  Instant next_step_ = Instant::max();
  std::deque<Waiter> queue_;
  std::int64_t waiting_for_any_ = 0;  // the waiters without a backup
  std::set<std::int64_t> untracked_;
  HostIds taking_;  // hosts that were offered the queue
};

}  // namespace orrery
