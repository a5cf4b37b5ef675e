// What is asked of a service or a store, and what came of it: the same for every group that a request crosses.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/storage.h"

namespace orrery {

// Each write of an entity gives it the next version, from 1. 0: it was never written.
inline constexpr std::int64_t kAnyVersion = -1;

// Identifies the sequence of writes that made an entity what it is: a digest of their operations in the upper half, and
// their number in the lower half. Only the ledger reads it. 0: the entity was never written.
using Lineage = std::uint64_t;
constexpr std::uint32_t depth_of(Lineage lineage) { return static_cast<std::uint32_t>(lineage); }
constexpr Lineage next_lineage(Lineage before, std::int64_t operation) {
  const Lineage mixed = (before ^ (before >> 29) ^ static_cast<Lineage>(operation)) * 0x9e3779b97f4a7c15u;
  return (mixed >> 32 << 32) | (depth_of(before) + 1);
}

// `key` is the entity that it is about: a row, an account, a stream. `value` is the operation's own: what to write, how
// much to add.
struct Operation {
  Name what;  // get, put, add; of services that carry out any, whatever the client calls it
  std::int64_t key = 0;
  std::int64_t value = 0;
  // A write is carried out only where the entity has this version, a read where it has this or a later one.
  std::int64_t expected = kAnyVersion;
  StoredValue body = {};  // what one number cannot say; `value` is its digest then
  NameId topic = kNoName;  // of a request to a broker; kNoName: its first topic
  Lineage copied = 0;      // of a write that copies an entity from another store: the lineage that it has there
  // Set for each attempt of a call without an idempotency key, so that a store takes it for a new request.
  std::int64_t salt = 0;
  std::int64_t undoes = 0;  // of a compensation: the idempotency key of the step that it undoes
  bool is_guarded = false;  // a compensation that does nothing unless the step was applied, and blocks it afterwards
};

// The number of a client's operation in the history of the run (Context::invoke): numbers rise, and none comes twice,
// also after a crash.
using OperationNumber = std::int64_t;

// "Not here": who knows better.
struct Redirect {
  NodeId node = kNoNode;   // kNoNode: nobody that it knows of
  std::int64_t epoch = 0;  // of the term or map that says so; an older one never replaces a newer
  bool is_lasting = true;  // false: of this operation alone, as Redis' ASK
};

enum class AnswerStatus : std::uint8_t {
  ok,          // done, now or at an earlier attempt
  failed,      // an error: of the service, or of one that it needs
  rejected,    // not begun, and it will not be: too much is waiting, or the leadership is being handed over
  expired,     // not begun: nobody waits for the answer any more
  redirected,  // not begun: another is to be asked
  conflict,    // not done: the entity has another version than was expected
};
constexpr Name name_of(AnswerStatus status) {
  constexpr Name names[] = {"ok", "failed", "rejected", "expired", "redirected", "conflict"};
  return names[static_cast<std::size_t>(status)];
}

struct Result {
  constexpr Result(AnswerStatus result_status = AnswerStatus::ok, std::int64_t result_value = 0,
                   std::int64_t result_version = 0, Redirect to = {})
      : status(result_status), value(result_value), version(result_version), redirect(to) {}
  AnswerStatus status;
  std::int64_t value;    // what was read, or what an update left; of a conflict, what is there
  std::int64_t version;  // of the entity then; 0: never written, or of a service without data
  Redirect redirect;     // of what is redirected
  // An earlier operation with the same idempotency key had the effect; this one had none. See kRedeliverable.
  bool is_duplicate = false;
  Lineage lineage = 0;  // of a row that was read
};

}  // namespace orrery
