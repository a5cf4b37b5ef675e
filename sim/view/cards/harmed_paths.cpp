// Marks the lines and cards between the clients and a troubled node.
#include <algorithm>
#include <set>

#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "view/cards/generic_content.h"

namespace orrery::scene {

namespace {

using NodePairs = std::set<NodePair>;

// A fault lies on the call's way.
bool meets_fault(const CardInput& input, NodeId caller, NodeId target) {
  const auto has = [](const std::vector<NodeId>& nodes, NodeId node) { return std::ranges::count(nodes, node) > 0; };
  return !input.runs(target) || std::ranges::any_of(input.faults, [&](const view::FaultSpan* fault) {
    if (!fault->fromSide.empty())
      return (has(fault->fromSide, caller) && has(fault->toSide, target)) ||
             (has(fault->fromSide, target) && has(fault->toSide, caller));
    const FaultVerb* verb = find_fault_verb(input.file.name(fault->verb));
    return verb != nullptr && (verb->impact == FaultImpact::slows || verb->impact == FaultImpact::fails) &&
           has(fault->hit, target);
  });
}

bool has_long_queue(const run_file::NodeState& node) {
  constexpr std::int64_t kLongQueue = 10;
  const auto* queue = node.field(service::kQueueLength.id());
  return queue != nullptr && queue->value >= kLongQueue;
}

bool is_troubled_link(const CardInput& input, NodeId caller, NodeId target) {
  return has_long_queue(input.state(target)) || meets_fault(input, caller, target);
}

// A broker can hold a message because of any other broker, such as a replica that is down.
bool ends_in_trouble(const CardInput& input, const CallChain& chain) {
  const auto is_troubled = [&](NodeId node) { return is_troubled_link(input, chain.inner.first, node); };
  if (!chain.is_opaque) return is_troubled(chain.inner.second);
  return std::ranges::any_of(input.members(input.group_of(chain.inner.second)), is_troubled);
}

NodePairs harmed_links(const CardInput& input, const std::set<CallChain>& chains) {
  NodePairs harmed;
  for (const CallChain& chain : chains)
    if (input.runs(chain.outer.first) && !harmed.contains(chain.outer) && ends_in_trouble(input, chain))
      harmed.insert(chain.outer);
  return harmed;
}

void mark_lines(const NodePairs& pairs, Ink harm, Content& content) {
  NodePairs idle = pairs;
  for (Traffic& traffic : content.traffic)
    if (!traffic.is_unaddressed && idle.erase({traffic.from, traffic.to}) > 0) traffic.harm = harm;
  for (const auto& [from, to] : idle) content.traffic.push_back({.from = from, .to = to, .harm = harm});
}

void mark_callers(const CardInput& input, const NodePairs& pairs, const Text& text, Content& content) {
  const auto mark = [&](Card& card) {
    if (is_emphasised(card.harm)) return;
    card.harm = text.ink;
    if (std::ranges::none_of(card.parts, [](const Part& part) { return is_emphasised(part.label.ink); }))
      card.parts.insert(card.parts.begin(), {.label = text});
  };
  for (const auto& [from, to] : pairs) {
    mark(content.nodes[index(from)]);
    const auto folded = content.groups.find(input.file.info().nodes[index(from)].group);
    if (folded != content.groups.end()) mark(folded->second);
  }
}

}  // namespace

void mark_harmed_paths(const CardInput& input, Content& content) {
  const auto is_in_trouble = [](const run_file::NodeState& node) { return !node.up || has_long_queue(node); };
  if (input.faults.empty() && std::ranges::none_of(input.frame.state.nodes, is_in_trouble)) return;
  const NodePairs hung = harmed_links(input, input.activity.chains.hung);
  mark_lines(hung, Ink::slow, content);
  for (Traffic& one : content.traffic)
    if (!one.is_unaddressed && (one.failing > 0 || one.failed > 0 || is_emphasised(one.harm)))
      one.is_at_fault = is_troubled_link(input, one.from, one.to);
  // In a small scene, each line has a label that states its failures.
  if (input.groups.size() <= kCalmGroups) return;
  const NodePairs failing = harmed_links(input, input.activity.chains.failed);
  mark_lines(failing, Ink::refusing, content);
  mark_callers(input, failing, {"calls fail", Ink::refusing}, content);
  mark_callers(input, hung, {"calls wait", Ink::slow}, content);
}

}  // namespace orrery::scene
