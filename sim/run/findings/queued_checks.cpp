#include "run/findings/queued_checks.h"

#include "parts/server/probe_handlers.h"

namespace orrery::findings {

namespace {

// A check that runs a handler waits in any case.
bool queues_checks(const ParameterValues& values) {
  return values.has("health_check") && values.boolean("health_check.queued") &&
         values.word("health_check.type") == "http" && operation_of_checks(values) == Name();
}

bool is_of_workers(const LoadSample& sample) {
  return sample.kind == LoadSample::Kind::workers || sample.kind == LoadSample::Kind::crashed;
}

bool has_no_free_worker(const LoadSample& sample) {
  return sample.kind == LoadSample::Kind::workers && sample.a >= sample.c;
}

}  // namespace

QueuedCheckWatch::QueuedCheckWatch(const SystemGraph& system) : system_(system) {
  for (const GroupSpec& group : system.groups()) {
    is_busy_.insert(is_busy_.end(), group.nodes.size(), false);
    if (queues_checks(group.values)) proxies_.insert(&group);
  }
}

bool QueuedCheckWatch::has_waited(const Record& failure, std::span<const LoadSample> loads) const {
  if (!proxies_.contains(system_.group_of(failure.node))) return false;
  for (auto sample = loads.rbegin(); sample != loads.rend(); ++sample)
    if (sample->node == failure.peer && sample->time <= failure.time && is_of_workers(*sample))
      return has_no_free_worker(*sample);
  return is_busy_[index(failure.peer)];
}

void QueuedCheckWatch::follow(std::span<const LoadSample> loads) {
  if (proxies_.empty()) return;
  for (const LoadSample& sample : loads)
    if (is_of_workers(sample)) is_busy_[index(sample.node)] = has_no_free_worker(sample);
}

}  // namespace orrery::findings
