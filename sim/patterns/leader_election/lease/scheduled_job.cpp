#include "patterns/leader_election/lease/scheduled_job.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/election/elected_node.h"
#include "parts/protocol/stretched.h"

namespace orrery {

using namespace election;

namespace {

constexpr Name kJobDue{"job-due"};
constexpr Name kJobWork{"job-work"};  // a timer, and the random stream of its lengths
constexpr Name kRunJob{"run-job"};    // the operation for a service without data

}  // namespace

NodeKind ScheduledJob::kind() {
  static constexpr FollowedProduct kRecipes[] = {
      {"etcd 3.4.23 and ZooKeeper 3.8.0", "recorded traces of their election recipes",
       "connections to followers; see the kinds etcd and zookeeper", "election"},
      {"Kubernetes leases (client-go)", "rule tests only; no traces, and no particular release",
       "the API server. The renew deadline counts from the last successful renewal, not from the next attempt",
       "election.recipe: kubernetes"}};
  static const Parameters parameters{
      {"every", ParameterType::duration, "1s", "1ms..8760h",
       "Interval between runs. A run is due whenever the worker's wall clock reaches a multiple of it"},
      {"service_time", ParameterType::distribution, "100ms", "0ns..24h", "Time that a run works before its calls"},
      {"key", ParameterType::integer, "1", "0..",
       "Key of the calls. Unless a call names another `operation`, it writes the number of the run under this key"}};
  return with_election(
      {.name = "scheduled-job",
       .pattern = "leader-election",
       .help = "Worker that runs a job at a fixed interval, like cron, and calls the groups under `calls`. With "
               "`election`, only the instance that holds a lease in etcd or ZooKeeper runs it",
       .parameters = &parameters,
       .uses = {.service_time = true, .wall_clock = true},
       .fields = {calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed},
       .events = calls::events_with({kJobStarted, kJobCompleted, kJobFailed, calls::kPartAnswered}),
       .messages = message_types<ServiceCall>(),
       .make = [](const ParameterValues& values) { return std::make_unique<ScheduledJob>(values); },
       .contradiction = [](const ParameterValues& values) { return contradiction_of_calls(values.calls()); },
       .caller = CallerRole{.sends = EventCalls::sends},
       .orders = calls::orders_with({}),
       .main_settings = {"every", "service_time", "election.coordinator", "election.recipe", "election.lease_duration",
                         "election.fencing"},
       .follows = kRecipes,
       .runs_jobs = true});
}

ScheduledJob::ScheduledJob(const ParameterValues& values)
    : FencedTask(values),
      every_(values.duration("every")),
      service_time_(values.distribution("service_time")),
      key_(values.integer("key")),
      calls_(values, *this) {}

void ScheduledJob::on_start(Context& ctx) {
  calls_.callers().start(ctx);
  schedule(ctx);
}

void ScheduledJob::on_timer(Context& ctx, TimerId timer) {
  if (timer == due_timer_) return on_due(ctx);
  if (timer != work_timer_) {
    calls_.on_timer(ctx, timer);
    return;
  }
  stage_ = Stage::calling;
  // The idempotency key is this worker's own, so a store executes the runs of two workers separately.
  calls_.call(ctx, ctx.self(), {.what = kRunJob, .key = key_, .version = run_, .value = run_}, 0);
}

void ScheduledJob::on_order(Context& ctx, const Order& order) {
  if (calls_.empty()) return ctx.reject_order("it makes no calls");
  calls_.callers().on_order(ctx, order);
}

void ScheduledJob::on_leadership_changed(Context& ctx) {
  if (stage_ != Stage::working) return;
  stage_ = Stage::idle;
  ctx.cancel_timer(work_timer_);
  ctx.record(kJobFailed, {.run = run_, .has_stepped_down = true});
}

// After a pause the timer is late, and the run is the latest one that is due.
void ScheduledJob::on_due(Context& ctx) {
  const std::int64_t due = std::max(next_run_, ctx.wall_clock().since_start() / every_);
  next_run_ = due;
  schedule(ctx);
  if (stage_ != Stage::idle || !is_active() || ctx.is_stopping()) return;
  begin_work();
  stage_ = Stage::working;
  run_ = due;
  ctx.record(kJobStarted, {.run = run_});
  const Duration time = service_time_.sample_duration(ctx.random(kJobWork));
  work_timer_ = ctx.set_work_timer(kJobWork, stretched(time, ctx.service_slowness()));
}

// Numbers only rise, so a wall clock that jumps back repeats no run.
void ScheduledJob::schedule(Context& ctx) {
  const Duration now = ctx.wall_clock().since_start();
  next_run_ = std::max(next_run_, now / every_) + 1;
  due_timer_ = ctx.set_timer(kJobDue, every_ * next_run_ - now);
}

void ScheduledJob::on_calls_end(Context& ctx, std::uint64_t, CallsOutcome outcome) {
  stage_ = Stage::idle;
  if (outcome == CallsOutcome::done)
    ctx.record(kJobCompleted, {.run = run_});
  else
    ctx.record(kJobFailed, {.run = run_, .has_stepped_down = is_work_stale()});
}

}  // namespace orrery
