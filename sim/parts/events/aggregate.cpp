#include "parts/events/aggregate.h"

namespace orrery {

void Aggregate::Effects::remember(const StoredEvent& event, std::int64_t answer) {
  const auto key = static_cast<std::uint64_t>(event.effect);
  if (!known_.contains(key) && event.origin.answered_to != kRedeliverable) latest_.push_back(event.effect);
  known_.set(key, {answer, event.origin.operation});
  if (latest_.size() <= kKept) return;
  known_.take(static_cast<std::uint64_t>(latest_.front()));
  latest_.pop_front();
}

Aggregate::Aggregate(const EventDomain& domain, std::int64_t schema, bool upcasts)
    : domain_(domain),
      schema_(schema),
      upcasts_(upcasts && domain.upcast != nullptr && schema == domain.schemas),
      machine_(domain.make(schema)) {}

void Aggregate::restore(const Snapshot& snapshot) {
  machine_->join(snapshot.part.state);
  effects_ = snapshot.effects;
  version_ = snapshot.version;
}

void Aggregate::evolve(const StoredEvent& event) {
  if (upcasts_)
    for (const StoredEvent& today : domain_.upcast(event)) machine_->evolve(today);
  else
    machine_->evolve(event);
  version_ = event.version;
  effects_.remember(event, read(event.key).value);
}

Result Aggregate::read(std::int64_t key) const {
  Operation get;
  get.what = "get";
  get.key = key;
  return machine_->read(get);
}

Aggregate::Decision Aggregate::decide(const Operation& operation, const Origin& origin, IdempotencyKey effect) const {
  Decision decision;
  if (machine_->is_read(operation.what)) {
    decision.result = machine_->read(operation);
    return decision;
  }
  if (const Effects::Known* known = effects_.find(effect)) {
    decision.is_known = true;
    decision.result = read(operation.key);
    decision.result.value = known->answer;
    decision.result.is_duplicate = known->operation != origin.operation;
    return decision;
  }
  decision.result = machine_->decide(operation, decision.events);
  for (StoredEvent& event : decision.events) {
    event.origin = origin;
    event.effect = effect;
    event.lineage = operation.copied;
  }
  return decision;
}

Aggregate::Snapshot Aggregate::snapshot() const {
  StateMachine::Part part = machine_->part();
  const Bytes size = part.size + effects_.size();
  return {version_, schema_, digest(), {std::move(part.state), size}, effects_};
}

}  // namespace orrery
