// Counts the side effects of services in their accounts, and describes the first that a service repeats against its
// promise.
#pragma once

#include "engine/world.h"
#include "parts/metrics/duplicate_effects.h"
#include "run/ledger/book.h"

namespace orrery::ledger {

class SideEffects {
 public:
  // All three outlive it.
  SideEffects(const SystemGraph& system, Book& book, World& world) : book_(book), world_(world) {
    applied_.set_system(system);
  }

  // As Journal::had_effect. Returns false if the effect is a duplicate.
  bool add(NodeId service, const Origin& origin, IdempotencyKey key, bool is_promised_once);

 private:
  void add_broken_promise(DataAccount& account, NodeId service, const Origin& origin) const;

  Book& book_;
  World& world_;
  DuplicateEffects applied_;
};

}  // namespace orrery::ledger
