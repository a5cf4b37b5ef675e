#include "patterns/strangler_fig/change_copier.h"

#include <algorithm>
#include <limits>

#include "parts/data/journal.h"
#include "parts/data/key_value.h"
#include "parts/data/log_capture.h"
#include "parts/events/event_domain.h"
#include "parts/server/server.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

constexpr std::int64_t kFetchedChanges = 200;
constexpr Duration kFetchWait = Duration::seconds(1);
constexpr Duration kCopyRetryPause = Duration::milliseconds(100);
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

std::int64_t position_of(const Positions& positions, std::size_t partition) {
  return partition < positions.size() ? positions[partition] : 0;
}

}  // namespace

ChangeCopier::ChangeCopier(const ParameterValues& values, CaptureCalls& calls, std::size_t released, OnFence on_fence)
    : values_(values),
      calls_(calls),
      on_fence_(std::move(on_fence)),
      lag_(values.distribution("lag")),
      counter_lead_(values.integer("counter_lead")),
      is_through_calls_(migrates_through_calls(&spec_of(values))),
      released_(released),
      loop_({.failure = {.backoff = {kCopyRetryPause, kCopyRetryPause}},
             .workers = std::numeric_limits<std::int64_t>::max(),
             .timer = kLag,
             .draws = kLag},
            *this) {
  loop_.use(this);
  const SystemGraph::Groups facades = facades_of(spec_of(values));
  const std::vector<SystemBehind> systems = systems_behind(values);
  for (const Call& call : (facades.empty() ? values : facades.front()->values).calls()) {
    const std::size_t system = sources_.size();
    sources_.push_back(
        {system_of(values).find(call.target)->nodes.front(), systems[system].stores.front(), systems[system].services});
    if (system == 0 || values.boolean("reverse")) sources_.back().log = std::make_unique<LogFollower>(rules_of(system));
  }
}

// Without a position, the backfill needs the whole history.
LogFollower::Rules ChangeCopier::rules_of(std::size_t system) {
  using OnGap = LogFollower::OnGap;
  const std::string& choice = values_.word("on_lost_position");
  const bool has_slot = has_replication_slots(store(system));
  return {.reader = {.source = &store(system),
                     .batch = kFetchedChanges,
                     .wait = kFetchWait,
                     .number = static_cast<std::int32_t>(system),
                     .stops_at_deleted = has_slot},
          .on_batch =
              [this, system](Context&, const EventBatch& batch) {
                if (system == 0) first_ends_.try_emplace(batch.partition, batch.end);
              },
          .cell = Name(std::string_view(store(system).name)),
          .commit_every = values_.duration(kCommitEvery.path),
          .commits_on_stop = values_.boolean(kCheckpointOnStop.path),
          .has_slot = has_slot,
          .on_lost = choice == "fail"   ? OnGap::fail
                     : choice == "slot" ? OnGap::skip
                                        : OnGap::read_missing,
          .on_missing = OnGap::read_missing};
}

void ChangeCopier::start(Context& ctx, const std::vector<Positions>& handed_down) {
  for (std::size_t system = 0; system < sources_.size(); ++system)
    if (const auto& log = sources_[system].log)
      log->start(ctx, system < handed_down.size() ? handed_down[system] : Positions());
}

void ChangeCopier::abandon(Context& ctx) {
  loop_.drop_recallable(ctx);
  for (const auto& [key, open] : open_)
    if (open.calling) loop_.drop(ctx, *open.calling);
}

void ChangeCopier::on_message(Context& ctx, const Envelope& envelope) {
  for (std::size_t system = 0; system < sources_.size(); ++system)
    if (const Source& source = sources_[system];
        source.log && !source.is_retired && source.log->on_message(ctx, envelope))
      return take_read(ctx, system);
}

void ChangeCopier::on_timer(Context& ctx, TimerId timer) {
  if (loop_.on_timer(ctx, timer)) return;
  for (std::size_t system = 0; system < sources_.size(); ++system)
    if (const auto& log = sources_[system].log; log && log->on_timer(ctx, timer)) return take_read(ctx, system);
}

void ChangeCopier::on_synced(Context& ctx, SyncId sync) {
  for (const Source& source : sources_)
    if (source.log) source.log->on_synced(ctx, sync);
}

void ChangeCopier::on_reset(Context& ctx, NodeId peer) {
  for (const Source& source : sources_)
    if (source.log) source.log->on_reset(ctx, peer);
}

void ChangeCopier::on_stop(Context& ctx) {
  for (const Source& source : sources_)
    if (source.log) source.log->on_stop(ctx);
}

void ChangeCopier::audit(Audit& audit) const {
  for (const Source& source : sources_)
    if (source.log) audit.copies_from(source.server, source.log->done());
  for (const auto& [key, open] : open_)
    for (const Change& change : open.changes) audit.will_copy(server(change.system), event_of(change));
}

void ChangeCopier::set_retired(Context& ctx, std::size_t route, bool is_retired) {
  Source& source = sources_[route + 1];
  if (std::exchange(source.is_retired, is_retired) && !is_retired && source.log) source.log->resume(ctx);
}

void ChangeCopier::release(Context& ctx, std::int64_t position) {
  const std::size_t route = released_++;
  LogFollower& log = *sources_[0].log;
  for (const Change& change : std::exchange(held_, {}))
    if (log.item(change.ticket).position < position && route_of(event_of(change).key) == route)
      log.finish(ctx, change.ticket);
    else
      enqueue(ctx, change);
  loop_.take_work(ctx);
}

std::vector<Positions> ChangeCopier::saved_positions() const {
  std::vector<Positions> all;
  all.reserve(sources_.size());
  for (const Source& source : sources_) all.push_back(source.log ? source.log->saved() : Positions());
  return all;
}

bool ChangeCopier::is_saving() const {
  return std::ranges::any_of(sources_, [](const Source& source) { return source.log && source.log->is_saving(); });
}

bool ChangeCopier::has_copied_history() const {
  return !first_ends_.empty() && std::ranges::all_of(first_ends_, [this](const auto& end) {
    return position_of(sources_[0].log->done(), static_cast<std::size_t>(end.first)) >= end.second;
  });
}

std::int64_t ChangeCopier::backlog(const FeedEndProbe::Answer& feed) const {
  const LogFollower& log = *sources_[0].log;
  std::int64_t changes = log.unfinished() - std::ssize(held_);
  for (const auto& [partition, end] : feed.ends)
    changes += std::max<std::int64_t>(0, end - position_of(log.read(), partition));
  return changes;
}

std::optional<ChangeCopier::Sequence> ChangeCopier::sequence_after(std::size_t system, std::int64_t end) const {
  return position_of(sources_[system].log->read(), 0) >= end ? std::optional(sequence_ + 1) : std::nullopt;
}

bool ChangeCopier::has_copied(std::size_t route, std::size_t system, Sequence before) const {
  const auto is_earlier = [&](const Change& change) { return change.system == system && change.sequence < before; };
  return std::ranges::none_of(open_, [&](const auto& of_key) {
    return route_of(of_key.first) == route && std::ranges::any_of(of_key.second.changes, is_earlier);
  });
}

// One operation creates a row and moves the counter on. A store that has done one of them for its user would leave the
// other out, so the counter is nobody's.
void ChangeCopier::take_read(Context& ctx, std::size_t system) {
  while (const LogFollower::Item* item = sources_[system].log->take()) {
    const StoredEvent& event = item->event;
    const Change change{system, item->ticket, ++sequence_, event.version - 1, event.key == KeyValueStore::kCounter};
    if (is_fence(event.key)) on_fence_(system, event, change.sequence);
    enqueue(ctx, change);
  }
  loop_.take_work(ctx);
}

bool ChangeCopier::needs_copy(const Change& change) {
  Source& source = sources_[change.system];
  const StoredEvent& event = event_of(change);
  if (is_fence(event.key) || (event.key == KeyValueStore::kCounter && (counter_lead_ == 0 || change.system > 0)))
    return false;
  const bool is_copy = std::ranges::count(spec_of(values_).nodes, event.origin.client) > 0;
  if (!is_through_calls_) return !is_copy && source.own.erase({event.key, event.version}) == 0;
  source.versions.set(static_cast<std::uint64_t>(event.key), std::max(event.version, source.version_of(event.key)));
  return !is_copy && sources_[target_of(change)].version_of(event.key) < event.version;
}

void ChangeCopier::enqueue(Context& ctx, const Change& change) {
  if (!needs_copy(change)) return sources_[change.system].log->finish(ctx, change.ticket);
  const std::int64_t key = event_of(change).key;
  if (!is_through_calls_ && change.system == 0 && key >= 0 && route_of(key) >= released_)
    return held_.push_back(change);
  std::deque<Change>& waiting = open_[key].changes;
  waiting.push_back(change);
  if (waiting.size() == 1) ready_.push_back(key);
}

// The loop has one change of a key at a time, so the event's key serves instead of a receipt.
std::optional<WorkQueue::Taken> ChangeCopier::take(Context&) {
  if (ready_.empty()) return {};
  const StoredEvent& event = event_of(open_.at(ready_.front()).changes.front());
  ready_.pop_front();
  return Taken{.event = event, .number = event.version};
}

const Distribution& ChangeCopier::service_time(const StoredEvent& event) const {
  return open_.at(event.key).has_lagged ? no_lag_ : lag_;
}

void ChangeCopier::apply(Context& ctx, Slot slot) {
  const StoredEvent& event = loop_.taken(slot).event;
  const std::int64_t key = event.key;
  OpenKey& open = open_.at(key);
  open.has_lagged = true;
  open.calling = slot;
  const Change& change = open.changes.front();
  Origin origin = change.is_own ? calls_.next_origin(ctx) : event.origin;
  if (is_through_calls_ && origin.answered_to != kRedeliverable) origin.answered_to = 0;
  Operation operation = repetition_of(event);
  operation.expected = change.expected;
  if (key == KeyValueStore::kCounter) operation.value += counter_lead_;
  const IdempotencyKey effect =
      change.is_own ? idempotency_key(origin) : key_at_facade(event, sources_[change.system].services);
  const Duration timeout = values_.calls()[target_of(change)].policies.duration("timeout");
  const Duration left = change.is_own || is_unlimited(timeout) ? Duration::max() : timeout + kReplayRetryTime;
  calls_.call(ctx, target_of(change), {origin, effect, operation, kDefaultWireSize, left}, key);
}

void ChangeCopier::on_call_end(Context& ctx, std::int64_t key, const CallEnd& end) {
  OpenKey& open = open_.at(key);
  // NOLINTNEXTLINE(bugprone-unchecked-optional-access): a key with an open call has its slot.
  const Slot slot = *std::exchange(open.calling, std::nullopt);
  Change& change = open.changes.front();
  const StoredEvent& event = event_of(change);
  Source& other = sources_[target_of(change)];
  // A service that recognises the user's operation reports success without a version. A fallback reports none, or an
  // earlier one.
  const bool is_written = end.is_ok && end.result.version >= (end.is_full ? 1 : event.version);
  const bool is_forgotten = was_answered_expired(end) ||
                            (end.is_ok && !is_written && (end.is_full || end.failure == orrery::Failure::timeout));
  if (is_forgotten && !std::exchange(change.is_own, true)) return apply(ctx, slot);
  if (is_written) {
    ctx.record(kChangeCopied,
               {.target = other.server, .entity = key, .source_version = event.version, .value = event.value});
    if (!change.is_own && !is_through_calls_) other.own.insert({key, end.result.version});
    loop_.finish(ctx, slot, Verdict::done);
  } else if (end.is_conflict()) {
    on_conflict(ctx, slot, change, end.result.version);
  } else {
    loop_.fail(ctx, slot);
  }
  loop_.take_work(ctx);
}

void ChangeCopier::on_conflict(Context& ctx, Slot slot, Change& change, std::int64_t other_version) {
  const StoredEvent& event = event_of(change);
  const auto record = [&](const EventOf<ChangeMismatch>& what) {
    ctx.record(what, {.target = server(target_of(change)),
                      .entity = event.key,
                      .source_version = event.version,
                      .target_version = other_version});
  };
  if (other_version >= event.version) {
    record(kChangeSkipped);
    return loop_.finish(ctx, slot, Verdict::recognised);
  }
  loop_.end_processing(ctx, slot, Span::End::failed);
  // A store may remember a conflict of the user's operation, so only the capture's own shows what it has now.
  const bool was_own = std::exchange(change.is_own, true);
  if (find_event_domain(event.what.id()) == nullptr) {
    record(kChangeForced);
    change.expected = other_version;
  } else if (was_own) {
    // The change stays first in its queue, so it blocks only its key. Verdict::block would mean all keys.
    record(kChangeBlocked);
    return loop_.drop(ctx, slot);
  }
  loop_.retry(ctx, slot, kCopyRetryPause);
}

void ChangeCopier::finish(Context& ctx, Receipt, const StoredEvent& event, Verdict) {
  const auto open = open_.find(event.key);
  std::deque<Change>& waiting = open->second.changes;
  const Change change = waiting.front();
  waiting.pop_front();
  if (waiting.empty())
    open_.erase(open);
  else
    ready_.push_back(event.key);
  sources_[change.system].log->finish(ctx, change.ticket);
}

}  // namespace orrery::strangler
