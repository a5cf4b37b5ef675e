// Whether each saga has ended done or undone, judged by what stores and services have applied.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/core/flat_table.h"
#include "run/ledger/audit.h"
#include "run/ledger/recent.h"

namespace orrery::ledger {

class Sagas {
 public:
  void began(Book& book, NodeId node, IdempotencyKey saga, const Origin& cause, Instant now, RecordId record);
  void ended(NodeId node, IdempotencyKey saga, SagaEnd end, Instant now, RecordId record);
  void step_began(const StepOperation& step, bool is_for_event);
  void step_succeeded(OperationNumber operation);
  // `times`: how often its origin has had this effect.
  void applied(const StoredEvent& event, const Application& place, std::int64_t times, const Record& act);
  // Before the book learns of it.
  void crashed(const Book& book, const Record& crash);
  void had_effect(OperationNumber operation);
  void opened(OperationNumber operation) { open_.set(static_cast<std::uint64_t>(operation), true); }
  void closed(OperationNumber operation, bool is_outcome_known);
  // The consumer will not try the event again.
  void given_up(std::uint32_t account, OperationNumber operation);

  // Adds the counts and the first broken saga to the accounts.
  void close(Book& book, const Findings& findings, const RunInfo& info) const;

 private:
  // An ended saga is kept whole while a retry is likely, and then only known to have been counted.
  static constexpr std::size_t kRecent = 2048, kCounted = 32'768;

  using RowId = std::pair<std::uint32_t, std::int64_t>;  // account and key
  struct Effect {
    std::int64_t order = 0;
    bool is_amount = false;  // it commutes with others
    std::optional<Application> place = {};
    std::int64_t times = 1;         // that its step has had it, this one included
    std::optional<RowId> row = {};  // that it overwrites
    std::int64_t value = 0;
  };
  // A step, or its undo.
  struct Action {
    std::vector<OperationNumber> operations;
    std::vector<Effect> effects;
    std::int64_t begun = 0;  // its order
    bool has_succeeded = false;
  };
  struct Step {
    NodeId target = kNoNode;
    bool has_undo = false;
    Action action, undo;
  };
  struct Saga {
    std::uint32_t account = 0;
    Origin cause;
    std::vector<std::pair<NodeId, Instant>> running;  // attempts: where and since when
    std::optional<SagaEnd> end;                       // `done` if any attempt was
    Instant time;  // of its latest beginning, effect, end or interruption; it cannot have broken earlier
    RecordId record{};
    bool is_stranded = false;  // a crash has interrupted it after an effect, so later effects do not change its time
    std::map<IdempotencyKey, Step> steps;
    std::vector<OperationNumber> operations;  // that have a Role
    std::int64_t unanswered = 0;              // of these; they may still take effect
  };
  struct Role {
    Saga* saga = nullptr;
    Action* action = nullptr;
    bool is_undo = false;
    bool is_own = false;  // false: made further downstream
  };
  // A key that sagas overwrite.
  struct SharedRow {
    std::int64_t order = 0;  // of the latest write that should stand: one of a saga that is done, or of none
    std::optional<std::uint32_t> account = {};  // of that saga
    OperationNumber operation = 0;
    std::int64_t value = 0;
    // If the last write is an undo.
    std::optional<Record> undo = {};
    OperationNumber undo_operation = 0;
    std::int64_t undo_value = 0;
  };

  // Counts and drops the oldest saga, if it is sound and nothing can change that.
  void drop_old(Book& book);
  bool may_go_on(const Book& book, const Findings& findings, const Saga& saga) const;
  // Empty if the step agrees with how the saga has ended. Without the audited book, all effects count as held.
  static std::string_view flaw_of(const Book* book, const Saga& saga, const Step& step);

  std::map<IdempotencyKey, Saga> sagas_;
  Ring<IdempotencyKey> queue_;               // of sagas_, the oldest first
  Recent<std::int64_t*> counted_{kCounted};  // the count that has each dropped saga
  std::map<RowId, SharedRow> rows_;
  FlatTable<Role> roles_;     // by operation
  FlatTable<bool> open_;      // operations whose client is waiting
  FlatTable<bool> given_up_;  // by a digest of account and operation
  std::int64_t order_ = 0;
};

}  // namespace orrery::ledger
