#include "run/findings/backlogs.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"

namespace orrery::findings {

BacklogLog::BacklogLog(const SystemGraph& system, Polls polls, Duration run_for)
    : system_(system), polls_(polls), middle_(Instant::at(run_for / 2)) {
  for (const GroupSpec& group : system.groups()) requests_.insert(requests_.end(), group.nodes.size(), 0);
  events_ = requests_;
  for (const GroupSpec& group : system.groups())
    workers_.insert(workers_.end(), group.nodes.size(), {.is_of_consumer = group.kind->consumer.has_value()});
}

void BacklogLog::add_work(Workers& workers, Instant now) const {
  const Instant from = std::max(middle_, std::exchange(workers.since, now));
  if (now > from) workers.seconds += static_cast<double>(workers.busy) * (now - from).seconds();
}

BusiestNode BacklogLog::busiest_of(const GroupSpec& group) const {
  BusiestNode busiest;
  for (const NodeId node : group.nodes) {
    const Workers& workers = workers_[index(node)];
    const double capacity = static_cast<double>(workers.all) * (end_ - middle_).seconds();
    if (capacity > 0 && workers.seconds / capacity > busiest.utilisation)
      busiest = {workers.seconds / capacity, workers.all};
  }
  return busiest;
}

Backlog& BacklogLog::advance(Group& group, Instant now) const {
  if (group.steps.empty()) group.steps.push_back({Instant::at(polls_.step_after(Instant::start()))});
  while (group.steps.back().time < now) {
    const Instant last = group.steps.back().time;
    group.steps.push_back({last + polls_.step_after(last), group.length, group.length});
  }
  return group.steps.back();
}

void BacklogLog::add(const LoadSample& sample) {
  const bool is_of_events = sample.kind == LoadSample::Kind::backlog;
  if (!is_of_events && sample.kind != LoadSample::Kind::workers && sample.kind != LoadSample::Kind::crashed) return;
  const std::int64_t length = is_of_events ? sample.a : sample.b;
  const std::int64_t added = length - std::exchange((is_of_events ? events_ : requests_)[index(sample.node)], length);
  if (Workers& workers = workers_[index(sample.node)]; !is_of_events && workers.is_of_consumer) {
    add_work(workers, sample.time);
    workers.busy = sample.a;
    workers.all = std::max(workers.all, sample.c);
  }
  if (added == 0) return;
  Group& group = groups_[system_.group_of(sample.node)];
  Backlog& step = advance(group, sample.time);
  group.length += added;
  ORRERY_CHECK(group.length >= 0, "no more work to leave a queue than has entered it");
  step.length = std::max(step.length, group.length);
  step.least = std::min(step.least, group.length);
}

void BacklogLog::finish(Instant end) {
  end_ = end;
  for (Workers& workers : workers_) add_work(workers, end);
  for (auto& [spec, group] : groups_) advance(group, end).time = end;
}

std::span<const Backlog> BacklogLog::of(const GroupSpec* group) const {
  const auto known = groups_.find(group);
  return known != groups_.end() ? known->second.steps : std::span<const Backlog>();
}

}  // namespace orrery::findings
