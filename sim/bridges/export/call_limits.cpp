#include "bridges/export/call_limits.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/form.h"
#include "parts/calls/policies/host_admission.h"
#include "parts/calls/policies/host_values.h"

namespace orrery {

namespace {

template <class Value>
void lower_limit(std::optional<Value>& limit, Value value) {
  limit = std::min(limit.value_or(value), value);
}

bool has_proxy_limit(const ExportedCall& call, std::string_view path) {
  // The presets of other proxies switch these limits off with their highest value.
  constexpr std::int64_t kOff = 1'000'000;
  return call.kind == "ambassador" && is_changed_setting(*call.own, path) && call.own->integer(path) < kOff;
}

RateCap rate_cap_of(const FormValue& limit) {
  const ParameterValues& given = *limit.arguments;
  if (limit.name == "token-bucket") return {given.number("rate"), given.integer("burst")};
  return {static_cast<double>(given.integer("limit")) / given.duration("every").seconds(), given.integer("limit")};
}

}  // namespace

ExportedLimits::ExportedLimits(const ExportedCall& call) : attempt_time(call.policies->duration("timeout")) {
  const ParameterValues& policies = *call.policies;
  if (policies.has("deadline")) {
    attempt_time = std::min(attempt_time, policies.duration("deadline"));
    retry_period = policies.duration("deadline") - attempt_time;
  }
  if (policies.has("retry.within")) lower_limit(retry_period, policies.duration("retry.within"));
  if (has_proxy_limit(call, "limits.retries")) retry_cap = "limits.retries";
  if (policies.has("retry_budget")) retry_cap = "retry_budget";
  if (policies.has("bulkhead")) concurrent_calls = policies.integer("bulkhead.max_concurrent");
  for (const std::string_view path : {"limits.connections", "limits.requests"})
    if (has_proxy_limit(call, path)) lower_limit(concurrent_calls, call.own->integer(path));
  if (policies.has("host_limit"))
    for (const std::int64_t limit : host_values(policies.word("host_limit.requests"), kHostLimits))
      if (limit > 0) lower_limit(calls_per_host, limit);
  if (policies.has("rate_limit")) rate = rate_cap_of(policies.form("rate_limit"));
}

bool is_changed_setting(const ParameterValues& values, std::string_view path) {
  const Parameter* row = values.declared().find(path);
  if (row == nullptr)
    return std::ranges::any_of(values.declared(), [&](const Parameter& inner) {
      return inner.path.starts_with(fmt::format("{}.", path)) && is_changed_setting(values, inner.path);
    });
  if (!values.has(path)) return false;
  return row->type == ParameterType::section || values.text(path) != row->default_text;
}

}  // namespace orrery
