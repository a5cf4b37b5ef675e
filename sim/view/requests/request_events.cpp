#include "view/requests/request_events.h"

#include <algorithm>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "parts/server/lock_events.h"
#include "patterns/registry.h"
#include "view/record_feed.h"
#include "view/request_trace.h"

namespace orrery::requests {
namespace {

constexpr std::pair<Name, std::string_view> kEventLabels[] = {
    {calls::kFellBack, "uses the fallback"},
    {calls::kCacheHit, "cache hit"},
    {calls::kBreakerRefused, "the breaker blocks the call"},
    {calls::kBulkheadRefused, "the bulkhead is full"},
    {calls::kThrottleRefused, "the caller throttles the call"},
    {calls::kRateLimitRefused, "the rate limit is exceeded"},
    {calls::kLimitRefused, "a limit of the proxy is reached"},
    {calls::kNoHost, "no host is healthy"},
    {calls::kNoEndpoint, "no instance is ready"},
    {calls::kTooManyConnections, "too many connections"},
    {calls::kBudgetRefused, "no retry budget is left"},
    {service::kQueueFull, "the queue is full"},
    {service::kCodelDropped, "dropped by CoDel"},
    {service::kRequestExpired, "dropped after its deadline"},
    {service::kLockTimedOut, "the wait for the lock times out"},
    {service::kErrorAnswered, "returns an error"},
    {service::kEffectApplied, "takes effect"},
    {service::kEffectKnown, "ignores the duplicate"},
    {spans::kOutage, "returns an error in an outage"},
    {spans::kStopping, "is shutting down"}};

// The bars of spans show what these say.
constexpr Name kEventsOfSpans[] = {calls::kHedged,        calls::kGaveUp,   calls::kAwaitingHost,
                                   calls::kThreadBlocked, client::kRetried, service::kLockAwaited};

bool is_marked(const DomainEvent& event) {
  if (event.told.find("{operation}") == std::string_view::npos || std::ranges::count(kEventsOfSpans, event.name) > 0)
    return false;
  return event.tone != Tone::plain || !label_of(event.id()).empty() || event.id() == store::kCommitted.id();
}

}  // namespace

std::string_view label_of(NameId event) {
  const auto* found = std::ranges::find(kEventLabels, event, [](const auto& one) { return one.first.id(); });
  return found != std::end(kEventLabels) ? found->second : std::string_view();
}

RequestEvents::RequestEvents(const run_file::RunFile& file) : file_(file) {
  std::vector<Name> names;
  for (const RunInfo::NodeInfo& node : file.info().nodes)
    if (const NodeKind* kind = find_node_kind(node.kind))
      for (const DomainEvent& event : kind->events)
        if (is_marked(event) && std::ranges::count(names, event.name) == 0) names.push_back(event.name);
  picture::RecordFeed(file, names).read_all([&](const run_file::Event& event) {
    by_operation_.emplace(view::operationNamedBy(event), event.record.id);
  });
}

std::vector<run_file::Event> RequestEvents::about(const Record& invoked) const {
  std::vector<run_file::Event> events;
  for (auto [one, last] = by_operation_.equal_range(invoked.as<records::Invoked>().operation); one != last; ++one)
    if (auto event = one->second > invoked.id ? file_.event(one->second) : std::nullopt)
      events.push_back(*std::move(event));
  return events;
}

}  // namespace orrery::requests
