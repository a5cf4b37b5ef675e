// What a log holds: an entry, made once, immutable and shared by the log, the disk and the messages that carry it.
#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "base/core/message.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/service_call.h"
#include "parts/raft/raft_configuration.h"

namespace orrery::raft {

// A term numbers a period with at most one leader (section 5.1). Terms count from 1; 0 is before any election.
using Term = std::int64_t;
// Log entries count from 1; 0 is before the first.
using LogIndex = std::int64_t;

// Where a log ends. Greater means more up-to-date: the later term first, the longer log within a term (section 5.4.1).
struct LogPosition {
  Term term = 0;
  LogIndex index = 0;
  friend constexpr auto operator<=>(const LogPosition&, const LogPosition&) = default;
};

// Headers of Ethernet (14 bytes), IPv4 (20) and TCP with timestamps (32), and the frame of a remote call: its length,
// type, group, sender and addressee (30). Fields follow at 8 bytes each.
inline constexpr Bytes kMessageOverhead = 96;
inline constexpr Bytes kFieldSize = 8;

struct Entry {
  // no_op: what a leader begins its term with (section 8). internal: a command that a subclass of Raft proposes and
  // applies by itself.
  enum class Kind : std::uint8_t { no_op, command, configuration, internal };

  Term term = 0;
  Kind kind = Kind::no_op;
  Origin origin = {};  // of a command, as the next two
  IdempotencyKey effect = 0;
  Operation operation = {};
  Configuration configuration = {};
  Bytes size = 3 * kFieldSize;  // on a disk and in a message: term, kind and length, then what it holds
  std::int64_t digest = 0;      // of what it holds

  static Entry no_op(Term term) { return {.term = term}; }
  static Entry command(Term term, const ServiceCall& call) {
    Entry entry{.term = term, .kind = Kind::command, .origin = call.origin, .effect = call.idempotency_key};
    entry.operation = call.operation;
    entry.size += call.size;
    Digest digest;
    digest.add(static_cast<std::int64_t>(call.origin.client))
        .add(call.origin.operation)
        .add(static_cast<std::int64_t>(call.operation.what.id()))
        .add(call.operation.key)
        .add(call.operation.value);
    if (call.operation.expected != kAnyVersion) digest.add(call.operation.expected);
    // An operation may come to one store by several calls.
    if (call.idempotency_key != idempotency_key(call.origin)) digest.add(call.idempotency_key);
    entry.digest = digest.value();
    return entry;
  }
  static Entry internal(Term term, const Operation& operation) {
    Entry entry{.term = term, .kind = Kind::internal, .operation = operation};
    entry.size += kDefaultWireSize;
    entry.digest = Digest().add(operation.key).add(operation.value).value();
    return entry;
  }
  static Entry change(Term term, Configuration configuration) {
    Entry entry{.term = term, .kind = Kind::configuration};
    Digest digest;
    for (const NodeId member : configuration.members()) digest.add(static_cast<std::int64_t>(member));
    for (const NodeId learner : configuration.learners()) digest.add(~static_cast<std::int64_t>(learner));
    entry.size += kFieldSize * static_cast<Bytes>(configuration.size() + configuration.learners().size());
    entry.digest = digest.value();
    entry.configuration = std::move(configuration);
    return entry;
  }
};

using EntryPtr = std::shared_ptr<const Entry>;

// Entries in a row, as one message carries them: made once for all the followers that it goes to.
struct Batch {
  std::vector<EntryPtr> entries;
  Bytes size = 0;
};
using BatchPtr = std::shared_ptr<const Batch>;

}  // namespace orrery::raft
