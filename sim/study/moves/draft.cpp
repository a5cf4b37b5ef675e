#include "study/moves/draft.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "parts/calls/policies.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"

namespace orrery::moves {

namespace {

bool has_value(const ParameterValues& values, std::string_view key, std::string_view value) {
  return values.declared().find(key) != nullptr && (values.has(key) ? values.text(key) : "none") == value;
}

bool is_written(const YamlNode& root, const Link& call) {
  return node_at_keys(root, {"system", call.from->name, "calls", call.to->name}) != nullptr;
}

// Sets a policy, or each one in a section. False if a value is refused.
bool set_policies(ParameterValues& policies, const std::string& path, const YamlNode& value) {
  if (!value.is_map()) return policies.set(path, value.text).has_value();
  return std::ranges::all_of(value.entries, [&](const YamlEntry& entry) {
    return set_policies(policies, path + "." + entry.key, entry.value);
  });
}

}  // namespace

void Draft::add(std::string path, const std::string& value) {
  std::erase_if(overrides_, [&](const auto& earlier) { return earlier.first == path; });
  overrides_.emplace_back(std::move(path), value);
}

void Draft::set(const GroupSpec& group, std::string_view key, const std::string& value) {
  if (has_value(group.values, key, value)) return;
  add(path_of({site_.root, group, nullptr, site_.figures}, key), value);
  const Parameter* declared = group.values.declared().find(key);
  // Only the loader can read a whole section.
  if (declared == nullptr || (declared->type == ParameterType::section && value.starts_with('{'))) return;
  if (!values_.try_emplace(&group, group.values).first->second.set(key, value)) is_in_range_ = false;
}

void Draft::set(const Link& call, std::string_view policy, const std::string& value) {
  const ParameterValues& policies = call.call->policies;
  if (has_value(policies, policy, value) || !is_written(site_.root, call)) return;
  add(path_of({site_.root, *call.from, &call, site_.figures}, policy), value);
  ParameterValues& changed = policies_.try_emplace(call.call, policies).first->second;
  if (!set_policies(changed, std::string(policy), value_node(value))) is_in_range_ = false;
  // An explicit order must list each of these policies.
  const std::string& order = policies.word("order");
  if (order == "default" || policies.has(policy)) return;
  if (policy == "retry") set(call, "order", "retry " + order);
  if (policy == "breaker" || policy == "rate_limit" || policy == "bulkhead")
    set(call, "order", fmt::format("{} {}", order, policy));
}

Duration shortened_timeout(const Site& site, const Link& call) {
  const ParameterValues& policies = call.call->policies;
  Duration timeout = timeout_for(site, *call.to);
  if (policies.has("hedge.delay")) timeout = std::max(timeout, rounded_up(2 * policies.duration("hedge.delay")));
  return timeout * 3 <= policies.duration("timeout") * 2 ? timeout : policies.duration("timeout");
}

void Draft::shorten_timeout(const Link& call) {
  const ParameterValues& policies = call.call->policies;
  const Duration timeout = shortened_timeout(site_, call);
  if (timeout == policies.duration("timeout")) return;
  set(call, "timeout", duration_text(timeout));
  for (const std::string_view other : {"connect_timeout", "breaker.half_open_timeout"})
    if (policies.has(other) && policies.duration(other) > timeout) set(call, other, duration_text(timeout));
  mention("a timeout of " + time_text(timeout));
}

std::vector<Change> Draft::offer(std::string_view what) const {
  if (is_empty() || !is_in_range_ || (site_.call != nullptr && !is_written(site_.root, *site_.call))) return {};
  for (const auto& [group, values] : values_)
    if (group->kind->contradiction && !group->kind->contradiction(values).empty()) return {};
  for (const auto& [call, policies] : policies_)
    if (!contradiction_of_policies(policies).empty()) return {};
  std::vector<std::string> parts = mentioned_;
  std::erase(parts, what);
  return {{overrides_, fmt::format("{} {}{}{}", what, place_text(site_), parts.empty() ? "" : ", with ",
                                   fmt::join(parts, " and "))}};
}

std::vector<Change> either(std::vector<Change> first, const std::vector<Change>& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

}  // namespace orrery::moves
