#include "services/server/call_plan.h"

#include <algorithm>

#include "kit/node_kind.h"

namespace orrery {

namespace {

// A broker, or a proxy in front of brokers. A service that publishes does work of its own, and is neither.
bool leads_to_broker(const SystemGraph& system, const Call& call) {
  const GroupSpec* group = system.find(call.target);
  if (group == nullptr) return false;
  if (group->kind->is_broker) return true;
  const auto calls = group->values.calls();
  return !calls.empty() && group->values.declared().find("calling") == nullptr &&
         std::ranges::all_of(calls, [&](const Call& next) { return leads_to_broker(system, next); });
}

// The call forwards the request to a store or a read model.
bool leads_to_data(const SystemGraph& system, const Call& call) {
  const GroupSpec* group = system.find(call.target);
  if (group == nullptr || group->kind->is_broker || !operation_of(call).empty()) return false;
  if (group->kind->is_read_replica || (group->kind->answers && !group->kind->answers(group->values).empty()))
    return true;
  return std::ranges::any_of(group->values.calls(), [&](const Call& next) { return leads_to_data(system, next); });
}

}  // namespace

CallPlan::CallPlan(const ParameterValues& values) {
  const SystemGraph& system = system_of(values);
  const bool is_store = values.has("data") && values.word("data") != "none";
  const bool is_by_key = values.word("calling") == "by-key";
  const auto calls = values.calls();
  for (const bool is_after : {false, true}) {
    before_commit = steps.size();
    for (std::size_t caller = 0; caller < calls.size(); ++caller) {
      const Call& call = calls[caller];
      const bool publishes = leads_to_broker(system, call);
      if (is_after != (call.policies.word("when") == "after-commit" || (publishes && !is_store && !is_by_key)))
        continue;
      const bool holds_data = !is_store && !is_after && (is_by_key || !has_data_call) && leads_to_data(system, call);
      has_data_call = has_data_call || holds_data;
      for (std::int64_t time = 0; time < call.policies.integer("times"); ++time)
        steps.push_back({caller, is_by_key ? 0 : static_cast<std::int64_t>(steps.size()), publishes, holds_data});
    }
  }
  // Services that share a store derive the same key for a write, whatever else they call. The store then recognises a
  // retry that arrives through another of them.
  if (const auto data = std::ranges::find(steps, true, &Step::holds_data); data != steps.end())
    std::swap(data->number, steps.front().number);
}

}  // namespace orrery
