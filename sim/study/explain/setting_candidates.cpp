// Candidates that change one setting: to a safer value that it declares (base/core/setting_effects.h), or to any other.
#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/ranges.h>

#include "base/core/value_words.h"
#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "patterns/presets.h"
#include "scenario/language/settings.h"
#include "study/explain/candidates.h"
#include "study/moves/catalogue.h"
#include "study/moves/design_settings.h"
#include "study/moves/spelling.h"

namespace orrery::explain {

namespace {

// The settings of a group, a call or a fault.
struct Scope {
  const ParameterValues& values;
  const GroupSpec* group;  // nullptr for a fault
  std::string path, place;
  std::string target = {};  // of a call

  bool is_own() const { return group != nullptr && target.empty(); }
  std::string value(std::string_view key) const {
    if (values.has(key)) return std::string(values.text(key));
    return "none";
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

// Changes each duration of a distribution, such as `normal mean=4ms sd=1ms`. Empty if it has none.
template <class Change>
std::string changed_distribution(std::string_view text, Change change) {
  std::vector<std::string> changed;
  bool has_duration = false;
  for (const std::string_view word : value_words(text)) {
    const std::string_view key = word.substr(0, word.find('=') + 1);
    const auto range = read_duration_range(ascii::trimmed(word.substr(key.size())));
    const auto length = read_duration(ascii::trimmed(word.substr(key.size())));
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

Scope own_scope(const GroupSpec& group) { return {group.values, &group, "system." + group.name, "at " + group.name}; }

// "Shorter session", "Pre vote on", "Acks: all".
std::string change_name(const Parameter& setting, const std::string& now, const std::string& value) {
  std::string key(setting.path);
  std::ranges::replace_if(key, [](char letter) { return letter == '_' || letter == '.'; }, ' ');
  if (value == "none") return setting.type == ParameterType::duration ? "Unlimited " + key : "No " + key;
  if (setting.type == ParameterType::distribution) return "Shorter " + key;
  if (const auto from = read_integer(now), to = read_integer(value); from && to)
    return (*to < *from ? "Lower " : "Higher ") + key;
  if (const auto from = read_duration(now), to = read_duration(value); from && to)
    return (*to < *from ? "Shorter " : "Longer ") + key;
  key = capitalised(key);
  if (setting.type == ParameterType::section) return key;
  if (setting.type == ParameterType::boolean) return key + (value == "true" ? " on" : " off");
  return fmt::format("{}: {}", key, value);
}

bool is_in_use(const Scope& scope, const Parameter& setting) {
  if (scope.is_own() && !setting_has_effect(*scope.group, setting.path)) return false;
  const Parameter* outer = scope.values.declared().find(setting.path.substr(0, setting.path.find('.')));
  if (setting.type != ParameterType::section && outer != nullptr && outer->type == ParameterType::section &&
      !scope.values.has(outer->path))
    return false;
  return !setting.path.starts_with("deployment.") || !scope.values.is_left_out(setting.path);
}

// The setting declares it, or the ledger knows the value as a cause of losses.
std::string guarantee_traded(const std::string& value, const Scope& scope, const Parameter& setting) {
  if (setting.effects.gives_up.starts_with(value + ": "))
    return std::string(setting.effects.gives_up.substr(value.size() + 2));
  if (!scope.is_own()) return {};
  const bool is_switched_on = scope.value(setting.path) == "none" && value != "none";
  for (const Risk& risk : scope.group->kind->risks)
    if (risk.setting == setting.path && (risk.value.empty() ? is_switched_on : risk.value == value))
      return fmt::format("{} {}, which can lose data", scope.group->name, short_phrase(risk.text));
  return {};
}

// Larger replica sets need more nodes, or there would be fewer shards.
void keep_replica_sets(Candidate& one, const std::string& value, const Scope& scope, const Parameter& setting) {
  const GroupSpec& group = *scope.group;
  if (setting.path != "replication_factor" || replication_of(*group.kind) != StoreRole::Replication::sets) return;
  const std::int64_t sets = static_cast<std::int64_t>(group.count()) / replica_set_size(*group.kind, group.values);
  const std::int64_t count = sets * read_integer(value).value_or(1);
  one.overrides.emplace_back(scope.path + ".count", std::to_string(count));
  one.detail += fmt::format(", with {} nodes", count);
}

Candidate change_to(const std::string& value, const Scope& scope, const Parameter& setting, const std::string& source) {
  const bool is_own = scope.is_own(), is_section = setting.type == ParameterType::section;
  const bool is_defect = value == "0%" && setting.effects.safer == value;
  const std::string now = scope.value(setting.path), path = written_path(scope, setting, source),
                    key = is_own ? path.substr(scope.path.size() + 1) : std::string(setting.path);
  const std::string change = value == "none" ? fmt::format("no {}", setting.path)
                             : is_defect     ? fmt::format("{} {}", key, now)
                             : is_section    ? fmt::format("{} {}", setting.path, value)
                                             : fmt::format("{} {} (now {})", key, value, now);
  Candidate one{{{{path, value}}, fmt::format("{} {}", change, scope.place)}};
  one.name = change_name(setting, now, value);
  one.group = scope.group != nullptr ? scope.group->name : "";
  one.target = scope.target;
  // Work that takes less time needs a faster machine.
  if (setting.type == ParameterType::distribution) one.type = moves::Move::Type::capacity;
  if (setting.path == "cold_start") {
    one.type = moves::Move::Type::capacity;
    one.drawback = "the application must warm up before it takes requests";
  }
  if (setting.path == "timeout" && one.name.starts_with("Longer")) one.drawback = "callers wait longer for a failure";
  one.bears_on = setting.effects.bears_on;
  one.replaces = fmt::format("{}: {}", setting.path, now);
  one.is_adjustment = is_own && (read_integer(now) || read_duration(now));
  one.is_chosen = is_own && now != "none" && now != setting.default_text;
  one.is_defect = is_defect;
  one.gives_up = guarantee_traded(value, scope, setting);
  if (is_own) keep_replica_sets(one, value, scope, setting);
  if (now != setting.default_text) one.source = Candidate::Source::written;
  // Every design lacks most mechanisms, and any timer or limit is too low for some fault. Neither is a cause.
  if (now != "none" && direction_of(setting, now, value) != OtherValue::Direction::up)
    one.as_cause = fmt::format("{} {}", is_section ? key : fmt::format("{} {}", key, now), scope.place);
  return one;
}

void add_safer_values(const Scope& scope, const Parameter& setting, const std::string& source,
                      std::vector<Candidate>& all) {
  if (setting.effects.bears_on == 0 || !is_in_use(scope, setting)) return;
  for (const std::string_view safer : parts_between(setting.effects.safer, "|")) {
    const std::string value = resolved(std::string(safer), scope);
    // A section that the user has configured is not replaced.
    const bool is_made = setting.type == ParameterType::section ? scope.values.has(setting.path) != (value == "none")
                                                                : value == scope.value(setting.path);
    if (!value.empty() && !is_made) all.push_back(change_to(value, scope, setting, source));
  }
}

// The setting bears on the data, and the change leads neither to nor towards a value that it declares as safer.
bool weakens_safeguard(const Scope& scope, const Parameter& setting, const std::string& value) {
  const std::string now = scope.value(setting.path);
  const auto direction = direction_of(setting, now, value);
  const auto is_approached = [&](std::string_view declared) {
    const std::string safer = resolved(std::string(declared), scope);
    return safer == value ||
           (direction != OtherValue::Direction::other && direction == direction_of(setting, now, safer));
  };
  return (setting.effects.bears_on & harms::kViolation) != 0 &&
         std::ranges::none_of(parts_between(setting.effects.safer, "|"), is_approached);
}

// Gives the setting's words to each alternative that changes only it.
void describe_alternatives(const Scope& scope, const Parameter& setting, const std::string& source,
                           std::vector<Candidate>& alternatives) {
  const std::string path = fmt::format("{}.{}", scope.path, setting.path);
  for (Candidate& one : alternatives) {
    const auto change = std::ranges::find(one.overrides, path, &Overrides::value_type::first);
    if (change == one.overrides.end()) continue;
    const bool weakens = one.weakens_safeguard || weakens_safeguard(scope, setting, change->second);
    if (one.overrides.size() == 1) {
      const Candidate offered = std::exchange(one, change_to(change->second, scope, setting, source));
      one.source = offered.source;
      if (offered.source == Candidate::Source::variant && !offered.name.empty()) one.name = offered.name;
      if (offered.source == Candidate::Source::variant && setting.type == ParameterType::section)
        one.detail = offered.detail;
      if (scope.value(setting.path) == "none")
        one.as_cause = fmt::format("the lack of {} {}", setting.path, scope.place);
    }
    one.weakens_safeguard = weakens;
    if (const std::string traded = guarantee_traded(change->second, scope, setting);
        one.overrides.size() > 1 && !traded.empty())
      one.gives_up += (one.gives_up.empty() ? "" : "; ") + traded;
  }
}

void add_other_values(const Scope& scope, const Parameter& setting, const Scenario& scenario, const YamlNode& root,
                      std::vector<Candidate>& all) {
  if (!is_in_use(scope, setting) || scope.values.is_left_out(setting.path)) return;
  for (const auto& [value, direction] : other_values(setting, scope.value(setting.path))) {
    Candidate one = change_to(value, scope, setting, scenario.source);
    if (!moves::changes_design(system_of(scope.group->values), fmt::format("{}.{}", scope.path, setting.path), value) ||
        !moves::respell(root, one.overrides))
      continue;
    const auto& [path, text] = one.overrides.front();
    const YamlNode* written = node_at_keys(root, spell_path(root, path).file_keys);
    if (written == nullptr && moves::is_fixed_by_product(root, path)) continue;
    // A product can have a setting of its own, from which this one is computed.
    if (written != nullptr && text != value) {
      const std::string key = path.substr(path.rfind('.') + 1);
      one.detail = fmt::format("{} {} (now {}) {}", key, text, written->text, scope.place);
      one.as_cause = fmt::format("{} {} {}", key, written->text, scope.place);
    }
    one.source = written != nullptr ? Candidate::Source::written : Candidate::Source::declaration;
    one.direction = direction;
    one.weakens_safeguard = weakens_safeguard(scope, setting, value);
    all.push_back(std::move(one));
  }
}

// Those of the group itself, and of each of its calls.
std::vector<Scope> scopes_of(const GroupSpec& group) {
  std::vector<Scope> scopes{own_scope(group)};
  for (const Link& link : group.links)
    if (link.call != nullptr)
      scopes.push_back({link.call->policies, &group, fmt::format("system.{}.calls.{}", group.name, link.to->name),
                        fmt::format("on {} → {}", group.name, link.to->name), link.to->name});
  return scopes;
}

// The error rates of a group's handlers are one defect.
void add_handler_errors(const GroupSpec& group, std::vector<Candidate>& all) {
  Candidate defect{{{}, "the error_rate of the handlers of " + group.name}};
  for (const steps::Handler& handler : group.handlers)
    if (handler.error_rate.value_or(0) > 0)
      defect.overrides.emplace_back(
          path_from_keys(std::vector<std::string>{"system", group.name, "handles", std::string(handler.name.text()),
                                                  "error_rate"}),
          "0%");
  defect.group = group.name;
  defect.bears_on = harms::kFailures | harms::kLoss;
  defect.is_defect = true;
  if (!defect.overrides.empty()) all.push_back(std::move(defect));
}

}  // namespace

std::vector<Candidate> setting_candidates(const Scenario& scenario) {
  std::vector<Candidate> all;
  const auto add = [&](const Scope& scope) {
    for (const Parameter& setting : scope.values.declared()) add_safer_values(scope, setting, scenario.source, all);
  };
  for (const Group& member : scenario.groups) {
    const GroupSpec& group = spec_of(member.values);
    for (const Scope& scope : scopes_of(group)) {
      add(scope);
      if (scope.is_own()) add_handler_errors(group, all);
    }
  }
  for (const Fault& fault : scenario.faults)
    add({fault.options, nullptr, "faults." + fault.id, fmt::format("in the {}", fault.verb->name.text())});
  return all;
}

std::vector<Candidate> path_candidates(const Scenario& scenario, const Evidence& evidence) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  const YamlNode root = moves::tree_of(scenario);
  std::vector<Candidate> all = alternatives_of(scenario), others;
  std::erase_if(all, [&](const Candidate& one) {
    return !std::ranges::all_of(one.overrides,
                                [&](const auto& set) { return moves::changes_design(system, set.first, set.second); });
  });
  const auto nearness = [&](const std::string& group, const std::string& target) {
    return evidence.nearness(*system.find(group), system.find(target));
  };
  for (const GroupSpec& group : system.groups())
    for (const Scope& scope : scopes_of(group)) {
      const bool is_on_path =
          evidence.concerns(group) && nearness(group.name, scope.target) != Evidence::Nearness::elsewhere;
      for (const Parameter& setting : scope.values.declared()) {
        describe_alternatives(scope, setting, scenario.source, all);
        if (is_on_path) add_other_values(scope, setting, scenario, root, others);
      }
    }

  std::ranges::stable_sort(others, {}, [&](const Candidate& one) {
    return std::tuple(one.source, one.weakens_safeguard, one.direction, nearness(one.group, one.target));
  });
  for (Candidate& one : others)
    if (std::ranges::count(all, one.overrides, &Candidate::overrides) == 0) all.push_back(std::move(one));
  for (Candidate& one : all) {
    one.is_guess = one.source != Candidate::Source::variant;
    if (one.name.empty()) one.name = capitalised(one.detail);
  }
  return all;
}

Candidate with_section_scaled(Candidate adjustment, const Scenario& scenario) {
  ORRERY_CHECK(adjustment.is_adjustment, "a change of a group's own number or duration");
  const Scope scope = own_scope(*system_of(scenario.groups.front().values).find(adjustment.group));
  const std::string key = adjustment.replaces.substr(0, adjustment.replaces.find(':')),
                    section = key.substr(0, key.find('.') + 1);
  const auto from = read_duration(scope.value(key)), to = read_duration(adjustment.overrides.front().second);
  if (section.empty() || !from || !to || *from == Duration()) return adjustment;
  for (const Parameter& other : scope.values.declared())
    if (other.type == ParameterType::duration && other.path.starts_with(section) && other.path != key &&
        scope.values.has(other.path))
      adjustment.overrides.emplace_back(written_path(scope, other, scenario.source),
                                        rounded_text(std::llround(1000 * scope.values.duration(other.path).seconds() *
                                                                  to->seconds() / from->seconds())));
  if (adjustment.overrides.size() > 1) adjustment.detail += ", with its other timers in proportion";
  return adjustment;
}

}  // namespace orrery::explain
