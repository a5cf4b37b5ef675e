#include "parts/deployment/lifecycle_metrics.h"

#include <algorithm>
#include <set>
#include <vector>

#include "parts/deployment/phase.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"

namespace orrery::deployment {

namespace {

constexpr Metric kLifecycleMetrics[] = {
    {.name = "restarts",
     .unit = MetricUnit::count,
     .help = "Number of times that the supervisor of a `deployment` started the process of an existing instance again",
     .summary = "figure",
     .policy = "deployment",
     .caption = {"restart~[ of ]", Aggregation::total, Better::zero}},
    {.name = "probe_failures",
     .unit = MetricUnit::count,
     .help = "Number of liveness, readiness and startup probes that timed out, were refused or got an error",
     .caption = {"failed probe~", Aggregation::total, Better::lower}},
    {.name = "ready_instances",
     .unit = MetricUnit::ratio,
     .help = "Mean number of instances that their supervisor considers ready. Undefined without a `deployment`",
     .caption = {"ready instances[ of ] on average", Aggregation::trailing, Better::higher}},
    {.name = "min_ready_instances",
     .unit = MetricUnit::count,
     .help = "Smallest number of ready instances at one time, counted as for `ready_instances`",
     .summary = "figure",
     .policy = "deployment.readiness_probe",
     .caption = {"ready instance~[ of ] at the lowest", Aggregation::so_far, Better::higher}},
};

constexpr CountedEvents kProbeFailures{kProbeTimedOut, kProbeRefused, kProbeFailed};

class LifecycleMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::event && (begins_phase(name) || kProbeFailures.contains(name));
  }

  void on_record(const Record& record) override {
    if (kProbeFailures.contains(record.name)) return probe_failures_.add(record.time);
    if (kStarting.is(record) && kStarting.of(record).restarts > 0) restarts_.add(record.time);
    if (record.name == kReady.id())
      ready_.insert(record.node);
    else
      ready_.erase(record.node);
    steps_.push_back({record.time, static_cast<double>(ready_.size())});
  }

  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (metric == "restarts") return restarts_.total();
    if (metric == "probe_failures") return probe_failures_.total();
    double area = 0, length = 0;
    std::optional<double> least;
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const Instant until = i + 1 < steps_.size() ? steps_[i + 1].time : end();
      const auto time = static_cast<double>(window().overlap(steps_[i].time, until).nanoseconds());
      if (time == 0) continue;
      area += steps_[i].ready * time;
      length += time;
      least = std::min(least.value_or(steps_[i].ready), steps_[i].ready);
    }
    return metric == "ready_instances" ? quotient_of(area, length) : least;
  }

 private:
  struct Step {
    Instant time;
    double ready = 0;
  };

  Count restarts_{window()}, probe_failures_{window()};
  std::set<NodeId> ready_;
  std::vector<Step> steps_;  // all are kept, because they are few and the window can slide
};

}  // namespace

constinit const MetricFamily lifecycle_metrics{
    "a supervisor", [](const NodeKind& kind) { return kind.parameters->find("deployment") != nullptr; },
    kLifecycleMetrics, make_measure<LifecycleMeasure>};

}  // namespace orrery::deployment
