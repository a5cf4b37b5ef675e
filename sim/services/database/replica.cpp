#include "services/database/replica.h"

#include "services/data/change_log.h"
#include "services/data/machines.h"

namespace orrery::database {

namespace {
constexpr Name kControlCell{"control-file"}, kSlotsCell{"replication-slots"};
constexpr Bytes kRowSize = 128;
}  // namespace

Replica::Replica(const ParameterValues& values, std::size_t servers)
    : settings(values, servers),
      compacts_log(servers == 1 && settings.synchronous_standbys == 0 &&
                   !is_followed(system_of(values), &spec_of(values))),
      tables_(std::make_unique<Data>(empty_tables())) {}

Data Replica::empty_tables() const { return Data(make_machine(settings.data, kRowSize)); }

void Replica::recover(Context& ctx) {
  if (const auto* control = ctx.storage().read<Control>(kControlCell)) control_ = *control;
  if (const auto* saved = ctx.storage().read<ReplicationSlots>(kSlotsCell)) slots = saved_slots_ = *saved;
  replayed_ = log.recover(ctx.storage(), *tables_);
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
  if (replayed_ <= length) return;
  *tables_ = empty_tables();
  replayed_ = 0;
  replay_to(length);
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
