#include "patterns/cqrs/cqrs_metrics.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/request_events.h"
#include "parts/protocol/fence.h"
#include "parts/pubsub/broker_events.h"

namespace orrery {

namespace {

constexpr Metric kOfProjection[] = {
    {.name = "projection_lag",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from a write until a read model shows that write to queries. Each read model adds one sample per "
             "change. The oldest change still unapplied at the end of the run also counts, and a bound counts every "
             "such change with its age",
     .summary = "p50 p99 max",
     .by_phase = "p99",
     .caption = {"lag of the read model[ ]", Aggregation::trailing, Better::lower},
     .finding = "{group} fell up to {amount} behind"},  // for the results of earlier releases
    {.name = "catch_up_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a restarted read model takes to catch up on the changes it missed. Restarts with nothing to "
             "catch up on are not counted",
     .caption = {"time[ for ] to catch up", Aggregation::so_far, Better::lower}},
    {.name = "gaps_tracked",
     .unit = MetricUnit::count,
     .help = "Peak number of missing sequence numbers in the change log that a read model remembered in order to check "
             "for them again later",
     .caption = {"largest number of gaps tracked[ by ]", Aggregation::so_far, Better::lower}},
};

constexpr Metric kOfViews[] = {
    {.name = "changes_applied",
     .unit = MetricUnit::count,
     .help = "Changes that read models applied and made visible to queries. Changes replayed to rebuild a read model "
             "are not counted",
     .counts = {cqrs::kProjected},
     .caption = {"change~ applied to the read model[ ]"}},
    {.name = "queries_too_early",
     .unit = MetricUnit::count,
     .help =
         "Queries that a read model refused because its data was still older than the version that the client required",
     .counts = {cqrs::kTooOld},
     .caption = {"read~ refused as too early[ by ]", Aggregation::total, Better::lower}},
};

constexpr Metric kOfRelays[] = {
    {.name = "changes_relayed",
     .unit = MetricUnit::count,
     .help = "Changes that relays read from a store and published to a topic, including duplicates",
     .counts = {consuming::kMessageDone},
     .summary = "figure",
     .caption = {"change~ published[ by ]"}},
    {.name = "truncated_log_reads",
     .unit = MetricUnit::count,
     .help = "Times a relay failed to read changes from a store's log because the store had already deleted them",
     .counts = {cqrs::kPositionGone},
     .caption = {"read~[ by ] found the log deleted", Aggregation::total, Better::zero}},
};

constexpr Metric kOfBacklogs[] = {
    {.name = "unrelayed_changes",
     .unit = MetricUnit::count,
     .help = "Peak number of changes that were written to a store but that a relay had not yet published to a topic",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"largest backlog of unpublished changes", Aggregation::so_far, Better::lower}},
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

bool ProjectionMeasure::reads(RecordKind kind, NameId name) const {
  if (kind == RecordKind::state) return name == cqrs::kBehind.id() || name == cqrs::kHoles.id();
  if (kind != RecordKind::event) return kind == RecordKind::restarted || kind == RecordKind::crashed;
  std::vector<Name> events = CommitHistory::write_and_recovery_events();
  events.insert(events.end(), {cqrs::kFedBy, cqrs::kProjected, consuming::kMessageDone, pubsub::kMessageStored});
  return std::ranges::count(events, name, &Name::id) > 0;
}

void ProjectionMeasure::on_record(const Record& record) {
  // A change of the window can be applied after it, so the history goes on.
  if (keeps_history_at(window().date_of_request(Instant::start(), record.time))) commits_.follow(record);
  if (record.kind == RecordKind::restarted && nodes().contains(record.node)) {
    back_[record.node] = {record.time, false};
    if (const auto shown = shown_.find(record.node); shown != shown_.end()) shown->second.forget_items();
  }
  if (record.kind == RecordKind::state && record.name == cqrs::kBehind.name.id()) follow_behind(record);
  if (record.kind != RecordKind::event) return follow_holes(record);
  if (has_publishers_) follow_messages(record);
  if (!nodes().contains(record.node)) return;
  if (const auto fed = cqrs::kFedBy.in(record); fed && fed->is_broker) has_publishers_ = true;
  if (record.name != cqrs::kProjected.id()) return;
  const auto fate = [this, view = record.node](const Commit& commit) {
    const auto shown = shown_.find(view);
    return shown == shown_.end() ? FollowedCommits::Fate::pending : shown->second.fate_of(item_of(commit));
  };
  const Commit* change = commits().find(record.node, cqrs::kProjected.of(record), fate);
  is_unknown_ = change == nullptr;
  if (change == nullptr) return;
  const ReaderProgress::Item item = item_of(*change);
  if (!shown_[record.node].finish(item)) return;  // a redelivery
  std::vector<bool>& was_shown = was_shown_[record.node];
  was_shown.resize(commits().all().size());
  // Applying a change again after a restart says nothing about the period of its write.
  const Instant date = was_shown[item.number] ? record.time : window().date_of_request(change->time, record.time);
  was_shown[item.number] = true;
  lag_.add(date, (record.time - change->time).nanoseconds());
}

ReaderProgress::Item ProjectionMeasure::item_of(const Commit& commit) const {
  return {static_cast<std::size_t>(&commit - commits().all().data()), commit.store,
          commit.position == kNoPosition ? commit.time.nanoseconds() : commit.position};
}

void ProjectionMeasure::follow_holes(const Record& record) {
  const bool is_crash = record.kind == RecordKind::crashed;
  if (nodes().contains(record.node) && (is_crash || record.name == cqrs::kHoles.id()))
    holes_.try_emplace(record.node, window())
        .first->second.set(record.time, is_crash ? 0 : record.as<records::State>().value);
}

// `message_done` directly follows the `projected` of the same message.
void ProjectionMeasure::follow_messages(const Record& record) {
  if (const auto stored = pubsub::kMessageStored.in(record)) {
    const auto operation = static_cast<std::uint64_t>(stored->operation);
    if (!published_.contains(operation)) published_.set(operation, record.time);
  }
  const auto done = consuming::kMessageDone.in(record);
  if (!done || !std::exchange(is_unknown_, false)) return;
  const auto operation = static_cast<std::uint64_t>(done->operation);
  if (const Instant* published = published_.find(operation))
    lag_.add(window().date_of_request(*published, record.time), (record.time - *published).nanoseconds());
}

std::size_t ProjectionMeasure::next_unapplied(NodeId view, const ReaderProgress& shown, std::size_t from) const {
  std::set<NodeId> groups = commits().origins_of(view);
  const bool reads_all_stores = !groups.empty();
  for (const auto& [node, rank] : shown.ranks()) groups.insert(commits().first_of_group(node));
  for (; from < commits().all().size(); ++from) {
    const Commit& commit = commits().all()[from];
    if (commit.is_erased() || !groups.contains(commits().first_of_group(commit.store))) continue;
    if (shown.fate_of(item_of(commit)) == FollowedCommits::Fate::pending &&
        (reads_all_stores || shown.ranks().contains(commit.store)))
      break;
  }
  return from;
}

std::vector<std::int64_t> ProjectionMeasure::unapplied_ages(NodeId view, const ReaderProgress& shown, std::size_t limit) const {
  const std::span<const Commit> all = commits().all();
  std::vector<std::int64_t> ages;
  for (std::size_t at = searches_.at(view).next; ages.size() < limit; ++at) {
    at = next_unapplied(view, shown, at);
    if (at >= all.size() || all[at].time >= window().end) break;
    if (window().contains(window().date_of_request(all[at].time, end())))
      ages.push_back((end() - all[at].time).nanoseconds());
  }
  return ages;
}

void ProjectionMeasure::on_finish() {
  unapplied_.clear();
  for (const auto& [view, shown] : shown_) {
    Search& search = searches_[view];
    if (const std::size_t sources = commits().origins_of(view).size() + shown.ranks().size(); search.sources != sources)
      search = {sources};
    search.next = next_unapplied(view, shown, search.next);
    for (const std::int64_t age : unapplied_ages(view, shown, 1)) unapplied_.push_back(age);
  }
}

std::optional<FigureRange> ProjectionMeasure::range(std::string_view metric, std::string_view statistic,
                                                    std::span<const OpenRequest> /*open*/) const {
  if (metric != "projection_lag") return std::nullopt;
  std::vector<std::int64_t> ages;
  for (const auto& [view, shown] : shown_) {
    const std::vector<std::int64_t> own = unapplied_ages(view, shown, commits().all().size());
    // The oldest is a sample already.
    if (!own.empty()) ages.insert(ages.end(), own.begin() + 1, own.end());
  }
  return range_of_unfinished(histogram(metric), statistic, ages, 0);
}

void ProjectionMeasure::follow_behind(const Record& record) {
  const auto back = back_.find(record.node);
  if (back == back_.end()) return;
  if (record.as<records::State>().value > 0) {
    back->second.is_behind = true;
  } else if (back->second.is_behind) {
    catch_up_.add(record.time, (record.time - back->second.since).nanoseconds());
    back_.erase(back);
  }
}

std::optional<double> ProjectionMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric != "gaps_tracked") return statistic_of(histogram(metric), statistic);
  double most = 0;
  for (const auto& [view, holes] : holes_) most = std::max(most, holes.maximum(end()));
  return most;
}

Histogram ProjectionMeasure::histogram(std::string_view metric) const {
  if (metric == "catch_up_time") return catch_up_.summary();
  ORRERY_CHECK(metric == "projection_lag", "a metric of projections");
  return lag_.with(unapplied_);
}

namespace {

std::uint64_t backlog_key(const Commit& change) {
  return CommitHistory::key_of(change.store, change.entity, change.version);
}

}  // namespace

// A later commit can have the version of an erased one.
void BacklogMeasure::drop_erased() {
  for (const Commit& commit : commits().all())
    if (commit.is_erased() && commits().history().find(commit.store, commit.entity, commit.version) == nullptr)
      for (auto& [relays, backlog] : backlogs_) backlog.changes.take(backlog_key(commit));
}

void BacklogMeasure::on_record(const Record& record) {
  if (keeps_history_at(record.time)) update_ = commits_.take(record).kind;
  if (record.time >= window().end) return;
  const CommitHistory::Update::Kind update = history_keeper<BacklogMeasure>().update_;
  const Commit* committed = update == CommitHistory::Update::appended ? &commits().all().back() : nullptr;
  // A store that has recovered nothing shows that only with its next commit.
  if (update == CommitHistory::Update::recovered ||
      (committed != nullptr && commits().history().log_length(committed->store) == 1))
    drop_erased();
  if (committed != nullptr && is_fence(committed->entity)) return;
  if (const auto relay = cqrs::kRelayBegan.in(record); relay && nodes().contains(record.node))
    backlogs_[commits().first_of_group(record.node)].stores.insert(relay->store);
  std::size_t longest = 0;
  for (auto& [relays, backlog] : backlogs_) {
    if (committed != nullptr && (backlog.stores.contains(committed->store) ||
                                 commits().origins_of(relays).contains(commits().first_of_group(committed->store))))
      backlog.changes.set(backlog_key(*committed), true);
    if (const auto done = consuming::kMessageDone.in(record); done && commits().first_of_group(record.node) == relays)
      if (const Commit* relayed = commits().find(record.node, done->operation, done->key, done->number))
        backlog.changes.take(backlog_key(*relayed));
    longest = std::max(longest, backlog.changes.size());
  }
  longest_.set(record.time, static_cast<std::int64_t>(longest));
}

std::optional<double> BacklogMeasure::figure(std::string_view, std::string_view) const {
  return longest_.maximum(end());
}

}  // namespace orrery
