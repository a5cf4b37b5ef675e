#include "study/fuzz/commands.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/deployment/deployment_settings.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::fuzz {

namespace {

constexpr std::size_t kNodesOffered = 12;  // of a larger group: the first and the last

// The number of keys that the clients use.
std::int64_t key_count(const Scenario& scenario) {
  std::int64_t most = 0;
  for (const Group& group : scenario.groups) {
    const Parameter* keys = group.values.declared().find("keys");
    if (keys == nullptr || keys->type != ParameterType::form || !group.values.has("keys")) continue;
    const ParameterValues& arguments = *group.values.form("keys").arguments;
    if (arguments.has("items")) most = std::max(most, arguments.integer("items"));
  }
  return most > 0 ? most : 1000;
}

// Writes candidates as a user would. Validation removes those that do not fit.
class CommandWriter {
 public:
  explicit CommandWriter(const Scenario& scenario)
      : system_(system_of(scenario.groups.front().values)), keys_(key_count(scenario)) {}

  std::vector<std::pair<YamlNode, CommandRisk>> write() && {
    for (const FaultVerb& verb : fault_verbs())
      for (const GroupSpec& group : system_.groups()) {
        const bool accepts = verb.order == Name() ? has_all_policies(*group.kind)
                                                  : std::ranges::count(group.kind->orders, verb.order.text()) > 0;
        if (verb.offers == nullptr || !accepts) continue;
        for (const CommandOffer& offer : verb.offers->all())
          if (offer.needs_setting.empty() || group.values.has(offer.needs_setting)) add_offer({verb, offer, group});
      }
    for (const GroupSpec& group : system_.groups())
      if (deployment::is_supervised(group.values)) add_rollouts(group);
    return std::move(written_);
  }

 private:
  struct Offered {
    const FaultVerb& verb;
    const CommandOffer& offer;
    const GroupSpec& group;
  };

  static std::vector<std::string> instances(const GroupSpec& group) {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < group.count(); ++i)
      if (i < kNodesOffered / 2 || i + kNodesOffered / 2 >= group.count())
        names.push_back(fmt::format("{}-{}", group.name, i + 1));
    return names;
  }

  // Each bad version comes with a healthy one, so that both are equally likely.
  void add_rollouts(const GroupSpec& group) {
    constexpr std::pair<std::string_view, std::string_view> kDefects[] = {
        {"deployment.start_time", "1h"}, {"error_rate", "100%"}, {"error_rate", "30%"}, {"workers", "1"}};
    for (const auto& [setting, value] : kDefects) {
      if (!group.values.has(setting)) continue;
      YamlNode item = empty_map();
      put(item, kRollingUpdateVerb.text(), text_node(group.name));
      written_.emplace_back(item, CommandRisk::none);
      put(item, "set", value_node(fmt::format("{{ {}: {} }}", setting, value)));
      written_.emplace_back(std::move(item), CommandRisk::none);
    }
  }

  void add_offer(const Offered& one) {
    const std::string& group = one.group.name;
    if (one.offer.subject == CommandSubject::group) return add(one, group, group);
    if (one.offer.subject == CommandSubject::node) {
      const std::string_view role = one.offer.receiver_role;
      for (const std::string& node : instances(one.group))
        add(one, role.empty() ? node : fmt::format("any {} of {}", role, group), node);
      return;
    }
    for (const std::string& name : one.offer.related(one.group.values)) {
      const GroupSpec* related = system_.find(name);
      if (related == nullptr) continue;
      const bool is_group = one.offer.subject == CommandSubject::other_group;
      for (const std::string& subject : is_group ? std::vector{name} : instances(*related)) add(one, group, subject);
    }
  }

  void add(const Offered& one, const std::string& receiver, const std::string& subject) {
    const CommandOffer& offer = one.offer;
    const auto preset = offer.preset_at == nullptr ? std::optional(std::string(offer.preset))
                                                   : offer.preset_at({one.group.values, one.group.name, subject,
                                                                      [](Name) { return std::optional<Record>(); }});
    if (!preset) return;
    YamlNode item = value_node(fmt::format("{{ {} }}", *preset));
    put(item, one.verb.name.text(), text_node(receiver));
    if (!offer.option.empty()) put(item, offer.option, text_node(subject));
    const bool limits = offer.membership == CommandMembership::leaves || one.verb.needs_configuration;
    const CommandRisk risk = std::max(offer.risk, limits ? CommandRisk::limits_service : CommandRisk::none);
    if (!one.verb.needs_configuration) return complete(one.verb, item, risk);

    // A command with an order publishes the policies of its subject; `configure` sets those of one call.
    const bool is_published = one.verb.order != Name();
    for (const Call& call : (is_published ? *system_.find(subject) : one.group).values.calls()) {
      if (!is_published && call.target != subject) continue;
      const bool has_timeout = call.policies.has("timeout") && !is_unlimited(call.policies.duration("timeout"));
      const Duration timeout = has_timeout ? call.policies.duration("timeout") : Duration::seconds(1);
      for (const Duration changed : {timeout / 2, timeout * 2}) {
        put(item, "set", value_node(fmt::format("{{ calls.{}.timeout: {} }}", call.target, time_text(changed))));
        complete(one.verb, item, risk);
      }
    }
  }

  // Adds one candidate for each combination of values of the required options.
  void complete(const FaultVerb& verb, YamlNode item, CommandRisk risk) {
    for (const Parameter& option : *verb.options) {
      if (!option.default_text.empty() || item.find(option.path) != nullptr) continue;
      for (const std::string& value : values_of(option)) {
        put(item, option.path, text_node(value));
        complete(verb, item, risk);
      }
      return;
    }
    written_.emplace_back(std::move(item), risk);
  }

  std::vector<std::string> values_of(const Parameter& option) const {
    if (option.type == ParameterType::duration) return {"100ms", "1s", "10s"};
    if (option.type == ParameterType::choice) {
      const std::vector<std::string_view> words = choice_words(option);
      return {words.begin(), words.end()};
    }
    // An integer with a huge range is a key.
    if (!read_parameter(option, "1000000000")) return {"1", "2", "4", "8", "16"};
    std::vector<std::string> keys{"1"};
    for (const std::int64_t eighths : {1, 3, 4, 5, 7}) keys.push_back(std::to_string(keys_ * eighths / 8));
    return keys;
  }

  const SystemGraph& system_;
  const std::int64_t keys_;
  std::vector<std::pair<YamlNode, CommandRisk>> written_;
};

}  // namespace

std::vector<Command> commands_of(const Draft& draft, const Scenario& scenario) {
  auto candidates = CommandWriter(scenario).write();
  Draft trial = draft;
  trial.expectations.clear();
  while (!candidates.empty()) {
    trial.faults.clear();
    for (const auto& [item, risk] : candidates) put(trial.faults.emplace_back(item), "at", text_node("0s"));
    erase(trial.root, "nemesis");
    const ScenarioText text = trial.text();
    const auto loaded = load_scenario_text(text);
    if (loaded) {
      std::vector<Command> commands;
      commands.reserve(candidates.size());
      for (std::size_t i = 0; i < candidates.size(); ++i) commands.push_back({loaded->faults[i], candidates[i].second});
      return commands;
    }
    // The candidates are the last lines of the text.
    const auto first_line = std::ranges::count(text.text, '\n') - std::ssize(candidates) + 1;
    std::set<std::ptrdiff_t, std::greater<>> refused;
    for (const Diagnostic& error : loaded.error())
      if (error.line >= first_line) refused.insert(error.line - first_line);
    if (refused.empty()) break;
    for (const std::ptrdiff_t position : refused) candidates.erase(candidates.begin() + position);
  }
  return {};
}

}  // namespace orrery::fuzz
