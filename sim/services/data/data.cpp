#include "services/data/data.h"

namespace orrery {

Result Data::carry_out(const Origin& origin, IdempotencyKey effect, const Operation& operation,
                       std::vector<StoredEvent>& events) {
  if (operation.what == kTakeIn) {
    take_in(*operation.body.as<Change>());
    effects_.remember(origin, effect, operation.key, {});
    return {};
  }
  const std::size_t first = events.size();
  const Result result = machine_->decide(operation, events);
  // What was not begun may yet be, here or elsewhere.
  if (result.status != AnswerStatus::ok && result.status != AnswerStatus::conflict) return result;
  for (std::size_t i = first; i < events.size(); ++i) {
    events[i].origin = origin;
    events[i].effect = effect;
    machine_->evolve(events[i]);
  }
  if (result.status != AnswerStatus::redirected) effects_.remember(origin, effect, operation.key, result);
  return result;
}

void Data::evolve(const StoredEvent& event) {
  machine_->evolve(event);
  effects_.remember(event.origin, event.effect, event.key, {AnswerStatus::ok, event.value, event.version});
  effects_.forget(event.origin);
}

void Data::take_in(const Change& change) {
  if (change.gone) drop(change.gone);
  if (change.part) join(*change.part);
  for (const StoredEvent& event : change.events) evolve(event);
}

StateMachine::Part Data::part(const StateMachine::KeyTest& is_wanted) const {
  StateMachine::Part machine = machine_->part(is_wanted);
  Effects effects = is_wanted ? effects_.part(is_wanted) : effects_;
  const Bytes size = machine.size + effects.size();
  return {StoredValue::of(Part{std::move(machine.state), std::move(effects)}), size};
}

void Data::join(const StoredValue& part) {
  const Part& joined = *part.as<Part>();
  machine_->join(joined.machine);
  effects_.join(joined.effects);
}

void Data::drop(const StateMachine::KeyTest& is_gone) {
  machine_->drop(is_gone);
  if (is_gone) {
    effects_.drop(is_gone);
  } else {
    effects_ = {};
  }
}

}  // namespace orrery
