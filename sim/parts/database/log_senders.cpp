#include "parts/database/log_senders.h"

#include <algorithm>

#include "parts/database/database_events.h"

namespace orrery::database {

namespace {
constexpr Bytes kBatchBytes = Bytes{1} << 20;
constexpr std::int64_t kBatchesInFlight = 16;

// Moves only the positions that lie strictly between the two.
void replace_sorted(std::vector<std::int64_t>& positions, std::int64_t before, std::int64_t after) {
  if (after > before) {
    const auto first = std::ranges::upper_bound(positions, before);
    *std::copy(first, std::ranges::lower_bound(positions, after), first - 1) = after;
  } else if (after < before) {
    const auto first = std::ranges::upper_bound(positions, after), last = std::ranges::lower_bound(positions, before);
    std::copy_backward(first, last, last + 1);
    *first = after;
  }
}

}  // namespace

LogSenders::LogSenders(Context& ctx, const Replica& replica, std::int64_t first)
    : replica_(replica), began_(replica.log.length()) {
  for (const NodeId node : ctx.peers())
    if (node != ctx.self()) standbys_.push_back({.node = node, .retained = first});
  flushed_.resize(standbys_.size());
  replayed_.resize(standbys_.size());
}

PrimaryState LogSenders::state(Instant now) const {
  const Instant scheduled = replica_.renewals ? replica_.renewals->at_or_before(now) : now;
  return {replica_.control().timeline, replica_.log.history(), replica_.log.flushed(),
          now - (replica_.store ? replica_.store->renewed() : scheduled), replica_.log.flushed_rows()};
}

void LogSenders::send_heartbeats(Context& ctx) const {
  PrimaryHeartbeat heartbeat{state(ctx.clock()), ctx.clock(), {}, named_};
  if (replica_.settings.slots_fail_over) heartbeat.slots = replica_.slots;
  const Context::Parcel parcel = ctx.pack(std::move(heartbeat));
  for (const Standby& standby : standbys_) ctx.send(standby.node, parcel, Transport::datagram);
}

void LogSenders::send_log(Context& ctx, std::int64_t first) {
  for (Standby& standby : standbys_) send_log(ctx, standby, first);
}

void LogSenders::send_log(Context& ctx, Standby& standby, std::int64_t first) const {
  const Bytes record_size = replica_.settings.record_size;
  const std::int64_t batch = std::max<std::int64_t>(1, kBatchBytes / record_size);
  const LogVolume& volume = replica_.log.volume();
  for (const std::int64_t flushed = replica_.log.flushed();;) {
    const std::int64_t from = standby.next.value_or(flushed);
    if (from >= flushed || volume.between(standby.flushed, from) >= batch * kBatchesInFlight) return;
    if (from < first) {
      // One base backup at a time.
      if (from == standby.flushed) send_base_backup(ctx, standby);
      return;
    }
    const std::int64_t end = std::clamp(volume.position_of(volume.before(from) + batch), from + 1, flushed);
    send_records(ctx, standby, from, end, volume.between(from, end) * record_size);
  }
}

void LogSenders::send_records(Context& ctx, Standby& standby, std::int64_t from, std::int64_t end, Bytes size) const {
  StreamLog message{state(ctx.clock()), from, {}, size};
  message.records.reserve(static_cast<std::size_t>(end - from));
  for (std::int64_t position = from; position < end; ++position) message.records.push_back(replica_.log.at(position));
  ctx.send(standby.node, std::move(message));
  standby.next = end;
}

// It has the size of the tables. It carries the missing records, from which the standby builds them.
void LogSenders::send_base_backup(Context& ctx, Standby& standby) const {
  const Bytes inserted = (replica_.log.flushed_rows() - replica_.log.flushed()) * replica_.settings.record_size;
  const Bytes size = replica_.settings.data_size + inserted + replica_.tables().part().size;
  ctx.record(kBaseBackupSent, {.standby = standby.node, .bytes = size});
  standby.retained = replica_.log.flushed();
  send_records(ctx, standby, standby.flushed, replica_.log.flushed(), size);
}

// Statuses can overtake each other, but the positions of one process only grow.
void LogSenders::on_status(Context& ctx, NodeId from, const StandbyStatus& status, std::int64_t first) {
  const auto found = std::ranges::lower_bound(standbys_, from, {}, &Standby::node);
  if (found == standbys_.end() || found->node != from || status.started < found->started) return;
  Standby& standby = *found;
  const Standby before = standby;
  const std::int64_t end = replica_.log.flushed();
  if (status.started != standby.started) {
    standby = {.node = from, .started = status.started, .replayed = std::min(status.replayed, end)};
  } else if (status.replayed > standby.replayed) {
    standby.lag = std::max(standby.lag, age_of(ctx, standby.replayed));
  }
  standby.flushed = std::clamp(status.flushed, standby.flushed, end);
  standby.replayed = std::clamp(status.replayed, standby.replayed, end);
  replace_sorted(flushed_, before.flushed, standby.flushed);
  replace_sorted(replayed_, before.replayed, standby.replayed);
  standby.retained = std::max(standby.retained, standby.flushed);
  if (status.heartbeat) standby.is_streaming = !status.is_blank && !status.is_stopping;
  standby.heard = ctx.clock();
  standby.heartbeat = std::max(standby.heartbeat, status.heartbeat);
  if (!standby.next || status.has_gap) {
    standby.next = std::clamp(status.received, standby.flushed, end);
    if (status.is_blank && status.received == 0) send_base_backup(ctx, standby);
  }
  send_log(ctx, standby, first);
}

// After a long silence, the reset is the network's own timeout and does not show that the standby has gone.
void LogSenders::on_reset(Context& ctx, NodeId peer) {
  const auto standby = std::ranges::find(standbys_, peer, &Standby::node);
  if (standby == standbys_.end()) return;
  standby->next.reset();
  if (ctx.was_refused() || standby->heartbeat > ctx.clock() - replica_.settings.heartbeat * 10)
    standby->is_streaming = false;
}

// Patroni 3.0.2, postgresql/sync.py: the named ones stay, and the most advanced fill up. A silent standby counts until
// its member key expires, which it renews just after the primary's renewals. It skips about a third of them, because
// they come slightly less than loop_wait after the previous one (dcs/etcd3.py: _do_refresh_lease).
// Standbys that are excluded from failover come last.
std::vector<LogSenders::Standby> LogSenders::pick_synchronous(Instant now) const {
  const Ticks renewals = replica_.renewals.value_or(Ticks(replica_.settings.heartbeat));
  const Settings& settings = replica_.settings;
  const Instant oldest_renewal = renewals.at_or_after(now - settings.failover_after);
  const Instant expired = std::min(oldest_renewal + renewals.period() / 3, now - settings.heartbeat * 3);
  std::vector<Standby> picked = standbys_;
  std::erase_if(picked, [&](const Standby& one) { return !one.is_streaming || one.heartbeat < expired; });
  std::ranges::sort(picked, {}, [&](const Standby& one) {
    return std::tuple(settings.is_excluded(one.node), !is_named(one.node), -one.flushed, one.node);
  });
  picked.resize(std::min(picked.size(), settings.synchronous_standbys));
  return picked;
}

// With nobody to name, strict mode waits for any one standby (Patroni 3.0.2, ha.py: process_sync_replication).
std::int64_t LogSenders::confirmed() const {
  const Settings& settings = replica_.settings;
  const auto position = settings.commit == Commit::remote_apply ? &Standby::replayed : &Standby::flushed;
  if (!settings.names_standbys()) return reached_by(settings.synchronous_standbys, position);
  std::int64_t lowest = reached_by(settings.is_strict ? 1 : 0, position);
  for (const Standby& standby : standbys_)
    if (is_named(standby.node)) lowest = std::min(lowest, standby.*position);
  return lowest;
}

Duration LogSenders::age_of(Context& ctx, std::int64_t position) const {
  if (position >= replica_.log.flushed()) return {};
  return std::max(Duration(), ctx.clock() - replica_.log.at(position)->written);
}

// Unlike pg_stat_replication, this keeps measuring a standby that is disconnected.
void LogSenders::measure_lag(Context& ctx) {
  for (Standby& standby : standbys_) {
    const std::int64_t replayed = replayed_by(standby);
    const Duration lag = std::max(std::exchange(standby.lag, {}), age_of(ctx, replayed));
    const std::int64_t end = std::max(replayed, replica_.log.flushed());
    const std::int64_t rows = replica_.log.volume().between(replayed, end);
    ctx.record(kLagMeasured, {.standby = standby.node, .lag = lag, .log_records = rows});
    if (rows > 2 * (end - replayed) && lag > replica_.settings.replay_delay * 2 && !is_silent(standby, ctx.clock()))
      ctx.record(kBackfillLagMeasured, {.standby = standby.node, .lag = lag});
  }
}

bool LogSenders::is_silent(const Standby& standby, Instant now) const {
  return !standby.heard || now - *standby.heard > replica_.settings.heartbeat * 3;
}

LagReport LogSenders::report_lag(Context& ctx, const LagQuery& query) const {
  LagReport worst{query.asked};
  for (const Standby& standby : standbys_) {
    const LagReport one{query.asked, standby.node, age_of(ctx, replayed_by(standby)), is_silent(standby, ctx.clock())};
    if (std::pair(one.is_silent, one.lag) >= std::pair(worst.is_silent, worst.lag)) worst = one;
  }
  return worst;
}

std::int64_t LogSenders::reached_by(std::size_t count, std::int64_t Standby::* position) const {
  if (count == 0) return replica_.log.flushed();
  if (count > standbys_.size()) return 0;
  return (position == &Standby::flushed ? flushed_ : replayed_)[standbys_.size() - count];
}

std::size_t LogSenders::heard_within(Instant now, Duration time) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      standbys_, [&](const Standby& standby) { return standby.heartbeat && now - *standby.heartbeat < time; }));
}

std::int64_t LogSenders::oldest_retained(std::int64_t limit) const {
  std::int64_t oldest = replica_.log.length();
  for (const Standby& standby : standbys_)
    if (standby.retained >= limit) oldest = std::min(oldest, standby.retained);
  return oldest;
}

std::int64_t LogSenders::oldest_needed() const {
  return standbys_.empty() ? replica_.log.length() : std::min(flushed_.front(), replayed_.front());
}

}  // namespace orrery::database
