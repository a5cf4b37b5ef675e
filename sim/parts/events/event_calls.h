// Makes a consumer's calls for an event: the steps under `handles`, or else all its calls, one after the other. Calls
// for several events may be in flight at once.
//
// The consumer is a client in its own right: each call is an operation of its own in the history. The idempotency key
// comes from the subscription and the event, so a store recognises a redelivery to any instance of the group.
//
// A call sends the event's key and value. Its operation is the first of these that applies:
//   the step's or the call's `operation`; `publish`, with the event as body, to a broker; `put` if a store is behind
//   the target; the event's name.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/core/slab.h"
#include "parts/calls/step_runner.h"
#include "parts/data/state_machine.h"

namespace orrery {

class EventCallsOwner {
 public:
  // Once for each ticket. It may come before EventCalls::call returns, and may begin further calls.
  virtual void on_calls_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) = 0;
  // Around each single call. `target` is the first node of the called group.
  virtual void before_call(Context&, const steps::Step&, Operation&) {}
  virtual void after_call(Context&, const steps::Step&, NodeId /*target*/, const CallEnd&) {}

 protected:
  ~EventCallsOwner() = default;
};

// The owner's kind declares calls::events_with({calls::kPartAnswered}), the message ServiceCall, and `sends`.
class EventCalls final : private StepOwner {
 public:
  // For NodeKind::sends. Empty where no store is behind the target.
  static std::vector<Name> sends(const ParameterValues& values, const Call& call);
  // The same at every delivery of the event. `subscription` is the first node of those that share the events.
  static IdempotencyKey key_of(NodeId subscription, const StoredEvent& event);

  // Makes the calls of `values`. The owner outlives this object.
  EventCalls(const ParameterValues& values, EventCallsOwner& owner);

  bool empty() const { return steps_.callers().empty(); }
  // The owner passes start, messages, resets and admin commands to it.
  CallerSet& callers() { return steps_.callers(); }
  bool on_timer(Context& ctx, TimerId timer) { return steps_.on_timer(ctx, timer); }
  // That of the event's handler, or else the group's.
  const Distribution& service_time(const StoredEvent& event) const;

  // Makes all calls for the event. Without any, the outcome is `done` at once.
  void call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket);
  // The same with a handler of the owner's, such as that of a built-in saga.
  void call(Context& ctx, NodeId subscription, const StoredEvent& event, std::uint64_t ticket,
            const steps::Handler& handler);
  // From now on the short form leaves out the call `number`.
  void reserve_for_commands(std::size_t number);

 private:
  struct Job {
    std::uint64_t ticket = 0;
    StoredEvent event = {};
    HandlerId announced = kNoHandler;
  };

  bool prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& request) override;
  void on_step_end(Context& ctx, std::uint64_t ticket, const steps::Step& step, const CallEnd& end) override;
  void on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  std::uint64_t begin_background(std::uint64_t ticket) override {
    return jobs_.add(jobs_[static_cast<std::uint32_t>(ticket)]);
  }
  void end_background(std::uint64_t ticket) override { jobs_.take(static_cast<std::uint32_t>(ticket)); }

  const ParameterValues values_;  // holds the text of named operations
  EventCallsOwner& owner_;
  StepRunner steps_;
  std::span<const steps::Handler> handlers_;
  const Distribution* service_time_;  // nullptr if the kind has none
  steps::Handler short_form_;
  std::vector<Name> operations_;  // by call, for a step that names none; empty: the event's name
  Slab<Job, 4> jobs_;
};

}  // namespace orrery
