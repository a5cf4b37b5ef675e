#include "parts/calls/policies/isolation.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "parts/calls/policy_order.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

namespace {

constexpr std::string_view kIsolationStrategy = "execution.isolation.strategy";
constexpr std::string_view kInterruptOnTimeout = "execution.isolation.thread.interrupt_on_timeout";
constexpr Name kSocketTimer{"socket-timeout"};

constexpr Parameter kIsolationRows[] = {
    {kIsolationStrategy, ParameterType::choice, "THREAD", "THREAD|SEMAPHORE",
     "Which thread makes a blocking call, as in Hystrix. With THREAD, the caller continues at the timeout. With "
     "SEMAPHORE, its own thread makes the call, so it sees the timeout only when the call returns",
     against(harms::kStalls, "THREAD", "SEMAPHORE: calls {1} on its own threads[, which a timeout cannot free]")},
    {kInterruptOnTimeout, ParameterType::boolean, "true", "",
     "Whether a timeout frees the call's place in the bulkhead. Use false also for a call that ignores interrupts, as "
     "a blocking socket read does: it keeps its place until it returns",
     against(harms::kRequests, "true", "false: cannot interrupt its calls to {1}[, so they fill the bulkhead]")},
    {"socket_timeout", ParameterType::duration, "none", "1us..24h",
     "Time after which a call that `timeout` cannot interrupt returns without a response. If unset, it waits for the "
     "response, a broken connection or its deadline"},
};

bool uses_semaphore(const ParameterValues& policies) { return policies.word(kIsolationStrategy) == "SEMAPHORE"; }

bool has_bulkhead_per_attempt(const ParameterValues& policies) {
  const GateOrder order(policies);
  return std::ranges::count(std::span(order.gates).first(order.count).subspan(order.outside_retry), Gate::bulkhead) > 0;
}

}  // namespace

constinit const PolicyRows isolation_rows = kIsolationRows;

bool outlives_timeout(const ParameterValues& policies) {
  return uses_semaphore(policies) || !policies.boolean(kInterruptOnTimeout);
}

std::string contradiction_of_isolation(const ParameterValues& policies) {
  if (!outlives_timeout(policies)) {
    if (!policies.has("socket_timeout")) return {};
    return fmt::format("socket_timeout requires {}: SEMAPHORE or {}: false", kIsolationStrategy, kInterruptOnTimeout);
  }
  if (policies.has("hedge")) return "hedge requires calls that can be interrupted: remove it or execution.isolation";
  if (policies.has("socket_timeout") && policies.duration("socket_timeout") < policies.duration("timeout"))
    return fmt::format("socket_timeout ({}) ends each attempt before timeout ({}): use it as the timeout",
                       policies.text("socket_timeout"), policies.text("timeout"));
  if (policies.boolean(kInterruptOnTimeout)) return {};
  if (uses_semaphore(policies)) return fmt::format("{} requires the strategy THREAD", kInterruptOnTimeout);
  if (has_bulkhead_per_attempt(policies)) return {};
  return fmt::format("{}: false requires a bulkhead as the thread pool, after any retry in `order`",
                     kInterruptOnTimeout);
}

BlockedTries::BlockedTries(const ParameterValues& policies) : blocks_caller_(uses_semaphore(policies)) {
  if (policies.has("socket_timeout")) socket_timeout_ = policies.duration("socket_timeout");
}

Instant BlockedTries::socket_limit(Instant sent, Instant deadline) const {
  return socket_timeout_ ? std::min(deadline, sent + *socket_timeout_) : deadline;
}

void BlockedTries::add(Context& ctx, std::int64_t number, Blocked blocked, Instant until) {
  if (until != Instant::max()) {
    blocked.timer = ctx.set_timer(kSocketTimer, until - ctx.clock());
    timers_.set(table_key(blocked.timer), number);
  }
  blocked_.emplace(number, blocked);
}

std::optional<BlockedTries::Blocked> BlockedTries::take(Context& ctx, std::int64_t number) {
  const auto entry = blocked_.extract(number);
  if (entry.empty()) return std::nullopt;
  if (timers_.take(table_key(entry.mapped().timer))) ctx.cancel_timer(entry.mapped().timer);
  return entry.mapped();
}

std::optional<std::int64_t> BlockedTries::on_timer(TimerId timer) { return timers_.take(table_key(timer)); }

std::vector<std::int64_t> BlockedTries::sent_to(NodeId peer) const {
  std::vector<std::int64_t> numbers;
  for (const auto& [number, blocked] : blocked_)
    if (blocked.peer == peer) numbers.push_back(number);
  return numbers;
}

}  // namespace orrery
