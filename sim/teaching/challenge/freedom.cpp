#include "teaching/challenge/freedom.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "study/moves/design_settings.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

constexpr Parameter kGroupCount{"count", ParameterType::integer, "1", "", ""};

std::string prefix_of(const Spot& spot) {
  return spot.target.empty() ? fmt::format("system.{}.", spot.group)
                             : fmt::format("system.{}.calls.{}.", spot.group, spot.target);
}

std::vector<Spot> calls_of(const YamlNode& tree) {
  std::vector<Spot> calls;
  for (const YamlEntry& group : child(tree, "system")->entries)
    if (const YamlNode* own = child(group.value, "calls"))
      for (const YamlEntry& call : own->entries) calls.push_back({group.key, call.key});
  return calls;
}

bool may_name_file(const Parameter& parameter) {
  if (is_distribution(parameter.type) || parameter.type == ParameterType::trace) return true;
  return parameter.forms != nullptr && std::ranges::any_of(parameter.forms->list, [](const Form& form) {
           return std::ranges::any_of(form.arguments, may_name_file);
         });
}

// A switch or a name is what the part does, and not a matter of degree.
bool is_word(const Parameter& parameter) {
  using enum ParameterType;
  constexpr ParameterType kWords[] = {boolean, choice, name, group_name, text, label, statistic};
  return std::ranges::count(kWords, parameter.type) > 0;
}

// Moves only shorten timeouts. A longer one could wait out the trouble that the author has set.
std::vector<FreeValue> free_policies(const Challenge& challenge, const Part& part, const Choice& choice,
                                     const YamlNode& tree) {
  std::vector<FreeValue> values;
  for (const auto& [path, value] : choice.overrides) {
    const std::vector<Parameter> declared = declarations_at(tree, path);
    const bool has_numbers =
        !is_word(declared.front()) || (is_list(declared.front()) && has_digit(value) && !challenge.has_fixed_parts);
    if (!has_numbers || std::ranges::any_of(declared, may_name_file) ||
        is_fixed(challenge, part, spot_of_path(path).group))
      continue;
    values.push_back({path, false});
    if (const auto setting = find_setting(tree, path); setting && setting->keys.back() == "timeout")
      values.back().most = value_or_default(tree, path, *setting);
  }
  return values;
}

// The text that the author's part writes at the path; empty if it writes none.
std::string written_by(const Part& part, const std::string& path) {
  for (const auto& [own, text] : part.overrides) {
    if (own == path) return text;
    if (!path.starts_with(own + ".")) continue;
    const YamlNode value = value_node(text);
    if (const YamlNode* inner = yaml_at(value, keys_from_path(path.substr(own.size() + 1)))) return inner->text;
  }
  return {};
}

// Finds the numbers that a part writes, and the others in the sections that it adds.
class NumberFinder {
 public:
  NumberFinder(const Challenge& challenge, const Part& part, const YamlNode& before, const YamlNode& after)
      : challenge_(challenge), part_(part) {
    Reporter unread;
    start_ = expanded_tree(challenge.start_tree, unread);
    before_ = expanded_tree(before, unread);
    after_ = expanded_tree(after, unread);
  }

  std::vector<FreeValue> find() && {
    for (const YamlEntry& group : child(after_, "system")->entries) {
      const NodeKind* kind = editing::kindOfGroup(after_, group.key);
      if (kind == nullptr || !differ_at(before_, after_, {"system", group.key}) ||
          is_fixed(challenge_, part_, group.key))
        continue;
      // A client's own settings make the load, and a sidecar has the count of its application.
      if (!kind->has_operations) {
        if (child(group.value, "beside") == nullptr) add_number({group.key}, kGroupCount, nullptr);
        add_settings({group.key}, *kind->parameters);
      }
      if (const YamlNode* calls = child(group.value, "calls"))
        for (const YamlEntry& call : calls->entries)
          if (differ_at(before_, after_, {"system", group.key, "calls", call.key}))
            add_settings({group.key, call.key}, call_policies);
    }
    std::erase_if(found_, [&](const FreeValue& free) {
      return !free.path.ends_with(".timeout") && is_policy_of_start(start_, after_, free.path);
    });
    return std::move(found_);
  }

 private:
  static const YamlNode* node_at(const YamlNode& tree, const Spot& spot, std::string_view key) {
    const YamlNode* node = child(*child(tree, "system"), spot.group);
    if (node != nullptr && !spot.target.empty()) node = yaml_at(*node, {"calls", spot.target});
    for (const std::string_view inner : parts_between(key, "."))
      if (node != nullptr) node = child(*node, inner);
    return node;
  }

  bool is_added(const Spot& spot, std::string_view key) const {
    const YamlNode *old = node_at(before_, spot, key), *now = node_at(after_, spot, key);
    return (old == nullptr || old->is_none()) && now != nullptr && !now->is_none();
  }

  bool has_new_kind(const std::string& group) const {
    return editing::kindOfGroup(before_, group) != editing::kindOfGroup(after_, group);
  }

  void add_settings(const Spot& spot, const Parameters& declared) {
    // The policies on the calls of a move's new group are as free as those that a move adds alone.
    const bool frees_policies = part_.move != nullptr && !spot.target.empty() && !has_spot(before_, {spot.group});
    for (const Parameter& setting : declared) {
      const Parameter* section = declared.section_above(setting.path);
      if (frees_policies && section != nullptr) continue;
      if (setting.type != ParameterType::section) {
        add_number(spot, setting, section);
      } else if (frees_policies && is_added(spot, setting.path)) {
        const std::string path = prefix_of(spot).append(setting.path);
        if (std::ranges::none_of(declarations_at(after_, path), may_name_file)) found_.push_back({path, false});
      }
    }
  }

  void add_number(const Spot& spot, const Parameter& setting, const Parameter* section) {
    if (is_word(setting)) return;
    const YamlNode *old = node_at(before_, spot, setting.path), *now = node_at(after_, spot, setting.path);
    const bool is_written = now != nullptr && (old == nullptr || old->text != now->text || has_new_kind(spot.group));
    // An optional setting adds a feature, and a shared section has the features of many parts.
    const bool is_implied = now == nullptr && section != nullptr && section->range != kSharedSection &&
                            is_added(spot, section->path) && !is_optional(setting);
    if ((!is_written && !is_implied) || is_circumstance(setting)) return;
    const std::string value = now != nullptr ? now->text : std::string(setting.default_text);
    FreeValue free{prefix_of(spot).append(setting.path)};
    if (!has_digit(value) || has_own_price(free.path, setting, value)) return;
    if (is_resource(setting)) {
      free.most = value;
      if (has_spot(before_, spot)) free.least = old != nullptr ? old->text : std::string(setting.default_text);
      if (!has_digit(free.least)) free.least.clear();
      if (value == "1" || value == free.least || !is_between(&setting, value, free.least, value)) return;
    } else if (!spot.target.empty() && setting.path == "timeout") {
      free.most = longest_timeout(spot, setting, value);
    }
    found_.push_back(std::move(free));
  }

  // It is an open setting, or a dearer part sells another value of it.
  bool has_own_price(const std::string& path, const Parameter& setting, const std::string& value) const {
    const auto sells_other = [&](const Part& other) {
      const std::string text = other.price > part_.price ? written_by(other, path) : "";
      return !text.empty() && normal_value(setting, text_node(text)) != normal_value(setting, text_node(value));
    };
    return std::ranges::count(challenge_.settings, path, &OpenSetting::path) > 0 ||
           (part_.move == nullptr && std::ranges::any_of(challenge_.parts, sells_other));
  }

  // A call may wait as long as it did before. A new one may wait as long as a call of the start does for the same
  // group, or for any group if the start does not call this one.
  std::string longest_timeout(const Spot& spot, const Parameter& setting, std::string longest) const {
    const auto allow = [&](const YamlNode* timeout) {
      if (timeout != nullptr && is_between(&setting, longest, {}, timeout->text)) longest = timeout->text;
    };
    if (has_spot(before_, spot)) {
      allow(node_at(before_, spot, "timeout"));
      return longest;
    }
    const std::vector<Spot> calls = calls_of(start_);
    const bool is_called = std::ranges::count(calls, spot.target, &Spot::target) > 0;
    for (const Spot& call : calls)
      if (!is_called || call.target == spot.target) allow(node_at(start_, call, "timeout"));
    return longest;
  }

  const Challenge& challenge_;
  const Part& part_;
  YamlNode start_, before_, after_;  // expanded
  std::vector<FreeValue> found_;
};

}  // namespace

bool only_sets_values(const YamlNode& tree, const Choice& choice) {
  return std::ranges::none_of(choice.overrides,
                              [&](const auto& one) { return declarations_at(tree, one.first).empty(); });
}

std::vector<FreeValue> free_values(const Challenge& challenge, const Part& part, const Choice& choice,
                                   const YamlNode& before, const YamlNode& after) {
  if (part.move != nullptr && only_sets_values(before, choice)) return free_policies(challenge, part, choice, before);
  if (challenge.has_fixed_parts) return {};
  return NumberFinder(challenge, part, before, after).find();
}

std::vector<Parameter> declarations_at(const YamlNode& tree, const std::string& path) {
  const Spot spot = spot_of_path(path);
  const NodeKind* kind = editing::kindOfGroup(tree, spot.group);
  const std::string prefix = prefix_of(spot);
  if (kind == nullptr || !path.starts_with(prefix)) return {};
  const std::string key = path.substr(prefix.size()), below = key + ".";
  std::vector<Parameter> found;
  for (const Parameter& parameter : spot.target.empty() ? *kind->parameters : call_policies)
    if (parameter.path == key || parameter.path.starts_with(below)) found.push_back(parameter);
  return found;
}

bool is_policy_of_start(const YamlNode& start, const YamlNode& tree, const std::string& path) {
  constexpr std::size_t kPolicyDepth = 5;  // system.GROUP.calls.TARGET.POLICY
  YamlPath keys = keys_from_path(path);
  if (keys.size() < kPolicyDepth || keys[2] != "calls") return false;
  keys.resize(kPolicyDepth);
  const YamlNode* policy = yaml_at(tree, keys);
  return policy != nullptr && std::ranges::any_of(calls_of(start), [&](const Spot& call) {
           const YamlNode* given = child(*yaml_at(start, keys_of(call)), keys.back());
           return given != nullptr && distance(*given, *policy) == 0;
         });
}

bool is_resource(const Parameter& parameter) {
  using enum ParameterType;
  constexpr ParameterType kTypes[] = {size, memory, cores, bandwidth};
  constexpr std::string_view kKeys[] = {"count", "workers", "processes", "capacity", "max_connections"};
  return std::ranges::count(kTypes, parameter.type) > 0 || std::ranges::count(kKeys, parameter.path) > 0;
}

bool is_circumstance(const Parameter& setting) {
  return moves::is_given_setting(setting.path) || may_name_file(setting);
}

}  // namespace orrery::challenge
