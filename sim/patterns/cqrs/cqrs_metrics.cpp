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
     .help = "Time from a write until a read model shows that write to queries. Each read model adds one sample per "
             "change. The oldest change still unapplied at the end of the run also counts",
     .summary = "p50 p99 max",
     .by_phase = "p99"},
    {.name = "catch_up_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a restarted read model takes to catch up on the changes it missed. Restarts with nothing to "
             "catch up on are not counted"},
    {.name = "holes_remembered",
     .unit = MetricUnit::count,
     .help = "Peak number of missing sequence numbers in the change log that a read model remembered in order to check "
             "for them again later"},
};

constexpr Metric kOfViews[] = {
    {.name = "changes_shown",
     .unit = MetricUnit::count,
     .help = "Changes that read models applied and made visible to queries. Changes replayed to rebuild a read model "
             "are not counted",
     .counts = {cqrs::kProjected}},
    {.name = "queries_too_early",
     .unit = MetricUnit::count,
     .help =
         "Queries that a read model refused because its data was still older than the version that the client required",
     .counts = {cqrs::kTooOld}},
};

constexpr Metric kOfRelays[] = {
    {.name = "changes_relayed",
     .unit = MetricUnit::count,
     .help = "Changes that relays read from a store and published to a topic, including duplicates",
     .counts = {cqrs::kRelayed},
     .summary = "figure"},
    {.name = "vain_reads",
     .unit = MetricUnit::count,
     .help = "Times a relay failed to read changes from a store's log because the store had already deleted them",
     .counts = {cqrs::kPositionGone}},
};

constexpr Metric kOfBacklogs[] = {
    {.name = "unrelayed_changes",
     .unit = MetricUnit::count,
     .help = "Peak number of changes that were written to a store but that a relay had not yet published to a topic",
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
