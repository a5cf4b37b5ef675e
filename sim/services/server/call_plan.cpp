#include "services/server/call_plan.h"

#include <algorithm>

#include "kit/node_kind.h"

namespace orrery {

CallPlan::CallPlan(const ParameterValues& values) {
  const GroupSpec& group = spec_of(values);
  const bool is_store = values.has("data") && values.word("data") != "none";
  const bool is_by_key = values.word("calling") == "by-key";
  const auto calls = values.calls();
  for (const bool is_after : {false, true}) {
    before_commit = steps.size();
    for (std::size_t caller = 0; caller < calls.size(); ++caller) {
      const Call& call = calls[caller];
      // Outside a scenario, there are no links.
      const Link* link = caller < group.links.size() ? &group.links[caller] : nullptr;
      const bool publishes = link != nullptr && leads_to_brokers(*link->to);
      if (is_after != (is_after_commit(call) || (publishes && !is_store && !is_by_key))) continue;
      const bool holds_data =
          !is_store && link != nullptr && (is_by_key ? is_data_call(*link) : link == first_data_call(group));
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
