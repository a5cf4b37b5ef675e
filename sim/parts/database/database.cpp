#include "parts/database/database.h"

#include <algorithm>

#include "parts/calls/expiry.h"
#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/fence.h"

namespace orrery::database {

namespace {
// Records that take less than this together are replayed in one step.
constexpr Duration kReplayStep = Duration::milliseconds(1);
constexpr Duration kReplayTimeMax = Duration::seconds(1'000'000'000);
}  // namespace

Database::Database(const ParameterValues& values)
    : values_(values), operations_(machine_operations(values.word("data"))), pool_(values), locks_(values) {
  server_.set_key_rules(KeyRules(values, true));
  operations_.insert(operations_.end(), {kRaise, kBulkInsert});
}

void Database::initialize(Context& ctx) {
  started_ = ctx.clock();
  replica_ = std::make_unique<Replica>(ctx, values_);
  if (replica_->settings.has_store) replica_->store = std::make_unique<ConfigStore>(ctx, replica_->settings);
  failover_ = std::make_unique<Failover>(*replica_);
}

void Database::on_start(Context& ctx) {
  initialize(ctx);
  replica_->set_control(ctx, {1, ctx.position() == 0, false});
  if (ctx.position() == 0) {
    become_primary(ctx, Primary::Beginning::first_start);
  } else {
    upstream_ = ctx.peers().front();
    failover_->on_primary_heard(ctx, 0);
  }
  end_handler(ctx);
}

// A standby may have answered a heartbeat just before its crash, so it waits as if it had.
void Database::on_restart(Context& ctx) {
  initialize(ctx);
  replica_->recover(ctx);
  const WriteAheadLog& log = replica_->log;
  const Duration delay = replica_->control().is_primary ? Duration() : replica_->settings.replay_delay;
  std::int64_t recovered = log.length();
  while (delay > Duration() && recovered > 0 && ctx.clock() - log.at(recovered - 1)->written < delay) --recovered;
  replica_->replay_to(recovered);
  if (ctx.peers().size() == 1 && !replica_->control().is_primary) replica_->set_control(ctx, {1, true, false});
  if (replica_->store) {  // every server starts as a standby (Patroni 3.0.2, ha.py: recover)
    has_own_slots_ = replica_->control().is_primary;
    if (has_own_slots_) replica_->set_control(ctx, {replica_->control().timeline, false, false});
    failover_->on_demoted(ctx);
  } else if (replica_->control().is_primary) {
    become_primary(ctx, Primary::Beginning::restart);
  } else {
    failover_->on_primary_heard(ctx, 0);
  }
  // The first primary may have crashed before its role was on the disk.
  if (ctx.position() == 0 && replica_->control().is_blank && log.length() == 0) failover_->on_demoted(ctx);
  end_handler(ctx);
}

void Database::become_primary(Context& ctx, Primary::Beginning beginning) {
  upstream_ = kNoNode;
  ctx.cancel_timer(std::exchange(replay_due_, {}));
  failover_->on_promoted(ctx);
  if (const std::optional<Duration> loop_wait = replica_->settings.loop_wait)
    replica_->renewals = beginning == Primary::Beginning::first_start ? Ticks(*loop_wait, ctx.random(kTick))
                                                                      : Ticks(*loop_wait, ctx.clock());
  primary_ = std::make_unique<Primary>(ctx, *replica_, server_, system_of(values_), beginning);
  tick_ = ctx.set_timer(kTick, replica_->settings.heartbeat);
}

void Database::promote(Context& ctx, std::optional<Promotion> how) {
  if (!how) return;
  const std::int64_t stored = replica_->store ? replica_->store->state().timeline : 0;
  const std::int64_t timeline = std::max(replica_->control().timeline, stored) + (how == Promotion::forced ? 1 : 0);
  const std::int64_t length = replica_->log.length();
  // A former primary that nobody has replaced still has its own slots.
  replica_->slots.take_over(replica_->settings.slots_fail_over || has_own_slots_, length);
  replica_->save_slots(ctx);
  replica_->set_control(ctx, {timeline, true, false});
  if (how == Promotion::failover && failover_->has_lost_primary(ctx.clock()))
    spans::report_expiry(ctx, "failover.after", ctx.self());
  ctx.record(kPromoted, {.group = ctx.peers().front(),
                         .timeline = timeline,
                         .promotion = *how,
                         .changes = replica_->log.changes_before(length)});
  become_primary(ctx, how == Promotion::forced ? Primary::Beginning::forced_promotion : Primary::Beginning::promotion);
}

void Database::demote(Context& ctx, Demotion reason) {
  const std::int64_t timeline = replica_->control().timeline;
  ctx.record(kDemoted, {.timeline = timeline, .reason = reason});
  primary_->fail_waiting(ctx);
  primary_.reset();
  replica_->log.write_buffer(ctx.storage());
  has_own_slots_ = true;
  ctx.cancel_timer(std::exchange(tick_, {}));
  replica_->set_control(ctx, {timeline, false, false});
  failover_->on_demoted(ctx, reason == Demotion::switchover);
}

void Database::on_order(Context& ctx, const Order& order) {
  if (order.what == kSwitchover)
    switch_over(ctx, order.peer);
  else if (primary_)
    ctx.reject_order("it is already the primary");
  else
    promote(ctx, Promotion::forced);
  end_handler(ctx);
}

void Database::switch_over(Context& ctx, NodeId target) {
  if (!primary_) return ctx.reject_order("it is not the primary");
  if (primary_->switchover_target() != kNoNode) return ctx.reject_order("a switchover is already in progress");
  if (target == kNoNode) target = primary_->best_standby(ctx.clock());
  if (target == kNoNode)
    return ctx.reject_order(replica_->settings.excluded.empty() ? "no standby responds"
                                                                : "no standby that may be promoted responds");
  if (target == ctx.self() || std::ranges::count(ctx.peers(), target) == 0)
    return ctx.reject_order("the target is not one of its standbys");
  if (replica_->settings.is_excluded(target)) return ctx.reject_order("the target is excluded from failover");
  if (!primary_->may_succeed(target)) return ctx.reject_order("the target is not a synchronous standby");
  primary_->begin_switchover(ctx, target);
}

void Database::on_stop(Context& ctx) {
  replica_->log.write_buffer(ctx.storage());
  if (primary_ && replica_->settings.is_automatic && primary_->switchover_target() == kNoNode)
    if (const NodeId target = primary_->best_standby(ctx.clock()); target != kNoNode)
      primary_->begin_switchover(ctx, target);
  end_handler(ctx);
}

bool Database::has_drained() const {
  if (replica_->settings.flush_delay && replica_->log.flushed() < replica_->log.length()) return false;
  return server_.is_idle() && !replica_->has_unsent() && !awaits_successor_ &&
         (primary_ ? primary_->switchover_target() == kNoNode : !is_named_);
}

void Database::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  const bool is_handled =
      pool_.on_probe(ctx, envelope) ||
      server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, from, call); }) ||
      (replica_->store && replica_->store->on_message(ctx, envelope)) ||
      match(
          envelope, [&](const StreamLog& message) { on_log(ctx, from, message); },
          [&](const StandbyStatus& status) { on_status(ctx, from, status); },
          [&](const PrimaryHeartbeat& heartbeat) { on_heartbeat(ctx, from, heartbeat); },
          [&](const TakeOver& request) { on_take_over(ctx, request); },
          [&](const AskPromotion& request) { failover_->on_asked(ctx, from, request); },
          [&](const PromotionVote& vote) { promote(ctx, failover_->on_vote(ctx, from, vote)); });
  if (!is_handled) on_consumer_message(ctx, envelope);
  end_handler(ctx);
}

void Database::on_timer(Context& ctx, TimerId timer) {
  if (replica_->store && replica_->store->on_timer(ctx, timer)) return end_handler(ctx);
  if (const auto slot = pool_.on_timer(ctx, timer)) {
    pool_.release();
    on_served(ctx, requests_[*slot]);
    requests_.release(*slot);
  } else if (const auto late = locks_.on_timer(ctx, timer)) {
    pool_.release();
    const Request request = requests_.take(static_cast<std::uint32_t>(*late));
    server_.respond(ctx, request.from, {request.call.from, AnswerStatus::failed});
  } else if (timer == replay_due_) {
    replay_due_ = {};
    replica_->replay_to(replaying_);
    if (upstream_ != kNoNode) ctx.send(upstream_, status());
  } else if (failover_->owns(timer)) {
    is_named_ = false;
    promote(ctx, failover_->on_timer(ctx));
  } else if (timer == tick_ && primary_->is_isolated(ctx.clock())) {
    demote(ctx, replica_->store ? Demotion::store_unreachable : Demotion::isolated);
  } else if (timer == tick_) {
    tick_ = ctx.set_timer(kTick, replica_->settings.heartbeat);
    primary_->on_tick(ctx);
  } else if (primary_) {
    primary_->on_timer(ctx, timer);
  }
  end_handler(ctx);
}

void Database::on_synced(Context& ctx, SyncId sync) {
  const std::int64_t before = replica_->log.flushed();
  replica_->log.on_synced(sync);
  if (primary_)
    primary_->on_flushed(ctx);
  else if (upstream_ != kNoNode && replica_->log.flushed() > before)
    ctx.send(upstream_, status());
  end_handler(ctx);
}

void Database::on_reset(Context& ctx, NodeId peer) {
  if (replica_->store) replica_->store->on_reset(ctx, peer);
  if (primary_) return primary_->on_reset(ctx, peer);
  if (!replica_->settings.poll_timeout || std::ranges::count(ctx.peers(), peer) == 0) return;
  promote(ctx, failover_->on_unreachable(ctx, peer));
  end_handler(ctx);
}

// A redirect costs no worker.
void Database::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (std::ranges::count(operations_, call.operation.what) == 0) {
    spans::record_reason(ctx, service::kErrorAnswered, from, call.origin);
    return server_.respond(ctx, from, {call.from, AnswerStatus::failed});
  }
  if (!primary_ && !may_read_here(call.operation)) return void(execute(ctx, {from, call}));
  if (pool_.rejects(ctx, from, call)) return server_.respond(ctx, from, {call.from, AnswerStatus::rejected});
  const std::uint32_t slot = requests_.acquire();
  requests_[slot] = {from, call};
  pool_.push(ctx, slot, call.origin);
}

bool Database::may_read_here(const Operation& operation) const {
  return replica_->settings.standbys_serve_reads && !replica_->control().is_blank &&
         replica_->tables().machine().is_read(operation.what);
}

void Database::on_served(Context& ctx, const Request& request) {
  const bool awaits_commit = execute(ctx, request);
  if (!locks_.is_used()) return;
  if (awaits_commit)
    locked_writes_.push_back(request.call.operation);
  else
    locks_.release(request.call.operation);
}

// A request that waits for a lock keeps its worker.
void Database::take_up(Context& ctx) {
  if (locks_.is_used()) {
    for (; locked_writes_.size() > (primary_ ? primary_->uncommitted() : 0); locked_writes_.pop_front())
      locks_.release(locked_writes_.front());
    while (const auto granted = locks_.next(ctx)) {
      const auto slot = static_cast<std::uint32_t>(*granted);
      pool_.release();
      pool_.start(ctx, slot, requests_[slot].call.origin);
    }
  }
  while (const auto slot = pool_.next(ctx)) {
    const ServiceCall& call = requests_[*slot].call;
    if (locks_.acquire(ctx, *slot, call.operation, call.origin))
      pool_.start(ctx, *slot, call.origin);
    else
      pool_.hold();
  }
}

bool Database::execute(Context& ctx, const Request& request) {
  const ServiceCall& call = request.call;
  if (primary_) return primary_->execute(ctx, request.from, call);
  // A leader key can long outlive its holder, and each redirect to a hung primary would cost the caller a timeout.
  const bool is_silent = replica_->store && ctx.clock() - upstream_heard_ > replica_->settings.heartbeat * 3;
  Result result{AnswerStatus::redirected, 0, 0, {is_silent ? kNoNode : upstream_}};
  if (may_read_here(call.operation)) {
    Operation read = call.operation;
    read.expected = kAnyVersion;
    if (const Result found = replica_->tables().read(read); found.version >= call.operation.expected) result = found;
  }
  server_.respond(ctx, request.from,
                  {.to = call.from, .result = result, .size = response_size(call.operation, result.status)});
  return false;
}

void Database::on_consumer_message(Context& ctx, const Envelope& envelope) {
  if (primary_) return primary_->on_consumer_message(ctx, envelope);
  match(
      envelope, [&](const TakeUnsent& take) { ctx.send(envelope.from(), Unsent{take.number}); },
      [&](const Fetch& fetch) {
        if (upstream_ != kNoNode)
          ctx.send(envelope.from(), fetch_redirect(fetch, replica_->log.known_committed(), upstream_));
      });
}

// Two primaries share a timeline only after promotions without a vote. The first of the group then prevails.
bool Database::follow(Context& ctx, NodeId sender, const PrimaryState& state) {
  const std::int64_t timeline = replica_->control().timeline;
  if (state.timeline < timeline) ctx.send(sender, status(), Transport::datagram);
  if (state.timeline < timeline || (state.timeline == timeline && primary_ && ctx.self() < sender)) return false;
  if (primary_) demote(ctx, Demotion::superseded);
  if (state.timeline > timeline) replica_->set_control(ctx, {state.timeline, false, replica_->control().is_blank});
  upstream_ = sender;
  upstream_heard_ = ctx.clock();
  upstream_timeline_ = state.timeline;
  has_own_slots_ = false;
  seeded_ = seeded_.value_or(state.flushed);
  failover_->on_primary_heard(ctx, state.flushed_rows, state.key_age);
  const WriteAheadLog& log = replica_->log;
  if (const std::int64_t common = log.common_length(*state.history); common < log.length()) {
    if (const std::int64_t lost = log.changes_before(log.length()) - log.changes_before(common); lost > 0)
      ctx.record(kRewound, {.primary = sender, .changes = lost});
    replica_->rewind(ctx, common);
    ctx.cancel_timer(std::exchange(replay_due_, {}));
  }
  return true;
}

void Database::on_heartbeat(Context& ctx, NodeId sender, const PrimaryHeartbeat& heartbeat) {
  if (!follow(ctx, sender, heartbeat.primary)) return;
  if (heartbeat.slots) replica_->slots = *heartbeat.slots;
  replica_->save_slots(ctx);
  StandbyStatus response = status();
  response.heartbeat = heartbeat.sent;
  response.is_stopping = ctx.is_stopping();
  is_named_ = std::ranges::count(heartbeat.named, ctx.self()) > 0;
  ctx.send(sender, response, Transport::datagram);
}

void Database::on_log(Context& ctx, NodeId sender, const StreamLog& message) {
  if (!follow(ctx, sender, message.primary)) return;
  WriteAheadLog& log = replica_->log;
  if (message.from > log.length()) {
    StandbyStatus response = status();
    response.has_gap = true;
    return ctx.send(sender, response);
  }
  const std::int64_t count = std::ssize(message.records);
  std::int64_t rows = 0;
  for (const LogRecordPtr& record : message.records) rows += record->rows;
  for (std::int64_t n = log.length() - message.from; n < count; ++n) {
    const LogRecordPtr& record = message.records[static_cast<std::size_t>(n)];
    log.append(ctx.storage(), record, message.size / std::max<std::int64_t>(1, rows) * record->rows);
    if (WriteAheadLog::is_compaction_due(ctx.storage())) replica_->compact_log(ctx, log.length());
  }
}

void Database::on_status(Context& ctx, NodeId sender, const StandbyStatus& status) {
  if (!primary_ || status.timeline < replica_->control().timeline) return;
  if (status.timeline == replica_->control().timeline) {
    if (status.upstream == ctx.self()) primary_->on_status(ctx, sender, status);
    return;
  }
  demote(ctx, Demotion::superseded);
  replica_->set_control(ctx, {status.timeline, false, false});
}

void Database::on_take_over(Context& ctx, const TakeOver& request) {
  if (primary_ || request.timeline != replica_->control().timeline) return;
  if (request.slots) replica_->slots = *request.slots;
  promote(ctx, failover_->take_over(ctx));
}

void Database::on_store_reply(Context& ctx, ConfigStore::Reply reply) {
  if (reply == ConfigStore::Reply::none) return;
  const bool is_written = reply == ConfigStore::Reply::written;
  if (!primary_) return promote(ctx, failover_->on_store_reply(ctx, is_written));
  const ClusterState& state = replica_->store->state();
  if (state.primary != ctx.self() && state.timeline >= replica_->control().timeline)
    return demote(ctx, Demotion::superseded);
  primary_->on_store_reply(ctx, is_written);
}

StandbyStatus Database::status() const {
  const WriteAheadLog& log = replica_->log;
  return {replica_->control().timeline, upstream_, started_, log.length(), log.flushed(), replica_->replayed(),
          replica_->control().is_blank};
}

void Database::plan_replay(Context& ctx) {
  const WriteAheadLog& log = replica_->log;
  const Settings& settings = replica_->settings;
  if (replay_due_ != TimerId{} || replica_->replayed() >= log.flushed()) return;
  const auto held_for = [&](std::int64_t position) {
    if (settings.replay_delay == Duration()) return Duration();
    return std::max(Duration(), log.at(position)->written + settings.replay_delay - ctx.clock());
  };
  const Duration each = stretched(settings.replay_time, ctx.service_slowness());
  // The limit keeps extreme settings from overflowing the clock.
  const auto time_for = [&](std::int64_t position) {
    const std::int64_t rows = log.at(position)->rows;
    return rows == 1 ? each : std::min(each, kReplayTimeMax / rows) * rows;
  };
  replaying_ = replica_->replayed();
  const bool is_delayed = held_for(replaying_) > Duration();
  Duration time = held_for(replaying_) + time_for(replaying_);
  while (++replaying_ < log.flushed() && time + time_for(replaying_) < kReplayStep && held_for(replaying_) <= time)
    time += time_for(replaying_);
  replay_due_ = is_delayed ? ctx.set_timer(kReplayDue, time) : ctx.set_work_timer(kReplayDue, time);
}

void Database::end_handler(Context& ctx) {
  if (replica_->store) on_store_reply(ctx, replica_->store->take_reply());
  const Replica::Control& control = replica_->control();
  if (primary_ && primary_->is_switchover_ready(ctx.clock())) {
    const NodeId target = primary_->switchover_target();
    demote(ctx, Demotion::switchover);
    awaits_successor_ = true;
    TakeOver request{control.timeline};
    if (replica_->settings.slots_fail_over) request.slots = replica_->slots;
    replica_->send_when_durable(target, ctx.pack(std::move(request)));
  }
  if (control.timeline != upstream_timeline_) upstream_ = kNoNode;
  if (upstream_ != kNoNode || primary_) awaits_successor_ = false;
  if (control.is_blank && seeded_ && replica_->log.flushed() >= *seeded_)
    replica_->set_control(ctx, {control.timeline, false, false});
  if (!primary_) plan_replay(ctx);
  take_up(ctx);
  replica_->sync(ctx);
  ctx.expose(kRole, primary_ ? kPrimary.name : kStandby.name);
  ctx.expose(kTimeline, control.timeline);
  pool_.expose(ctx);
}

// The log of the latest timeline will replace all others. It holds changes that are not replayed yet.
bool Database::audit(Context&, Audit& audit) {
  const WriteAheadLog& log = replica_->log;
  audit.ranks(Audit::kOwnPartition, log.end().timeline, true);
  audit.holds(replica_->tables().machine());
  if (primary_) primary_->audit(audit);
  const std::int64_t first = audit.wants_events() ? log.first() : replica_->replayed();
  for (std::int64_t position = first; position < log.length(); ++position) {
    const std::optional<StoredEvent>& change = log.at(position)->change;
    if (!change) continue;
    if (position >= replica_->replayed()) audit.holds(change->key, change->lineage, std::nullopt);
    audit.offers(Audit::kOwnPartition, position, *change);
  }
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  return true;
}

}  // namespace orrery::database
