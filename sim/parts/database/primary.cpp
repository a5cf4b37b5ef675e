#include "parts/database/primary.h"

#include <algorithm>

#include "parts/calls/reasons.h"
#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/database/database_events.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/store_events.h"

namespace orrery::database {

namespace {

using Standby = LogSenders::Standby;

constexpr Name kRenewalDue{"key-renewal"}, kFlushDue{"log-flush"};
constexpr Duration kCatchUpWait = Duration::milliseconds(2000);  // for the first standbys that a primary names

Data replay_all(Replica& replica) {
  replica.replay_to(replica.log.length());
  return replica.copy_of_tables();
}

}  // namespace

Primary::Primary(Context& ctx, Replica& replica, Server& server, const SystemGraph& system, Beginning beginning)
    : replica_(replica),
      server_(server),
      settings_(replica.settings),
      beginning_(beginning),
      began_(ctx.clock()),
      replayed_at_(began_ +
                   settings_.replay_time * replica.log.volume().between(replica.replayed(), replica.log.length())),
      first_(std::min(replica.log.volume().start_of_last(settings_.log_keep, replica.log.length()),
                      replica.slots.oldest().value_or(replica.log.length()))),
      committed_(replica.log.known_committed()),
      latest_(replay_all(replica)),
      senders_(ctx, replica, first_),
      changes_(ctx, replica, system) {
  const std::int64_t timeline = replica.control().timeline;
  // A crash can keep the control file of a promotion and lose its record.
  if (beginning >= Beginning::promotion || replica.log.end().timeline != timeline) {
    const std::int64_t id = Digest().add(timeline).add(index(ctx.self())).add(began_.nanoseconds()).value();
    append(ctx, {.begins = Timeline{timeline, id, replica.log.length()}});
  }
  opens_at_ = replica.log.length();
  if (beginning >= Beginning::promotion)
    replayed_at_ = replayed_at_ + settings_.promotion_time.sample_duration(ctx.random(kPromote));
  if (replica.store && replica.renewals) {
    if (beginning == Beginning::first_start) senders_.name(replica.store->state().synchronous);
    const bool lacks_key = beginning == Beginning::forced_promotion;
    renewal_due_ = ctx.set_timer(kRenewalDue, lacks_key ? Duration() : replica.renewals->after(began_) - began_);
  }
  senders_.send_heartbeats(ctx);
  advance_commit(ctx);
}

// Patroni 3.0.2, ha.py: process_sync_replication. A standby leaves the store's list before commits stop waiting for
// it, and enters the list only once they wait for it and it has caught up.
void Primary::renew_key(Context& ctx) {
  ClusterState state{ctx.self(), replica_.control().timeline, replica_.log.flushed_rows()};
  picked_.clear();
  for (const Standby& standby : senders_.pick_synchronous(ctx.clock())) {
    picked_.push_back(standby.node);
    if (senders_.is_named(standby.node) && standby.flushed >= std::max(committed_, opens_at_))
      state.synchronous.push_back(standby.node);
  }
  replica_.store->request(ctx, std::move(state));
}

void Primary::on_store_reply(Context& ctx, bool is_written) {
  if (!is_written || !replica_.renewals) return renew_key(ctx);
  for (const NodeId standby : picked_)
    if (!senders_.is_named(standby)) ctx.record(kStandbyNamed, {.standby = standby});
  if (!settings_.is_strict && picked_.empty() && !senders_.named().empty())
    ctx.record(kCommitModeChanged, {.is_asynchronous = true});
  senders_.name(picked_);
  Duration wait = std::max(Duration(), replica_.renewals->after(replica_.store->renewed()) - ctx.clock());
  if (!picked_.empty() && replica_.store->state().synchronous.empty()) wait = std::min(wait, kCatchUpWait);
  ctx.reset_timer(renewal_due_, kRenewalDue, wait);
  advance_commit(ctx);
}

// Standbys wait failover.after from when they receive a heartbeat. With failover.loop_wait, a heartbeat counts
// until the next renewal has been tried for failover.retry_timeout.
Duration Primary::lease(Instant now) const {
  if (!replica_.renewals) return settings_.lease();
  return now - replica_.renewals->at_or_before(now - settings_.retry_timeout);
}

// An operator can promote the last surviving server. It needs no quorum until it has had one again.
bool Primary::is_fenced(Instant now) const {
  return settings_.is_fenced() && (beginning_ != Beginning::forced_promotion ||
                                   senders_.heard_within(now, Duration::max()) >= settings_.standbys_to_block());
}

bool Primary::is_isolated(Instant now) const {
  if (replica_.store)
    return settings_.is_automatic && settings_.has_fencing &&
           now - replica_.store->waits_since().value_or(now) >= settings_.retry_timeout;
  return is_fenced(now) && now - began_ >= lease(now) &&
         senders_.heard_within(now, lease(now)) < settings_.standbys_to_block();
}

// PostgreSQL's reads never wait for a standby. They do here only where that makes the database linearizable.
bool Primary::is_open(Instant now, bool is_read) const {
  const bool needs_commit = !is_read || (settings_.is_linearizable() && beginning_ != Beginning::forced_promotion);
  if ((needs_commit ? committed_ : replica_.log.flushed()) < opens_at_) return false;
  if (now < replayed_at_ || now < switchover_.shut_down) return false;
  if (replica_.store) return !settings_.is_fenced() || now - replica_.store->renewed() < settings_.lease();
  const std::size_t heard = senders_.heard_within(now, lease(now));
  const bool is_new = now - began_ < lease(now);
  if (is_fenced(now)) return heard >= settings_.standbys_to_block() || (is_new && beginning_ == Beginning::first_start);
  return beginning_ != Beginning::restart || settings_.servers == 1 || heard > 0 || !is_new;
}

bool Primary::execute(Context& ctx, NodeId from, const ServiceCall& call) {
  const bool is_read = latest_.machine().is_read(call.operation.what);
  if (!is_open(ctx.clock(), is_read) || (!is_read && switchover_.target != kNoNode)) {
    server_.respond(ctx, from, {call.from, AnswerStatus::redirected});
    return false;
  }
  if (is_read) {
    const Result result = replica_.tables().read(call.operation);
    server_.respond(ctx, from,
                    {.to = call.from, .result = result, .size = response_size(call.operation, result.status)});
    return false;
  }
  delete_log(ctx);
  if (is_disk_full_) {
    spans::blame(ctx, call.from, spans::kLogDiskFull);
    server_.respond(ctx, from, {call.from, AnswerStatus::failed});
    return false;
  }
  write(ctx, from, call);
  return true;
}

// A refusal or a repeated write waits too: it may rest on changes that are not committed yet.
void Primary::write(Context& ctx, NodeId from, const ServiceCall& call) {
  Result result;
  events_.clear();
  const IdempotencyKey effect = server_.key_of_attempt(call.operation, call.idempotency_key, [&](IdempotencyKey key) {
    return latest_.effects().has(call.origin, key);
  });
  if (const auto known = latest_.effects().answer(call.origin, effect)) {
    result = *known;
  } else {
    result = latest_.carry_out(call.origin, effect, call.operation, events_);
    latest_.forget(call.origin);
    if (const Bytes size = inserted_bytes(call.operation); size > 0 && result.status == AnswerStatus::ok)
      append(ctx, {.rows = (size + settings_.record_size - 1) / settings_.record_size});
  }
  for (StoredEvent& event : events_) {
    journal(ctx).applied(ctx.self(), event);
    append(ctx, {.change = std::move(event)});
  }
  waiting_.push_back({replica_.log.length(), from, {call.from, result, true, result.status == AnswerStatus::ok}});
  advance_commit(ctx);
}

void Primary::append(Context& ctx, LogRecord record) {
  record.written = ctx.clock();
  record.changes = replica_.log.changes_before(replica_.log.length()) + (record.change ? 1 : 0);
  record.committed = committed_;
  const Bytes size = record.rows * settings_.record_size;
  const bool is_promotion = record.begins.has_value();
  replica_.log.buffer(std::make_shared<const LogRecord>(std::move(record)), size);
  if (!settings_.flush_delay || is_promotion || ctx.is_stopping())
    replica_.log.write_buffer(ctx.storage());
  else if (flush_due_ == TimerId{})
    flush_due_ = ctx.set_timer(kFlushDue, *settings_.flush_delay);
  if (WriteAheadLog::is_compaction_due(ctx.storage())) replica_.compact_log(ctx, senders_.oldest_needed());
}

void Primary::on_status(Context& ctx, NodeId from, const StandbyStatus& status) {
  senders_.on_status(ctx, from, status, first_);
  advance_commit(ctx);
}

void Primary::on_flushed(Context& ctx) {
  senders_.send_log(ctx, first_);
  advance_commit(ctx);
}

// Records of earlier timelines are safe only once the promotion record is, as in Raft (section 5.4.2).
void Primary::advance_commit(Context& ctx) {
  const std::int64_t flushed = replica_.log.flushed();
  const std::int64_t confirmed = senders_.confirmed();
  const Duration slack = settings_.synchronous_timeout.value_or(Duration()) / 2;
  if (is_degraded_ && confirmed >= replica_.log.first() &&
      (confirmed >= flushed || ctx.clock() - replica_.log.at(confirmed)->written < slack)) {
    is_degraded_ = false;
    ctx.record(kCommitModeChanged, {.is_asynchronous = false});
  }
  if (const std::int64_t position = is_degraded_ ? flushed : confirmed; position >= opens_at_) commit_to(ctx, position);
  if (settings_.flush_delay && committed_ >= opens_at_) commit_to(ctx, replica_.log.length());
  for (; !waiting_.empty() && waiting_.front().position <= committed_; waiting_.pop_front())
    server_.respond(ctx, waiting_.front().caller, waiting_.front().answer);
  if (committed_ < opens_at_) return;
  const std::size_t copies = settings_.feed_waits_for_standbys ? settings_.standbys_to_block() : 0;
  if (const std::int64_t end = std::min(committed_, senders_.reached_by(copies, &Standby::flushed)); end >= opens_at_)
    changes_.publish(ctx, end);
}

void Primary::commit_to(Context& ctx, std::int64_t position) {
  if (position <= committed_) return;
  const WriteAheadLog& log = replica_.log;
  if (const std::int64_t changes = log.changes_before(position) - log.changes_before(committed_); changes > 0)
    ctx.record(kLogCommitted, {.group = ctx.peers().front(),
                               .timeline = replica_.control().timeline,
                               .total_changes = log.changes_before(position),
                               .new_changes = changes});
  for (; committed_ < position; ++committed_)
    if (const std::optional<StoredEvent>& change = log.at(committed_)->change)
      ctx.record(store::kCommitted, {.client = change->origin.client,
                                     .operation = change->origin.operation,
                                     .key = change->key,
                                     .version = change->version});
  replica_.replay_to(position);
}

void Primary::on_consumer_message(Context& ctx, const Envelope& envelope) {
  if (const auto* marks = envelope.as<MarkSent>()) {
    changes_.mark_sent(ctx, *marks);
    append(ctx, {.sent = marks->positions});
  } else if (is_open(ctx.clock())) {
    if (const auto* query = envelope.as<LagQuery>())
      return ctx.send(envelope.from(), senders_.report_lag(ctx, *query), Transport::datagram);
    changes_.on_message(ctx, envelope, first_);
  }
}

// The log is deleted up to the oldest of log.keep and the slots. What is deleted does not return for a later slot.
void Primary::delete_log(Context& ctx) {
  const std::int64_t end = replica_.log.length();
  const LogVolume& volume = replica_.log.volume();
  const std::int64_t limit = volume.start_of_last(std::max(settings_.slot_limit, settings_.log_keep), end);
  for (const auto& [owner, position] : replica_.slots.invalidate_before(limit)) {
    ctx.record(kSlotInvalidated, {.owner = owner, .position = position});
    replica_.save_slots(ctx);
  }
  std::int64_t needed = std::min({volume.start_of_last(settings_.log_keep, end), committed_, replica_.log.flushed(),
                                  replica_.slots.oldest().value_or(end)});
  if (settings_.has_standby_slots) needed = std::min(needed, senders_.oldest_retained(std::max(limit, first_)));
  first_ = std::max(first_, needed);
  if (const bool is_full = volume.between(first_, end) >= settings_.log_disk;
      std::exchange(is_disk_full_, is_full) != is_full)
    ctx.record(kLogDiskChanged, {.is_full = is_full});
}

void Primary::on_tick(Context& ctx) {
  const WriteAheadLog& log = replica_.log;
  const Instant now = ctx.clock();
  senders_.send_heartbeats(ctx);
  senders_.measure_lag(ctx);
  delete_log(ctx);
  ctx.record(kLogMeasured, {.bytes = log.volume().between(first_, log.length()) * settings_.record_size});
  if (switchover_.target != kNoNode && now - switchover_.shut_down >= settings_.failover_after)
    ctx.record(kSwitchoverAborted, {.standby = std::exchange(switchover_.target, kNoNode)});
  if (is_degraded_ || !settings_.synchronous_timeout || committed_ >= log.flushed()) return;
  if (now - std::max(began_, log.at(committed_)->written) < *settings_.synchronous_timeout) return;
  is_degraded_ = true;
  ctx.record(kCommitModeChanged, {.is_asynchronous = true});
  advance_commit(ctx);
}

void Primary::on_timer(Context& ctx, TimerId timer) {
  if (timer == renewal_due_) return renew_key(ctx);
  if (timer == flush_due_) {
    flush_due_ = {};
    return replica_.log.write_buffer(ctx.storage());
  }
  changes_.on_timer(ctx, timer);
}

void Primary::on_reset(Context& ctx, NodeId peer) {
  senders_.on_reset(ctx, peer);
  changes_.on_reset(peer);
}

void Primary::fail_waiting(Context& ctx) {
  for (const Waiting& waiting : std::exchange(waiting_, {})) {
    spans::blame(ctx, waiting.answer.to, spans::kNotLeading);
    server_.respond(ctx, waiting.caller, {waiting.answer.to, AnswerStatus::failed, true, waiting.answer.has_effect});
  }
}

NodeId Primary::best_standby(Instant now) const {
  const Standby* best = nullptr;
  for (const Standby& standby : senders_.standbys()) {
    const bool responds = standby.heartbeat && now - *standby.heartbeat < settings_.heartbeat * 3;
    if (responds && may_succeed(standby.node) && (best == nullptr || standby.flushed > best->flushed)) best = &standby;
  }
  return best == nullptr ? kNoNode : best->node;
}

void Primary::begin_switchover(Context& ctx, NodeId target) {
  switchover_ = {target, ctx.clock(), ctx.clock() + settings_.shutdown_time.sample_duration(ctx.random(kSwitchover))};
  senders_.send_heartbeats(ctx);
}

// The target must show that it is alive after the switchover began.
bool Primary::is_switchover_ready(Instant now) const {
  return switchover_.target != kNoNode && now >= switchover_.shut_down && waiting_.empty() &&
         std::ranges::any_of(senders_.standbys(), [&](const Standby& standby) {
           return standby.node == switchover_.target && standby.flushed == replica_.log.length() &&
                  standby.heartbeat >= switchover_.began;
         });
}

}  // namespace orrery::database
