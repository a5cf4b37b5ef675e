#include "parts/calls/call_stack.h"
#include "parts/kit/system_graph.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/policies.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/isolation.h"

namespace orrery {

namespace {

template <class Settings>
std::optional<Settings> settings_of(const ParameterValues& policies, std::string_view policy) {
  if (!policies.has(policy)) return std::nullopt;
  return Settings(policies);
}

std::optional<FormValue> form_of(const ParameterValues& policies, std::string_view policy) {
  if (!policies.has(policy)) return std::nullopt;
  return policies.form(policy);
}

PreviousHosts previous_hosts_of(const ParameterValues& policies) {
  const std::vector<std::string_view> choices = choice_words(*policies.declared().find("retry.previous_hosts"));
  return static_cast<PreviousHosts>(std::ranges::find(choices, policies.word("retry.previous_hosts")) -
                                    choices.begin());
}

// "max_attempts 2, backoff 25ms..250ms": what is set at or below a path, without the sections themselves.
std::string settings_text(const ParameterValues& policies, std::string_view policy) {
  std::vector<std::string> parts;
  for (const Parameter& row : policies.declared()) {
    if (!policies.has(row.path) || row.type == ParameterType::section) continue;
    if (row.path == policy) parts.emplace_back(policies.text(row.path));
    if (row.path.starts_with(policy) && row.path.substr(policy.size()).starts_with('.'))
      parts.push_back(fmt::format("{} {}", row.path.substr(policy.size() + 1), policies.text(row.path)));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

CallStack::CallStack(const ParameterValues& policies)
    : cache(settings_of<CacheSettings>(policies, "cache")),
      fallback(settings_of<FallbackSettings>(policies, "fallback")),
      retry_classes(policies),
      is_idempotent(policies.boolean("idempotent")),
      has_idempotent_reads(policies.boolean("idempotent_reads")),
      reconnect_delay(policies.duration("retry.reconnect_delay")),
      previous_hosts(previous_hosts_of(policies)),
      retry_budget(form_of(policies, "retry_budget")),
      gates(policies),
      breaker(settings_of<BreakerSettings>(policies, "breaker")),
      adaptive_throttle(settings_of<AdaptiveThrottleSettings>(policies, "adaptive_throttle")),
      rate_limit(form_of(policies, "rate_limit")),
      bulkhead(settings_of<BulkheadSettings>(policies, "bulkhead")),
      hedge(settings_of<HedgeSettings>(policies, "hedge")),
      balance(policies.form("balance")),
      weights(weights_of(policies)),
      balances_by_client(balance.name == "client-hash"),
      prefers_zone(policies.boolean("prefer_zone")),
      host_admission(HostAdmissionSettings::of(policies)),
      panic_threshold(policies.has("backups") ? 0 : policies.number("panic_threshold")),
      outlier_detection(settings_of<OutlierSettings>(policies, "outlier_detection")) {
  if (policies.integer("max_fails") > 0) max_fails.emplace(policies);
  const Call call{{}, policies};
  operation = operation_of(call);
  topic = topic_of(call);
  read_consistency = consistency_named(policies.word("consistency"));
  write_consistency = consistency_named(policies.word("write_consistency"));
  if (write_consistency == Consistency::unset) write_consistency = read_consistency;
  const CallPolicies common(policies);
  deadline = common.deadline;
  if (policies.has("propagate_deadline")) propagates_deadline = policies.boolean("propagate_deadline");
  if (policies.has("connect_timeout")) connect_timeout = policies.duration("connect_timeout");
  if (policies.has("pool_size")) pool_size = policies.integer("pool_size");
  if (policies.has("retry.within")) retry_within = policies.duration("retry.within");
  retry = common.retry;
  timeout = common.timeout;
}

std::vector<StackEntry> effective_stack(const ParameterValues& policies) {
  std::vector<std::string_view> order{"cache", "fallback", "deadline", "propagate_deadline"};
  const GateOrder gates(policies);
  for (std::size_t i = 0; i < gates.outside_retry; ++i) order.push_back(name_of(gates.gates[i]));
  order.insert(order.end(), {"retry", "retry_budget"});
  for (std::size_t i = gates.outside_retry; i < gates.count; ++i) order.push_back(name_of(gates.gates[i]));
  order.insert(order.end(), {"pool_size", "connect_timeout", "timeout", "execution", "socket_timeout", "hedge",
                             "balance", "weights", "panic_threshold", "outlier_detection"});
  if (policies.integer("max_fails") > 0) order.insert(order.end(), {"max_fails", "fail_timeout"});
  if (policies.boolean("prefer_zone")) order.push_back("prefer_zone");
  order.insert(order.end(), {"backups", "host_limit"});
  if (policies.duration("slow_start") > Duration()) order.push_back("slow_start");
  std::vector<StackEntry> entries;
  for (const std::string_view policy : order) {
    const bool is_set = policy == "execution" ? outlives_timeout(policies) : policies.has(policy);
    const bool is_default_weight = policy == "weights" && policies.word("weights") == "equal";
    const bool is_idle = policy == "panic_threshold" && !policies.has("outlier_detection");
    if (!is_set || is_default_weight || is_idle) continue;
    entries.push_back({std::string(policy), settings_text(policies, policy)});
  }
  return entries;
}

}  // namespace orrery
