#include "parts/deployment/resource_metrics.h"

#include <algorithm>
#include <map>

#include "base/core/resource_events.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"

namespace orrery::deployment {

namespace {

constexpr Metric kResourceMetrics[] = {
    {.name = "cpu_usage",
     .unit = MetricUnit::ratio,
     .help = "Mean number of cores in use, over all instances of groups with a `deployment`. CPU time and memory are "
             "sampled every 500 ms",
     .caption = {"cores in use", Aggregation::trailing}},
    {.name = "cpu_utilization",
     .unit = MetricUnit::percent,
     .help = "CPU time of the busiest instance, as a percentage of what its cores and its CPU limit allow while it "
             "runs. Undefined without either. An autoscaler compares with the request instead",
     .summary = "figure",
     .policy = "deployment.resources",
     .caption = {"of the CPU in use", Aggregation::trailing}},
    {.name = "cpu_throttled_share",
     .unit = MetricUnit::percent,
     .help = "Of the periods in which an instance with a CPU limit had work, the percentage in which its quota ran out",
     .summary = "figure",
     .policy = "deployment.resources.limits.cpu",
     .caption = {"of CPU periods throttled", Aggregation::trailing, Better::lower}},
    {.name = "memory_peak",
     .unit = MetricUnit::memory,
     .help = "Largest amount of memory that one instance used. Undefined without `deployment.memory`",
     .summary = "figure",
     .policy = "deployment.memory",
     .caption = {"of memory[ at ] at the peak", Aggregation::so_far, Better::lower}},
    {.name = "oom_kills",
     .unit = MetricUnit::count,
     .help = "Number of times that an instance was killed because it exceeded its memory limit",
     .summary = "figure",
     .policy = "deployment.resources.limits.memory",
     .caption = {"out-of-memory kill~", Aggregation::total, Better::zero}},
};

class ResourceMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override {
    if (kind == RecordKind::state) return name == resources::kMemoryUse.id();
    return kind == RecordKind::event && (name == resources::kCpuSampled.id() || name == resources::kThrottled.id() ||
                                         name == resources::kOutOfMemory.id());
  }

  void on_record(const Record& record) override {
    Process& process = processes_.try_emplace(record.node, window()).first->second;
    if (record.name == resources::kMemoryUse.id()) process.memory = record.as<records::State>().value;
    if (record.name == resources::kThrottled.id()) ++process.throttled;
    if (record.name == resources::kOutOfMemory.id()) kills_.add(record.time);
    if (record.name == resources::kCpuSampled.id()) add_sample(process, record);
  }

  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (metric == "oom_kills") return kills_.total();
    if (metric == "cpu_throttled_share")
      return quotient_of(std::min(throttled_.total(), periods_.total()), periods_.total());
    if (metric == "memory_peak") return memory_.maximum() > 0 ? std::optional(memory_.maximum()) : std::nullopt;
    double used = 0;
    std::optional<double> busiest;
    for (const auto& [node, process] : processes_) {
      used += process.used.total();
      // A part of a period can contain its whole quota.
      const double allowed = process.allowed.total();
      busiest = std::max(busiest, quotient_of(std::min(process.used.total(), allowed), allowed));
    }
    if (metric == "cpu_utilization" || processes_.empty()) return busiest;
    return quotient_of(used, static_cast<double>(window().length(end()).nanoseconds()));
  }

 private:
  struct Process {
    explicit Process(const Window& window) : used(window), allowed(window) {}

    Count used, allowed;
    std::int64_t memory = 0, throttled = 0;  // for the next sample
  };

  void add_sample(Process& process, const Record& sample) {
    // A sample describes the time before it.
    const Instant time = std::max(Instant(), sample.time - Duration::nanoseconds(1));
    const resources::CpuSampled cpu = resources::kCpuSampled.of(sample);
    process.used.add(time, cpu.cpu_time.nanoseconds());
    process.allowed.add(time, cpu.allowed_cpu_time.nanoseconds());
    periods_.add(time, cpu.periods);
    throttled_.add(time, std::exchange(process.throttled, 0));
    memory_.add(time, process.memory);
  }

  std::map<NodeId, Process> processes_;
  Count periods_{window()}, throttled_{window()}, memory_{window()}, kills_{window()};
};

}  // namespace

constinit const MetricFamily resource_metrics{
    "a deployment", [](const NodeKind& kind) { return kind.parameters->find("deployment") != nullptr; },
    kResourceMetrics, make_measure<ResourceMeasure>};

}  // namespace orrery::deployment
