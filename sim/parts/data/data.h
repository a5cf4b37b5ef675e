// What a store keeps: a machine, and which calls it has decided. Both are replicated, moved and fed together, so that a
// call is known again wherever its entity is by then.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "parts/data/effects.h"
#include "parts/data/state_machine.h"

namespace orrery {

// What a shard passes to the next owner of a chunk with the last batch of a migration.
struct Handover {
  std::map<std::int64_t, std::int64_t> fences = {};  // epochs by entity, raised for all shards
  std::vector<std::int64_t> barrier = {};            // for the change feed: see change_log.h
};

class Data {
 public:
  // Of another's data: what it replaces here, then what comes.
  struct Change {
    StateMachine::KeyTest gone = {};
    std::optional<StoredValue> part = {};
    std::vector<StoredEvent> events = {};
    std::shared_ptr<const Handover> handover = {};
    bool is_local = false;  // the events originate in this store, and so belong in its change feed
  };
  // Asks a replicated store to take a Change in: the body.
  static constexpr Name kTakeIn{"take-in"};

  explicit Data(std::unique_ptr<StateMachine> machine) : machine_(std::move(machine)) {}

  const StateMachine& machine() const { return *machine_; }
  const Effects& effects() const { return effects_; }
  const std::map<std::int64_t, std::int64_t>& fences() const { return fences_; }

  Result read(const Operation& operation) const;
  // Carries the call out, whether it was decided before or not. The events that it brings about are added to `events`.
  Result carry_out(const Origin& origin, IdempotencyKey effect, const Operation& operation,
                   std::vector<StoredEvent>& events);
  // What another has carried out.
  void evolve(const StoredEvent& event);
  void take_in(const Change& change);
  // The client has its answers to all its operations up to origin.answered_to.
  void forget(const Origin& origin) { effects_.forget(origin); }

  // As of StateMachine, with the effects.
  StateMachine::Part part(const StateMachine::KeyTest& is_wanted = nullptr) const;
  void join(const StoredValue& part);
  // Becomes an exact copy of the data whose part() this is.
  void restore(const StoredValue& snapshot);
  void drop(const StateMachine::KeyTest& is_gone = nullptr);

 private:
  struct Part {
    StoredValue machine;
    Effects effects;
    std::map<std::int64_t, std::int64_t> fences;  // only in a snapshot
    Bytes inserted = 0;                           // only in a snapshot
  };
  std::optional<Result> fence_refusal(const Operation& operation) const;
  void raise_fences(const std::map<std::int64_t, std::int64_t>& fences);

  std::unique_ptr<StateMachine> machine_;
  Effects effects_;
  std::map<std::int64_t, std::int64_t> fences_;  // of a shard, whose machine holds only the keys that it owns
  Bytes inserted_ = 0;                           // by all bulk inserts
};

}  // namespace orrery
