#include "patterns/cqrs/cqrs_metrics.h"

#include <algorithm>

#include "core/check.h"
#include "kit/node_kind.h"
#include "patterns/cqrs/cqrs_events.h"

namespace orrery {

namespace {

constexpr Metric kOfProjection[] = {
    {.name = "projection_lag",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from a write at the source until a read model serves it. One sample per change and read model, plus "
             "one for the oldest change still unapplied when the run ends",
     .summary = "p50 p99 max",
     .by_phase = "p99"},
    {.name = "catch_up_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help =
         "Time from a read model's restart until it has applied its backlog; one sample per restart with a backlog"},
    {.name = "holes_remembered",
     .unit = MetricUnit::count,
     .help =
         "Peak number of sequence gaps (missing log positions) that a read model tracked and stored in its checkpoint"},
};

constexpr Metric kOfViews[] = {
    {.name = "changes_shown",
     .unit = MetricUnit::count,
     .help = "Changes that read models applied to the views they serve; replay during a rebuild is not counted",
     .counts = {cqrs::kProjected}},
    {.name = "queries_too_early",
     .unit = MetricUnit::count,
     .help = "Queries that a read model refused because it did not reach the requested version in time",
     .counts = {cqrs::kTooOld}},
};

constexpr Metric kOfRelays[] = {
    {.name = "changes_relayed",
     .unit = MetricUnit::count,
     .help = "Changes that relays published to a topic, including duplicates",
     .counts = {cqrs::kRelayed},
     .summary = "figure"},
    {.name = "vain_reads",
     .unit = MetricUnit::count,
     .help = "Relay fetches that failed because the store had already deleted that part of its log",
     .counts = {cqrs::kPositionGone}},
};

constexpr Metric kOfBacklogs[] = {
    {.name = "unrelayed_changes",
     .unit = MetricUnit::count,
     .help = "Peak relay backlog: changes written to the store but not yet published, which the store must retain",
     .summary = "figure",
     .by_phase = "figure"},
};

bool is_relay(const NodeKind& kind) { return kind.name == "relay"; }

bool is_read_model(const NodeKind& kind) {
  return std::any_of(kind.events.begin(), kind.events.end(),
                     [](const DomainEvent& event) { return event.id() == cqrs::kProjected.id(); });
}

}  // namespace

constinit const MetricFamily projection_metrics{"read models", is_read_model, kOfProjection,
                                                make_measure<ProjectionMeasure>};
constinit const MetricFamily view_metrics{"read models", is_read_model, kOfViews};
constinit const MetricFamily relay_metrics{"changes to relay", is_relay, kOfRelays};
constinit const MetricFamily backlog_metrics{"changes to relay", is_relay, kOfBacklogs, make_measure<BacklogMeasure>};

void ProjectionMeasure::on_record(const Record& record) {
  if (record.kind == RecordKind::restarted && nodes().contains(record.node)) back_[record.node] = {record.time, false};
  if (record.kind == RecordKind::state && record.name == cqrs::kBehind.name.id()) follow_behind(record);
  if (record.kind == RecordKind::state && record.name == cqrs::kHoles.name.id() && counts(record))
    holes_ = std::max(holes_, record.a);
  if (record.kind != RecordKind::event) return;
  topics_.follow(record);
  stores_[record.node].follow(record);
  if (record.name != cqrs::kProjected.id() || !nodes().contains(record.node)) return;
  const NodeId store = topics_.store_behind(record.peer);
  const StoredLog::Change* change = stores_[store].find(record.b, record.c);
  if (change == nullptr) return;
  Shown& shown = shown_[record.node];
  shown = {store, std::max(shown.position, change->position)};
  if (counts(record)) lag_.add((record.time - change->time).nanoseconds());
}

void ProjectionMeasure::on_finish(Instant end) {
  if (!window().contains(end)) return;
  for (const auto& [view, shown] : shown_)
    if (const StoredLog::Change* change = stores_[shown.store].behind(shown.position))
      lag_.add((end - change->time).nanoseconds());
}

void ProjectionMeasure::follow_behind(const Record& record) {
  const auto back = back_.find(record.node);
  if (back == back_.end()) return;
  if (record.a > 0) {
    back->second.is_behind = true;
  } else if (back->second.is_behind) {
    if (counts(record)) catch_up_.add((record.time - back->second.since).nanoseconds());
    back_.erase(back);
  }
}

std::optional<double> ProjectionMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "catch_up_time") return statistic_of(catch_up_, statistic);
  if (metric == "holes_remembered") return static_cast<double>(holes_);
  ORRERY_CHECK(metric == "projection_lag", "a metric of projections");
  return statistic_of(lag_, statistic);
}

void BacklogMeasure::on_record(const Record& record) {
  if (record.kind != RecordKind::event) return;
  if (record.name == cqrs::kRelayBegan.id() && nodes().contains(record.node)) waiting_[record.peer];
  if (record.name == cqrs::kRelayed.id()) waiting_[record.peer].erase({record.b, record.c});
  StoredLog& store = stores_[record.node];
  if (store.follow(record))
    if (const auto waiting = waiting_.find(record.node); waiting != waiting_.end())
      waiting->second.insert({store.latest().entity, store.version_of(store.latest().entity)});
  if (!window().contains(record.time)) return;
  for (const auto& [node, changes] : waiting_) longest_ = std::max(longest_, changes.size());
}

std::optional<double> BacklogMeasure::figure(std::string_view, std::string_view) const {
  return static_cast<double>(longest_);
}

}  // namespace orrery
