#include "parts/database/replica.h"

#include <algorithm>

#include "base/core/log_holds.h"
#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/database/database_messages.h"
#include "parts/database/exclusion.h"

namespace orrery::database {

namespace {
constexpr Name kControlCell{"control-file"}, kSlotsCell{"replication-slots"};
constexpr Bytes kRowSize = 128;
}  // namespace

Replica::Replica(const Context& ctx, const ParameterValues& values)
    : settings(values, ctx.peers().size(), excluded_servers(ctx, values)),
      followers_(followers_of(system_of(values), &spec_of(values))),
      tables_(std::make_unique<Data>(empty_tables())) {}

Data Replica::empty_tables() const { return Data(make_machine(settings.data, kRowSize, settings.initial_balance)); }

void Replica::recover(Context& ctx) {
  if (const auto* control = ctx.storage().read<Control>(kControlCell)) control_ = *control;
  if (const auto* saved = ctx.storage().read<ReplicationSlots>(kSlotsCell)) slots = saved_slots_ = *saved;
  log.recover(ctx.storage());
  replayed_ = WriteAheadLog::restore(ctx.storage(), *tables_);
}

void Replica::set_control(Context& ctx, const Control& control) {
  control_ = control;
  ctx.storage().write(kControlCell, control, kDefaultWireSize);
  log.disk().wrote();
}

void Replica::save_slots(Context& ctx) {
  if (slots == saved_slots_) return;
  saved_slots_ = slots;
  ctx.storage().write(kSlotsCell, slots, kDefaultWireSize);
  log.disk().wrote();
}

void Replica::replay_to(std::int64_t position) {
  for (; replayed_ < position; ++replayed_)
    if (const std::optional<StoredEvent>& change = log.at(replayed_)->change) tables_->evolve(*change);
}

Data Replica::copy_of_tables() const {
  Data copy = empty_tables();
  copy.join(tables_->part().state);
  return copy;
}

void Replica::rewind(Context& ctx, std::int64_t length) {
  log.truncate(ctx.storage(), length);
  pending_checkpoint_.reset();
  hold_log(ctx, 0);
  if (replayed_ <= length) return;
  *tables_ = empty_tables();
  replayed_ = WriteAheadLog::restore(ctx.storage(), *tables_);
  replay_to(length);
}

void Replica::hold_log(Context& ctx, std::int64_t position) const {
  if (LogHolds* holds = log_holds(ctx))
    holds->hold({ctx.peers().front(), 0}, ctx.self(), {position, log.history()->back().id}, LogHolds::kDiskLoss);
}

std::int64_t Replica::held_by_servers(Context& ctx) const {
  if (settings.servers == 1) return log.length();
  const LogHolds* holds = log_holds(ctx);
  if (holds == nullptr) return 0;
  std::int64_t lowest = holds->lowest({ctx.peers().front(), 0}, ctx.peers(), log.history()->back().id);
  const auto may_rewind = [&](const PrimaryState& sender) {
    lowest = std::min(lowest, log.common_length(*sender.history));
  };
  holds->for_each_undelivered([&](NodeId to, const Envelope& envelope) {
    if (!std::ranges::binary_search(ctx.peers(), to)) return;
    match(
        envelope, [&](const StandbyStatus& status) { lowest = std::min({lowest, status.flushed, status.replayed}); },
        [&](const StreamLog& message) { may_rewind(message.primary); },
        [&](const PrimaryHeartbeat& message) { may_rewind(message.primary); });
  });
  return lowest;
}

void Replica::compact_log(Context& ctx, std::int64_t needed) {
  // A restarted standby delays the younger records again, and a degraded primary asks for their age.
  const Duration age_min = std::max(settings.replay_delay, settings.synchronous_timeout.value_or(Duration()));
  std::int64_t held = std::min(replayed_, log.flushed());
  while (age_min > Duration() && held > log.first() && ctx.clock() - log.at(held - 1)->written < age_min) --held;
  hold_log(ctx, held);
  if (replayed_ == 0) return;
  if (!pending_checkpoint_) pending_checkpoint_ = WriteAheadLog::Checkpoint{tables_->part(), replayed_};
  const WriteAheadLog::Checkpoint checkpoint = *pending_checkpoint_;
  const std::int64_t end = checkpoint.replayed;
  if (end > std::min({needed, held, held_by_servers(ctx), feed_held_from(ctx, 0, followers_)})) return;
  for (std::int64_t position = log.first(); !followers_.empty() && position < end; ++position)
    if (const auto& change = log.at(position)->change; change && journal(ctx).is_owed(change->origin)) return;
  log.compact(ctx.storage(), checkpoint);
  pending_checkpoint_.reset();
}

void Replica::sync(Context& ctx) {
  std::erase_if(unsent_, [&](const Deferred& deferred) {
    if (!log.disk().is_durable(deferred.write)) return false;
    ctx.send(deferred.to, deferred.message, Transport::datagram);
    return true;
  });
  log.sync(ctx);
}

}  // namespace orrery::database
