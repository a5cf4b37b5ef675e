// What nodes tell the ledger (sim/run/ledger): during the run through the Journal, and at its end through the Audit.
// Neither makes a Record, so neither changes a fingerprint.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/context.h"
#include "base/core/witness.h"
#include "parts/data/state_machine.h"
#include "parts/kit/client_records.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// What a consumer has done with an event.
enum class Handling : std::uint8_t {
  processed,    // a second time is a duplicate
  recognised,   // processed, but a second time has no effect
  provisional,  // processed in a transaction that may still abort
  filtered,     // the subscription does not ask for it
  set_aside,    // dead-lettered or parked
  discarded,
};

enum class SagaEnd : std::uint8_t {
  done,
  refused,  // and undone, as far as its steps have an `undo`
  reacted,  // the same after the steps of a reaction, which stand for the `undo` that earlier steps lack
  failed,   // it may be tried again
};

// A step that is an operation of its own.
struct StepOperation {
  NodeId caller = kNoNode, target = kNoNode;
  Origin cause;  // of the request or event
  IdempotencyKey saga = 0;
  IdempotencyKey step = 0;  // its own key, or that of the step that it undoes; 0 outside a saga
  OperationNumber operation = 0;
  bool is_undo = false, has_undo = false;
  std::int64_t position = 0;                      // tells the calls of one handler apart, and is equal at each attempt
  std::int64_t cause_key = 0, cause_version = 0;  // a request has no version
  IdempotencyKey effect = 0, cause_effect = 0;    // the key of this call, and that of the event
  NameId handler = kNoName;
  bool is_in_background = false;
};

// What a handler must do for a request or event in order to succeed.
struct HandlerPlan {
  struct Call {
    std::size_t call = 0;       // position under `calls`
    Name operation;             // empty: the one that the call names, or else that of the handler
    std::int64_t position = 0;  // as in StepOperation
    bool has_own_origin = false;
  };

  NodeId node = kNoNode;
  Origin origin;
  IdempotencyKey key = 0;
  Name operation;
  std::int64_t entity = 0;
  std::vector<Call> calls = {};
};
// Equal at each attempt.
using HandlerId = std::int64_t;
inline constexpr HandlerId kNoHandler = 0;
// One execution of a step that is not awaited.
using BackgroundId = std::int64_t;
inline constexpr BackgroundId kNoBackground = 0;

// A step's call that has not succeeded.
struct FailedStep {
  NodeId caller = kNoNode;
  std::size_t call = 0;  // position under `calls`
  Origin origin;
  Name operation;
  std::int64_t key = 0;
  bool is_refused = false, is_ignored = false, is_in_background = false;
};

// Whether the stores behind two servers are meant to hold the same values of some keys.
struct Mirroring {
  enum class State : std::uint8_t {
    apart,        // nothing mirrors the writes, or a change capture does, which has its own invariant
    compared,     // they are, unless another node says otherwise
    both,         // each write goes to both
    only_first,   // the second is not in use
    only_second,  // the first is retired
  };
  NodeId first = kNoNode, second = kNoNode;
  KeyShare keys;
  State state = State::apart;
  std::optional<std::int64_t> end = {};  // of the keys
};

// This base class ignores everything.
class Journal {
 public:
  virtual ~Journal() = default;

  // A store has applied a write, which need not be durable yet. Every replica may say so, also in a replay.
  virtual void applied(NodeId /*store*/, const StoredEvent&) {}
  // A leaderless store begins a write, or confirms it to its caller. The write with the latest timestamp wins.
  virtual void stamped(NodeId /*store*/, const Origin&, const Operation&, std::int64_t /*timestamp*/,
                       bool /*is_confirmed*/) {}
  // The data of the replica set that begins with `store` is given up, or in use again.
  virtual void abandoned(NodeId /*store*/, bool /*is_abandoned*/) {}
  // A call to the group of `target` has succeeded, or a fallback has made it look so.
  virtual void called(NodeId /*target*/, const Origin&, IdempotencyKey, const Operation&, bool /*is_fallback*/) {}
  // The service is to publish the operation once a store has committed it: over one call, or over all of them.
  virtual void will_publish(NodeId /*service*/, const Origin&, std::optional<std::size_t> /*call*/) {}
  // The operation is meant for the stores behind `target`, although its client may not learn of a failure there.
  virtual void will_write(NodeId /*target*/, const Origin&) {}
  // What the node does with two stores from now on.
  virtual void mirrors(NodeId /*node*/, const Mirroring&) {}
  // The producer has given the message to the broker, for good. An empty topic is the default one.
  virtual void published(NodeId /*producer*/, const StoredEvent&, NodeId /*broker*/, std::string_view /*topic*/) {}
  // The consumer publishes the event again under a new idempotency key, without a step.
  virtual void forwarded(NodeId /*consumer*/, const StoredEvent&, IdempotencyKey /*effect*/) {}
  // From now on the reader receives new events of the partition, but not earlier ones.
  virtual void subscribed(NodeId /*reader*/, std::int32_t /*partition*/) {}
  // Until the source has saved the subscription, a crash undoes it, and the reader's next one counts as its first.
  virtual void subscription_saved(NodeId /*reader*/, bool /*is_saved*/) {}
  virtual void handled(NodeId /*reader*/, const StoredEvent&, Handling) {}
  // Whether a reader still lacks an event of this operation. Its store must then keep the event for the audit.
  virtual bool is_owed(const Origin&) { return false; }
  // The reader's calls for the event have ended with a refusal, which is final.
  virtual void refused(NodeId /*reader*/, const StoredEvent&) {}
  // The application has refused a client's request, as with a version conflict.
  virtual void declined(NodeId /*client*/) {}
  // A view is built again from the first event, beside the one that is served, or has replaced that one.
  virtual void rebuilds(NodeId /*view*/, bool /*is_done*/) {}
  // A service has applied a side effect. `is_promised_once`: it is meant to recognise a repeated request.
  virtual void had_effect(NodeId /*service*/, const Origin&, IdempotencyKey, bool /*is_promised_once*/) {}

  // A handler that compensates begins or ends. Its key is the same at each attempt.
  virtual void saga_began(NodeId /*node*/, IdempotencyKey /*saga*/, const Origin& /*cause*/) {}
  virtual void saga_ended(NodeId /*node*/, IdempotencyKey /*saga*/, SagaEnd) {}
  virtual void step_began(const StepOperation&) {}
  virtual void step_succeeded(const Origin&, bool /*is_duplicate*/) {}
  virtual void step_failed(const FailedStep&) {}

  // Whether the node's handlers can have several effects. Those that do not compensate then report as follows.
  virtual bool wants_plans(NodeId /*node*/) const { return false; }
  // Returns kNoHandler if nothing more needs to be reported.
  virtual HandlerId handler_began(const HandlerPlan&) { return kNoHandler; }
  // The call has succeeded, or its refusal is ignored.
  virtual void call_done(HandlerId, std::int64_t /*position*/) {}
  virtual void handler_ended(NodeId /*node*/, HandlerId, bool /*has_succeeded*/) {}

  // A step that is not awaited begins, within `parent` if that is one too. The plan has the calls that it makes unless
  // one fails. Returns kNoBackground if nothing more needs to be reported.
  virtual BackgroundId background_began(const HandlerPlan&, const steps::Step&, BackgroundId /*parent*/) {
    return kNoBackground;
  }
  virtual void background_call_done(BackgroundId, std::int64_t /*position*/) {}
  virtual void background_ended(BackgroundId) {}
};

inline Journal& journal(const Context& ctx) {
  static Journal unread;
  Journal* const kept = ctx.journal();
  return kept != nullptr ? *kept : unread;
}

// Journal::published for the group's link of this type.
inline void note_published(const Context& ctx, const ParameterValues& values, LinkType type,
                           const StoredEvent& message) {
  if (Journal* const kept = ctx.journal(); kept != nullptr)
    if (const Link& link = spec_of(values).link(type); link.to != nullptr)
      kept->published(ctx.self(), message, link.to->nodes.front(), link.topic);
}

// The questions to one node. A store's partition is its replica set; it passes kOwnPartition.
class Audit {
 public:
  static constexpr std::int32_t kOwnPartition = -1;
  static constexpr std::int64_t kAfterAll = std::int64_t{1} << 62;  // a position that no reader has passed

  virtual ~Audit() = default;

  // The messages that are on their way to the node.
  virtual std::span<const Envelope> inbound() const = 0;
  virtual bool is_running() const = 0;  // false if the node was recovered from its disk for the audit
  // Whether offers() is of any use: some reader has not processed everything, or keeps a copy.
  virtual bool wants_events() const = 0;

  // Of the replicas of a partition, only those count that prevail in the highest epoch. If none does, all count.
  virtual void ranks(std::int32_t partition, std::int64_t epoch, bool prevails) = 0;
  // `value` is what a read returns. Without it, the key is not compared with its copies.
  using Value = std::optional<std::int64_t>;
  virtual void holds(std::int64_t key, Lineage lineage, Value value) = 0;
  virtual void holds_timestamp(std::int64_t key, std::int64_t timestamp, Value value) = 0;
  // Of a view; no value for a key of another instance. The function is used while the node exists.
  virtual void shows(std::function<Value(std::int64_t key)> value_of) = 0;
  // The node will find the keys below `end` that differ among the stores that it calls, and repair them.
  virtual void repairs(std::int64_t end, bool only_absent) = 0;
  // The number of the call (of a proxy that splits traffic) or of the replica set (of a directory) that serves a key.
  // The function is used while the node exists.
  virtual void routes(std::function<std::size_t(std::int64_t key)> server_of) = 0;
  // Of a change capture: it is still to copy the changes of the store behind `server`, from these positions on.
  virtual void copies_from(NodeId server, std::vector<std::int64_t> positions) = 0;
  virtual void will_copy(NodeId server, const StoredEvent& change) = 0;  // one that it has read from that store

  // A reader gets the event unless it has passed the position. A broker numbers its partitions as TopicSlot says.
  virtual void offers(std::int32_t partition, std::int64_t position, const StoredEvent& event) = 0;
  // Rows of the store's outbox that no relay will take again: those before `to`, and `further` ones.
  virtual void marks_sent(std::int64_t to, const std::set<std::int64_t>& further) = 0;
  virtual void polls_outbox(NodeId reader) = 0;
  // The reader has the event in memory or in a subscription, whatever its position.
  virtual void offers_to(NodeId reader, const StoredEvent& event) = 0;
  virtual void parks(NodeId reader, const StoredEvent& event) = 0;
  // The operation is in progress at this node, or on its way to it.
  virtual void carries(const Origin& origin) = 0;
  // The reader will still read the partition of its topic from this position on. The lowest report counts,
  // and a negative one means that it does not know yet.
  virtual void resumes(NodeId reader, std::int32_t partition, std::int64_t position, KeyShare keys) = 0;
  // The reader has passed this position of partition 0, but looks at it again.
  virtual void awaits(NodeId reader, std::int64_t position) = 0;

  void holds(const StateMachine& machine) {
    machine.for_each_lineage([&](std::int64_t key, Lineage lineage) {
      const Result read = machine.read({client_history::kGet, key});
      holds(key, lineage, read.status == AnswerStatus::ok ? read.value : Value());
    });
  }
  void resumes(NodeId reader, std::span<const std::int64_t> positions, KeyShare keys) {
    for (std::size_t partition = 0; partition < positions.size(); ++partition)
      resumes(reader, static_cast<std::int32_t>(partition), positions[partition], keys);
  }
};

}  // namespace orrery
