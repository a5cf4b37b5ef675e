#include "ledger/sagas.h"

#include <algorithm>

#include <fmt/format.h>

#include "kit/story_clock.h"

namespace orrery::ledger {

namespace {

std::uint64_t delivery_id(std::uint32_t account, OperationNumber operation) {
  return static_cast<std::uint64_t>(Digest().add(account).add(operation).value());
}

}  // namespace

void Sagas::began(const Book& book, NodeId node, IdempotencyKey saga, const Origin& cause, Instant now,
                  RecordId record) {
  Saga& known = sagas_[saga];
  known.account = book.topology.index_of(node);
  known.cause = cause;
  known.running.emplace_back(node, now);
  known.time = now;
  known.record = record;
}

void Sagas::ended(NodeId node, IdempotencyKey saga, SagaEnd end, Instant now, RecordId record) {
  Saga& known = sagas_[saga];
  const auto attempt =
      std::find_if(known.running.rbegin(), known.running.rend(), [&](const auto& one) { return one.first == node; });
  ORRERY_CHECK(attempt != known.running.rend(), "a saga to end on a node where it began");
  known.running.erase(std::next(attempt).base());
  known.end = std::min(known.end.value_or(end), end);
  known.time = now;
  known.record = record;
}

void Sagas::step_began(const StepOperation& step, bool is_for_event) {
  const auto id = static_cast<std::uint64_t>(step.operation);
  if (step.step == 0) {
    if (const Role* cause = roles_.find(static_cast<std::uint64_t>(step.cause.operation));
        cause != nullptr && !is_for_event)
      roles_.set(id, {cause->action, false});
    return;
  }
  Step& known = sagas_[step.saga].steps[step.step];
  if (!step.is_undo) {
    known.target = step.target;
    known.has_undo = step.has_undo;
  }
  Action& action = step.is_undo ? known.undo : known.action;
  action.operations.push_back(step.operation);
  action.begun = ++order_;
  roles_.set(id, {&action, true});
}

void Sagas::step_succeeded(OperationNumber operation) {
  if (const Role* role = roles_.find(static_cast<std::uint64_t>(operation)); role != nullptr && role->is_own)
    role->action->has_succeeded = true;
}

void Sagas::applied(OperationNumber operation, bool is_amount, std::optional<Application> place) {
  if (const Role* role = roles_.find(static_cast<std::uint64_t>(operation)))
    role->action->effects.push_back({++order_, is_amount, std::move(place)});
}

void Sagas::set_open(OperationNumber operation, bool is_open) {
  if (is_open)
    open_.set(static_cast<std::uint64_t>(operation), true);
  else
    open_.take(static_cast<std::uint64_t>(operation));
}

void Sagas::given_up(std::uint32_t account, OperationNumber operation) {
  if (!sagas_.empty()) given_up_.set(delivery_id(account, operation), true);
}

bool Sagas::may_go_on(const Book& book, const Findings& findings, const Saga& saga) const {
  for (const auto& [node, since] : saga.running)
    if (const Record& crash = book.nodes[index(node)].crash; crash.node == kNoNode || crash.time < since) return true;
  for (const auto& [key, step] : saga.steps)
    if (std::ranges::any_of(step.undo.operations, [&](OperationNumber one) { return findings.is_carried(one); }))
      return true;
  if (saga.end && saga.end != SagaEnd::failed) return false;
  if (book.topology[saga.account].source != nullptr)
    return !given_up_.contains(delivery_id(saga.account, saga.cause.operation));
  return saga.cause.answered_to == kRedeliverable || open_.contains(static_cast<std::uint64_t>(saga.cause.operation));
}

std::string_view Sagas::flaw_of(const Book& book, const Saga& saga, const Step& step) {
  const auto latest_held = [&](const Action& action) {
    const Effect* latest = nullptr;
    for (const Effect& effect : action.effects)
      if (!effect.place || book.holds(*effect.place)) latest = &effect;
    return latest;
  };
  const Effect *done = latest_held(step.action), *undone = latest_held(step.undo);
  // Of a target that keeps nothing, only the responses tell.
  const bool stands = done != nullptr || (step.action.effects.empty() && step.action.has_succeeded && step.has_undo);
  const std::int64_t order = done != nullptr ? done->order : 0;
  const bool is_undone = undone != nullptr
                             ? undone->is_amount || undone->order > order
                             : step.undo.effects.empty() && step.undo.has_succeeded && step.undo.begun > order;
  if (!stands) return undone != nullptr && undone->is_amount ? "is undone, although it never took effect" : "";
  if (saga.end == SagaEnd::done) return is_undone ? "is undone, although the saga succeeded" : "";
  if (is_undone || (saga.end == SagaEnd::reacted && !step.has_undo && step.action.has_succeeded)) return {};
  if (!step.has_undo) return "has taken effect and has no undo";
  if (step.undo.operations.empty())
    return saga.end ? "has taken effect and is never undone" : "has taken effect, and a crash interrupted the saga";
  return step.undo.begun < order ? "has taken effect after its undo" : "has taken effect, and its undo has not";
}

void Sagas::close(Book& book, const Findings& findings) const {
  for (const auto& [id, saga] : sagas_) {
    DataAccount& account = book.accounts[saga.account];
    if (may_go_on(book, findings, saga)) {
      ++account.sagas_pending;
      continue;
    }
    const Step* first = nullptr;
    for (const auto& [key, step] : saga.steps)
      if (!flaw_of(book, saga, step).empty() && (first == nullptr || step.action.begun < first->action.begun))
        first = &step;
    ++(first != nullptr ? account.sagas_broken : saga.end == SagaEnd::done ? account.sagas_done : account.sagas_undone);
    if (first == nullptr || (account.broken_saga && account.broken_saga->operation <= saga.cause.operation)) continue;
    account.broken_saga =
        DataIncident{.place = account.group,
                     .count = 1,
                     .operation = saga.cause.operation,
                     .time = saga.time,
                     .record = saga.record,
                     .text = fmt::format("for operation {} at {}, the call to {} {}", saga.cause.operation,
                                         kTurnClock.text(saga.time), book.topology.of(first->target).group->name,
                                         flaw_of(book, saga, *first))};
  }
}

}  // namespace orrery::ledger
