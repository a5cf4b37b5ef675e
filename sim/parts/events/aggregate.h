// One entity as its events have made it. Whoever decides about it, and whoever travels back to it, builds it here: from
// a snapshot, where there is one, and the events after that.
#pragma once

#include <memory>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/ring.h"
#include "parts/events/event_domain.h"

namespace orrery {

class Aggregate {
 public:
  // The commands that the latest events resulted from. A command that is repeated after kKept others on its entity is
  // taken for a new one. The commands of consumers (kRedeliverable) are never forgotten.
  class Effects {
   public:
    static constexpr std::size_t kKept = 1000;
    struct Known {
      std::int64_t answer = 0;
      OperationNumber operation = 0;  // that had the effect
    };
    void remember(const StoredEvent& event, std::int64_t answer);
    const Known* find(IdempotencyKey effect) const { return known_.find(static_cast<std::uint64_t>(effect)); }
    Bytes size() const { return static_cast<Bytes>(known_.size() * 2 * sizeof(std::int64_t)); }

   private:
    FlatTable<Known> known_;
    Ring<IdempotencyKey> latest_;  // of those that can be forgotten
  };
  struct Snapshot {
    std::int64_t version = 0;  // of the last event in it
    std::int64_t schema = 1;   // another schema cannot read it
    std::int64_t digest = 0;   // of the state
    StateMachine::Part part;
    Effects effects;
  };

  // `upcasts`: events of older schemas are read in the words of this one, otherwise as they are.
  Aggregate(const EventDomain& domain, std::int64_t schema, bool upcasts = true);

  void restore(const Snapshot& snapshot);
  void evolve(const StoredEvent& event);

  std::int64_t version() const { return version_; }  // of the last event
  Result read(std::int64_t key) const;
  std::int64_t digest() const { return machine_->digest(); }

  struct Decision {
    Result result;
    std::vector<StoredEvent> events;  // none: refused, nothing to do, or done before
    bool is_known = false;            // the events bear the effect already: the answer is the one given then
  };
  // `effect` names what the operation is to bring about, whoever asks and however often.
  Decision decide(const Operation& operation, const Origin& origin, IdempotencyKey effect) const;

  Snapshot snapshot() const;

 private:
  const EventDomain& domain_;
  const std::int64_t schema_;
  const bool upcasts_;
  std::unique_ptr<StateMachine> machine_;
  Effects effects_;
  std::int64_t version_ = 0;
};

}  // namespace orrery
