#include "patterns/event_sourcing/event_store.h"

#include <algorithm>
#include <utility>

#include "parts/data/feed_numbers.h"
#include "parts/data/journal.h"
#include "parts/events/aggregate.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_reader.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/lag_survey.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/reset_after.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "patterns/event_sourcing/store_orders.h"

namespace orrery {

using namespace event_sourcing;

namespace {

constexpr Name kLogCell{"stream-events"}, kSnapshotCell{"snapshots"}, kCutCell{"stream-cuts"};
constexpr Name kFencesCell{"fences"}, kImportedCell{"imported-rows"}, kNumbersCell{"event-numbers"};
constexpr Bytes kCutSize = 24;

struct KeptSnapshot {
  std::int64_t key = 0;
  std::shared_ptr<const Aggregate::Snapshot> snapshot;
};

Parameters with_subscriptions(std::vector<Parameter> own) {
  const std::vector<Parameter> more = subscription_parameters();
  own.insert(own.end(), more.begin(), more.end());
  return Parameters(std::move(own));
}

std::vector<DomainEvent> with_stored_events(std::vector<DomainEvent> own) {
  for (const EventDomain& domain : event_domains()) own.insert(own.end(), domain.events.begin(), domain.events.end());
  return own;
}

// Recording needs only the name and the fields. The domain declares the look and the sentence.
EventOf<AppendedEvent> recorded_as(Name event) { return {event, Tone::plain, Weight::detail, {}}; }

}  // namespace

const Parameters EventStore::parameters = with_subscriptions({
    {"read_time", ParameterType::duration, "10us", "0ns..1s",
     "Disk read time per event when a stream is loaded; the store reads one stream at a time"},
    reset_after_setting("15s"),
    {"disk.sync", ParameterType::distribution, "uniform 1ms..3ms", "0ms..1min", "Duration of one disk sync (fsync)"},
    {"history", ParameterType::choice, "kept", "kept|since-snapshot",
     "Which events the store keeps. kept: every event; since-snapshot: only the events after each entity's latest "
     "snapshot (saved state)",
     against(harms::kLoss, "kept")},
    {"number_step", ParameterType::integer, "1", "1..1000",
     "Increment between the global sequence numbers of events; values above 1 leave permanent gaps (MySQL: "
     "auto_increment_increment)"},
    kCheckpointOnStop,
});
const std::vector<Field> EventStore::fields{kLogEnd};
const std::vector<DomainEvent> EventStore::events = with_stored_events(
    {kAppendConflicted, kAppendRepeated, store::kLogRecovered, kSnapshotKept, kTruncated, kStreamDeleted,
     kSubscriptionBegan, kEventsMissed, kEventRetried, consuming::kDeadLettered, kAnswerLate, service::kEffectApplied});
const std::vector<std::string_view> EventStore::orders{kReplayParked.text(), kTruncateStream.text(),
                                                       kDeleteStream.text()};

std::unique_ptr<Node> EventStore::make(const ParameterValues& values) { return std::make_unique<EventStore>(values); }

EventStore::EventStore(const ParameterValues& values)
    : values_(values),
      read_time_(values.duration("read_time")),
      keeps_history_(values.word("history") == "kept"),
      numbers_(values.integer("number_step")),
      feed_([this](Context&, std::int64_t from, std::int64_t count, Feed::Page& page) {
        for (std::int64_t number = from; number < from + count; ++number) {
          const std::optional<std::int64_t> position = numbers_.position_of(number);
          const StoredEvent* event = position ? log_.at(*position) : nullptr;
          if (event == nullptr) continue;  // a number that is not used, or an event that was removed
          page.events.push_back(*event);
          page.places.push_back({number, {}});
        }
      }) {}

void EventStore::on_start(Context& ctx) { ctx.expose(kLogEnd, log_.end()); }

void EventStore::on_restart(Context& ctx) {
  Storage& disk = ctx.storage();
  for (std::size_t n = disk.first(kLogCell); n < disk.length(kLogCell); ++n)
    log_.restore(disk.shared_entry<EventLog::Batch>(kLogCell, n));
  // A later snapshot of another schema can be of an earlier version.
  std::map<std::int64_t, std::int64_t> highest_versions;
  for (std::size_t n = disk.first(kSnapshotCell); n < disk.length(kSnapshotCell); ++n) {
    const auto& kept = disk.entry<KeptSnapshot>(kSnapshotCell, n);
    if (kept.snapshot->version > log_.version(kept.key)) continue;
    snapshots_[kept.key] = kept.snapshot;
    highest_versions[kept.key] = std::max(highest_versions[kept.key], kept.snapshot->version);
  }
  Digest past;
  for (std::int64_t position = 0; position < log_.end(); ++position) past.add(digest_of(*log_.at(position)));
  ctx.record(store::kLogRecovered, {.events = log_.end(), .digest = past.value()});
  if (!keeps_history_)
    for (const auto& [key, version] : highest_versions) carry_out(ctx, {key, version + 1});
  for (std::size_t n = disk.first(kCutCell); n < disk.length(kCutCell); ++n)
    carry_out(ctx, disk.entry<Cut>(kCutCell, n));
  outbox_.recall(ctx);
  if (const auto* fences = disk.read<decltype(fences_)>(kFencesCell)) fences_ = *fences;
  if (const auto* numbers = disk.read<EventNumbers>(kNumbersCell)) numbers_ = *numbers;
  if (numbers_.resume(log_.end(), first_unused_position(ctx))) disk.write(kNumbersCell, numbers_, kCutSize);
  shown_to_ = syncing_to_ = log_.end();
  feed_.grow_to(ctx, numbers_.feed_end(shown_to_));
  ctx.expose(kLogEnd, log_.end());
}

void EventStore::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (is_closed_ || outbox_.on_message(ctx, envelope)) return;
  match(
      envelope, [&](const AppendEvents& append) { on_append(ctx, from, append); },
      [&](const AwaitHandlers& await) { on_await(ctx, from, await); },
      [&](const RaiseFence& raise) { on_raise(ctx, from, raise); },
      [&](const ImportRows& rows) { on_import(ctx, from, rows); },
      [&](const LoadStream& load) { on_load(ctx, from, load); },
      [&](const KeepSnapshot& keep) { on_snapshot(ctx, from, keep); },
      [&](const Fetch& fetch) { feed_.on_fetch(ctx, from, fetch); },
      [&](const Subscribe& subscribe) {
        const auto [subscription, is_new] = subscriptions_.try_emplace(subscribe.subscription, subscribe.subscription,
                                                                       SubscriptionRules(values_), ctx.clock());
        subscription->second.on_subscribe(ctx, from, subscribe, log_, end());
        answer_what_is_handled(ctx);
      },
      [&](const EventAnswered& answer) {
        const auto subscription = subscriptions_.find(answer.subscription);
        if (subscription == subscriptions_.end()) return;
        subscription->second.on_answer(ctx, from, answer);
        go_on(ctx, subscription->second);
      });
}

void EventStore::on_timer(Context& ctx, TimerId timer) {
  if (timer == reading_) {
    const Load load = loads_.front();
    loads_.pop_front();
    ctx.send(load.from, read(load.request));
    return read_next(ctx);
  }
  if (feed_.on_timer(ctx, timer)) return;
  for (auto& [id, subscription] : subscriptions_)
    if (subscription.on_timer(ctx, timer)) return go_on(ctx, subscription);
}

void EventStore::on_order(Context& ctx, const Order& order) {
  if (order.what == kReplayParked) return replay_parked(ctx);
  const StreamOrder asked = StreamOrder::of(order.value);
  const std::int64_t version = log_.version(asked.stream);
  const Cut cut{asked.stream, std::max<std::int64_t>(1, version + 1 - asked.keep), order.what == kDeleteStream};
  if (version == 0) return ctx.reject_order("the stream does not exist");
  if (log_.state(cut.key) == EventLog::StreamState::buried) return ctx.reject_order("the stream is already deleted");
  if (!cut.is_buried && cut.first <= log_.first_version(cut.key))
    return ctx.reject_order("the stream has no more events than it is to keep");
  ctx.storage().append(kCutCell, cut, kCutSize);
  ctx.storage().sync();
  carry_out(ctx, cut);
}

void EventStore::replay_parked(Context& ctx) {
  if (std::ranges::none_of(subscriptions_, [](const auto& one) { return one.second.has_parked(); }))
    return ctx.reject_order("no active subscription has parked events");
  for (auto& [id, subscription] : subscriptions_) {
    subscription.replay_parked();
    go_on(ctx, subscription);
  }
}

// The first checkpoint is for the case that the grace period ends before every handler has answered.
void EventStore::on_stop(Context& ctx) {
  if (values_.boolean(kCheckpointOnStop.path))
    for (auto& [id, subscription] : subscriptions_) subscription.checkpoint(ctx);
  close_if_settled(ctx);
}

void EventStore::close_if_settled(Context& ctx) {
  if (is_closed_ || std::ranges::any_of(subscriptions_, [](const auto& one) { return one.second.awaits_answers(); }))
    return;
  is_closed_ = true;
  if (values_.boolean(kCheckpointOnStop.path))
    for (auto& [id, subscription] : subscriptions_) subscription.checkpoint(ctx);
  closing_sync_ = ctx.storage().sync();
}

void EventStore::on_reset(Context& ctx, NodeId peer) {
  outbox_.on_reset(peer);
  for (auto& [id, subscription] : subscriptions_) {
    subscription.leave(ctx, peer);
    go_on(ctx, subscription);
  }
}

void EventStore::go_on(Context& ctx, Subscription& subscription) {
  subscription.go_on(ctx, log_, end());
  answer_what_is_handled(ctx);
  if (ctx.is_stopping()) close_if_settled(ctx);
}

void EventStore::on_append(Context& ctx, NodeId from, const AppendEvents& append) {
  if (is_outdated(append.fence))
    return ctx.send(from, EventsAppended{.ticket = append.ticket, .appended = {EventLog::Verdict::conflict}, .may_be_repeated = true, .is_fenced = true});
  EventsAppended answer{append.ticket, log_.append(append.key, append.expected, append.events)};
  switch (answer.appended.verdict) {
    case EventLog::Verdict::conflict:
    case EventLog::Verdict::mixed:
      ctx.record(kAppendConflicted, {.writer = from,
                                     .expected_version = append.expected,
                                     .actual_version = answer.appended.version,
                                     .stream = append.key});
      answer.may_be_repeated = append.expected + 1 < log_.first_version(append.key);
      return ctx.send(from, answer);
    case EventLog::Verdict::repeated:
      answer.is_duplicate =
          log_.at(answer.appended.position)->origin.operation != append.events.front().origin.operation;
      ctx.record(kAppendRepeated, {.writer = from, .last_version = answer.appended.version, .stream = append.key});
      break;
    case EventLog::Verdict::appended: {
      const auto& batch = log_.latest();
      ctx.storage().append_shared(kLogCell, batch, static_cast<Bytes>(batch->size()) * kEventSize);
      disk_.wrote();
      for (const StoredEvent& event : *batch) {
        ctx.record(recorded_as(event.what),
                   {.writer = from, .key = event.key, .version = event.version, .value = event.value});
        journal(ctx).applied(ctx.self(), event);
      }
      const StoredEvent& event = batch->front();
      ctx.record(service::kEffectApplied, {.caller = from,
                                           .operation = event.origin.operation,
                                           .idempotency_key = event.effect,
                                           .client = event.origin.client});
      ctx.expose(kLogEnd, log_.end());
    }
  }
  answer_when_durable(ctx, from, answer, append.waits_for_handlers);
}

void EventStore::on_raise(Context& ctx, NodeId from, const RaiseFence& raise) {
  std::int64_t& epoch = fences_[raise.fence.entity];
  epoch = std::max(epoch, raise.fence.epoch);
  ctx.storage().write(kFencesCell, fences_, kMessageSize);
  disk_.wrote();
  answer_when_durable(ctx, from, {raise.ticket, {.version = epoch, .position = numbers_.feed_end(log_.end())}});
}

void EventStore::on_import(Context& ctx, NodeId from, const ImportRows& rows) {
  ctx.storage().append(kImportedCell, rows.size, rows.size);
  disk_.wrote();
  answer_when_durable(ctx, from, {rows.ticket, {}});
}

void EventStore::answer_when_durable(Context& ctx, NodeId to, const EventsAppended& answer, bool waits_for_handlers) {
  if (disk_.is_durable(disk_.latest())) return answer_append(ctx, to, answer, waits_for_handlers);
  unsynced_.push_back({disk_.latest(), to, answer, waits_for_handlers});
  if (disk_.begin_sync(ctx)) syncing_to_ = log_.end();
}

void EventStore::on_synced(Context& ctx, SyncId sync) {
  if (closing_sync_ == sync) closing_sync_.reset();
  if (!disk_.on_synced(sync)) return;
  const std::int64_t durable_to = syncing_to_;
  for (; !unsynced_.empty() && disk_.is_durable(unsynced_.front().write); unsynced_.pop_front()) {
    const Unsynced& next = unsynced_.front();
    if (const auto* answer = std::get_if<EventsAppended>(&next.what))
      answer_append(ctx, next.to, *answer, next.waits_for_handlers);
    else
      loads_.push_back({next.to, std::get<LoadStream>(next.what)});
  }
  if (disk_.begin_sync(ctx)) syncing_to_ = log_.end();
  if (!loads_.empty() && reading_ == TimerId{}) read_next(ctx);
  show_up_to(ctx, durable_to);
}

void EventStore::answer_append(Context& ctx, NodeId to, const EventsAppended& answer, bool waits_for_handlers) {
  if (!waits_for_handlers) return ctx.send(to, answer);
  unhandled_.push_back({to, answer});
  answer_what_is_handled(ctx);
}

void EventStore::on_await(Context& ctx, NodeId from, const AwaitHandlers& await) {
  const bool is_stored = await.version >= log_.first_version(await.key) && await.version <= log_.version(await.key);
  EventsAppended answer{await.ticket, {}};
  answer.appended.verdict = EventLog::Verdict::repeated;
  answer.appended.version = await.version;
  if (is_stored) answer.appended.position = log_.position(await.key, await.version);
  answer_append(ctx, from, answer, is_stored);
}

// After a restart, a deployed handler group has no subscription until it reconnects.
bool EventStore::awaits_subscription(Context& ctx) const {
  const SystemGraph& system = system_of(values_);
  const GroupSpec* self = system.group_of(ctx.self());
  return self != nullptr && std::ranges::any_of(system.linked_to(*self, LinkType::reads), [&](const GroupSpec* group) {
           return group->kind->name == "event-handler" &&
                  group->values.duration("begins_at") <= ctx.clock().since_start() &&
                  !subscriptions_.contains(index(group->nodes.front()));
         });
}

void EventStore::answer_what_is_handled(Context& ctx) {
  if (unhandled_.empty() || awaits_subscription(ctx)) return;
  std::erase_if(unhandled_, [&](const Unhandled& waiting) {
    for (const auto& [id, subscription] : subscriptions_)
      if (subscription.handled_to() <= waiting.answer.appended.position) return false;
    ctx.send(waiting.to, waiting.answer);
    return true;
  });
}

// Who loads a stream that is being written to waits for the disk: otherwise it would decide on what is outdated
// already.
void EventStore::on_load(Context& ctx, NodeId from, const LoadStream& load) {
  const std::int64_t version = log_.version(load.key);
  if (version >= log_.first_version(load.key) && log_.position(load.key, version) >= end()) {
    unsynced_.push_back({disk_.latest(), from, load, false});
    return;
  }
  loads_.push_back({from, load});
  if (reading_ == TimerId{}) read_next(ctx);
}

void EventStore::read_next(Context& ctx) {
  reading_ = TimerId{};
  if (loads_.empty()) return;
  const LoadStream& load = loads_.front().request;
  const auto snapshot = snapshots_.find(load.key);
  const bool fits = snapshot != snapshots_.end() && snapshot->second->schema == load.schema;
  const std::int64_t count =
      log_.version(load.key) - (fits ? snapshot->second->version : log_.first_version(load.key) - 1);
  reading_ = ctx.set_timer(kRead, read_time_ * std::max<std::int64_t>(count, 1));
}

StreamLoaded EventStore::read(const LoadStream& load) const {
  StreamLoaded loaded;
  loaded.ticket = load.ticket;
  loaded.is_fenced = is_outdated(load.fence);
  if (loaded.is_fenced) return loaded;
  std::int64_t from = 1;
  const auto snapshot = snapshots_.find(load.key);
  if (snapshot != snapshots_.end() && snapshot->second->schema == load.schema) {
    loaded.snapshot = snapshot->second;
    from = loaded.snapshot->version + 1;
  }
  loaded.is_complete = log_.first_version(load.key) <= from;
  loaded.is_buried = log_.state(load.key) == EventLog::StreamState::buried;
  const std::int64_t first = std::max(from, log_.first_version(load.key)), last = log_.version(load.key);
  if (first <= last) loaded.events.reserve(static_cast<std::size_t>(last - first + 1));
  for (std::int64_t version = first; version <= last; ++version) {
    const std::int64_t position = log_.position(load.key, version);
    if (position >= end()) break;
    loaded.events.push_back(*log_.at(position));
  }
  return loaded;
}

void EventStore::on_snapshot(Context& ctx, NodeId from, const KeepSnapshot& keep) {
  auto& newest = snapshots_[keep.key];
  const std::int64_t version = keep.snapshot->version;
  if (newest != nullptr && newest->schema == keep.snapshot->schema && newest->version >= version) return;
  newest = keep.snapshot;
  ctx.storage().append(kSnapshotCell, KeptSnapshot{keep.key, keep.snapshot}, keep.snapshot->part.size);
  ctx.record(kSnapshotKept,
             {.writer = from, .stream = keep.key, .stream_version = version, .digest = keep.snapshot->digest});
  if (!keeps_history_) drop_before_snapshot(ctx, keep.key);
}

void EventStore::drop_before_snapshot(Context& ctx, std::int64_t key) {
  carry_out(ctx, {key, snapshots_.at(key)->version + 1});
}

void EventStore::carry_out(Context& ctx, const Cut& cut) {
  if (cut.is_buried) {
    log_.bury(cut.key);
    snapshots_.erase(cut.key);
  } else {
    log_.truncate(cut.key, cut.first);
  }
  const std::int64_t gone = log_.scavenge(cut.key);
  if (cut.is_buried)
    ctx.record(kStreamDeleted, {.stream = cut.key, .deleted = gone});
  else if (gone > 0)
    ctx.record(kTruncated, {.stream = cut.key, .first_version = log_.first_version(cut.key), .deleted = gone});
}

void EventStore::show_up_to(Context& ctx, std::int64_t position) {
  shown_to_ = position;
  feed_.grow_to(ctx, numbers_.feed_end(position));
  for (auto& [id, subscription] : subscriptions_) subscription.go_on(ctx, log_, position);
  answer_what_is_handled(ctx);
}

void EventStore::report_lag(LagSurvey& survey) {
  if (const auto found = subscriptions_.find(index(survey.readers().nodes.front())); found != subscriptions_.end())
    survey.set_backlog(found->second.backlog(end()));
}

bool EventStore::audit(Context&, Audit& audit) {
  log_.for_each_lineage([&](std::int64_t key, Lineage lineage) {
    // A stream that has lost its beginning cannot be folded.
    if (!audit.wants_events() || log_.state(key) != EventLog::StreamState::open)
      return audit.holds(key, lineage, std::nullopt);
    const EventDomain& domain = *find_event_domain(log_.at(log_.position(key, 1))->what.id());
    Aggregate entity(domain, domain.schemas);
    for (std::int64_t version = 1; version <= log_.version(key); ++version)
      entity.evolve(*log_.at(log_.position(key, version)));
    audit.holds(key, lineage, entity.read(key).value);
  });
  for (const Envelope& envelope : audit.inbound())
    if (const auto* append = envelope.as<AppendEvents>()) audit.carries(append->events.front().origin);
  if (!audit.wants_events()) return true;
  outbox_.audit(audit);
  for (std::int64_t position = 0; position < log_.end(); ++position)
    if (const StoredEvent* event = log_.at(position))
      audit.offers(Audit::kOwnPartition, numbers_.number_of(position), *event);
  for (const auto& [id, subscription] : subscriptions_) subscription.audit(audit, log_, numbers_);
  return true;
}

}  // namespace orrery
