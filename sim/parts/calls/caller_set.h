// The Caller role: one Caller for each group under `calls`, and the routing of responses, timers, connection resets,
// admin commands and configuration updates to them.
//
// An update replaces the Caller of each call that it changes. Calls in flight finish under their old policies, as in
// Envoy. State such as a breaker's window starts empty.
#pragma once

#include <initializer_list>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "parts/calls/caller.h"

namespace orrery {

class CallerSet {
 public:
  // The owner outlives the set. Calls are numbered in the order of `calls`.
  CallerSet(std::span<const Call> calls, CallOwner& owner);
  virtual ~CallerSet() = default;

  std::size_t size() const { return calls_.size(); }
  bool empty() const { return calls_.empty(); }
  // The Caller for new calls. Valid after start().
  Caller& operator[](std::size_t number) { return *callers_[calls_[number].caller]; }
  const ParameterValues& policies(std::size_t number) const { return calls_[number].call.policies; }

  void start(Context& ctx);
  // False if the message is not a response to a call.
  bool on_message(Context& ctx, const Envelope& envelope);
  // False if the timer belongs to no caller.
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);
  void on_order(Context& ctx, const Order& order);
  // Applies all changes, or none if the policies would conflict. Each change is valid by itself.
  bool configure(Context& ctx, std::span<const ConfigurationChange> changes);

 protected:
  virtual std::unique_ptr<Caller> start_caller(Context& ctx, std::uint32_t number, const Call& call);
  // By ReturnAddress::caller; null once a replaced Caller has finished its calls.
  std::span<const std::unique_ptr<Caller>> callers() const { return callers_; }
  void record_policies(Context& ctx, std::size_t number, std::int64_t change) const;

 private:
  struct Target {
    Call call;
    ParameterValues initial_policies;
    std::uint32_t caller = 0;
  };

  void add_caller(Context& ctx, Target& target);
  void drop_finished();
  bool has_changed(std::initializer_list<std::string_view> policies) const;

  CallOwner& owner_;
  std::vector<Target> calls_;
  std::vector<std::unique_ptr<Caller>> callers_;
  std::int64_t updates_rejected_ = 0;
};

}  // namespace orrery
