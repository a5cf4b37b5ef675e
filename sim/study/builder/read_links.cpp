#include "study/builder/read_links.h"

#include <algorithm>
#include <set>

#include "parts/kit/carried.h"
#include "parts/kit/steps.h"
#include "scenario/checks/check_carried.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"

namespace orrery::builder {

namespace {

std::vector<GroupLink> callsOfGroup(const SystemBuilder& system, const std::string& group) {
  std::vector<GroupLink> calls = linksOf(system.root(), group);
  std::erase_if(calls,
                [&](const GroupLink& link) { return !link.setting.empty() || system.kindOf(link.to) == nullptr; });
  return calls;
}

std::string policyOfCall(const SystemBuilder& system, const GroupLink& call, const char* policy) {
  return editing::givenValue(system.root(), call.path() + "." + policy).value_or("");
}

bool isCallToView(const SystemBuilder& system, const GroupLink& link) {
  const NodeKind* target = system.kindOf(link.target());
  return link.setting.empty() && target != nullptr && is_view(*target);
}

bool hasSteps(const SystemBuilder& system, const std::string& group) {
  return yaml_at(system.root(), {"system", group, "handles"}) != nullptr;
}

// It reads the text, because the system may be incomplete and so have no Reach.
bool leadsToStore(const SystemBuilder& system, const std::string& group, std::set<std::string>& visited) {
  const NodeKind& kind = *system.kindOf(group);
  if (!visited.insert(group).second || is_broker(kind)) return false;
  return !operations_of(kind, system.specOf(group).values).empty() ||
         std::ranges::any_of(callsOfGroup(system, group),
                             [&](const GroupLink& call) { return leadsToStore(system, call.to, visited); });
}

}  // namespace

// A proxy's first call is its only one, or that to a facade's legacy system.
bool carriesReads(const SystemBuilder& system, const GroupLink& link) {
  if (!isCallToView(system, link) || system.kindOf(link.from) == nullptr || hasSteps(system, link.from)) return false;
  const GroupSpec caller = system.specOf(link.from);
  return (caller.kind->server || caller.kind->has_operations) && has_all_policies(*caller.kind) &&
         limit_objection(caller).empty() && (!is_proxy(*caller.kind) || callsOfGroup(system, link.from).size() == 1);
}

Overrides readsRouted(const SystemBuilder& system, const GroupLink& link) {
  const NodeKind* kind = system.kindOf(link.from);
  if (!link.setting.empty() || kind == nullptr || system.kindOf(link.to) == nullptr || hasSteps(system, link.from))
    return {};
  Overrides edited;
  const auto set = [&](const std::string& path, std::string_view value) { edited.emplace_back(path, value); };
  std::vector<GroupLink> calls = callsOfGroup(system, link.from);
  if (carriesReads(system, link)) set(link.path() + ".carries", kReads);
  if (isCallToView(system, link) && !kind->server) {
    const std::string mix = "system." + link.from + ".mix";
    if (!kind->has_operations)
      set(link.path() + ".operation", "get");
    else if (calls.empty() && kind->parameters->find("mix") != nullptr && !editing::givenValue(system.root(), mix))
      set(mix, "{ get: 100% }");
  }
  if (!kind->server || needs_call(system.specOf(link.from))) return edited;

  const auto takesReads = [&](const GroupLink& call) {
    return isCallToView(system, call) && policyOfCall(system, call, "carries") == kReads;
  };
  const auto isToStore = [&](const GroupLink& call) {
    std::set<std::string> visited;
    return !isCallToView(system, call) && policyOfCall(system, call, "operation").empty() &&
           policyOfCall(system, call, "when") != "after-commit" && leadsToStore(system, call.to, visited);
  };
  const bool hadView = std::ranges::any_of(calls, takesReads);
  calls.push_back(link);
  const auto store = std::ranges::find_if(calls, isToStore);
  if (store != calls.end() && policyOfCall(system, *store, "carries").empty() &&
      (carriesReads(system, link) || (hadView && *store == link)))
    set(store->path() + ".carries", kWrites);
  return edited;
}

Overrides readsRestored(const SystemBuilder& system, const GroupLink& link) {
  const std::vector<GroupLink> calls = callsOfGroup(system, link.from);
  const auto carries = [&](const GroupLink& call, std::string_view item) {
    return policyOfCall(system, call, "carries") == item;
  };
  if (!isCallToView(system, link) || !carries(link, kReads) ||
      std::ranges::count_if(calls, [&](const GroupLink& call) { return carries(call, kReads); }) > 1)
    return {};
  for (const GroupLink& call : calls)
    if (std::set<std::string> visited; carries(call, kWrites) && leadsToStore(system, call.to, visited))
      return {{call.path() + ".carries", ""}};
  return {};
}

std::vector<std::string> acceptedOperations(const SystemBuilder& system, const std::string& group) {
  std::vector<std::string> names;
  std::set<std::string> visited;
  // A group without data and handlers passes its requests on.
  for (std::string at = group; names.empty() && system.kindOf(at) != nullptr && visited.insert(at).second;) {
    const NodeKind& kind = *system.kindOf(at);
    if (is_broker(kind)) break;
    if (is_view(kind)) return {"get"};
    const std::vector<GroupLink> calls = callsOfGroup(system, at);
    for (const Name operation : operations_of(kind, system.specOf(at).values)) names.emplace_back(operation.text());
    if (const YamlNode* handles = yaml_at(system.root(), {"system", at, "handles"});
        handles != nullptr && names.empty()) {
      if (handles->find(steps::kOther.text()) != nullptr) break;
      for (const YamlEntry& handler : handles->entries) names.push_back(handler.key);
    }
    if (calls.empty() || !policyOfCall(system, calls.front(), "operation").empty()) break;
    at = calls.front().to;
  }
  std::ranges::stable_partition(names, [](const std::string& name) { return name == "get"; });
  return names;
}

}  // namespace orrery::builder
