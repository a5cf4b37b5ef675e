#include "parts/kit/setting_condition.h"

#include "base/text/words.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

std::string_view process_owner(const GroupSpec& group) {
  return group.values.has("deployment") && group.values.boolean("deployment.same_process") ? group.beside : group.name;
}

// The need `a handler without PATH`: some request or event takes the group's value, and not that of a handler.
bool inherits_from_group(const GroupSpec& group, std::string_view path) {
  const auto inherits = [&](const steps::Handler& handler) {
    return path == "service_time" ? !handler.service_time : !handler.error_rate;
  };
  const auto is_unhandled = [&](Name name) { return steps::find_handler(group.handlers, name) == nullptr; };
  if (group.handlers.empty() || std::ranges::any_of(group.handlers, inherits)) return true;
  // A consumer can get any event. A service without data accepts only what it handles.
  if (!group.kind->server) return is_unhandled(steps::kOther);
  return executes_operations(group) && std::ranges::any_of(group.operations, is_unhandled);
}

bool meets_need(const GroupSpec& group, std::string_view need) {
  if (need.empty()) return false;
  if (need == "calls") return !group.values.calls().empty();
  if (need == "instances") return group.nodes.size() > 1;
  if (need == "replicas") return group.values.integer("replication_factor") > 1;
  if (constexpr std::string_view kOfCaller = "a caller with "; need.starts_with(kOfCaller))
    return std::ranges::any_of(system_of(group.values).linked_to(group, LinkType::calls), [&](const GroupSpec* caller) {
      return meets_need(*caller, need.substr(kOfCaller.size()));
    });
  if (constexpr std::string_view kOfProcess = "a process with "; need.starts_with(kOfProcess))
    return process_has(group, need.substr(kOfProcess.size()));
  if (constexpr std::string_view kOfHandler = "a handler without "; need.starts_with(kOfHandler))
    return inherits_from_group(group, need.substr(kOfHandler.size()));
  if (need.starts_with("a "))
    return std::ranges::any_of(system_of(group.values).linked_to(group, LinkType::uses),
                               [&](const GroupSpec* user) { return user->kind->name == need.substr(2); });
  const std::vector<std::string_view> parts = parts_between(need, ": ");
  if (parts[0] == "kind") return group.kind->name == parts[1];
  if (!group.values.has(parts[0])) return false;
  const std::string_view text = group.values.text(parts[0]);
  if (parts.size() > 1) return std::ranges::count(parts_between(parts[1], "|"), text.substr(0, text.find(' '))) > 0;
  const ParameterType type = group.values.declared().find(parts[0])->type;
  if (type == ParameterType::boolean) return group.values.boolean(parts[0]);
  if (type == ParameterType::duration) return group.values.duration(parts[0]) > Duration();
  if (type == ParameterType::integer) return parts[0].ends_with("key") || group.values.integer(parts[0]) > 0;
  return type == ParameterType::section || text != "none";
}

}  // namespace

bool process_has(const GroupSpec& group, std::string_view path) {
  return std::ranges::any_of(system_of(group.values).groups(), [&](const GroupSpec& other) {
    return other.values.has(path) && process_owner(other) == process_owner(group);
  });
}

bool meets_needs(const GroupSpec& group, std::string_view needs) {
  return std::ranges::any_of(parts_between(needs, " or "),
                             [&](std::string_view need) { return meets_need(group, need); });
}

bool setting_has_effect(const GroupSpec& group, std::string_view setting) {
  const std::string_view section = setting.substr(0, setting.find('.'));
  for (const SettingCondition& condition : group.kind->conditions)
    for (const std::string_view path : words(condition.settings))
      if ((path == setting || path == section) && !meets_needs(group, condition.needs)) return false;
  return true;
}

}  // namespace orrery
