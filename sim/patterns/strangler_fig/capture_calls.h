// The calls of a change capture: to the legacy system, then to each new one. Its parts share them.
#pragma once

#include <cstdint>
#include <optional>

#include "base/core/flat_table.h"
#include "parts/calls/caller_set.h"

namespace orrery::strangler {

class CaptureCalls {
 public:
  // `values` and the owner outlive this object.
  CaptureCalls(const ParameterValues& values, CallOwner& owner) : callers_(values.calls(), owner) {}

  // The numbers of its operations begin at its clock, because a store remembers those from before a crash.
  void start(Context& ctx) {
    operations_ = ctx.clock().nanoseconds();
    callers_.start(ctx);
  }
  CallerSet& callers() { return callers_; }
  std::size_t routes() const { return callers_.size() - 1; }
  Origin next_origin(const Context& ctx) { return {ctx.self(), ++operations_}; }

  // `subject` is an entity's key, or a negative number that names a fence or a batch.
  void call(Context& ctx, std::size_t system, const CallRequest& request, std::int64_t subject) {
    subjects_.set(++tickets_, subject);
    callers_[system].call(ctx, request, tickets_);
  }
  // At the end of a call: its subject, unless the call was forgotten.
  std::optional<std::int64_t> end(std::uint64_t ticket) { return subjects_.take(ticket); }
  void forget_calls() { subjects_ = {}; }

 private:
  CallerSet callers_;
  FlatTable<std::int64_t> subjects_;  // by ticket
  std::uint64_t tickets_ = 0;
  OperationNumber operations_ = 0;
};

}  // namespace orrery::strangler
