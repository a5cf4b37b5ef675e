// The processors of one process. Jobs share the cores equally, and each uses at most one core. A quota stops all jobs
// for the rest of a period, as the bandwidth control of Linux does (Documentation/scheduler/sched-bwc.rst).
// Unlike in Linux, there are no time slices, and no core keeps unused quota for the next period.
//
// All jobs advance at one rate, so one virtual clock measures their progress. Each operation takes O(log jobs).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "base/core/resource_spec.h"

namespace orrery {

class Processor {
 public:
  // The virtual time at which a job finishes, and its number in order of arrival.
  using Ticket = std::pair<double, std::uint64_t>;
  // Times are in nanoseconds, and exclude pauses.
  struct Totals {
    double cpu_time = 0;
    double job_time = 0;  // the sum over all jobs, running or waiting
    double throttled_time = 0;
    std::int64_t periods = 0;  // of the quota, in which there was work
  };

  // `now` must not be after next_change(). The other functions act at that instant.
  void advance(Instant now);
  // When a job finishes, the quota runs out or a period ends; Instant::max() if no job can advance.
  Instant next_change() const;

  // Sets the cores and the quota, and begins a period.
  void configure(const ResourceSpec& spec);
  // The caller chooses `job`.
  Ticket add(std::uint32_t job, Duration cpu_time);
  void remove(Ticket ticket) { jobs_.erase(ticket); }
  std::optional<std::uint32_t> take_finished();
  void set_paused(bool is_paused) { is_paused_ = is_paused; }

  bool is_throttled() const { return has_work() && quota_ > 0 && quota_left_ < kTolerance; }
  Instant period_end() const { return period_end_; }
  std::int64_t job_count() const { return static_cast<std::int64_t>(jobs_.size()); }
  // Since the previous call.
  Totals take_totals() { return std::exchange(totals_, {}); }
  const Totals& totals() const { return totals_; }

 private:
  static constexpr double kTolerance = 0.5;  // nanoseconds, for rounding errors

  bool has_work() const { return !jobs_.empty() && !is_paused_; }
  double busy_cores() const;
  void run_for(double nanoseconds);

  std::int64_t cores_ = 0;
  Duration period_;
  double quota_ = 0;  // nanoseconds of CPU time in each period; 0: no limit
  double quota_left_ = 0;
  Instant now_, period_end_;
  double virtual_time_ = 0;  // the CPU time that a job would have had since the processor was last idle
  std::map<Ticket, std::uint32_t> jobs_;
  std::uint64_t arrivals_ = 0;
  bool is_paused_ = false;
  Totals totals_;
};

}  // namespace orrery
