#include "patterns/leader_election/config/config_metrics.h"

#include <algorithm>
#include <map>
#include <vector>

#include "parts/calls/call_events.h"
#include "parts/coordination/config_events.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"
#include "patterns/leader_election/config/config_history.h"

namespace orrery::config {

namespace {

constexpr Metric kConfigMetrics[] = {
    {.name = "config_propagation_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from the commit of a configuration version in etcd or ZooKeeper until an instance applies it or a "
             "later one. One sample per instance and version; versions older than the process do not count",
     .summary = "p50 max",
     .policy = "config",
     .caption = {"time to apply a new configuration", Aggregation::so_far, Better::lower}},
    {.name = "stale_config_time",
     .unit = MetricUnit::duration,
     .help = "Total time during which at least one instance was up with an older configuration than the latest "
             "committed one",
     .summary = "figure",
     .policy = "config",
     .caption = {"total time with an outdated configuration", Aggregation::total, Better::lower}},
    {.name = "stale_config_attempts",
     .unit = MetricUnit::count,
     .help = "Number of call attempts that instances made while their configuration was older than the latest "
             "committed one",
     .summary = "figure",
     .policy = "config",
     .caption = {"call~[ from ] with an outdated configuration", Aggregation::total, Better::lower}},
};

// Reads all nodes, because the commits are events of other nodes.
class ConfigMeasure final : public Measure {
 public:
  using Measure::Measure;

  void on_system(const SystemGraph& system) override {
    for (const GroupSpec& group : system.groups()) {
      if (!group.values.has("config")) continue;
      for (const NodeId node : group.nodes)
        if (nodes().contains(node)) instances_.try_emplace(node);
    }
  }
  bool reads_all_nodes() const override { return !instances_.empty(); }
  bool reads(RecordKind kind, NameId) const override {
    return !instances_.empty() && (kind == RecordKind::event || kind == RecordKind::crashed);
  }

  void on_record(const Record& record) override {
    using enum ConfigHistory::Change;
    const ConfigHistory::Change change = history_.follow(record);
    if (change == committed)
      for (auto& [node, instance] : instances_) update(node, instance, record.time);
    const auto found = instances_.find(record.node);
    if (found == instances_.end()) return;
    Instance& instance = found->second;
    if (record.name == calls::kAttempted.id() && instance.is_stale) stale_attempts_.add(record.time);
    if (change == watching) instance.sampled = history_.version_of(kConfigWatched.of(record).key);
    if (change == applied) sample_propagation(instance, record);
    if (change != none) update(record.node, instance, record.time);
  }
  void on_finish() override { advance(end()); }

  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (instances_.empty()) return std::nullopt;
    if (metric == "stale_config_time") return static_cast<double>(stale_time_.total().nanoseconds());
    if (metric == "stale_config_attempts") return stale_attempts_.total();
    return propagation_.statistic(statistic);
  }
  Histogram histogram(std::string_view) const override { return propagation_.summary(); }

 private:
  struct Instance {
    std::int64_t sampled = 0;  // the versions up to this one need no sample
    bool is_stale = false;
  };

  void sample_propagation(Instance& instance, const Record& applied) {
    const std::int64_t key = history_.instance(applied.node).key;
    while (instance.sampled < std::min(kConfigReceived.of(applied).config_version, history_.version_of(key)))
      propagation_.add(applied.time, (applied.time - history_.commit_time(key, ++instance.sampled)).nanoseconds());
  }

  void update(NodeId node, Instance& instance, Instant now) {
    advance(now);
    const ConfigHistory::Instance known = history_.instance(node);
    stale_ -= instance.is_stale ? 1 : 0;
    instance.is_stale = known.key != 0 && known.applied < history_.version_of(known.key);
    stale_ += instance.is_stale ? 1 : 0;
  }

  void advance(Instant now) {
    if (stale_ > 0) stale_time_.add(advanced_to_, now);
    advanced_to_ = now;
  }

  std::map<NodeId, Instance> instances_;
  ConfigHistory history_;
  std::int64_t stale_ = 0;
  Instant advanced_to_;
  Periods stale_time_{window()};
  Count stale_attempts_{window()};
  Samples propagation_{window()};
};

}  // namespace

constinit const MetricFamily config_metrics{"a watched configuration",
                                            [](const NodeKind& kind) { return has_all_policies(kind); }, kConfigMetrics,
                                            make_measure<ConfigMeasure>};

}  // namespace orrery::config
