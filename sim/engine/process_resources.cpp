#include "engine/process_resources.h"

#include <algorithm>
#include <cmath>

#include "base/core/resource_events.h"
#include "engine/world_context.h"
#include "engine/world_impl.h"

namespace orrery {

ProcessResources::Member& ProcessResources::member(NodeId node) {
  const auto known = std::ranges::find(members_, node, &Member::node);
  return known != members_.end() ? *known : members_.emplace_back(Member{node});
}

void ProcessResources::call_at(Instant when, void (ProcessResources::*function)()) {
  if (when > world_.end()) return;
  const RecordId cause = std::exchange(world_.cause_, kNoCause);
  world_.schedule(when, [this, function] { (this->*function)(); });
  world_.cause_ = cause;
}

ResourceUse ProcessResources::use() {
  processor_.advance(world_.now());
  return {sampled_cpu_time_ + Duration::nanoseconds(std::llround(processor_.totals().cpu_time)), memory_};
}

void ProcessResources::on_start(NodeId node) {
  Member& started = member(node);
  started = {node, started.next_spec, started.next_spec};
  update_memory();
  if (node != owner()) return;
  processor_.advance(world_.now());
  processor_.configure(spec());
  throttled_until_ = {};
  plan();
  sampled_at_ = world_.now();
  if (spec().cpu_capacity() > 0) expose(resources::kCpuCapacity, std::llround(1000 * spec().cpu_capacity()));
  if (spec().memory_limit > 0) expose(resources::kMemoryLimit, spec().memory_limit);
  memory_peak_ = 0;
  expose_memory();
  plan_sample();
}

void ProcessResources::on_end(NodeId node) {
  processor_.advance(world_.now());
  std::erase_if(jobs_, [&](const auto& entry) {
    if (entry.second.node == node) processor_.remove(entry.second.ticket);
    return entry.second.node == node;
  });
  if (node == owner()) {
    expose_memory();
    record_cpu_time();
  }
  update_memory();
  on_pause_changed();
}

void ProcessResources::on_pause_changed() {
  processor_.advance(world_.now());
  processor_.set_paused(
      std::ranges::any_of(members_, [&](const Member& one) { return world_.nodes_[index(one.node)].paused > 0; }));
  plan();
}

TimerId ProcessResources::set_work_timer(NodeId node, Name what, Duration time) {
  const Duration share = std::min(time, Duration::from_seconds(time.seconds() * member(node).spec.cpu_share));
  const Duration cpu_time = Duration::from_seconds(share.seconds() * world_.extras(node).compute_slowness);
  if (share > Duration()) world_.extras(node).meet(Contact::cpu);
  // Sinks see the earliest time at which the timer can fire.
  const TimerId timer = WorldContext(world_).lend_to(node).set_timer(what, time - share + cpu_time);
  if (cpu_time == Duration() || world_.is_over_) return timer;
  constexpr Duration kAfterAnyRun = Duration::nanoseconds(std::int64_t{1} << 61);
  world_.timers_.move(timer, kAfterAnyRun, world_.clock(node));
  processor_.advance(world_.now());
  jobs_.emplace(timer.slot, Job{node, timer, time - share, processor_.add(timer.slot, cpu_time)});
  plan();
  return timer;
}

void ProcessResources::cancel_work(TimerId timer) {
  const auto job = jobs_.find(timer.slot);
  if (job == jobs_.end()) return;
  processor_.advance(world_.now());
  processor_.remove(job->second.ticket);
  jobs_.erase(job);
  plan();
}

void ProcessResources::plan() {
  while (const auto slot = processor_.take_finished()) {
    const Job& job = jobs_.at(*slot);
    world_.timers_.move(job.timer, job.wait, world_.clock(job.node));
    jobs_.erase(*slot);
  }
  if (processor_.is_throttled() && throttled_until_ != processor_.period_end()) {
    throttled_until_ = processor_.period_end();
    world_.emit_event(owner(), resources::kThrottled,
                      {.pause = throttled_until_ - world_.now(), .jobs = processor_.job_count()});
  }
  // If the planned call comes too early, it only plans the next.
  if (const Instant change = processor_.next_change(); change < wake_) {
    wake_ = change;
    call_at(wake_, &ProcessResources::on_wake);
  }
}

void ProcessResources::on_wake() {
  if (world_.now() != wake_) return;
  wake_ = Instant::max();
  processor_.advance(world_.now());
  plan();
}

void ProcessResources::report_load(NodeId node, const LoadSample& sample) {
  world_.report_load(node, sample);
  using Kind = LoadSample::Kind;
  const bool is_response =
      sample.kind == Kind::succeeded || sample.kind == Kind::failed || sample.kind == Kind::redirected;
  if (!is_response && sample.kind != Kind::arrived) return;
  Member& server = member(node);
  server.requests = sample.a;
  if (is_response) ++server.finished;
  update_memory();
}

void ProcessResources::hold_events(NodeId node, std::int64_t count) {
  Member& consumer = member(node);
  consumer.finished += std::max<std::int64_t>(0, consumer.events - count);
  consumer.events = count;
  update_memory();
}

// Only memory that outlasts a handler counts, so a request that is rejected at once needs none.
void ProcessResources::update_memory() {
  if (std::exchange(memory_since_, world_.now()) < world_.now()) memory_peak_ = std::max(memory_peak_, memory_);
  double bytes = 0;
  for (const Member& one : members_)
    if (world_.is_up(one.node)) bytes += one.spec.memory(one.requests + one.events, one.finished);
  memory_ = static_cast<std::int64_t>(std::min(bytes, 0x1p62));
  if (is_out_of_memory()) world_.schedule(world_.now(), [this] { kill_if_out_of_memory(); });
}

void ProcessResources::kill_if_out_of_memory() {
  if (!is_out_of_memory() || !world_.is_up(owner())) return;
  std::int64_t held = 0;
  for (const Member& one : members_)
    if (world_.is_up(one.node)) held += one.requests + one.events;
  world_.cause_ = world_.emit_event(owner(), resources::kOutOfMemory,
                                    {.used_bytes = memory_, .limit_bytes = spec().memory_limit, .requests = held});
  world_.kill(owner());
}

void ProcessResources::plan_sample() {
  const Instant now = world_.now();
  if (now == world_.end() || std::exchange(is_sample_planned_, true)) return;
  const Instant next = now + resources::kSampleInterval - now.since_start() % resources::kSampleInterval;
  call_at(std::min(next, world_.end()), &ProcessResources::on_sample_due);
}

void ProcessResources::on_sample_due() {
  is_sample_planned_ = false;
  if (!world_.is_up(owner())) return;
  processor_.advance(world_.now());
  const Processor::Totals& totals = processor_.totals();
  const auto interval = static_cast<double>((world_.now() - sampled_at_).nanoseconds());
  const auto quotient = [](double part, double whole) { return whole > 0 ? std::llround(part / whole) : 0; };
  expose(resources::kCpuUse, quotient(1000 * totals.cpu_time, interval));
  if (spec().cpu_capacity() > 0)
    expose(resources::kCpuWait, quotient(100 * (totals.job_time - totals.cpu_time), totals.job_time));
  if (spec().cpu_limit > 0) expose(resources::kCpuThrottled, quotient(100 * totals.throttled_time, interval));
  expose_memory();
  record_cpu_time();
  plan_sample();
}

void ProcessResources::record_cpu_time() {
  const Processor::Totals totals = processor_.take_totals();
  const Duration interval = world_.now() - std::exchange(sampled_at_, world_.now());
  const Duration used = Duration::nanoseconds(std::llround(totals.cpu_time));
  sampled_cpu_time_ += used;
  world_.emit_event(owner(), resources::kCpuSampled,
                    {.cpu_time = used,
                     .allowed_cpu_time = Duration::from_seconds(interval.seconds() * spec().cpu_capacity()),
                     .periods = totals.periods});
}

void ProcessResources::expose_memory() {
  const std::int64_t peak = std::max(std::exchange(memory_peak_, 0), memory_);
  if (std::ranges::any_of(members_, [](const Member& one) { return one.spec.memory(1, 1) > 0; }))
    expose(resources::kMemoryUse, peak);
}

// The world's own Context may be lent to another node.
void ProcessResources::expose(const Field& field, std::int64_t value) {
  WorldContext(world_).lend_to(owner()).expose(field, value);
}

ProcessResources& WorldImpl::add_resources(NodeId node) {
  ProcessResources*& known = nodes_[index(node)].resources;
  if (known == nullptr) known = &processes_.emplace_back(*this, node);
  return *known;
}

void WorldImpl::set_resources(NodeId node, const ResourceSpec& spec) { add_resources(node).specify(node, spec); }

void WorldImpl::share_resources(NodeId node, NodeId owner) {
  const ResourceSpec spec = add_resources(node).next_spec(node);
  nodes_[index(node)].resources = &add_resources(owner);
  set_resources(node, spec);
}

ResourceUse WorldImpl::resource_use(NodeId node) {
  ProcessResources* const process = nodes_[index(node)].resources;
  return process != nullptr ? process->use() : ResourceUse();
}

}  // namespace orrery
