// Decides which hosts may take an attempt now: backup hosts, a limit of requests for each host with one queue for all
// of them, and slow start. After nginx 1.22.1 (ngx_http_upstream_round_robin.c) and HAProxy 2.6.12 (queue.c, and
// server_recalc_eweight in server.c).
//
// The balancer does not see queued attempts. A host takes the oldest ones when it ends a request, becomes eligible or
// raises its limit.
//
// Deviation: HAProxy queues attempts for its first backup at that server, so a primary that returns does not take them.
#pragma once

#include <deque>
#include <functional>

#include "services/calls/policies/balancer.h"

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

  void enqueue(std::uint32_t slot) { queue_.push_back(slot); }
  void remove_queued(std::uint32_t slot);
  std::int64_t queued() const { return static_cast<std::int64_t>(queue_.size()); }
  // Lets the host take queued attempts, if it has room.
  void offer_queue_to(HostId host);
  struct Assignment {
    std::uint32_t slot;
    HostId host;
  };
  // Removes the oldest attempt that such a host can take. Call it until it returns nothing.
  std::optional<Assignment> dequeue(const std::function<bool(Assignment)>& is_allowed);

 private:
  struct State {
    std::int64_t limit = 0;  // 0: none
    bool is_backup = false;
    bool is_healthy = true, is_eligible = true;  // at the latest update
    std::optional<Instant> slow_start_began = {};
    std::int64_t limit_percent = 100;
  };
  bool is_full(HostId host) const;
  bool is_backup(HostId host) const { return states_[index(host)].is_backup; }
  HostIds idle_backups() const;
  void advance_slow_start(HostId host, Instant began, Instant now);

  const HostAdmissionSettings& settings_;
  HostSet& hosts_;
  std::vector<State> states_;  // by HostId
  std::uint64_t version_ = 0;  // of the set, at the latest update
  Instant next_step_ = Instant::max();
  std::deque<std::uint32_t> queue_;
  HostIds taking_;  // hosts that were offered the queue
};

}  // namespace orrery
