// What a store is made of: a deterministic machine. It can be replicated by a log, moved in parts, and fed from the
// events of another by the same functions.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "base/core/fields.h"
#include "base/core/storage.h"
#include "parts/protocol/service_call.h"

namespace orrery {

// A change that has happened: the operation that a machine decided on, and what it left.
struct StoredEvent {
  Name what;  // of a key-value store the operation: put, add
  std::int64_t key = 0;
  std::int64_t version = 0;  // of the entity afterwards
  std::int64_t value = 0;    // afterwards; of accounts and orders the amount that the event is about
  Origin origin = {};        // whose operation it was
  IdempotencyKey effect = 0;
  StoredValue body = {};  // what one number cannot say
  Lineage lineage = 0;    // of the entity afterwards
};

// A StoredEvent as an event store records it, under the name `what`.
struct AppendedEvent {
  NodeId writer = kNoNode;
  std::int64_t key = 0, version = 0, value = 0;
  ORRERY_FIELDS(writer, key, version, value);
};

class StateMachine {
 public:
  struct Part {
    StoredValue state;
    Bytes size = 0;  // on a disk and on the wire
  };
  using KeyTest = std::function<bool(std::int64_t key)>;

  virtual ~StateMachine() = default;

  // True for an operation that changes nothing: it need not go through a log.
  virtual bool is_read(Name operation) const = 0;
  virtual Result read(const Operation& operation) const = 0;
  // What becomes of a write (`ok`, `conflict`, or `failed` for an unknown operation), and the events that it brings
  // about, which are added to `events` without origin and effect. It changes nothing.
  virtual Result decide(const Operation& operation, std::vector<StoredEvent>& events) const = 0;
  // The only way in which the state changes.
  virtual void evolve(const StoredEvent& event) = 0;
  // Directly after evolve(): the response to the write that caused the event.
  virtual Result result_of(const StoredEvent& event) const { return {AnswerStatus::ok, event.value, event.version}; }

  // For the ledger, of a machine whose entities clients write.
  using LineageVisitor = std::function<void(std::int64_t key, Lineage lineage)>;
  virtual Lineage lineage_of(std::int64_t /*key*/) const { return 0; }
  virtual void for_each_lineage(const LineageVisitor&) const {}

  // Equal for machines that have evolved by the same events in the same order; for others almost surely not.
  virtual std::int64_t digest() const = 0;
  // A digest that takes constant time, for use after every event.
  virtual std::int64_t running_digest() const { return digest(); }

  // The state of the wanted keys; of all without a test, which is a snapshot.
  virtual Part part(const KeyTest& is_wanted = nullptr) const = 0;
  // Takes the part's keys in, in place of what it knows of them.
  virtual void join(const StoredValue& part) = 0;
  virtual void drop(const KeyTest& is_gone = nullptr) = 0;
};

}  // namespace orrery
