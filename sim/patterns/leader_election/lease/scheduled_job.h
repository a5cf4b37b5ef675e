// A worker that runs a job on a schedule, as cron does: whenever its wall clock reaches a multiple of `every`. A run
// takes its service time and then makes its calls. With an election, only the leader starts runs.
//
// A run that is due while the previous one is in progress is skipped, and missed runs are not made up. Leadership is
// checked at the start, and the run is abandoned if the worker steps down before its calls begin.
#pragma once

#include "parts/election/fenced_task.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace election {

struct JobRun {
  std::int64_t run = 0;  // its scheduled time divided by the interval
  ORRERY_FIELDS(_, run, _, _);
};
inline constexpr EventOf<JobRun> kJobStarted{"job_started", Tone::plain, Weight::detail, "starts run {run} of the job"};
inline constexpr EventOf<JobRun> kJobCompleted{"job_completed", Tone::plain, Weight::detail,
                                               "completes run {run} of the job"};

struct JobFailed {
  std::int64_t run = 0;
  bool has_stepped_down = false;  // otherwise a call failed
  ORRERY_FIELDS(_, run, has_stepped_down, _);
};
inline constexpr EventOf<JobFailed> kJobFailed{
    "job_failed", Tone::failing, Weight::detail,
    "abandons run {run} of the job: {has_stepped_down|a call failed|it is no longer the leader}"};

}  // namespace election

class ScheduledJob : public FencedTask {
 public:
  static NodeKind kind();

  explicit ScheduledJob(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override { calls_.callers().on_message(ctx, envelope); }
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override { calls_.callers().on_reset(ctx, peer); }
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    calls_.callers().configure(ctx, changes);
  }
  void on_leadership_changed(Context& ctx) override;
  bool has_drained() const override { return stage_ == Stage::idle; }

 private:
  enum class Stage : std::uint8_t { idle, working, calling };

  void on_due(Context& ctx);
  void schedule(Context& ctx);
  void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;

  const Duration every_;
  const Distribution service_time_;
  const std::int64_t key_;
  EventCalls calls_;
  Stage stage_ = Stage::idle;
  std::int64_t run_ = 0;       // the latest that it has started
  std::int64_t next_run_ = 0;  // the one that the timer is set for
  TimerId due_timer_, work_timer_;
};

}  // namespace orrery
