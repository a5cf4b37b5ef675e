#include "study/explain/premises.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "parts/kit/store_operations.h"
#include "parts/protocol/operation_verbs.h"
#include "study/moves/site.h"
#include "study/moves/traffic.h"

namespace orrery::explain {

namespace {

constexpr std::size_t kOperationsInPremise = 3;

// The call between the groups of the same names in another system; nullptr if there is none.
const Link* counterpart_of(const Link& call, const SystemGraph& other) {
  if (const GroupSpec* caller = other.find(call.from->name))
    for (const Link& link : caller->links)
      if (link.call != nullptr && link.to->name == call.to->name) return &link;
  return nullptr;
}

bool may_skip_request(const Link* call) {
  return call != nullptr && (call->call->policies.has("fallback") || call->call->policies.has("cache"));
}

bool may_repeat_request(const Link* call) {
  if (call == nullptr) return false;
  const ParameterValues& policies = call->call->policies;
  return (policies.has("hedge") || (policies.has("retry") && policies.integer("retry.max_attempts") > 1)) &&
         policies.boolean("idempotent");
}

bool is_replaced_by_topic(const Link& call, const SystemGraph& changed) {
  const GroupSpec* caller = changed.find(call.from->name);
  return caller != nullptr && counterpart_of(call, changed) == nullptr &&
         std::ranges::any_of(caller->links, [&](const Link& link) {
           return is_broker(*link.to->kind) && system_of(call.from->values).find(link.to->name) == nullptr;
         });
}

// The operations that the target handles by name, and that may write without the run counting it.
void add_opaque_operations(const Link& call, moves::OperationNames& names) {
  if (executes_operations(*call.to) || moves::is_on(call.to->values, "effects")) return;
  const moves::OperationNames sent = moves::sent_over(call);
  for (const steps::Handler& handler : call.to->handlers)
    if (const std::string_view name = handler.name.text();
        sent.contains(name) && !is_query(handler.name) && !has_reading_verb(name))
      names.insert(name);
}

void add_premise(std::vector<std::string>& premises, const moves::OperationNames& operations, std::string_view fate) {
  if (operations.empty()) return;
  std::vector<std::string> names(operations.begin(), operations.end());
  if (names.size() > kOperationsInPremise) {
    names.resize(kOperationsInPremise);
    names.back() = fmt::format("{} other operations", operations.size() - kOperationsInPremise + 1);
  }
  const std::string last = names.back();
  names.pop_back();
  premises.push_back(fmt::format("it assumes that {}{}{} can safely be {}", fmt::join(names, ", "),
                                 names.empty() ? "" : " and ", last, fate));
}

}  // namespace

std::vector<std::string> premises_of(const SystemGraph& original, const SystemGraph& changed) {
  moves::OperationNames skipped, repeated, deferred;
  for (const GroupSpec& group : changed.groups())
    for (const Link* call : moves::calls_to(group)) {
      const Link* before = counterpart_of(*call, original);
      if (may_skip_request(call) && !may_skip_request(before)) add_opaque_operations(*call, skipped);
      if (may_repeat_request(call) && !may_repeat_request(before)) add_opaque_operations(*call, repeated);
    }
  for (const GroupSpec& group : original.groups())
    for (const Link* call : moves::calls_to(group))
      if (is_replaced_by_topic(*call, changed)) add_opaque_operations(*call, deferred);
  std::vector<std::string> premises;
  add_premise(premises, skipped, "skipped");
  add_premise(premises, repeated, "repeated");
  add_premise(premises, deferred, "done after the response");
  return premises;
}

}  // namespace orrery::explain
