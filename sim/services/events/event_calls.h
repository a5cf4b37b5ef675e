// Makes a consumer's calls for an event, one after the other. Calls for several events may be in flight at once.
//
// The consumer is a client in its own right: each call is an operation of its own in the history. The idempotency key
// comes from the subscription and the event, so a store recognises a redelivery to any instance of the group.
//
// A call sends the event's key and value. Its operation is the first of these that applies:
//   the call's `operation`; `publish`, with the event as body, to a broker; `put` if a store is behind the target;
//   the event's name.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/slab.h"
#include "services/calls/caller_set.h"
#include "services/data/state_machine.h"

namespace orrery {

enum class CallsOutcome : std::uint8_t {
  done,     // now, or at an earlier delivery
  refused,  // by a business rule (a conflict): final, and later calls were not made
  failed,   // for the FailurePolicy to decide; the next attempt begins with the first call again
};

class EventCallsOwner {
 public:
  // Once for each ticket. It may come before EventCalls::call returns, and may begin further calls.
  virtual void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) = 0;
  // Around each single call. `target` is the first node of the called group.
  virtual void before_call(std::size_t /*number*/, Operation&) {}
  virtual void after_call(Context&, NodeId /*target*/, const CallEnd&) {}

 protected:
  ~EventCallsOwner() = default;
};

// The owner's kind declares calls::events_with({calls::kPartAnswered}), the message ServiceCall, and `sends`.
class EventCalls final : private CallOwner {
 public:
  // For NodeKind::sends. Empty where no store is behind the target.
  static std::vector<Name> sends(const ParameterValues& values, const Call& call);
  // The same at every delivery of the event. `subscription` is the first node of those that share the events.
  static IdempotencyKey key_of(NodeId subscription, const StoredEvent& event);

  // Makes the calls of `values`. The owner outlives this object.
  EventCalls(const ParameterValues& values, EventCallsOwner& owner);

  bool empty() const { return callers_.empty(); }
  // The owner passes start, messages, timers, resets and admin commands to it.
  CallerSet& callers() { return callers_; }

  // Makes all calls for the event. Without any, the outcome is `done` at once.
  void call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket);
  // Makes only the call `number`, with an operation and a key that the owner chose, such as a saga's command.
  void command(Context& ctx, std::size_t number, const Operation& operation, IdempotencyKey key, std::uint64_t ticket);
  // From now on call() leaves out the call `number`.
  void reserve_for_commands(std::size_t number) { std::erase(steps_, number); }

 private:
  struct Target {
    Name operation;         // empty: the event's name
    bool is_named = false;  // by the call's `operation`
    bool is_broker = false;
    NodeId node = kNoNode;  // the first of the called group
  };
  struct Job {
    std::uint64_t ticket = 0;
    StoredEvent event = {};
    IdempotencyKey key = 0;
    std::size_t next_step = 0;
    OperationNumber operation = 0;  // in flight
    NodeId target = kNoNode;        // of that operation
  };

  static Target target_of(const ParameterValues& values, const Call& call);
  void call_next(Context& ctx, std::uint32_t slot);
  void send(Context& ctx, std::uint32_t slot, std::size_t number, Operation operation, IdempotencyKey key);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;

  const ParameterValues values_;  // holds the text of named operations
  EventCallsOwner& owner_;
  CallerSet callers_;
  std::vector<Target> targets_;     // by caller
  std::vector<std::size_t> steps_;  // callers in order, each as often as its `times` says
  Slab<Job, 4> jobs_;
};

}  // namespace orrery
