// The settings that explain a run: the one in which its variants differ, its knobs, and the patterns of each group.
#include <set>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/election/elected_node.h"
#include "patterns/registry.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/event_sourcing/log_model.h"

namespace orrery::scene {
namespace call_cards {
namespace {

// The settings of a group, of one of its calls or of a fault on it.
struct SettingScope {
  std::string prefix;  // of their paths
  const ParameterValues& values;
  const GroupSpec* target;

  std::string value(std::string_view key) const { return values.has(key) ? std::string(values.text(key)) : "none"; }
};

std::vector<SettingScope> scopes_of(const GroupSpec& group) {
  std::vector<SettingScope> scopes{
      {fmt::format("system.{}.", group.name), group.values, group.linked(LinkType::calls)}};
  for (const Link& link : group.links)
    if (link.call != nullptr)
      scopes.push_back({fmt::format("system.{}.calls.{}.", group.name, link.to->name), link.call->policies, link.to});
  return scopes;
}

// The phrase of SettingEffects::does for the value, or for the name of its form; empty if there is none.
std::string_view phrase_for(std::string_view does, std::string_view value) {
  for (const std::string_view entry : parts_between(does, "|")) {
    const std::vector<std::string_view> parts = parts_between(entry, ": ");
    if (parts.size() == 1 ? value != "none" : parts[0] == value || parts[0] == value.substr(0, value.find(' ')))
      return parts.back();
  }
  return {};
}

std::vector<std::string> patterns_of(const GroupSpec& group, const Scenario& scenario) {
  const auto has_breaker = [](const Call& call) { return call.policies.has("breaker"); };
  std::vector<std::string> names;
  for (const std::string& pattern : scenario.patterns) {
    const bool applies = pattern == group.kind->pattern ||
                         (pattern == "circuit-breaker" && is_proxy(*group.kind) &&
                          std::ranges::any_of(group.values.calls(), has_breaker)) ||
                         (pattern == "leader-election" && group.kind->store && has_own_election(*group.kind) &&
                          !is_broker(*group.kind)) ||
                         (pattern == "event-sourcing" && picture::diagrams::domain_of(group) != nullptr &&
                          group.kind->store && !is_view(*group.kind));
    if (const Pattern* declared = applies ? find_pattern(pattern) : nullptr)
      names.emplace_back(declared->explanation.title.substr(0, declared->explanation.title.find(':')));
  }
  return names;
}

class SettingCards final : public Contributor {
 public:
  explicit SettingCards(const RunInput& input) : input_(input) {
    constexpr std::size_t kShownMax = 2;
    std::set<std::string> tagged;  // each pattern is named once
    for (const GroupSpec& group : input.system.groups()) {
      Settings& own = groups_.emplace_back(Settings{&group});
      if (is_composed()) {
        for (std::string& pattern : patterns_of(group, input.scenario))
          if (std::ranges::count(input.scenario.show.hide, group.name) == 0 && tagged.insert(pattern).second)
            own.lines.push_back(std::move(pattern));
        continue;
      }
      add_choice(own);
      add_bursts(own);
      if (!has_own_claim(input.scenario) && own.choice.empty()) add_guarantees(own);
      for (const bool is_compared : {true, false})
        for (const Knob& knob : input.scenario.knobs)
          if (is_varied(knob.path) == is_compared && knob.path != own.chosen_path) add_knob(own, knob, is_compared);
      own.lines.resize(std::min(own.lines.size(), kShownMax));
    }
  }

  void refresh() override {}

  void add(const run_file::Frame& frame, Content& content) override {
    for (const Settings& own : groups_) {
      if (own.lines.empty() || reconfiguration_of(input_, *own.group, frame.event) != nullptr) continue;
      for (const std::string& line : own.lines)
        content.settings[own.group->name].push_back({line, is_composed() ? Ink::owner : Ink::text});
      if (!own.choice.empty() && frame.time > Instant::start())
        content.conditions.push_back({Condition::Rank::choice, own.group->name + " " + own.choice, own.group->name});
    }
  }

 private:
  struct Settings {
    const GroupSpec* group;
    std::vector<std::string> lines = {};
    std::string choice = {}, chosen_path = {};
  };

  bool is_composed() const { return input_.scenario.patterns.size() >= kComposedPatterns; }

  bool is_varied(const std::string& path) const {
    return std::ranges::any_of(input_.scenario.variants, [&](const Variant& variant) {
      return std::ranges::any_of(variant.set, [&](const auto& change) { return change.first == path; });
    });
  }

  // Groups of different kinds that run side by side take the place of variants.
  bool compares_kinds() const {
    std::set<std::string_view> rules;
    for (const GroupSpec& group : input_.system.groups())
      if (!group.kind->rule.empty()) rules.insert(group.kind->rule);
    return rules.size() > 1;
  }

  static void add_bursts(Settings& own) {
    if (const ParameterValues* burst = arrivals_of(*own.group, "burst"))
      own.lines.push_back(fmt::format("sends a burst of {} every {}", burst->integer("size"),
                                      phrase::duration(burst->duration("every"))));
  }

  // These decide which of two similar groups a partition harms.
  static void add_guarantees(Settings& own) {
    for (const SettingScope& scope : scopes_of(*own.group))
      for (const std::string_view key : {"consistency", "write_consistency", "qos"})
        if (scope.values.declared().find(key) != nullptr && scope.value(key) != "none")
          own.lines.push_back(fmt::format("{} {}", phrase::spaced(key), scope.value(key)));
  }

  void add_choice(Settings& own) const {
    std::vector<SettingScope> scopes = scopes_of(*own.group);
    for (const Fault& fault : input_.scenario.faults)
      if (const auto* hit = std::get_if<Selector>(&fault.target); hit != nullptr && hit->group == own.group->name)
        scopes.push_back({fmt::format("faults.{}.", fault.id), fault.options, nullptr});
    // What this variant sets describes it better than what only the others set.
    for (const bool is_shown : {true, false})
      for (const Variant& variant : input_.scenario.variants)
        for (const auto& change : variant.set)
          for (const SettingScope& scope : scopes)
            if ((variant.id == input_.scenario.variant) == is_shown && describe(own, scope, change.first)) return;
    if (own.group->kind->rule.empty() || !compares_kinds()) return;
    own.choice = full_phrase(own.group->kind->rule);
    own.lines.push_back(short_phrase(own.group->kind->rule));
  }

  // Returns whether the path is a setting of the scope that has an effect, and a phrase for its value.
  static bool describe(Settings& own, const SettingScope& scope, const std::string& path) {
    if (!path.starts_with(scope.prefix)) return false;
    const std::string key = path.substr(scope.prefix.size());
    const bool is_of_group = &scope.values == &own.group->values, is_count = is_of_group && key == "count";
    const Parameter* setting = scope.values.declared().find(key);
    if ((setting == nullptr && !is_count) || (is_of_group && !setting_has_effect(*own.group, key))) return false;
    const std::string value = is_count ? std::to_string(own.group->count()) : scope.value(key);
    const std::string_view does = phrase_for((is_count ? own.group->kind->count : setting->effects).does, value);
    if (does.empty()) return false;
    const std::string target = scope.target == nullptr ? "its target" : scope.target->name;
    own.choice = fmt::format(fmt::runtime(full_phrase(does)), phrase::setting(value), target);
    own.lines.push_back(fmt::format(fmt::runtime(short_phrase(does)), phrase::setting(value), target));
    own.chosen_path = path;
    return true;
  }

  // The picture itself shows the number of nodes and the load.
  static void add_knob(Settings& own, const Knob& knob, bool is_compared) {
    constexpr std::size_t kValueLengthMax = 28;
    for (const SettingScope& scope : scopes_of(*own.group)) {
      if (!knob.path.starts_with(scope.prefix) || knob.label.empty()) continue;
      const std::string key = knob.path.substr(scope.prefix.size()), value = scope.value(key);
      const std::string section = key.substr(0, key.find('.'));
      const Parameter* outer = scope.values.declared().find(section);
      if (outer != nullptr && outer->type == ParameterType::section && !scope.values.has(section)) continue;
      if (key == "count" || key == "arrivals" || value == "none" || value == "0" || value.size() > kValueLengthMax ||
          value.find_first_of(is_compared ? "{" : "{ ") != std::string::npos)
        continue;
      own.lines.push_back(fmt::format("{}: {}", phrase::uncapitalised(knob.label), phrase::setting(value)));
    }
  }

  const RunInput input_;
  std::vector<Settings> groups_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> setting_cards(const RunInput& input) {
  return std::make_unique<call_cards::SettingCards>(input);
}

}  // namespace orrery::scene
