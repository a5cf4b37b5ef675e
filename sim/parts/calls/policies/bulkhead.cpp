#include "parts/calls/policies/bulkhead.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"

namespace orrery {

namespace {

constexpr Parameter kBulkheadRows[] = {
    {"bulkhead", ParameterType::section, "none", "", "Bulkhead: limits the number of concurrent calls to this target",
     described_as("none: has no bulkhead[, so calls to {1} can take every worker]|"
                  "limits its calls to {1} with a bulkhead[, which caps the workers that they hold]")},
    {"bulkhead.max_concurrent", ParameterType::integer, "1024", "1..1000000",
     "Maximum number of calls to the target that can be in progress at the same time (resilience4j: "
     "maxConcurrentCalls)",
     against(harms::kRequests, "<bulkhead.max_concurrent*4>")},
    {"bulkhead.max_pending", ParameterType::integer, "1024", "0..1000000",
     "Maximum number of calls that can queue when the limit on concurrent calls is reached; further calls are "
     "rejected"},
    {"bulkhead.max_wait", ParameterType::duration, "none", "0ms..24h",
     "Maximum time that a call queues when the limit on concurrent calls is reached; the call is then rejected. If "
     "unset, the call waits until its deadline (resilience4j: maxWaitDuration)"},
};

}  // namespace

constinit const PolicyRows bulkhead_rows = kBulkheadRows;

std::string contradiction_of_bulkhead(const ParameterValues& policies) {
  if (!policies.has("bulkhead") || !policies.has("bulkhead.max_wait")) return {};
  if (policies.integer("bulkhead.max_pending") == 0 && policies.duration("bulkhead.max_wait") > Duration())
    return fmt::format("bulkhead.max_wait ({}) requires bulkhead.max_pending above 0",
                       policies.text("bulkhead.max_wait"));
  return {};
}

BulkheadSettings::BulkheadSettings(const ParameterValues& policies)
    : concurrent_max(policies.integer("bulkhead.max_concurrent")),
      pending_max(policies.integer("bulkhead.max_pending")) {
  if (policies.has("bulkhead.max_wait")) wait_max = policies.duration("bulkhead.max_wait");
}

Bulkhead::Entry Bulkhead::enter(Ticket call) {
  if (admitted_ < settings_.concurrent_max) {
    ++admitted_;
    return Entry::admitted;
  }
  const bool may_wait = settings_.wait_max != Duration() && waiting() < settings_.pending_max;
  if (!may_wait) return Entry::refused;
  queue_.push_back(call);
  return Entry::waits;
}

std::optional<Bulkhead::Ticket> Bulkhead::leave() {
  ORRERY_CHECK(admitted_ > 0, "a call that leaves to have been admitted");
  if (queue_.empty() || admitted_ > settings_.concurrent_max) {
    --admitted_;
    return {};
  }
  const Ticket next = queue_.front();
  queue_.pop_front();
  return next;
}

bool Bulkhead::give_up(Ticket call) {
  const auto found = std::find(queue_.begin(), queue_.end(), call);
  if (found == queue_.end()) return false;
  queue_.erase(found);
  return true;
}

}  // namespace orrery
