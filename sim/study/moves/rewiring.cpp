#include "study/moves/rewiring.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/replace.h"
#include "parts/calls/policies.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/handlers.h"
#include "scenario/editing/knob_values.h"
#include "scenario/language/call_defaults.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

// They concern the target's instances, so they belong on the last hop.
constexpr std::string_view kLastHopPolicies[] = {
    "balance",    "weights",    "panic_threshold", "outlier_detection", "max_fails", "fail_timeout", "backups",
    "host_limit", "slow_start", "consistency",     "write_consistency", "topic",     "prefer_zone",  "pool_size"};

bool text_names_group(std::string_view text, std::string_view group) {
  return text != replaced_if(text, group, "", [](std::string_view before, std::string_view after) {
           return can_start_name(before) &&
                  (can_end_name(after) || (after[0] == '-' && ascii::leading_digits(after.substr(1)) > 0));
         });
}

const YamlNode* default_policy(const YamlNode& root, std::string_view policy) {
  return yaml_at(root, {std::string(kCallDefaults), std::string(policy)});
}

YamlNode policy_off(std::string_view policy) {
  return text_node(std::string(call_policies.find(policy)->default_text));
}

}  // namespace

bool names_group(const YamlNode& node, std::string_view group) { return text_names_group(flow_text(node), group); }

const YamlNode& Rewiring::entry_of(const GroupSpec& group) const {
  const YamlNode* entry = yaml_at(root_, {"system", group.name});
  ORRERY_CHECK(entry != nullptr, "each group to be in the scenario's tree");
  return *entry;
}

std::string Rewiring::yaml_of(const GroupSpec& group, std::string_view setting) const {
  const YamlNode* given = child(entry_of(group), setting);
  return given != nullptr ? flow_yaml(*given) : scalar_yaml(group.values.text(setting));
}

bool Rewiring::can_resize(const GroupSpec& group) const {
  const auto is_beside = [&](const GroupSpec& other) { return text_at(entry_of(other), "beside") == group.name; };
  return child(entry_of(group), "beside") == nullptr &&
         std::ranges::none_of(system_of(group.values).groups(), is_beside);
}

bool Rewiring::can_redirect(const Link& call) const {
  const GroupSpec& caller = *call.from;
  const Routing routing = routing_of(caller);
  if (!has_all_policies(*caller.kind) || (routing != Routing::each_call && routing != Routing::by_key)) return false;
  if (is_proxy(*caller.kind) && caller.links.size() > 1) return false;
  if (yaml_at(entry_of(caller), {"calls", call.to->name}) == nullptr ||
      call.call->policies.form("balance").name == "own")
    return false;
  return !is_hit_by_fault(call);
}

bool Rewiring::is_hit_by_fault(const Link& call) const {
  const auto names_both = [&](const YamlNode* item) {
    // A published configuration names the call, but not its caller.
    return (names_group(*item, call.from->name) || child(*item, "set") != nullptr) && names_group(*item, call.to->name);
  };
  const YamlNode* network = child(root_, "network");
  return std::ranges::any_of(items_at(root_, "faults"), names_both) ||
         (network != nullptr && std::ranges::any_of(items_at(*network, "conditions"), names_both));
}

bool Rewiring::can_redirect(const Links& calls) const {
  // A group that copies or compares data must still find it in one store.
  const auto copies_data = [](const Link* call) {
    const std::optional<CallerRole>& role = call->from->kind->caller;
    return role && !role->mirrored_kind.empty();
  };
  if (calls.empty() || std::ranges::any_of(calls_towards(*calls.front()->to), copies_data)) return false;
  return std::ranges::all_of(calls, [&](const Link* call) {
    const auto agrees = [&](std::string_view policy) {
      return call->call->policies.text(policy) == calls.front()->call->policies.text(policy);
    };
    return can_redirect(*call) && agrees("consistency") && agrees("write_consistency");
  });
}

std::string Rewiring::only(YamlNode policies) const {
  for (const Parameter& policy : call_policies)
    if (default_policy(root_, policy.path) != nullptr && policies.find(policy.path) == nullptr)
      put(policies, policy.path, policy_off(policy.path));
  return flow_yaml(policies);
}

YamlNode Rewiring::onward(const Links& calls) const {
  ORRERY_CHECK(!calls.empty(), "a call to pass on");
  const Link& longest =
      *std::ranges::max(calls, {}, [](const Link* call) { return call->call->policies.duration("timeout"); });
  // Writes need the leader, even if other callers read from any instance.
  const Link& model = *std::ranges::max(
      calls, {}, [](const Link* call) { return call->call->policies.form("balance").name == "leader"; });
  YamlNode policies = empty_map();
  put(policies, "timeout", text_node(std::string(longest.call->policies.text("timeout"))));
  for (const std::string_view policy : kLastHopPolicies) {
    const YamlNode* given = yaml_at(entry_of(*model.from), {"calls", model.to->name, std::string(policy)});
    if (given == nullptr) given = default_policy(root_, policy);
    if (given != nullptr) put(policies, policy, *given);
  }
  return policies;
}

// A scenario may omit a link as long as only one group fits.
void Rewiring::pin_links_to(const SystemGraph& system, std::string_view kind) {
  for (const GroupSpec& group : system.groups())
    for (const Link& link : group.links)
      if (link.type != LinkType::calls && link.names_group && link.to->kind->name == kind &&
          !editing::givenValue(root_, fmt::format("system.{}.{}", group.name, link.key)))
        set(group, link.key, link.to->name);
}

std::string Rewiring::add(const std::string& name, const GroupSpec& near, const std::string& yaml) {
  const SystemGraph& system = system_of(near.values);
  const auto is_taken = [&](const std::string& one) {
    return system.find(one) != nullptr ||
           std::ranges::count(overrides_, "system." + one, &Overrides::value_type::first) > 0;
  };
  std::string free = name;
  for (int number = 2; is_taken(free); ++number) free = fmt::format("{}{}", name, number);
  YamlNode entry = value_node(yaml);
  ORRERY_CHECK(entry.is_map(), "a move to write a group as a YAML map");
  const GroupSpec* host = system.find(text_at(entry_of(near), "beside"));
  const YamlNode* zones = child(entry_of(host != nullptr ? *host : near), "on");
  if (zones != nullptr && child(entry, "beside") == nullptr) put(entry, "on", *zones, "calls");
  overrides_.emplace_back("system." + free, flow_yaml(entry));
  pin_links_to(system, text_at(entry, "kind"));
  return free;
}

void Rewiring::set(const GroupSpec& group, std::string_view setting, std::string value) {
  overrides_.emplace_back(fmt::format("system.{}{}{}", group.name, setting.empty() ? "" : ".", setting),
                          std::move(value));
}

void Rewiring::redirect(const Link& call, const std::string& target, const YamlNode& more) {
  YamlNode policies = *yaml_at(entry_of(*call.from), {"calls", call.to->name});
  for (const std::string_view policy : kLastHopPolicies) {
    erase(policies, policy);
    if (default_policy(root_, policy) != nullptr) put(policies, policy, policy_off(policy));
  }
  for (const YamlEntry& policy : more.entries) put(policies, policy.key, policy.value);
  replace(call, target, std::move(policies));
}

void Rewiring::replace(const Link& call, const std::string& target, YamlNode policies) {
  YamlNode calls = *child(entry_of(*call.from), "calls");
  *calls.find(call.to->name) = {target, {}, std::move(policies)};
  set(*call.from, "calls", flow_yaml(calls));
  if (call.from->handlers.empty()) return;
  YamlNode handles = *child(entry_of(*call.from), "handles");
  editing::editHandlers(handles, editing::redirectingSteps(call.to->name, target));
  set(*call.from, "handles", flow_yaml(handles));
}

}  // namespace orrery::moves
