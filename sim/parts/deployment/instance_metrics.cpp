#include "parts/deployment/instance_metrics.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/core/life_cycle.h"
#include "parts/deployment/deployment_events.h"
#include "parts/kit/gauge.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"

namespace orrery::deployment {

namespace {

constexpr Metric kOfInstances[] = {
    {.name = "instances",
     .unit = MetricUnit::ratio,
     .help = "Mean number of instances. An instance counts from its creation until its removal is complete, even while "
             "it starts or is down. Load generators do not count",
     .summary = "figure",
     .policy = "deployment.autoscale",
     .caption = {"instances[ of ] on average", Aggregation::trailing}},
    {.name = "max_instances",
     .unit = MetricUnit::count,
     .help = "Largest number of instances at one time, counted as for `instances`",
     .summary = "figure",
     .policy = "deployment.autoscale",
     .caption = {"instance~[ of ] at the peak", Aggregation::so_far}},
    {.name = "instance_seconds",
     .unit = MetricUnit::count,
     .help = "Sum of the seconds for which each instance has existed, counted as for `instances`. It measures the cost "
             "of a fixed or an autoscaled group",
     .summary = "figure",
     .policy = "deployment.autoscale",
     .caption = {"instance-second~[ of ]", Aggregation::total, Better::lower}},
};

class InstanceCountMeasure final : public Measure {
 public:
  using Measure::Measure;

  void on_system(const SystemGraph& system) override { system_ = &system; }
  void on_start(const RunInfo& info) override {
    for (std::uint32_t node = 0; node < info.nodes.size(); ++node) exists_.push_back(counts(NodeId{node}));
    steps_.push_back({Instant::start(), std::ranges::count(exists_, true)});
  }
  bool reads(RecordKind kind, NameId name) const override {
    if (kind == RecordKind::started || kind == RecordKind::restarted) return true;
    return kind == RecordKind::event && (name == kPending.id() || is_absence(name));
  }
  void on_record(const Record& record) override {
    const bool exists = !is_absence(record.name);
    if (!counts(record.node) || exists_[index(record.node)] == exists) return;
    exists_[index(record.node)] = exists;
    steps_.push_back({record.time, steps_.back().instances + (exists ? 1 : -1)});
  }

  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    Gauge instances(window(), 0);
    for (const Step& step : steps_) instances.set(step.time, step.instances);
    instances.advance(end());
    const Duration length = window().overlap(Instant::start(), std::min(end(), window().written_end()));
    // Whole microseconds keep a rounding error from breaking an exact bound.
    if (metric == "instance_seconds") return std::round(instances.mean() * length.seconds() * 1e6) / 1e6;
    if (window().length(end()) == Duration()) return std::nullopt;
    return metric == "instances" ? instances.mean() : static_cast<double>(instances.maximum());
  }

 private:
  struct Step {
    Instant time;
    std::int64_t instances = 0;
  };

  static bool is_absence(NameId event) { return event == kVacant.id() || event == life_cycle::kStartDelayed.id(); }
  bool counts(NodeId node) const {
    const GroupSpec* group = system_ != nullptr ? system_->group_of(node) : nullptr;
    return nodes().contains(node) && (group == nullptr || instance_metrics.concerns(*group->kind));
  }

  const SystemGraph* system_ = nullptr;
  std::vector<bool> exists_;  // by node
  std::vector<Step> steps_;   // all are kept, because they are few and the window can slide
};

}  // namespace

constinit const MetricFamily instance_metrics{"instances that serve the load",
                                              [](const NodeKind& kind) { return !kind.has_operations; }, kOfInstances,
                                              make_measure<InstanceCountMeasure>};

}  // namespace orrery::deployment
