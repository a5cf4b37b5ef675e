#include "view/patterns/event_sourcing/log_model.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/data/orders.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/service_events.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

std::span<const Name> indexed_log_events() {
  using namespace event_sourcing;
  static constexpr Name kNames[] = {
      kAggregateLoaded, kAppendConflicted,        kAppendRepeated, kCommandRecognised, kSnapshotKept,
      kTruncated,       kStreamDeleted,           kRebuildFailed,  kSubscriptionBegan, consuming::kMessageDone,
      kEventRetried,    consuming::kDeadLettered, kEventsMissed,   kCompensated};
  return kNames;
}

}  // namespace

const EventDomain* domain_of(const GroupSpec& group) {
  for (const EventDomain& domain : event_domains())
    if (group.values.has("data") && group.values.word("data") == domain.name) return &domain;
  return nullptr;
}

std::string text_of_event(const StoredEvent& event) {
  if (event.value == 0) return std::string(event.what.text());
  return fmt::format("{} {}{}", event.what.text(), event.value, orders::unit_of(event.what) > 1 ? " ct" : "");
}

std::string entity_text(const Commit& commit) {
  return fmt::format("{} {}", find_event_domain(commit.name)->entity, commit.entity);
}

LogModel::LogModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& store) : store_(store), eras_(1) {
  history_.on_start(info.nodes);
  if (!has_event_log(*store.kind)) return;
  writers_ = system.linked_to(store, LinkType::stores_in);
  for (const GroupSpec* reader : system.linked_to(store, LinkType::reads))
    if (is_kind(*reader, "event-handler")) subscriptions_.push_back({reader});
}

std::vector<Name> LogModel::events() {
  std::vector<Name> names = CommitHistory::write_and_recovery_events();
  names.insert(names.end(), indexed_log_events().begin(), indexed_log_events().end());
  names.push_back(service::kEffectApplied);
  return names;
}

bool LogModel::follow(const Record& record) {
  if (record.kind == RecordKind::invoked && !has_event_log(*store_.kind)) {
    const auto invoked = record.as<records::Invoked>();
    commands_[invoked.operation] = {record.name, invoked.value};
  }
  if (record.kind == RecordKind::ordered) recorded_.add(record, record.node);
  if (record.kind == RecordKind::restarted) restarted_.insert(record.node);
  if (record.kind == RecordKind::resumed) resumed_[record.node].set(record.id, record.time);
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return false;
  const bool is_of_store = contains(store_, record.node);
  const bool is_indexed = std::ranges::count(indexed_log_events(), record.name, &Name::id) > 0;
  if (is_indexed) {
    recorded_.add(record, record.node);
    if (is_of_store && record.peer != kNoNode) recorded_.add(record, record.peer);
    if (const auto loaded = event_sourcing::kAggregateLoaded.in(record);
        loaded &&
        std::ranges::any_of(writers_, [&](const GroupSpec* group) { return contains(*group, record.node); })) {
      if (restarted_.erase(record.node) > 0) recoveries_.add(record, record.node);
      if (loaded->events > longest_replay_.latest()) longest_replay_.set(record.id, loaded->events);
    }
    for (Subscription& one : subscriptions_)
      if (contains(*one.group, is_of_store ? record.peer : record.node)) follow_subscription(record, one);
  }
  return (is_of_store && follow_store(record)) || is_indexed;
}

void LogModel::follow_subscription(const Record& record, Subscription& subscription) {
  using namespace event_sourcing;
  if (const auto began = kSubscriptionBegan.in(record)) subscription.position.set(record.id, began->position);
  if (const auto missed = kEventsMissed.in(record)) subscription.missed.change(record.id) += missed->events;
  const auto parked = consuming::kDeadLettered.in(record);
  if (!consuming::kMessageDone.is(record) && !parked) return;
  const std::int64_t position = parked ? parked->subject : consuming::kMessageDone.of(record).number;
  subscription.position.set(record.id, std::max(subscription.position.latest(), position + 1));
  if (parked) {
    parked_.set(record.id, position);
    if (!subscription.parked.insert(position).second) subscription.parked_again.add(record.id);
    return;
  }
  const HandledEvents::Order order = subscription.handled.add(record);
  if (order == HandledEvents::Order::repeated) subscription.repeated.add(record, record.node);
  if (order == HandledEvents::Order::late) subscription.late.add(record, record.node);
}

bool LogModel::follow_store(const Record& record) {
  const CommitHistory::Update update = history_.follow(record);
  if (update.kind == CommitHistory::Update::appended && history_.commits().back().form == Commit::Form::event) {
    append(history_.commits().back());
  } else if (update.kind == CommitHistory::Update::appended) {
    derive(history_.commits().back());
  } else if (update.kind == CommitHistory::Update::attributed) {
    find_duplicates(update.commit, record.id);
  } else if (update.kind == CommitHistory::Update::recovered && store_.nodes.size() == 1) {
    cut_to(history_.log_length(record.node), record.id);
  } else if (const auto snapshot = event_sourcing::kSnapshotKept.in(record)) {
    snapshot_versions_[snapshot->stream].set(record.id, snapshot->stream_version);
    if (const Commit* last = history_.find(record.node, snapshot->stream, snapshot->stream_version))
      snapshots_.set(record.id, last->position);
  }
  return update.kind != CommitHistory::Update::none;
}

void LogModel::derive(Commit commit) {
  const EventDomain* domain = domain_of(store_);
  const auto command = commands_.find(commit.origin.operation);
  if (domain == nullptr || command == commands_.end()) return;
  const auto what = std::ranges::find(domain->operations, command->second.first, &Name::id);
  if (what == domain->operations.end()) return;
  const Aggregate::Decision decision =
      aggregates_.entity(*domain, commit.entity)
          .decide({.what = *what, .key = commit.entity, .value = command->second.second}, {}, {});
  commit.form = Commit::Form::event;
  for (const StoredEvent& event : decision.events) {
    commit.name = event.what.id();
    commit.version = event.version;
    commit.value = event.value;
    append(commit);
  }
}

void LogModel::append(Commit commit) {
  commit.position = std::ssize(eras_.back().log);
  fold(commit, commit.made);
  if (state_after(commit, commit.made).is_invalid) invalid_.set(commit.made, commit.position);
}

void LogModel::fold(const Commit& commit, RecordId event) {
  eras_.back().log.push_back(commit);
  eras_.back().states.push_back(aggregates_.apply(commit));
  sagas_.add(commit);
  unfinished_.set(event, sagas_.totals());
}

void LogModel::cut_to(std::int64_t length, RecordId since) {
  if (length >= std::ssize(eras_.back().log)) return;
  const std::vector<Commit> kept(eras_.back().log.begin(), eras_.back().log.begin() + length);
  eras_.push_back({since});
  aggregates_ = {};
  sagas_ = {};
  unfinished_.set(since, {});
  for (const Commit& commit : kept) fold(commit, since);
}

void LogModel::find_duplicates(std::uint32_t first_commit, RecordId event) {
  for (std::uint32_t number = first_commit; number < history_.commits().size(); ++number) {
    const Commit& commit = history_.commits()[number];
    if (commit.origin.operation == 0) continue;
    const auto [known, is_new] = commits_.try_emplace({commit.origin.operation, commit.entity, commit.name}, number);
    if (!is_new && !history_.commits()[std::exchange(known->second, number)].is_erased())
      duplicates_.set(event, commit.position);
  }
}

const LogModel::Era& LogModel::era_at(RecordId now) const {
  return *std::prev(std::ranges::upper_bound(eras_, now, {}, &Era::since));
}

std::span<const Commit> LogModel::log(RecordId now) const {
  const std::vector<Commit>& all = era_at(now).log;
  return {all.begin(), std::ranges::upper_bound(all, now, {}, &Commit::made)};
}

LogModel::State LogModel::state_after(const Commit& commit, RecordId now) const {
  const FoldedLog::State& state = era_at(now).states.at(static_cast<std::size_t>(commit.position));
  return {state.text(), !state.fault().empty()};
}

bool LogModel::resumed_before(const Commit& commit) const {
  const Instant resumed = value_at(resumed_, commit.writer, commit.made);
  return resumed > Instant::start() && commit.time - resumed < Duration::milliseconds(500);
}

std::int64_t LogModel::behind(const Subscription& subscription, RecordId now) const {
  return std::max<std::int64_t>(0, std::ssize(log(now)) - subscription.position.at(now));
}

}  // namespace orrery::picture::diagrams
