#include "run/supervisor/usage_meter.h"

#include <cmath>

#include "base/core/check.h"
#include "parts/events/lag_survey.h"

namespace orrery::supervisor {

using deployment::ScalingTarget;

namespace {

// A process that is starting uses a processor, although it accepts no connection yet.
bool uses_processor(const UsageReading& reading) { return reading.is_up || reading.instance.phase == Phase::starting; }

}  // namespace

std::optional<UsageSample> usage_between(const UsageReading& begin, const UsageReading& end,
                                         ScalingTarget::Metric metric) {
  ORRERY_CHECK(begin.time < end.time, "a metric's window to have a length");
  if (metric == ScalingTarget::Metric::memory && end.is_up) return UsageSample{end.resources.memory, end.time};
  if (begin.instance.created != end.instance.created || begin.instance.restarts != end.instance.restarts)
    return std::nullopt;
  const auto mean = [&](double integral) {
    return UsageSample{std::llround(integral / (end.time - begin.time).seconds()), begin.time};
  };
  if (metric == ScalingTarget::Metric::cpu && uses_processor(begin) && uses_processor(end))
    return mean(1000 * (end.resources.cpu_time - begin.resources.cpu_time).seconds());
  if (metric == ScalingTarget::Metric::workers && begin.is_up && end.is_up)
    return mean(ScalingTarget::kAllWorkers * (end.busy_seconds - begin.busy_seconds));
  return std::nullopt;
}

UsageMeter::UsageMeter(World& world, const Deployment& deployment)
    : world_(world), deployment_(deployment), workers_(deployment.instances().size()) {
  world.add_sink(*this);
}

void UsageMeter::on_batch(const RecordBatch& batch) {
  const std::vector<NodeId>& nodes = deployment_.group().nodes;
  for (const LoadSample& sample : batch.loads) {
    if (sample.kind != LoadSample::Kind::workers && sample.kind != LoadSample::Kind::crashed) continue;
    if (sample.node < nodes.front() || sample.node > nodes.back()) continue;
    Workers& workers = workers_[index(sample.node) - index(nodes.front())];
    const double share = sample.c > 0 ? static_cast<double>(sample.a) / static_cast<double>(sample.c) : 0;
    workers = {sample.time, workers.seconds_at(sample.time), share};
  }
}

std::vector<UsageReading> UsageMeter::read() {
  info_->flush();
  const Instant now = world_.now();
  std::vector<UsageReading> readings;
  for (const Instance& instance : deployment_.instances()) {
    // The first reading precedes the start of the nodes.
    const bool is_up = now == Instant::start() ? instance.is_initial : world_.is_up(instance.node);
    readings.push_back(
        {now, instance, is_up, world_.resource_use(instance.node), workers_[readings.size()].seconds_at(now)});
  }
  return readings;
}

std::optional<std::int64_t> UsageMeter::lag(std::int64_t target) const {
  const GroupSpec* source = deployment_.group().linked(LinkType::reads);
  ORRERY_CHECK(source != nullptr, "a group that scales by its lag to read events");
  LagSurvey survey(deployment_.group());
  for (const NodeId node : source->nodes) world_.report_lag(node, survey);
  return survey.lag(target);
}

}  // namespace orrery::supervisor
