#include "patterns/circuit_breaker/breaker_metrics.h"

#include <algorithm>
#include <map>
#include <string>

#include "base/core/check.h"
#include "engine/faults/fault.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfBreakers[] = {
    {.name = "trips",
     .unit = MetricUnit::count,
     .help = "Number of times a circuit breaker went from closed to open and started rejecting calls; reopening after "
             "a failed test for recovery is not counted",
     .summary = "figure",
     .policy = "breaker",
     .caption = {"breaker trip~"},
     .harm = Harm::mechanism,
     .finding = "the breaker of {group} opened {amount} time{s}"},
    {.name = "false_trips",
     .unit = MetricUnit::count,
     .help = "Number of times a circuit breaker opened although no injected fault directly affected the called service "
             "or the network path to it. If one breaker covers several services, an opening counts only when no fault "
             "is active anywhere",
     .summary = "figure",
     .policy = "breaker",
     .caption = {"breaker trip~ without a fault", Aggregation::total, Better::zero}},
    {.name = "breaker_open_time",
     .unit = MetricUnit::duration,
     .help = "Total time that circuit breakers spent open (rejecting calls), including when forced open. The times of "
             "several breakers are added together. Counting stops when a crash, a policy update or an endpoint's "
             "removal discards the breaker",
     .summary = "figure",
     .by_phase = "figure",
     .policy = "breaker",
     .caption = {"total time with the breaker[ of ] open", Aggregation::total, Better::lower}},
    {.name = "time_to_trip",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from the start of a fault in a called service until the caller's circuit breaker opens. If several "
             "faults are active, the latest is used. Openings without such a fault are not measured",
     .summary = "p50",
     .policy = "breaker",
     .caption = {"time until the breaker[ of ] opens", Aggregation::so_far, Better::lower}},
    {.name = "reopening_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of a circuit breaker's tests for recovery (half-open periods) that ended with the breaker "
             "opening again; undefined if no test finished",
     .caption = {"of half-open periods reopened the breaker[ of ]", Aggregation::so_far}},
};

}  // namespace

constinit const MetricFamily breaker_metrics{"calls to services", has_all_policies, kOfBreakers,
                                             make_measure<BreakersMeasure>, true};

bool BreakersMeasure::reads(RecordKind kind, NameId name) const {
  if (kind == RecordKind::event) return std::ranges::count(BreakerHistory::events(), name, &Name::id) > 0;
  return kind == RecordKind::crashed || kind == RecordKind::restarted;
}

void BreakersMeasure::on_start(const RunInfo& info) {
  std::map<std::string, std::uint32_t> groups;
  for (const RunInfo::NodeInfo& node : info.nodes)
    group_of_.push_back(groups.try_emplace(node.group, static_cast<std::uint32_t>(groups.size())).first->second);
}

void BreakersMeasure::on_record(const Record& record) {
  for (const BreakerHistory::Transition& transition : history_.follow(record)) {
    if (transition.ended.is_open()) open_time_.add(transition.ended.from(), transition.ended.to);
    if (transition.is_trip()) on_trip(transition.begun);
    if (transition.is_reopening()) reopened_.add(record.time);
    if (transition.is_recovery()) closed_.add(record.time);
  }
}

// What strikes and is over at once, such as an order, leaves nothing in force.
void BreakersMeasure::on_fault(const Record& record, const FaultVictims& victims) {
  if (record.kind == RecordKind::fault_began) {
    const FaultVerb* verb = find_general_verb(record.as<records::Fault>().verb);
    if (verb != nullptr && verb->lasting)
      faults_[record.name].push_back({victims, verb->name == kIsolateVerb, record.time});
  } else if (auto& strikes = faults_[record.name]; !strikes.empty()) {
    strikes.erase(strikes.begin());
  }
}

bool BreakersMeasure::concerns(const InForce& fault, const BreakerPeriod& trip) const {
  if (trip.callee == kNoNode) return true;
  const auto is_callee = [&](NodeId node) {
    return trip.is_per_endpoint ? node == trip.callee : group_of_[index(node)] == group_of_[index(trip.callee)];
  };
  const auto has_callee = [&](const std::vector<NodeId>& nodes) {
    return std::any_of(nodes.begin(), nodes.end(), is_callee);
  };
  const auto has_caller = [&](const std::vector<NodeId>& nodes) {
    return std::find(nodes.begin(), nodes.end(), trip.node) != nodes.end();
  };
  const FaultVictims& victims = fault.victims;
  return has_callee(victims.nodes) || (fault.is_isolation && has_caller(victims.nodes)) ||
         (has_caller(victims.from) && has_callee(victims.to)) || (has_callee(victims.from) && has_caller(victims.to));
}

void BreakersMeasure::on_trip(const BreakerPeriod& trip) {
  trips_.add(trip.from());
  std::optional<Instant> latest;
  for (const auto& [id, strikes] : faults_)
    for (const InForce& fault : strikes)
      if (concerns(fault, trip)) latest = std::max(latest.value_or(fault.since), fault.since);
  if (latest) {
    time_to_trip_.add(trip.from(), (trip.from() - *latest).nanoseconds());
  } else {
    false_trips_.add(trip.from());
  }
}

std::optional<double> BreakersMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "trips") return trips_.total();
  if (metric == "false_trips") return false_trips_.total();
  if (metric == "breaker_open_time") {
    Duration total = open_time_.total();
    for (const auto& [breaker, period] : history_.current())
      if (period.is_open()) total += window().overlap(period.from(), end());
    return static_cast<double>(total.nanoseconds());
  }
  if (metric == "reopening_rate") return quotient_of(reopened_.total(), reopened_.total() + closed_.total());
  ORRERY_CHECK(metric == "time_to_trip", "a metric of breakers");
  return time_to_trip_.statistic(statistic);
}

}  // namespace orrery
