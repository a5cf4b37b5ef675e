#include "explain/candidates.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/presets.h"
#include "text/words.h"

namespace orrery::explain {

namespace {

// The settings of a group, a call or a fault.
struct Scope {
  const ParameterValues& values;
  const GroupSpec* group;  // nullptr for a fault
  std::string path, place;
  Candidate::Promise promise;

  std::string value(std::string_view key) const {
    if (values.has(key)) return std::string(values.text(key));
    return group != nullptr && key == "count" ? std::to_string(group->nodes.size()) : "none";
  }
};

std::string rounded_text(std::int64_t milliseconds) {
  return duration_text(milliseconds > 1000 ? Duration::seconds((milliseconds + 500) / 1000)
                                           : Duration::milliseconds(milliseconds));
}

// A scenario that gives a setting by its product's name refuses the kind's name for it.
std::string written_path(const Scope& scope, const Parameter& setting, const std::string& source) {
  if (scope.group != nullptr)
    if (const std::string name = written_name(*scope.group->kind, scope.group->values, setting.path, source);
        name != setting.path)
      return fmt::format("system.{}.{}", scope.group->name, name);
  return fmt::format("{}.{}", scope.path, setting.path);
}

// Evaluates each `<workers*4>`. Empty if such a setting has no value.
std::string resolved(std::string text, const Scope& scope) {
  for (std::size_t open = text.find('<'); open != std::string::npos; open = text.find('<')) {
    const std::size_t sign = text.find_first_of("*/+", open), close = text.find('>', open);
    const std::string key = text.substr(open + 1, sign - open - 1);
    const bool is_of_group = !scope.values.has(key) && scope.group != nullptr && scope.group->values.has(key);
    const std::string now = is_of_group ? std::string(scope.group->values.text(key)) : scope.value(key);
    const std::int64_t operand = read_integer(text.substr(sign + 1, close - sign - 1)).value();
    const auto apply = [&](std::int64_t value) {
      return text[sign] == '*' ? value * operand : text[sign] == '/' ? value / operand : value + operand;
    };
    const auto count = read_integer(now);
    const auto length = read_duration(now);
    if (!count && !length) return {};
    text.replace(open, close + 1 - open,
                 count ? std::to_string(apply(*count)) : rounded_text(apply(length->nanoseconds() / 1000) / 1000));
  }
  return text;
}

void add_values(const Inquiry& inquiry, const Scope& scope, const Parameter& setting, const std::string& source,
                std::vector<Candidate>& all) {
  if ((setting.effects.bears_on & inquiry.sought) == 0) return;
  const bool is_own = scope.group != nullptr && &scope.values == &scope.group->values;
  if (is_own && !setting_has_effect(*scope.group, setting.path)) return;
  const bool is_section = setting.type == ParameterType::section;
  const Parameter* outer = scope.values.declared().find(setting.path.substr(0, setting.path.find('.')));
  if (!is_section && outer != nullptr && outer->type == ParameterType::section && !scope.values.has(outer->path))
    return;
  const std::string now = scope.value(setting.path);
  const bool is_blamed = is_own && inquiry.finding.blamed == scope.group->name &&
                         inquiry.finding.setting == fmt::format("{}: {}", setting.path, now);
  const std::string path = written_path(scope, setting, source),
                    name = is_own ? path.substr(scope.path.size() + 1) : std::string(setting.path);
  for (const std::string_view safer : parts_between(setting.effects.safer, "|")) {
    const std::string value = resolved(std::string(safer), scope);
    // A section that the user has configured is not replaced.
    if (value.empty() || (is_section ? scope.values.has(setting.path) != (value == "none") : value == now)) continue;
    const std::string change = value == "none" ? fmt::format("no {}", setting.path)
                               : is_section    ? fmt::format("adding {}", setting.path)
                                               : fmt::format("{} {} (now {})", name, value, now);
    all.push_back({is_blamed ? Candidate::Promise::blamed : scope.promise,
                   {{path, value}},
                   fmt::format("{} {}", change, scope.place),
                   is_own && (read_integer(now) || read_duration(now))});
  }
}

}  // namespace

std::vector<Candidate> candidates_for(const Inquiry& inquiry, const Reruns& reruns) {
  using enum Candidate::Promise;
  const auto promise_of = [&](const GroupSpec& group) {
    const auto is_behind = [&](const GroupSpec* other) { return depends_on(group, other); };
    return inquiry.focus.contains(&group)                  ? at_focus
           : std::ranges::any_of(inquiry.focus, is_behind) ? before_focus
                                                           : elsewhere;
  };
  std::vector<Candidate> all;
  const auto add = [&](const Scope& scope) {
    for (const Parameter& setting : scope.values.declared())
      add_values(inquiry, scope, setting, reruns.scenario().source, all);
  };
  // The innermost first. The set has the order of the scenario, because the groups are in one array.
  SystemGraph::Groups path(inquiry.path.begin(), inquiry.path.end());
  std::ranges::stable_sort(path, {}, [](const GroupSpec* group) { return group->reach.size(); });
  for (const GroupSpec* member : path) {
    const GroupSpec& group = *member;
    const Scope own{group.values, &group, "system." + group.name, "at " + group.name, promise_of(group)};
    add(own);
    // More instances of an unreplicated table would be separate stores.
    if (!has_table(*group.kind) || !executes_operations(group) ||
        replication_of(*group.kind) != StoreRole::Replication::none)
      add_values(inquiry, own, {"count", ParameterType::integer, {}, {}, {}, group.kind->count}, {}, all);
    for (const Link& link : group.links)
      if (link.call != nullptr)
        add({link.call->policies, &group, fmt::format("{}.calls.{}", own.path, link.to->name),
             fmt::format("on calls from {} to {}", group.name, link.to->name), promise_of(*link.to)});
  }
  for (const Fault& fault : reruns.scenario().faults)
    add({fault.options, nullptr, "faults." + fault.id, fmt::format("in the {}", fault.verb->name.text()), at_focus});
  std::ranges::stable_sort(all, {}, &Candidate::promise);
  return all;
}

}  // namespace orrery::explain
