#include "engine/processor.h"

#include <algorithm>
#include <cmath>

#include "base/core/check.h"

namespace orrery {

void Processor::configure(const ResourceSpec& spec) {
  cores_ = spec.cores;
  period_ = spec.cpu_period;
  quota_ = quota_left_ = static_cast<double>(spec.cpu_quota().nanoseconds());
  period_end_ = now_ + period_;
}

double Processor::busy_cores() const {
  return static_cast<double>(cores_ > 0 ? std::min(cores_, job_count()) : job_count());
}

void Processor::advance(Instant now) {
  ORRERY_CHECK(now >= now_, "a processor's time to move forward");
  if (has_work() && now > now_) run_for(static_cast<double>((now - now_).nanoseconds()));
  now_ = now;
  if (quota_ == 0 || now < period_end_) return;
  period_end_ = now + period_ - (now - period_end_) % period_;
  quota_left_ = quota_;
}

void Processor::run_for(double nanoseconds) {
  const auto jobs = static_cast<double>(job_count());
  totals_.job_time += jobs * nanoseconds;
  if (is_throttled()) {
    totals_.throttled_time += nanoseconds;
    return;
  }
  const double used = busy_cores() * nanoseconds;
  if (quota_ > 0 && quota_left_ == quota_) ++totals_.periods;
  totals_.cpu_time += used;
  quota_left_ -= used;
  virtual_time_ += used / jobs;
}

Instant Processor::next_change() const {
  if (!has_work()) return Instant::max();
  if (is_throttled()) return period_end_;
  constexpr double kLongestWait = 0x1p60;
  double cpu_time = (jobs_.begin()->first.first - virtual_time_) * static_cast<double>(job_count());
  if (quota_ > 0) cpu_time = std::min(cpu_time, quota_left_);
  const double wait = std::clamp(std::ceil(cpu_time / busy_cores()), 0.0, kLongestWait);
  const Instant change = now_ + Duration::nanoseconds(static_cast<std::int64_t>(wait));
  return quota_ > 0 ? std::min(change, period_end_) : change;
}

Processor::Ticket Processor::add(std::uint32_t job, Duration cpu_time) {
  if (jobs_.empty()) virtual_time_ = 0;
  const Ticket ticket{virtual_time_ + static_cast<double>(cpu_time.nanoseconds()), arrivals_++};
  jobs_.emplace(ticket, job);
  return ticket;
}

std::optional<std::uint32_t> Processor::take_finished() {
  if (jobs_.empty() || jobs_.begin()->first.first - virtual_time_ >= kTolerance) return std::nullopt;
  const std::uint32_t job = jobs_.begin()->second;
  jobs_.erase(jobs_.begin());
  return job;
}

}  // namespace orrery
