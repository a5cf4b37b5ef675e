#include "parts/data/data.h"

#include <algorithm>

#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/fencing_token.h"

namespace orrery {

namespace {

void raise_to_token(std::map<std::int64_t, std::int64_t>& fences, const StoredEvent& event) {
  if (!event.body.holds<FencingToken>()) return;
  const FencingToken& token = *event.body.as<FencingToken>();
  fences[token.election] = std::max(fences[token.election], token.token);
}

}  // namespace

std::optional<Result> Data::fence_refusal(const Operation& operation) const {
  if (fences_.empty()) return std::nullopt;
  return refusal_by_fence(operation,
                          [this](std::int64_t entity) { return fences_.contains(entity) ? fences_.at(entity) : 0; });
}

void Data::raise_fences(const std::map<std::int64_t, std::int64_t>& fences) {
  for (const auto& [entity, epoch] : fences) fences_[entity] = std::max(fences_[entity], epoch);
}

Result Data::read(const Operation& operation) const {
  if (const auto refusal = fence_refusal(operation)) return *refusal;
  return machine_->read(operation);
}

Result Data::carry_out(const Origin& origin, IdempotencyKey effect, const Operation& operation,
                       std::vector<StoredEvent>& events) {
  if (operation.what == kTakeIn && operation.body.holds<Change>()) {
    take_in(*operation.body.as<Change>());
    effects_.remember(origin, effect, operation.key, {});
    return {};
  }
  if (const auto refusal = fence_refusal(operation)) return *refusal;
  const bool has_token = operation.body.holds<FencingToken>() && !machine_->is_read(operation.what);
  if (has_token) {
    const FencingToken& token = *operation.body.as<FencingToken>();
    // The rejection is not remembered: the next leader may repeat the write with the same idempotency key.
    const auto highest = fences_.find(token.election);
    if (highest != fences_.end() && token.token < highest->second) return stale_token_result(highest->second);
  }
  if (operation.is_guarded && operation.undoes != 0) {
    const std::optional<Result> step = effects_.answer(origin, operation.undoes);
    effects_.remember(origin, operation.undoes, operation.key, AnswerStatus::conflict);
    if (!step || step->status != AnswerStatus::ok) {
      effects_.remember(origin, effect, operation.key, {});
      return {};
    }
  }
  const std::size_t first = events.size();
  const Result result = machine_->decide(operation, events);
  // What was not begun may yet be, here or elsewhere.
  if (result.status != AnswerStatus::ok && result.status != AnswerStatus::conflict) return result;
  inserted_ += inserted_bytes(operation);
  for (std::size_t i = first; i < events.size(); ++i) {
    events[i].origin = origin;
    events[i].effect = effect;
    events[i].lineage =
        operation.copied != 0 ? operation.copied : next_lineage(machine_->lineage_of(events[i].key), origin.operation);
    // The event carries the token to the disk, and to wherever the key moves.
    if (has_token) events[i].body = operation.body;
    raise_to_token(fences_, events[i]);
    machine_->evolve(events[i]);
  }
  effects_.remember(origin, effect, operation.key, result);
  return result;
}

void Data::evolve(const StoredEvent& event) {
  raise_to_token(fences_, event);
  machine_->evolve(event);
  effects_.remember(event.origin, event.effect, event.key, machine_->result_of(event));
  effects_.forget(event.origin);
}

void Data::take_in(const Change& change) {
  if (change.gone) drop(change.gone);
  if (change.part) join(*change.part);
  for (const StoredEvent& event : change.events) evolve(event);
  if (change.handover) raise_fences(change.handover->fences);
}

StateMachine::Part Data::part(const StateMachine::KeyTest& is_wanted) const {
  StateMachine::Part machine = machine_->part(is_wanted);
  Effects effects = is_wanted ? effects_.part(is_wanted) : effects_;
  const Bytes inserted = is_wanted ? 0 : inserted_;
  const Bytes size = machine.size + effects.size() + inserted;
  return {StoredValue::of(
              Part{std::move(machine.state), std::move(effects), is_wanted ? decltype(fences_)() : fences_, inserted}),
          size};
}

void Data::join(const StoredValue& part) {
  const Part& joined = *part.as<Part>();
  machine_->join(joined.machine);
  effects_.join(joined.effects);
  raise_fences(joined.fences);
  inserted_ = std::max(inserted_, joined.inserted);
}

void Data::restore(const StoredValue& snapshot) {
  drop();
  join(snapshot);
  effects_ = snapshot.as<Part>()->effects;
}

void Data::drop(const StateMachine::KeyTest& is_gone) {
  machine_->drop(is_gone);
  if (is_gone) {
    effects_.drop(is_gone);
  } else {
    effects_ = {};
    fences_.clear();
    inserted_ = 0;
  }
}

}  // namespace orrery
