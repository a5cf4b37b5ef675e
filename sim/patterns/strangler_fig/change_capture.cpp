#include "patterns/strangler_fig/change_capture.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/data/journal.h"
#include "parts/data/key_value.h"
#include "parts/data/log_capture.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/timer_key.h"
#include "parts/server/server.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

constexpr Name kPositionsCell{"positions"};
constexpr Bytes kPositionsSize = 24;
constexpr Name kSlotConfirmDue{"slot-confirm-due"};
constexpr Duration kSlotConfirmInterval = Duration::seconds(1);
constexpr std::int64_t kBatch = 200;
constexpr Duration kWait = Duration::seconds(1);
constexpr Duration kAskAgain = Duration::seconds(1);
constexpr Duration kRetryPause = Duration::milliseconds(100);
constexpr Duration kReplayRetryTime = Duration::seconds(1);

// The idempotency key that a write had at the facade, before so many services derived their own from it. A derivation
// cannot be reversed, so this repeats it from the client's key.
IdempotencyKey key_at_facade(const StoredEvent& event, std::int64_t services) {
  constexpr int kServicesBeforeFacade = 8;
  if (services == 0) return event.effect;
  IdempotencyKey at_facade = idempotency_key(event.origin), at_store = at_facade;
  for (std::int64_t i = 0; i < services; ++i) at_store = idempotency_key(at_store, 0);
  for (int i = 0; i <= kServicesBeforeFacade; ++i) {
    if (at_store == event.effect) return at_facade;
    at_facade = idempotency_key(at_facade, 0);
    at_store = idempotency_key(at_store, 0);
  }
  return event.effect;
}

}  // namespace

const Parameters ChangeCapture::parameters{
    {"lag", ParameterType::distribution, "20ms", "0ns..24h",
     "Delay before a write in one system (legacy or new) is copied to the other, including the time to convert its "
     "format"},
    {"reverse", ParameterType::boolean, "true", "",
     "Also copy writes from the new services to the legacy system, so that switching users back to the legacy system "
     "loses no data",
     against(harms::kLoss, "true",
             "true: copies writes in both directions|false: copies no writes back[ to the legacy system]")},
    {"counter_lead", ParameterType::integer, "1000", "0..1000000000",
     "Amount added to the legacy system's auto-increment id counter when it is copied to a new service, so that their "
     "ids do not collide. With 0, the counter is not copied and the new service's ids start at 1",
     against(harms::kFailures | harms::kWrong, "1000",
             "0: lets the new id sequence restart at 1|starts the new id sequence ahead of the old one")},
    {"backfill.batch", ParameterType::size, "1MiB", "1KiB..1GiB",
     "Size of each batch of the backfill, which copies existing legacy data to a new service"},
    {"backfill.pause", ParameterType::duration, "0ns", "0ns..24h",
     "Pause between batches while existing legacy data is copied to a new service (the backfill). Pausing leaves "
     "capacity for user requests"},
    {"backfill.max_lag", ParameterType::duration, "none", "10ms..24h",
     "The backfill waits while a standby of the new database lags by more than this, does not respond, or has an "
     "unknown lag. If unset, it ignores the standbys (gh-ost: --max-lag-millis)"},
    {"backfill.throttle", ParameterType::choice, "adaptive", "adaptive|threshold",
     "How the backfill keeps to backfill.max_lag. adaptive: it also limits its rate and its batches to what the "
     "standbys replay in that time; threshold: it runs at full speed below the limit, as gh-ost does, so the lag "
     "overshoots"},
    {"on_lost_position", ParameterType::choice, "snapshot", "fail|slot|snapshot",
     "What the capture does if a database has lost its replication slot, for example in a failover. fail: it copies "
     "nothing more from there; slot: it continues at a new slot, which can lose changes; snapshot: it reads the "
     "missing changes from the tables",
     against(harms::kLoss | harms::kBacklog, "snapshot")},
    kCheckpointOnStop,
};
const std::vector<Field> ChangeCapture::fields{kChangesOpen, calls::kBreaker, calls::kProbesPermitted,
                                               calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> ChangeCapture::events =
    calls::events_with({kChangeCopied, kChangeSkipped, kChangeForced, kBackfilled, kInSyncConfirmed, kLogPositionGone,
                        kLogPositionReset, kBatchBackfilled, kBackfillThrottled});
const std::vector<std::string_view> ChangeCapture::orders = calls::orders_with({});

std::unique_ptr<Node> ChangeCapture::make(const ParameterValues& values) {
  return std::make_unique<ChangeCapture>(values);
}

std::string ChangeCapture::contradiction(const ParameterValues& values) {
  if (values.calls().size() < 2)
    return "a change-capture needs at least two calls: the legacy system, then the new services in the facade's order";
  return contradiction_of_calls(values.calls());
}

ChangeCapture::ChangeCapture(const ParameterValues& values)
    : values_(values),
      lag_(values.distribution("lag")),
      is_reverse_(values.boolean("reverse")),
      counter_lead_(values.integer("counter_lead")),
      backfill_batch_(values.size("backfill.batch")),
      backfill_pause_(values.duration("backfill.pause")),
      callers_(values_.calls(), *this),
      routes_(services()) {}

void ChangeCapture::on_start(Context& ctx) {
  make_sources(ctx);
  begin(ctx, nullptr);
}

void ChangeCapture::on_restart(Context& ctx) {
  make_sources(ctx);
  const auto* kept = ctx.storage().read<std::vector<Positions>>(kPositionsCell);
  const std::size_t without_disk = is_through_calls_ ? 0 : services();
  backfilled_ = ready_ = kept == nullptr ? without_disk : static_cast<std::size_t>(kept->back().front());
  begin(ctx, kept);
}

void ChangeCapture::make_sources(Context& ctx) {
  const GroupSpec* self = system_of(values_).group_of(ctx.self());
  const SystemGraph::Groups facades = facades_of(*self);
  is_through_calls_ = migrates_through_calls(self);
  const std::vector<SystemBehind> systems = systems_behind(values_);
  for (const Call& call : (facades.empty() ? values_ : facades.front()->values).calls()) {
    const std::size_t number = sources_.size();
    Source& source = sources_.emplace_back();
    source.node = ctx.group(call.target).front();
    const GroupSpec* store = systems[number].stores.front();
    if (has_replication_slots(*store)) source.replicas = store->nodes;
    source.reader = as_source(*store).make_reader({.source = store,
                                                   .batch = kBatch,
                                                   .wait = kWait,
                                                   .number = static_cast<std::int32_t>(number),
                                                   .stops_at_deleted = !source.replicas.empty()},
                                                  *this);
    source.services = systems[number].services;
  }
  probe_ = std::make_unique<FeedEndProbe>(*systems[0].stores.front());
}

// The numbers of its operations begin at its clock: a store remembers those from before a crash.
void ChangeCapture::begin(Context& ctx, const std::vector<Positions>* kept) {
  written_ = ctx.clock().nanoseconds();
  callers_.start(ctx);
  for (std::size_t i = 0; i < sources_.size(); ++i) {
    if (kept != nullptr)
      for (const std::int64_t done : (*kept)[i]) sources_[i].partitions.push_back({done});
    if (i == 0 || is_reverse_) start_reading(ctx, i);
  }
  if (std::ranges::any_of(sources_, [](const Source& source) { return !source.replicas.empty(); }))
    confirm_positions(ctx);
  end_handler(ctx);
  backfill(ctx);
}

void ChangeCapture::start_reading(Context& ctx, std::size_t source) {
  Positions from;
  for (const Partition& partition : sources_[source].partitions) from.push_back(partition.next);
  sources_[source].reader->start(ctx, from, FeedHoles({}));
}

void ChangeCapture::on_message(Context& ctx, const Envelope& envelope) {
  const bool is_handled = callers_.on_message(ctx, envelope) || probe_->on_message(ctx, envelope) ||
                          match(
                              envelope, [&](const Drain& drain) { on_drain(ctx, envelope.from(), drain); },
                              [&](const KeysCopied& copied) { on_copied(ctx, copied); },
                              [&](const database::LagReport& report) {
                                if (copier_) copier_->on_lag(ctx, envelope.from(), report);
                              },
                              [&](const BacklogQuery& query) {
                                controller_ = envelope.from();
                                probe_->ask(ctx, query);
                              },
                              [&](const RouteNews& news) { on_news(ctx, envelope.from(), news); });
  for (reading_ = 0; !is_handled && reading_ < sources_.size(); ++reading_)
    if (!is_retired(reading_) && sources_[reading_].reader->on_message(ctx, envelope)) break;
  end_handler(ctx);
}

void ChangeCapture::on_timer(Context& ctx, TimerId timer) {
  if (timer == ask_again_) {
    backfill(ctx);
  } else if (timer == confirm_due_) {
    confirm_positions(ctx);
  } else if (const auto key = timers_.take(table_key(timer))) {
    is_fence(*key) ? raise_fence(ctx, *key) : write_next(ctx, *key);
  } else if (!callers_.on_timer(ctx, timer) && !probe_->on_timer(ctx, timer) &&
             !(copier_ && copier_->on_timer(ctx, timer))) {
    for (reading_ = 0; reading_ < sources_.size(); ++reading_)
      if (sources_[reading_].reader->on_timer(ctx, timer)) break;
  }
  end_handler(ctx);
}

void ChangeCapture::on_reset(Context& ctx, NodeId peer) {
  callers_.on_reset(ctx, peer);
  for (reading_ = 0; reading_ < sources_.size(); ++reading_) sources_[reading_].reader->on_reset(ctx, peer);
}

void ChangeCapture::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

bool ChangeCapture::audit(Context&, Audit& audit) {
  for (std::size_t source = 0; source < (is_reverse_ ? sources_.size() : 1); ++source) {
    Positions done;
    for (const Partition& partition : sources_[source].partitions) done.push_back(partition.done_to());
    audit.copies_from(sources_[source].node, std::move(done));
  }
  for (const auto& [key, changes] : changes_)
    for (const Change& change : changes) audit.will_copy(sources_[change.source].node, change.event);
  return true;
}

// Changes that are still open are copied after the restart.
void ChangeCapture::on_stop(Context& ctx) {
  if (!values_.boolean(kCheckpointOnStop.path)) return;
  keep_positions(ctx);
  stop_sync_ = ctx.storage().sync();
}

void ChangeCapture::on_events(Context& ctx, const EventBatch& batch) {
  const auto number = static_cast<std::size_t>(batch.partition);
  std::vector<Partition>& partitions = sources_[reading_].partitions;
  if (partitions.size() <= number) partitions.resize(number + 1);
  partitions[number].next = batch.next;
  if (!sources_[reading_].replicas.empty() && batch.first > batch.from) return on_gap(ctx, batch);
  if (!partitions[number].first_end) partitions[number].first_end = batch.end;
  for (std::size_t n = 0; n < batch.events->size(); ++n) {
    const StoredEvent& event = (*batch.events)[n];
    // One operation creates a row and moves the counter on: a store that has done one of them for its user knows its
    // effect, and would leave the other one out. The counter is nobody's.
    take(ctx, {reading_, number, batch.places[n].position, event, event.version - 1,
               event.key == KeyValueStore::kCounter, ++read_});
  }
}

// Without a position, the backfill needs the whole history.
void ChangeCapture::on_gap(Context& ctx, const EventBatch& batch) {
  Source& source = sources_[reading_];
  const std::string& choice = values_.word("on_lost_position");
  const bool takes_snapshot = choice == "snapshot" || batch.from == 0;
  if (choice == "fail" && !takes_snapshot) return ctx.record(kLogPositionGone, batch.source, batch.from, batch.first);
  ctx.record(kLogPositionReset, batch.source, batch.from, batch.first, takes_snapshot ? 1 : 0);
  if (takes_snapshot)
    send_to_replicas(ctx, source.replicas, BeginSnapshot{});
  else
    source.partitions.front().next = batch.first;
  start_reading(ctx, reading_);
}

// What is confirmed is on both sides, so a restarted capture may skip it.
void ChangeCapture::confirm_positions(Context& ctx) {
  confirm_due_ = ctx.set_timer(kSlotConfirmDue, kSlotConfirmInterval);
  for (const Source& source : sources_)
    if (!source.partitions.empty())
      send_to_replicas(ctx, source.replicas, ConfirmRead{source.partitions.front().done_to()});
}

void ChangeCapture::backfill(Context& ctx) {
  if (backfilled_ == services()) return;
  const auto route = static_cast<std::int64_t>(backfilled_);
  if (is_through_calls_) {
    copier_ = std::make_unique<BatchCopier>(values_, backfilled_, callers_, written_);
    return copier_->start(ctx);
  }
  ctx.send(sources_[0].node, CopyKeys{sources_[backfilled_ + 1].node, route, static_cast<std::int64_t>(services()),
                                      backfill_batch_, backfill_pause_});
  ctx.reset_timer(ask_again_, kBackfill, kAskAgain);
}

bool ChangeCapture::has_copied_history() const {
  const std::vector<Partition>& partitions = sources_[0].partitions;
  return !partitions.empty() && std::ranges::all_of(partitions, [](const Partition& partition) {
    return partition.done_to() >= partition.first_end.value_or(0);
  });
}

std::int64_t ChangeCapture::backlog(const FeedEndProbe::Answer& feed) const {
  const std::vector<Partition>& partitions = sources_[0].partitions;
  std::int64_t changes = -std::ssize(held_);
  for (const Partition& partition : partitions) changes += std::ssize(partition.open);
  for (const auto& [number, end] : feed.ends)
    changes += std::max<std::int64_t>(0, end - (number < partitions.size() ? partitions[number].next : 0));
  return changes;
}

void ChangeCapture::on_copied(Context& ctx, const KeysCopied& copied) {
  if (copied.remainder == static_cast<std::int64_t>(backfilled_)) end_backfill(ctx, copied.position);
}

// The changes before `position` came with the bulk copy.
void ChangeCapture::end_backfill(Context& ctx, std::int64_t position) {
  ctx.record(kBackfilled, sources_[++backfilled_].node, position);
  for (const Change& change : std::exchange(held_, {})) {
    sources_[0].partitions[change.partition].open.erase(change.position);
    if (change.position >= position || route_of(change.event.key) != backfilled_ - 1) take(ctx, change);
  }
  keep_positions(ctx);
  ready_kept_ = ctx.storage().sync();
  copier_.reset();
  backfill(ctx);
}

// Nobody may be sent to a new service that would be filled again after a crash.
void ChangeCapture::on_synced(Context& ctx, SyncId sync) {
  if (sync == stop_sync_) stop_sync_.reset();
  if (sync != ready_kept_) return;
  ready_ = backfilled_;
  if (controller_ != kNoNode) ctx.send(controller_, Backfilled{ready_});
}

void ChangeCapture::on_news(Context& ctx, NodeId controller, const RouteNews& news) {
  controller_ = controller;
  ctx.send(controller, Backfilled{ready_});
  // What was put off is not waited for any longer.
  std::erase_if(draining_, [&](const Draining& draining) {
    return draining.asked.route < news.routes->size() &&
           draining.asked.epoch < (*news.routes)[draining.asked.route].epoch;
  });
  for (std::size_t route = 0; route < news.routes->size(); ++route) {
    const bool was_retired = is_retired(route + 1);
    routes_.adopt(route, (*news.routes)[route]);
    if (is_reverse_ && was_retired && !is_retired(route + 1)) start_reading(ctx, route + 1);
  }
}

bool ChangeCapture::is_on_both_sides(Context& ctx, const Change& change) {
  Source& source = sources_[change.source];
  const StoredEvent& event = change.event;
  if (!is_through_calls_) return event.origin.client == ctx.self() || source.own.erase({event.key, event.version}) > 0;
  source.versions.set(static_cast<std::uint64_t>(event.key), std::max(event.version, source.version_of(event.key)));
  return event.origin.client == ctx.self() || sources_[target_of(change)].version_of(event.key) >= event.version;
}

void ChangeCapture::take(Context& ctx, Change change) {
  const std::int64_t key = change.event.key;
  if (is_fence(key)) return on_fence_read(change);
  if (is_on_both_sides(ctx, change)) return;
  if (key == KeyValueStore::kCounter && (counter_lead_ == 0 || change.source > 0)) return;
  sources_[change.source].partitions[change.partition].open.insert(change.position);
  if (!is_through_calls_ && change.source == 0 && key >= 0 && route_of(key) >= backfilled_)
    return held_.push_back(std::move(change));
  std::deque<Change>& waiting = changes_[key];
  waiting.push_back(std::move(change));
  if (waiting.size() > 1) return;
  timers_.set(table_key(ctx.set_timer(kLag, lag_.sample_duration(ctx.random(kLag)))), key);
}

void ChangeCapture::write_next(Context& ctx, std::int64_t key) {
  const Change& change = changes_.at(key).front();
  Origin origin = change.is_answered ? Origin{ctx.self(), ++written_} : change.event.origin;
  if (is_through_calls_ && origin.answered_to != kRedeliverable) origin.answered_to = 0;
  Operation operation{KeyValueStore::kPut, key, change.event.value};
  operation.expected = change.expected;
  operation.copied = change.event.lineage;
  if (key == KeyValueStore::kCounter) operation.value += counter_lead_;
  const IdempotencyKey effect =
      change.is_answered ? idempotency_key(origin) : key_at_facade(change.event, sources_[change.source].services);
  const Duration timeout = values_.calls()[target_of(change)].policies.duration("timeout");
  const Duration left = change.is_answered || is_unlimited(timeout) ? Duration::max() : timeout + kReplayRetryTime;
  callers_[target_of(change)].call(ctx, {origin, effect, operation, kDefaultWireSize, left},
                                   static_cast<std::uint64_t>(key));
}

void ChangeCapture::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto key = static_cast<std::int64_t>(ticket);
  if (key == BatchCopier::kTicket) return copier_->on_call_end(ctx, end);
  if (is_fence(key)) return on_fence_end(ctx, key, end);
  Change& change = changes_.at(key).front();
  Source& other = sources_[target_of(change)];
  const NodeId target = other.node;
  // A service that recognises the user's operation reports success without a version. A fallback reports none, or an
  // earlier one.
  const bool is_written = end.is_ok && end.result.version >= (end.is_full ? 1 : change.event.version);
  const bool is_forgotten =
      was_answered_expired(end) || (end.is_ok && !is_written && (end.is_full || end.failure == Failure::timeout));
  if (is_forgotten && !change.is_answered) {
    change.is_answered = true;
    return write_next(ctx, key);
  }
  if (is_written) {
    ctx.record(kChangeCopied, target, key, change.event.version, change.event.value);
    if (!change.is_answered && !is_through_calls_) other.own.insert({key, end.result.version});
    return finish(ctx, key);
  }
  if (end.is_conflict() && end.result.version >= change.event.version) {
    ctx.record(kChangeSkipped, target, key, change.event.version, end.result.version);
    return finish(ctx, key);
  }
  if (end.is_conflict()) {
    ctx.record(kChangeForced, target, key, change.event.version, end.result.version);
    change.expected = end.result.version;
    change.is_answered = true;
  }
  timers_.set(table_key(ctx.set_timer(kLag, kRetryPause)), key);
}

void ChangeCapture::finish(Context& ctx, std::int64_t key) {
  const auto waiting = changes_.find(key);
  const Change& change = waiting->second.front();
  sources_[change.source].partitions[change.partition].open.erase(change.position);
  waiting->second.pop_front();
  if (waiting->second.empty())
    changes_.erase(waiting);
  else
    timers_.set(table_key(ctx.set_timer(kLag, Duration())), key);
  keep_positions(ctx);
  if (++done_ % kBatch == 0) ctx.storage().sync();
}

// One element for each source, and a last one with the number of routes that are backfilled.
void ChangeCapture::keep_positions(Context& ctx) {
  std::vector<Positions> positions;
  for (const Source& source : sources_) {
    Positions& done = positions.emplace_back();
    for (const Partition& partition : source.partitions) done.push_back(partition.done_to());
  }
  positions.push_back({static_cast<std::int64_t>(backfilled_)});
  ctx.storage().write(kPositionsCell, std::move(positions), kPositionsSize);
}

void ChangeCapture::on_drain(Context& ctx, NodeId controller, const Drain& drain) {
  std::erase_if(draining_, [&](const Draining& draining) { return draining.asked.route == drain.route; });
  draining_.push_back({controller, drain});
  for (const std::size_t side : {0u, 1u}) raise_fence(ctx, fence_ticket(drain.route, side));
}

void ChangeCapture::raise_fence(Context& ctx, std::int64_t ticket) {
  for (const Draining& draining : draining_)
    for (const std::size_t side : {0u, 1u}) {
      const std::size_t route = draining.asked.route;
      if (fence_ticket(route, side) != ticket) continue;
      const Origin origin{ctx.self(), ++written_};
      const Operation operation{kRaise, fence_of(route), draining.asked.epoch};
      return callers_[side == 0 ? 0 : route + 1].call(
          ctx, {origin, idempotency_key(origin), operation, kDefaultWireSize, Duration::max()},
          static_cast<std::uint64_t>(ticket));
    }
}

// Where changes go one way the new system's feed is not read: its fence is all that is waited for.
void ChangeCapture::on_fence_end(Context& ctx, std::int64_t ticket, const CallEnd& end) {
  if (!end.is_ok || !end.is_full || end.result.version == 0) {
    timers_.set(table_key(ctx.set_timer(kLag, kRetryPause)), ticket);
  } else if (!is_reverse_) {
    for (Draining& draining : draining_)
      if (fence_ticket(draining.asked.route, 1) == ticket) draining.fences[1] = 0;
  }
}

void ChangeCapture::on_fence_read(const Change& fence) {
  for (Draining& draining : draining_)
    if (fence_of(draining.asked.route) == fence.event.key && draining.asked.epoch <= fence.event.value)
      draining.fences[fence.source == 0 ? 0 : 1] = fence.sequence;
}

bool ChangeCapture::is_drained(const Draining& draining) const {
  if (ready_ <= draining.asked.route || !draining.fences[0] || !draining.fences[1]) return false;
  if (!waits_for_writes()) return true;
  return std::none_of(changes_.begin(), changes_.end(), [&](const auto& of_key) {
    return route_of(of_key.first) == draining.asked.route &&
           std::any_of(of_key.second.begin(), of_key.second.end(), [&](const Change& change) {
             return change.sequence < *draining.fences[change.source == 0 ? 0 : 1];
           });
  });
}

void ChangeCapture::end_drains(Context& ctx) {
  std::erase_if(draining_, [&](const Draining& draining) {
    const Drain& asked = draining.asked;
    if (!is_drained(draining)) return false;
    ctx.record(kInSyncConfirmed, sources_[asked.route + 1].node, asked.from, asked.to, asked.epoch);
    ctx.send(draining.controller, Drained{asked.route, asked.epoch});
    return true;
  });
}

void ChangeCapture::end_handler(Context& ctx) {
  if (copier_ && copier_->is_done() && has_copied_history()) end_backfill(ctx, 0);
  end_drains(ctx);
  for (const FeedEndProbe::Answer& feed : probe_->take_answers())
    ctx.send(controller_, BacklogReport{feed.query.asked, backlog(feed)});
  ctx.hold_events(std::ssize(changes_));
  ctx.expose(kChangesOpen, static_cast<std::int64_t>(changes_.size()));
}

}  // namespace orrery::strangler
