// The metrics of a LeaderWatch.
#include <algorithm>

#include "parts/metrics/leader_watch.h"

namespace orrery {

namespace {

constexpr Metric kOfLeaderPromise[] = {
    {.name = kVacancyMetric,
     .unit = MetricUnit::duration,
     .help =
         "Total length of the periods in which a group, or one of its replica sets or partitions, has no working "
         "leader. A leader or primary works if it runs and reaches as many members as it needs, such as a majority. "
         "A period counts if the group lacks those members at any time, or if it lasts more than twice as long as "
         "an ordinary election. Its beginning counts in the window in which that happens",
     .caption = {"total time without a working leader[ in ]", Aggregation::total, Better::zero},
     .harm = Harm::no_leader,
     .finding = "{group} had no {role} for {amount}"},
    {.name = kRivalryMetric,
     .unit = MetricUnit::duration,
     .help = "Total length of the periods in which two servers of a database both work as primary, for longer than a "
             "deposed primary takes to hear of its successor. For other kinds, an invariant forbids a second leader",
     .caption = {"total time with two primaries[ in ]", Aggregation::total, Better::zero},
     .harm = Harm::several_leaders,
     .finding = "{group} had more than one {role} for {amount}"}};

class LeaderPromiseMeasure final : public Measure {
 public:
  using Measure::Measure;

  void on_system(const SystemGraph& system) override {
    system_ = &system;
    for (const GroupSpec& group : system.groups())
      if (const auto leadership = leadership_of(group);
          leadership && std::ranges::any_of(group.nodes, [&](NodeId node) { return nodes().contains(node); }))
        watches_.try_emplace(&group, group, *leadership);
  }
  bool reads(RecordKind kind, NameId name) const override {
    return std::ranges::any_of(watches_, [&](const auto& one) { return one.second.reads(kind, name); });
  }
  // A leader depends on the other members of its group, whichever of them are selected.
  bool reads_all_nodes() const override { return true; }
  void on_record(const Record& record) override {
    if (const auto own = watches_.find(system_->group_of(record.node)); own != watches_.end()) own->second.take(record);
  }
  bool reads_faults() const override { return true; }
  void on_fault(const Record& record, const FaultVictims& victims) override {
    for (auto& [group, watch] : watches_) watch.take_fault(record, victims);
  }
  std::optional<double> figure(std::string_view metric, std::string_view /*statistic*/) const override {
    const auto total_until = [&](Instant time) {
      const Instant until = std::min(time, end());
      Duration total;
      for (const auto& [group, watch] : watches_)
        for (const LeaderWatch::Period& one :
             metric == kVacancyMetric ? watch.vacancies(until) : watch.rivalries(until))
          total = total + (one.end - one.begin);
      return total;
    };
    // The beginning of a period counts when it is known to be harm, so no later event changes a window.
    return static_cast<double>((total_until(window().end) - total_until(window().begin)).nanoseconds());
  }

 private:
  const SystemGraph* system_ = nullptr;
  std::map<const GroupSpec*, LeaderWatch> watches_;
};

bool promises_leader(const NodeKind& kind) { return kind.leadership != nullptr; }

}  // namespace

constinit const MetricFamily leader_promise_metrics{"a leader or primary", promises_leader, kOfLeaderPromise,
                                                    make_measure<LeaderPromiseMeasure>};

}  // namespace orrery
