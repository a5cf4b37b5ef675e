#include "run/ledger/sagas.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/data/accounts.h"
#include "parts/kit/store_operations.h"
#include "parts/kit/story_clock.h"

namespace orrery::ledger {

namespace {

std::uint64_t delivery_id(std::uint32_t account, OperationNumber operation) {
  return static_cast<std::uint64_t>(Digest().add(account).add(operation).value());
}

bool is_amount(const StoredEvent& event) {
  return event.what == client_history::kAdd ||
         std::ranges::count(accounts::kEvents, event.what.id(), [](const DomainEvent& one) { return one.id(); }) > 0;
}

}  // namespace

void Sagas::began(Book& book, NodeId node, IdempotencyKey saga, const Origin& cause, Instant now, RecordId record) {
  // A saga that stays goes to the back of the queue, so one attempt for each new saga would not keep up.
  for (int attempt = 0; attempt < 2 && queue_.size() > kRecent; ++attempt) drop_old(book);
  if (!sagas_.contains(saga)) {
    queue_.push_back(saga);
    if (std::int64_t** count = counted_.find(saga)) --**count;
  }
  Saga& known = sagas_[saga];
  known.account = book.topology.index_of(node);
  known.cause = cause;
  known.is_stranded = false;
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
  if (end != SagaEnd::done) return;
  for (const auto& [key, step] : known.steps)
    for (const Effect& effect : step.action.effects) {
      SharedRow* row = effect.row ? &rows_[*effect.row] : nullptr;
      if (row == nullptr || row->order > effect.order) continue;
      row->order = effect.order;
      row->account = known.account;
      row->operation = known.cause.operation;
      row->value = effect.value;
    }
}

void Sagas::step_began(const StepOperation& step, bool is_for_event) {
  const auto add = [&](Role role) {
    role.saga->operations.push_back(step.operation);
    ++role.saga->unanswered;
    roles_.set(static_cast<std::uint64_t>(step.operation), role);
  };
  if (step.step == 0) {
    if (const Role* cause = roles_.find(static_cast<std::uint64_t>(step.cause.operation));
        cause != nullptr && !is_for_event)
      add({cause->saga, cause->action, cause->is_undo, false});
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
  add({&sagas_[step.saga], &action, step.is_undo, true});
}

void Sagas::step_succeeded(OperationNumber operation) {
  if (const Role* role = roles_.find(static_cast<std::uint64_t>(operation)); role != nullptr && role->is_own)
    role->action->has_succeeded = true;
}

void Sagas::applied(const StoredEvent& event, const Application& place, std::int64_t times, const Record& act) {
  const Role* role = roles_.find(static_cast<std::uint64_t>(event.origin.operation));
  const RowId id{place.account, event.key};
  const bool is_deletion = event.what == store_operations::kDelete;
  Effect effect{++order_, is_amount(event), place, times, {}, is_deletion ? 0 : event.value};
  if (role == nullptr || (!is_deletion && event.what != client_history::kPut)) {
    if (const auto row = rows_.find(id); row != rows_.end()) row->second = {order_};
  } else {
    effect.row = id;
    SharedRow& row = rows_[id];
    row.undo = role->is_undo ? std::optional(act) : std::nullopt;
    row.undo_operation = role->saga->cause.operation;
    row.undo_value = effect.value;
  }
  if (role == nullptr) return;
  role->action->effects.push_back(std::move(effect));
  if (role->saga->is_stranded) return;
  role->saga->time = act.time;
  role->saga->record = act.id;
}

void Sagas::crashed(const Book& book, const Record& crash) {
  const Record& previous = book.nodes[index(crash.node)].crash;
  for (auto& [id, saga] : sagas_)
    for (const auto& [node, since] : saga.running)
      if (node == crash.node && (previous.node == kNoNode || previous.time < since)) {
        saga.time = crash.time;
        saga.record = crash.id;
        saga.is_stranded =
            std::ranges::any_of(saga.steps, [](const auto& step) { return !step.second.action.effects.empty(); });
      }
}

void Sagas::had_effect(OperationNumber operation) {
  if (const Role* role = roles_.find(static_cast<std::uint64_t>(operation)))
    role->action->effects.push_back({++order_});
}

void Sagas::closed(OperationNumber operation, bool is_outcome_known) {
  open_.take(static_cast<std::uint64_t>(operation));
  if (const Role* role = roles_.find(static_cast<std::uint64_t>(operation)); role != nullptr && is_outcome_known)
    --role->saga->unanswered;
}

void Sagas::drop_old(Book& book) {
  const IdempotencyKey id = queue_.front();
  queue_.pop_front();
  const Saga& saga = sagas_.at(id);
  // Only the audit can tell which branch of a key's history has survived.
  const auto may_be_erased = [&](const Effect& effect) {
    return effect.place && effect.place->place &&
           book.keys.all[effect.place->history].may_be_dropped(*effect.place->place);
  };
  const auto is_sound = [&](const auto& step) {
    return flaw_of(nullptr, saga, step.second).empty() &&
           std::ranges::none_of(step.second.undo.effects, may_be_erased) &&
           (saga.end == SagaEnd::done || std::ranges::none_of(step.second.action.effects, may_be_erased));
  };
  if (saga.unanswered > 0 || may_go_on(book, {}, saga) || !std::ranges::all_of(saga.steps, is_sound))
    return queue_.push_back(id);
  DataAccount& account = book.accounts[saga.account];
  ++*(counted_[id] = saga.end == SagaEnd::done ? &account.sagas_done : &account.sagas_undone);
  for (const OperationNumber operation : saga.operations) roles_.take(static_cast<std::uint64_t>(operation));
  sagas_.erase(id);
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

std::string_view Sagas::flaw_of(const Book* book, const Saga& saga, const Step& step) {
  const auto latest_held = [&](const Action& action) {
    const Effect* latest = nullptr;
    for (const Effect& effect : action.effects)
      if (!effect.place || book == nullptr || book->holds(*effect.place)) latest = &effect;
    return latest;
  };
  const Effect *done = latest_held(step.action), *undone = latest_held(step.undo);
  // Amounts add up, so each repetition of one needs its own undo.
  if (done != nullptr && done->is_amount && (undone == nullptr || undone->is_amount)) {
    const std::int64_t standing = done->times - (undone != nullptr ? undone->times : 0);
    if (standing == (saga.end == SagaEnd::done ? 1 : 0)) return {};
    if (standing < 0) return "is undone more often than it took effect";
    if (standing > 0 && done->times > 1) return "has taken effect more than once";
  }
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
  const bool has_arrived = step.undo.has_succeeded || !step.undo.effects.empty();
  return has_arrived && step.undo.begun < order ? "has taken effect after its undo"
                                                : "has taken effect, and its undo has not";
}

void Sagas::close(Book& book, const Findings& findings, const RunInfo& info) const {
  for (const auto& [id, row] : rows_)
    if (row.account && row.undo && row.undo_operation != row.operation && row.undo_value != row.value)
      book.add_anomaly(*row.account, Anomaly::not_isolated, {.operation = row.operation, .key = id.second}, *row.undo,
                       info);
  for (const auto& [id, saga] : sagas_) {
    DataAccount& account = book.accounts[saga.account];
    if (may_go_on(book, findings, saga)) {
      ++account.sagas_pending;
      continue;
    }
    const Step* first = nullptr;
    for (const auto& [key, step] : saga.steps)
      if (!flaw_of(&book, saga, step).empty() && (first == nullptr || step.action.begun < first->action.begun))
        first = &step;
    ++(first != nullptr ? account.sagas_broken : saga.end == SagaEnd::done ? account.sagas_done : account.sagas_undone);
    if (first == nullptr) continue;
    if (const auto& known = account.broken_saga;
        known && std::pair(known->time, known->operation) <= std::pair(saga.time, saga.cause.operation))
      continue;
    account.broken_saga =
        DataIncident{.place = account.group,
                     .count = 1,
                     .operation = saga.cause.operation,
                     .time = saga.time,
                     .record = saga.record,
                     .text = fmt::format("for operation {} at {}, the call to {} {}", saga.cause.operation,
                                         kTurnClock.text(saga.time), book.topology.of(first->target).group->name,
                                         flaw_of(&book, saga, *first))};
    account.broken_saga->is_dated = true;
  }
}

}  // namespace orrery::ledger
