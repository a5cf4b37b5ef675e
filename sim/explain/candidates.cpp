#include "explain/candidates.h"

#include <algorithm>

#include <fmt/ranges.h>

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
  if (scope.group != nullptr && setting.path != "count")
    if (const std::string name = written_name(*scope.group->kind, scope.group->values, setting.path, source);
        name != setting.path)
      return fmt::format("system.{}.{}", scope.group->name, name);
  return fmt::format("{}.{}", scope.path, setting.path);
}

// Changes each duration of a distribution, such as `normal mean=4ms sd=1ms`. Empty if it has none.
template <class Change>
std::string changed_distribution(std::string_view text, Change change) {
  std::vector<std::string> changed;
  bool has_duration = false;
  for (const std::string_view word : words(text)) {
    const std::string_view key = word.substr(0, word.find('=') + 1);
    const auto range = read_duration_range(word.substr(key.size()));
    const auto length = read_duration(word.substr(key.size()));
    const auto text_of = [&](Duration one) { return duration_text(Duration::nanoseconds(change(one.nanoseconds()))); };
    changed.push_back(length  ? fmt::format("{}{}", key, text_of(*length))
                      : range ? fmt::format("{}{}..{}", key, text_of(range->low), text_of(range->high))
                              : std::string(word));
    has_duration |= length || range;
  }
  return has_duration ? fmt::to_string(fmt::join(changed, " ")) : "";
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
    if (const Parameter* setting = scope.values.declared().find(key);
        setting != nullptr && setting->type == ParameterType::distribution)
      return changed_distribution(now, apply);
    const auto count = read_integer(now);
    const auto length = read_duration(now);
    if (!count && !length) return {};
    text.replace(open, close + 1 - open,
                 count ? std::to_string(apply(*count)) : rounded_text(apply(length->nanoseconds() / 1000) / 1000));
  }
  return text;
}

// The timers of a section must keep their order, so they shrink together.
void scale_section(Candidate& candidate, const Scope& scope, const Parameter& setting, std::string_view safer,
                   const std::string& source) {
  const std::string_view section = setting.path.substr(0, setting.path.find('.') + 1);
  if (section.empty() || safer.find('/') == std::string_view::npos) return;
  for (const Parameter& other : scope.values.declared())
    if (other.type == ParameterType::duration && other.path.starts_with(section) && other.path != setting.path &&
        scope.values.has(other.path))
      candidate.overrides.emplace_back(
          written_path(scope, other, source),
          resolved(fmt::format("<{}{}", other.path, safer.substr(safer.find('/'))), scope));
  if (candidate.overrides.size() > 1) candidate.text += ", with its other timers in proportion";
}

// Further nodes would be on neither side of a fault between named ones.
bool is_split_by_name(const GroupSpec& group, const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
    const auto* link = std::get_if<LinkSelector>(&fault.target);
    const auto names_member = [&](const Selector* term) { return group_of_instance(term->instance) == group.name; };
    return link != nullptr && std::ranges::any_of(link->from.terms(), names_member) &&
           std::ranges::any_of(link->to.terms(), names_member);
  });
}

void add_values(const Inquiry& inquiry, const Scope& scope, const Parameter& setting, const Reruns& reruns,
                std::vector<Candidate>& all) {
  const std::string& source = reruns.scenario().source;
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
                               : value == "0%" ? fmt::format("{} {}", name, now)
                               : is_section    ? fmt::format("adding {}", setting.path)
                                               : fmt::format("{} {} (now {})", name, value, now);
    all.push_back({is_blamed ? Candidate::Promise::blamed : scope.promise,
                   {{path, value}},
                   fmt::format("{} {}", change, scope.place),
                   is_own && (read_integer(now) || read_duration(now)),
                   value == "0%"});
    if (setting.type == ParameterType::duration && all.back().is_adjustment &&
        !reruns.objection({all.back().overrides}).empty())
      scale_section(all.back(), scope, setting, safer, source);
  }
}

// Layers of one policy, such as retries, stand in for each other, so removing one may not help.
void add_joint_removals(std::vector<Candidate>& all) {
  std::map<std::string, Overrides> removals;
  for (const Candidate& one : all)
    if (const auto& [path, value] = one.overrides[0]; value == "none" && path.find(".calls.") != std::string::npos)
      removals[path.substr(path.rfind('.') + 1)].emplace_back(path, value);
  for (const auto& [policy, overrides] : removals)
    if (overrides.size() > 1)
      all.push_back({Candidate::Promise::before_focus, overrides,
                     fmt::format("no {} on any of {} calls", policy, overrides.size())});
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
    for (const Parameter& setting : scope.values.declared()) add_values(inquiry, scope, setting, reruns, all);
  };
  // The innermost first. The set has the order of the scenario, because the groups are in one array.
  SystemGraph::Groups path(inquiry.path.begin(), inquiry.path.end());
  std::ranges::stable_sort(path, {}, [](const GroupSpec* group) { return group->reach.size(); });
  for (const GroupSpec* member : path) {
    const GroupSpec& group = *member;
    const Scope own{group.values, &group, "system." + group.name, "at " + group.name, promise_of(group)};
    add(own);
    // More instances of an unreplicated table would be separate stores.
    const bool is_one_store = has_table(*group.kind) && executes_operations(group) &&
                              replication_of(*group.kind) == StoreRole::Replication::none;
    if (!is_one_store && !is_split_by_name(group, reruns.scenario()))
      add_values(inquiry, own, {"count", ParameterType::integer, {}, {}, {}, group.kind->count}, reruns, all);
    for (const Link& link : group.links)
      if (link.call != nullptr)
        add({link.call->policies, &group, fmt::format("{}.calls.{}", own.path, link.to->name),
             fmt::format("on calls from {} to {}", group.name, link.to->name), promise_of(*link.to)});
  }
  add_joint_removals(all);
  for (const Fault& fault : reruns.scenario().faults)
    add({fault.options, nullptr, "faults." + fault.id, fmt::format("in the {}", fault.verb->name.text()), at_focus});
  std::ranges::stable_sort(all, {}, &Candidate::promise);
  return all;
}

}  // namespace orrery::explain
