// The Caller role: one Caller for each group under `calls`, and the routing of responses, timers, connection resets and
// admin commands to them.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "services/calls/caller.h"

namespace orrery {

class CallerSet {
 public:
  // The owner outlives the set. Callers are numbered in the order of `calls`.
  CallerSet(std::span<const Call> calls, CallOwner& owner) {
    for (const Call& call : calls)
      callers_.push_back(std::make_unique<Caller>(static_cast<std::uint32_t>(callers_.size()), call, owner));
  }

  std::size_t size() const { return callers_.size(); }
  bool empty() const { return callers_.empty(); }
  Caller& operator[](std::size_t number) { return *callers_[number]; }

  void start(Context& ctx) {
    for (const auto& caller : callers_) caller->start(ctx);
  }
  // False if the message is not a response to a call.
  bool on_message(Context& ctx, const Envelope& envelope) {
    const auto* answer = envelope.as<ServiceAnswer>();
    if (answer != nullptr) callers_.at(answer->to.caller)->on_answer(ctx, *answer);
    return answer != nullptr;
  }
  // False if the timer belongs to no caller.
  bool on_timer(Context& ctx, TimerId timer) {
    for (const auto& caller : callers_)
      if (caller->on_timer(ctx, timer)) return true;
    return false;
  }
  void on_reset(Context& ctx, NodeId peer) {
    for (const auto& caller : callers_) caller->on_reset(ctx, peer);
  }
  void on_order(Context& ctx, const Order& order) {
    for (const auto& caller : callers_) caller->on_order(ctx, order);
  }

 private:
  std::vector<std::unique_ptr<Caller>> callers_;
};

}  // namespace orrery
