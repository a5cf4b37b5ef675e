#include "patterns/circuit_breaker/breaker_metrics.h"

#include <algorithm>
#include <map>
#include <string>

#include "core/check.h"
#include "faults/fault.h"
#include "kit/node_kind.h"
#include "services/calls/call_events.h"

namespace orrery {

namespace {

constexpr Metric kOfBreakers[] = {
    {.name = "trips",
     .unit = MetricUnit::count,
     .help = "Number of times a circuit breaker went from closed to open and started rejecting calls; reopening after "
             "a failed test for recovery is not counted",
     .summary = "figure",
     .policy = "breaker"},
    {.name = "false_trips",
     .unit = MetricUnit::count,
     .help = "Number of times a circuit breaker opened although no injected fault directly affected the called service "
             "or the network path to it. If one breaker covers several services, an opening counts only when no fault "
             "is active anywhere",
     .summary = "figure",
     .policy = "breaker"},
    {.name = "breaker_open_time",
     .unit = MetricUnit::duration,
     .help = "Total time that circuit breakers spent open (rejecting calls), including when forced open. The times of "
             "several breakers are added together. Counting stops when a breaker's node crashes",
     .summary = "figure",
     .by_phase = "figure",
     .policy = "breaker"},
    {.name = "time_to_trip",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from the start of a fault in a called service until the caller's circuit breaker opens. If several "
             "faults are active, the latest is used. Openings without such a fault are not measured",
     .summary = "p50",
     .policy = "breaker"},
    {.name = "reopening_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of a circuit breaker's tests for recovery (half-open periods) that ended with the breaker "
             "opening again; undefined if no test finished"},
};

}  // namespace

constinit const MetricFamily breaker_metrics{"calls to services", has_all_policies, kOfBreakers,
                                             make_measure<BreakersMeasure>, true};

namespace {

constexpr Name kAdmittingOrProbing[] = {calls::kBreakerProbing, calls::kBreakerClosed, calls::kBreakerDisabled,
                                        calls::kBreakerMetricsOnly, calls::kBreakerReset};

constexpr RecordKind kKinds[] = {RecordKind::event, RecordKind::crashed};

}  // namespace

std::span<const RecordKind> BreakersMeasure::kinds() const { return kKinds; }

void BreakersMeasure::on_start(const RunInfo& info) {
  std::map<std::string, std::uint32_t> groups;
  for (const RunInfo::NodeInfo& node : info.nodes)
    group_of_.push_back(groups.try_emplace(node.group, static_cast<std::uint32_t>(groups.size())).first->second);
}

void BreakersMeasure::on_record(const Record& record) {
  if (!nodes().contains(record.node)) return;
  if (record.kind == RecordKind::crashed) {
    while (true) {
      const auto found = open_since_.lower_bound({record.node, NodeId{0}});
      if (found == open_since_.end() || found->first.first != record.node) break;
      close(found->first, record.time);
    }
  } else if (std::any_of(std::begin(kAdmittingOrProbing), std::end(kAdmittingOrProbing),
                         [&](Name event) { return record.name == event.id(); })) {
    close({record.node, record.peer}, record.time);
    if (record.name == calls::kBreakerClosed.id() && counts(record)) ++closed_;
  } else if (record.name == calls::kBreakerOpened.id() || record.name == calls::kBreakerReopened.id() ||
             record.name == calls::kBreakerOverdue.id() || record.name == calls::kBreakerForcedOpen.id()) {
    open_since_.try_emplace({record.node, record.peer}, record.time);
    if (record.name == calls::kBreakerReopened.id() && counts(record)) ++reopened_;
    if (record.name == calls::kBreakerOpened.id() && counts(record)) on_trip(record);
  }
}

// What strikes and is over at once, such as an order, leaves nothing in force.
void BreakersMeasure::on_fault(const Record& record, const FaultVictims& victims) {
  if (record.kind == RecordKind::fault_began) {
    const FaultVerb* verb = find_general_verb(NameId{static_cast<std::uint32_t>(record.a)});
    if (verb != nullptr && verb->lasting)
      faults_[record.name].push_back({victims, verb->name == kIsolateVerb, record.time});
  } else if (auto& strikes = faults_[record.name]; !strikes.empty()) {
    strikes.erase(strikes.begin());
  }
}

bool BreakersMeasure::concerns(const InForce& fault, const Record& trip) const {
  if (trip.peer == kNoNode) return true;
  const bool is_own = trip.c >= calls::kEndpointsOwn;
  const auto is_callee = [&](NodeId node) {
    return is_own ? node == trip.peer : group_of_[index(node)] == group_of_[index(trip.peer)];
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

void BreakersMeasure::on_trip(const Record& record) {
  ++trips_;
  std::optional<Instant> latest;
  for (const auto& [id, strikes] : faults_)
    for (const InForce& fault : strikes)
      if (concerns(fault, record)) latest = std::max(latest.value_or(fault.since), fault.since);
  if (latest) {
    time_to_trip_.add((record.time - *latest).nanoseconds());
  } else {
    ++false_trips_;
  }
}

void BreakersMeasure::close(std::pair<NodeId, NodeId> breaker, Instant at) {
  const auto open = open_since_.find(breaker);
  if (open == open_since_.end()) return;
  const Instant from = std::max(open->second, window().begin);
  const Instant to = std::min(at, window().end);
  if (from < to) open_time_ += to - from;
  open_since_.erase(open);
}

void BreakersMeasure::on_finish(Instant end) {
  // They stay open, so that the timeline can go on measuring.
  const auto open = open_since_;
  for (const auto& [breaker, since] : open) {
    close(breaker, end);
    open_since_[breaker] = end;
  }
}

std::optional<double> BreakersMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "trips") return static_cast<double>(trips_);
  if (metric == "false_trips") return static_cast<double>(false_trips_);
  if (metric == "breaker_open_time") return static_cast<double>(open_time_.nanoseconds());
  if (metric == "reopening_rate") {
    if (reopened_ + closed_ == 0) return std::nullopt;
    return static_cast<double>(reopened_) / static_cast<double>(reopened_ + closed_);
  }
  ORRERY_CHECK(metric == "time_to_trip", "a metric of breakers");
  return statistic_of(time_to_trip_, statistic);
}

}  // namespace orrery
