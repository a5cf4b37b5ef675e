#include "parts/kit/linearizability.h"

#include <algorithm>
#include <optional>

#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

using Operation = RegisterHistory::Operation;
using Verdict = RegisterHistory::Judged::Verdict;

// Bounds on the memory and the time that the texts of violations take.
constexpr std::size_t kRememberedWrites = 8'192, kDiagnosedViolations = 100;

std::optional<Operation> operation_named(NameId name) {
  if (name == client_history::kGet.id()) return Operation::get;
  if (name == client_history::kPut.id() || name == store_operations::kDelete.id()) return Operation::put;
  if (name == client_history::kAdd.id()) return Operation::add;
  return std::nullopt;
}

std::string text(Operation operation) {
  switch (operation) {
    case Operation::get: return std::string(client_history::kGet.text());
    case Operation::put: return std::string(client_history::kPut.text());
    case Operation::add: return std::string(client_history::kAdd.text());
  }
  return "";
}

// "5", "5 or 6", "5, 6 or others"
std::string values_text(const std::vector<std::int64_t>& values) {
  std::string text = std::to_string(values.front());
  if (values.size() == 2) text += " or " + std::to_string(values[1]);
  if (values.size() > 2) text += ", " + std::to_string(values[1]) + " or others";
  return text;
}

}  // namespace

Linearizability::Linearizability(std::vector<NodeId> clients, std::size_t limit)
    : clients_(std::move(clients)), limit_(limit), open_(clients_.size()) {}

std::string Linearizability::claim() const {
  return "Each operation on a key appears to take effect atomically at one instant between its request and its "
         "response (Herlihy & Wing 1990)";
}

void Linearizability::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    switch (record.kind) {
      case RecordKind::invoked:
      case RecordKind::ok:
      case RecordKind::failed:
      case RecordKind::info:
      case RecordKind::crashed: break;
      default: continue;
    }
    const auto client = clients_.position(record.node);
    if (!client) continue;
    if (record.kind == RecordKind::invoked)
      invoke(record, *client);
    else if (record.kind == RecordKind::crashed)
      complete_unknown(*client);
    else
      complete(record, *client);
  }
}

void Linearizability::on_finish(Instant) {
  for (std::size_t client = 0; client < open_.size(); ++client) complete_unknown(client);
}

void Linearizability::invoke(const Record& record, std::size_t client) {
  const auto invoked = record.as<records::Invoked>();
  if (record.name == client_history::kCreate.id()) {
    creating_.emplace(client, invoked.operation);
    return;
  }
  // Reads of many keys say nothing of the value of one.
  const bool reads_many =
      record.name == store_operations::kGetMany.id() || record.name == store_operations::kCount.id();
  if (reads_many) return;
  const auto key = keys_.try_emplace(invoked.key).first;
  Register& of_key = key->second;
  if (!of_key.is_judged) return;
  const auto operation = operation_named(record.name);
  if (!operation) {
    doubt(record, "key " + std::to_string(invoked.key) + " is no longer checked: " + clients_.name(client) +
                      "'s operation is not a register operation");
    judge_no_further(of_key);
    return;
  }
  if (!of_key.history) {
    if (spare_.empty()) spare_.push_back(std::make_unique<RegisterHistory>(limit_));
    of_key.history = std::move(spare_.back());
    spare_.pop_back();
    of_key.history->restart(of_key.value);
  }
  const std::int64_t value = record.name == store_operations::kDelete.id() ? 0 : invoked.value;
  open_[client].insert_or_assign(
      invoked.operation,
      Open{key, of_key.history->invoke(*operation, value, record), {invoked.key, value, record.node, *operation}});
}

// One of unknown outcome may have created any register.
void Linearizability::complete_create(const Record& record, std::size_t client) {
  const auto completed = record.as<records::Completed>();
  if (record.kind == RecordKind::info || creating_.erase({client, completed.operation}) == 0) return;
  if (record.kind == RecordKind::ok) judge_no_further(keys_[completed.value]);
}

void Linearizability::complete(const Record& record, std::size_t client) {
  complete_create(record, client);
  const auto completed = record.as<records::Completed>();
  const auto ended = open_[client].extract(completed.operation);
  if (ended.empty()) return;
  const Open& open = ended.mapped();
  RegisterHistory* const history = open.key->second.history.get();
  if (history == nullptr) return;
  const auto outcome = record.kind == RecordKind::ok       ? RegisterHistory::Outcome::ok
                       : record.kind == RecordKind::failed ? RegisterHistory::Outcome::failed
                                                           : RegisterHistory::Outcome::unknown;
  history->complete(open.call, outcome, completed.value, record);
  const Call& call = open.details;
  remember({call.key, call.argument, call.client, call.operation, outcome, completed.value, record.time, record.id});
  judge(open.key);
}

void Linearizability::complete_unknown(std::size_t client) {
  for (const auto& [number, open] : std::exchange(open_[client], {})) {
    RegisterHistory* const history = open.key->second.history.get();
    if (history == nullptr) continue;
    history->complete(open.call, RegisterHistory::Outcome::unknown, 0, Record{});
    remember(open.details);
    judge(open.key);
  }
}

void Linearizability::judge(Keys::iterator key) {
  Register& of_key = key->second;
  while (of_key.history) {
    const auto judged = of_key.history->judge();
    if (!judged) break;
    judge_answer(*judged, key);
    if (judged->verdict != Verdict::explained) judge_no_further(of_key);
  }
  const auto settled = of_key.history ? of_key.history->settled_value() : std::nullopt;
  if (!settled) return;
  of_key.value = *settled;
  spare_.push_back(std::move(of_key.history));
}

void Linearizability::remember(const Call& call) {
  if (call.operation == Operation::get) return;
  writes_.push_back(call);
  if (writes_.size() > kRememberedWrites) writes_.pop_front();
}

// Names the write that an impossible answer misses, or the one that it should not show. Empty if none fits.
std::string Linearizability::diagnosis(const RegisterHistory::Judged& judged, std::int64_t key) const {
  if (violations().size() >= kDiagnosedViolations) return {};
  using enum RegisterHistory::Outcome;
  std::int64_t seen = judged.answer;  // the value that the operation found
  std::vector<Call> writes;           // the newest first
  for (auto write = writes_.rbegin(); write != writes_.rend(); ++write) {
    if (write->key != key) continue;
    if (write->end == judged.record.id)
      seen -= write->argument;
    else if (write->ended <= judged.record.time)
      writes.push_back(*write);
  }
  const auto was_held = [&](std::int64_t value) { return std::ranges::count(judged.before, value) > 0; };
  const auto result = [](const Call& write) {
    return write.operation == Operation::put ? write.argument : write.answer;
  };
  const auto named = [&](const Call& write) {
    return clients_.name(write.client) + "'s " + text(write.operation) + " of " + std::to_string(write.argument) +
           (write.outcome == unknown
                ? " (outcome unknown)"
                : (write.outcome == ok ? " (acknowledged at " : " (failed at ") + to_text(write.ended) + ")");
  };
  const auto current = std::ranges::find_if(writes, [&](const Call& write) {
    return write.outcome == ok && write.ended <= judged.invoked && was_held(result(write));
  });
  const auto left_seen = [&](const Call& write) {
    return (write.outcome == ok || (write.outcome == unknown && write.operation == Operation::put)) &&
           result(write) == seen;
  };
  if (current != writes.end() && (seen == 0 || std::any_of(current, writes.end(), left_seen)))
    return ". It misses " + named(*current) + ": a lost write or a stale read";
  for (const Call& write : writes) {
    const bool is_add = write.operation == Operation::add;
    if (!(is_add ? was_held(seen - write.argument) : seen == write.argument)) continue;
    if (write.outcome == failed) return ". It is as if " + named(write) + " had taken effect";
    if (is_add) return ". It is as if an add had taken effect twice, such as " + named(write);
  }
  return current == writes.end() ? "" : ". That value is from " + named(*current);
}

void Linearizability::judge_no_further(Register& of_key) {
  of_key.history.reset();
  of_key.is_judged = false;
}

void Linearizability::judge_answer(const RegisterHistory::Judged& judged, Keys::iterator key) {
  const std::string of_key = "key " + std::to_string(key->first);
  switch (judged.verdict) {
    case Verdict::explained: exercise(); return;
    case Verdict::impossible:
      if (!creating_.empty())
        return doubt(judged.record, of_key + " is no longer checked: the store may have created the key concurrently");
      exercise();
      violate(judged.record, clients_.name(judged.record.node) + "'s " + text(judged.operation) + " of " + of_key +
                                 " (invoked at " + to_text(judged.invoked) + ") returned " +
                                 std::to_string(judged.answer) +
                                 ", which no order of the operations explains; the register held " +
                                 values_text(judged.before) + (judged.operation == Operation::add ? " before this add" : "") + diagnosis(judged, key->first));
      return;
    case Verdict::too_many_at_once:
      doubt(judged.record, of_key + " is no longer checked: more than " + std::to_string(RegisterSearch::kMostAtOnce) +
                               " operations are concurrent");
      return;
    case Verdict::too_many_states:
      doubt(judged.record, of_key + " is no longer checked: more than " + std::to_string(limit_) +
                               " states would have to be searched");
      return;
  }
}

}  // namespace orrery
