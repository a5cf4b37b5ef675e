#include "scenario/checks/check_recursion.h"

#include <fmt/format.h>

#include "parts/kit/call_cycles.h"

namespace orrery {

namespace {

// "shop (order)"
std::string receiver_text(const NestedRequest& request) {
  const std::string& group = request.link->to->name;
  return request.operation == Name() ? group : fmt::format("{} ({})", group, request.operation.text());
}

std::string recursion_text(const std::vector<NestedRequest>& chain) {
  std::string text = receiver_text(chain.back());
  for (const NestedRequest& request : chain) text += " -> " + receiver_text(request);
  return text;
}

// The handler that sends the request, or else the entry under `calls`.
Place place_of_request(const YamlEntry& group, const NestedRequest& request) {
  const YamlEntry* section = group.value.find(request.handler != nullptr ? "handles" : request.link->key);
  if (section == nullptr) return group.key_place;
  const YamlEntry* entry =
      section->value.find(request.handler != nullptr ? request.handler->name.text() : request.link->to->name);
  return (entry != nullptr ? entry : section)->key_place;
}

}  // namespace

bool check_recursion(LoadContext& load, const std::vector<const YamlEntry*>& entries, const SystemGraph& system) {
  bool is_finite = true;
  for (const SystemGraph::Groups& cycle : call_components(system.groups())) {
    if (cycle.front()->cycle == nullptr) continue;
    const std::vector<NestedRequest> chain = find_recursion(cycle);
    if (chain.empty()) continue;
    is_finite = false;
    const NestedRequest& last = chain.back();
    const auto sender = static_cast<std::size_t>(last.link->from - system.groups().data());
    const Place place = place_of_request(*entries[sender], last);
    if (chain.size() > kNestedCallsMax)
      load.reporter.error(place, fmt::format("calls are nested more than {} deep, from {} to {}", kNestedCallsMax,
                                             receiver_text(chain.front()), receiver_text(last)));
    else
      load.reporter.error(place, "calls form a cycle: " + recursion_text(chain),
                          "a callback needs an `operation` of its own, whose entry under `handles` does not lead back");
  }
  return is_finite;
}

}  // namespace orrery
