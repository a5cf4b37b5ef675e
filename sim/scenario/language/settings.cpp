#include "scenario/language/settings.h"

#include <algorithm>
#include <map>
#include <mutex>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "engine/faults/fault.h"
#include "engine/faults/nemesis.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/language.h"
#include "scenario/language/manifest_edit.h"
#include "scenario/language/manifest_names.h"
#include "scenario/language/product_sections.h"
#include "scenario/language/setting_argument.h"

namespace orrery {
namespace {

using language::Shape;

// The parts of a scenario that change what happens in a run or its figures, and the harms that it accepts.
constexpr std::string_view kSettable[] = {"run_for", "warm_up", "network",     "system",
                                          "faults",  "nemesis", kCallDefaults, "accept"};

// Whether the group has this call and default policies for it, even if the file does not write it.
bool is_derived_call(const YamlNode& root, const std::string& caller, const std::string& target) {
  const auto kind_of = [&](const std::string& group) {
    const YamlNode* kind = yaml_at(root, {"system", group, "kind"});
    return kind != nullptr ? find_node_kind(kind->text) : nullptr;
  };
  const NodeKind *from = kind_of(caller), *to = kind_of(target);
  return from != nullptr && to != nullptr && from->caller && !from->caller->derived_call.empty() &&
         from->caller->target_kind == to->name;
}

// A fault by its id, or a step by its position.
template <class Node>
Node* item_named(Node& list, std::string_view name) {
  for (std::size_t i = 0; i < list.items.size(); ++i)
    if (fault_id(list.items[i], i) == name || std::to_string(i + 1) == name) return &list.items[i];
  return nullptr;
}

class PathWalk {
 public:
  PathWalk(const YamlNode& root, std::string_view path, const YamlNode* value)
      : root_(root), path_(path), value_(value) {
    for (std::size_t at = 0; at <= path.size();) {
      const std::size_t dot = std::min(find_unquoted(path, ".", at), path.size());
      keys_.push_back(without_double_quotes(path.substr(at, dot - at)));
      offsets_.push_back(at);
      at = dot + 1;
    }
  }

  tl::expected<Setting, SettingError> walk() {
    if (std::find(keys_.begin(), keys_.end(), "") != keys_.end())
      return wrong(0, fmt::format("expected a path such as system.server.count, found {}", in_quotes(path_)));
    const std::vector<std::string_view> settable(std::begin(kSettable), std::end(kSettable));
    if (std::find(settable.begin(), settable.end(), keys_[0]) == settable.end()) {
      const bool is_known = language::scenario.find(keys_[0]) != nullptr;
      return wrong(0, fmt::format("{} cannot be set; a path must start with {}", in_quotes(keys_[0]), one_of(settable)),
                   is_known ? "" : did_you_mean(keys_[0], settable));
    }
    return in_section(language::scenario, &root_, 0);
  }

 private:
  using Result = tl::expected<Setting, SettingError>;

  Result wrong(std::size_t at, std::string text, std::string note = {}) const {
    return tl::unexpected(SettingError{offsets_[at], std::move(text), std::move(note)});
  }
  // `where` has no `what` of this name. `described` is what `orrery describe` tells of the names that there are.
  Result wrong_name(std::size_t at, std::string_view name, std::string_view where, std::string_view what,
                    const std::vector<std::string_view>& known, std::string_view described = {}) const {
    std::string note = did_you_mean(name, known);
    if (!described.empty())
      note += fmt::format("{}`orrery describe {}` lists what can be set", note.empty() ? "" : " ", described);
    return wrong(at,
                 fmt::format("{} has no {} {}{}", where, what, in_quotes(name),
                             known.empty() ? "" : "; expected " + one_of(known, 20)),
                 std::move(note));
  }
  bool is_last(std::size_t at) const { return at + 1 == keys_.size(); }
  static const YamlNode* below(const YamlNode* map, std::string_view key) {
    const YamlEntry* entry = map != nullptr ? map->find(key) : nullptr;
    return entry != nullptr ? &entry->value : nullptr;
  }

  Result found_value(std::size_t at, const Parameter* parameter, bool is_optional) {
    if (!is_last(at) && parameter != nullptr && has_arguments(*parameter))
      return found_argument(*parameter, path_.substr(offsets_[at + 1]));
    if (!is_last(at))
      return wrong(at + 1, fmt::format("{} is a single value and has no key {}", in_quotes(keys_[at]),
                                       in_quotes(keys_[at + 1])));
    setting_.parameter = parameter;
    setting_.is_optional = is_optional;
    return setting_;
  }

  Result found_argument(const Parameter& of, std::string_view argument) {
    setting_.argument = {&of, std::string(argument)};
    return setting_;
  }

  // keys_[at] is a key of the section; `map` is what the file has of it.
  Result in_section(const language::Section& section, const YamlNode* map, std::size_t at) {
    if (&section == &language::call) return in_parameters(call_policies, section, at, "a call", "policy", "call");
    const language::Key* key = section.find(keys_[at]);
    if (key == nullptr) {
      std::vector<std::string_view> known;
      for (const language::Key& declared : section.keys) known.push_back(declared.name());
      return wrong_name(at, keys_[at], fmt::format("'{}'", section.name), "key", known, section.name);
    }
    const YamlNode* node = below(map, keys_[at]);
    switch (key->shape) {
      case Shape::value: return found_value(at, &key->parameter, !key->required && key->parameter.default_text.empty());
      case Shape::section:
        if (!is_last(at) && key->section == &language::nemesis) return in_nemesis(node, at + 1);
        if (!is_last(at)) return in_section(*key->section, node, at + 1);
        return found_value(at, nullptr, !key->required);
      case Shape::section_map:
        if (!is_last(at)) return in_map(*key, node, at + 1);
        return found_value(at, nullptr, !key->required);
      case Shape::section_list:
        if (!is_last(at) && key->section == &language::fault) return in_faults(node, at + 1);
        [[fallthrough]];
      case Shape::reaction:
      case Shape::undo:
        if (!is_last(at) && key->section == &language::step) return in_steps(node, at + 1);
        return found_value(at, nullptr, !key->required);
      default: return found_value(at, nullptr, !key->required);
    }
  }

  // The value must show that the name is meant to be new, so that a mistyped name remains an error.
  bool adds_entry(const language::Key& key, std::size_t at) const {
    if (!is_last(at) || value_ == nullptr || !value_->is_map()) return false;
    if (key.section == &language::group) return value_->find("kind") != nullptr || value_->find("preset") != nullptr;
    return key.section == &language::call && below(below(&root_, "system"), keys_[at]) != nullptr;
  }

  // keys_[at] is one of the names that the file has in this map, or a new group or call.
  Result in_map(const language::Key& key, const YamlNode* map, std::size_t at) {
    const YamlNode* node = below(map, keys_[at]);
    const bool is_derived = key.section == &language::call && is_derived_call(root_, keys_[1], keys_[at]);
    if (node == nullptr && !is_derived && !adds_entry(key, at)) {
      std::vector<std::string_view> known;
      if (map != nullptr)
        for (const YamlEntry& entry : map->entries) known.push_back(entry.key);
      return wrong_name(at, keys_[at], "this scenario", key.section->name, known);
    }
    if (is_last(at)) return found_value(at, nullptr, true);
    if (key.section == &language::group) return in_group(*node, at + 1);
    return in_section(*key.section, node, at + 1);
  }

  // Steps are named by their positions, from 1.
  Result in_steps(const YamlNode* list, std::size_t at) {
    const YamlNode* item = list != nullptr ? item_named(*list, keys_[at]) : nullptr;
    if (item == nullptr)
      return wrong(at, fmt::format("expected the number of a step, of which there are {}, found {}",
                                   list != nullptr ? list->items.size() : 0, in_quotes(keys_[at])));
    if (!is_last(at) && item->is_text())
      return wrong(at,
                   fmt::format("this step is short for {{ call: {} }}; write it so, or set it as a whole", item->text));
    return is_last(at) ? found_value(at, nullptr, true) : in_section(language::step, item, at + 1);
  }

  Result in_group(const YamlNode& group, std::size_t at) {
    const YamlNode* kind_name = below(&group, "kind");
    const NodeKind* kind = kind_name != nullptr ? find_node_kind(kind_name->text) : nullptr;
    const language::Key* key = language::group.find(keys_[at]);
    const bool depends_on_kind = key == nullptr || key->section == &language::call;
    if (key != nullptr && (kind != nullptr || !depends_on_kind)) return in_section(language::group, &group, at);
    if (kind == nullptr) {
      setting_.is_of_unknown_kind = true;
      setting_.is_optional = true;
      return setting_;
    }
    kind_ = kind;
    return in_parameters(*kind->parameters, language::group, at, fmt::format("kind '{}'", kind->name), "key",
                         kind->name);
  }

  Result in_nemesis(const YamlNode* nemesis, std::size_t at) {
    if (language::nemesis.find(keys_[at]) != nullptr) return in_section(language::nemesis, nemesis, at);
    return in_parameters(nemesis_parameters, language::nemesis, at, "a nemesis", "key", "nemesis");
  }

  Result in_faults(const YamlNode* list, std::size_t at) {
    std::vector<std::string> ids;
    const YamlNode* item = nullptr;
    for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
      ids.push_back(fault_id(list->items[i], i));
      if (ids.back() == keys_[at]) item = &list->items[i];
    }
    if (item == nullptr) {
      if (is_last(at) && value_ != nullptr && value_->is_map()) return added_fault(at);
      return wrong_name(at, keys_[at], "this scenario", "fault", {ids.begin(), ids.end()});
    }
    if (is_last(at)) return found_value(at, nullptr, true);
    if (language::fault.find(keys_[at + 1]) != nullptr) return in_section(language::fault, item, at + 1);
    if (find_fault_verb(keys_[at + 1]) != nullptr) return found_value(at + 1, nullptr, false);
    for (const YamlEntry& entry : item->entries)
      if (const FaultVerb* verb = find_fault_verb(entry.key))
        return in_parameters(*verb->options, language::fault, at + 1, fmt::format("'{}'", entry.key), "option",
                             entry.key);
    return wrong_name(at + 1, keys_[at + 1], "this fault", "key", {});
  }

  Result added_fault(std::size_t at) {
    const YamlEntry* id = value_->find("id");
    if (id != nullptr && id->value.text != keys_[at])
      return wrong(at, fmt::format("the path names the fault {}, but its id is {}", in_quotes(keys_[at]),
                                   in_quotes(id->value.text)));
    setting_.adds_fault = true;
    return found_value(at, nullptr, false);
  }

  // The rest of the path is one of the parameters, or the head of some; `beside` are the keys next to them.
  Result in_parameters(const Parameters& parameters, const language::Section& beside, std::size_t at,
                       std::string_view where, std::string_view what, std::string_view described) {
    const std::string_view rest = path_.substr(offsets_[at]);
    if (const Parameter* parameter = parameters.find(rest)) {
      setting_.parameter = parameter->type == ParameterType::section ? nullptr : parameter;
      setting_.is_optional = is_optional(*parameter);
      return setting_;
    }
    std::vector<std::string_view> known;
    for (const Parameter& parameter : parameters) {
      if (parameter.path.starts_with(rest) && parameter.path[rest.size()] == '.') return setting_;
      const bool is_below = rest.starts_with(parameter.path) && rest[parameter.path.size()] == '.';
      if (is_below && parameter.range == kAnyKeys) return setting_;
      if (is_below && has_arguments(parameter))
        return found_argument(parameter, rest.substr(parameter.path.size() + 1));
      if (parameter.path.starts_with("deployment.") == rest.starts_with("deployment.")) known.push_back(parameter.path);
    }
    if (!parameters.shared().empty())
      if (std::string hint = deployment_path_hint(rest); !hint.empty())
        return wrong(at, fmt::format("{} has no {} {}", where, what, in_quotes(rest)), std::move(hint));
    for (const language::Key& key : beside.keys)
      if (key.section == &language::handler ? kind_ != nullptr && has_steps(*kind_)
                                            : key.section != &language::call || (kind_ != nullptr && kind_->caller))
        known.push_back(key.name());
    return wrong_name(at, rest, where, what, known, rest.starts_with("deployment.") ? "deployment" : described);
  }

  const YamlNode& root_;
  const std::string_view path_;
  const YamlNode* const value_;
  std::vector<std::string> keys_;
  std::vector<std::size_t> offsets_;
  const NodeKind* kind_ = nullptr;  // of the group that the path leads into
  Setting setting_;
};

YamlNode* step(YamlNode& node, const std::string& key, Place place) {
  if (YamlNode* item = item_named(node, key)) return item;
  if (!node.is_map()) {
    node = empty_map();
    node.place = place;
  }
  if (YamlEntry* entry = node.find(key)) return &entry->value;
  YamlNode made = empty_map();
  made.place = place;
  node.entries.push_back({key, place, std::move(made)});
  return &node.entries.back().value;
}

void give_id(YamlNode& item, const std::string& id) {
  if (item.is_map() && item.find("id") == nullptr)
    item.entries.insert(item.entries.begin(), {"id", item.place, text_node(id, item.place)});
}

void add_fault(YamlNode& root, const std::string& id, YamlNode fault) {
  const Place place = fault.place;
  give_id(fault, id);
  YamlEntry* list = root.find("faults");
  if (list == nullptr) {
    root.entries.push_back({"faults", place, {}});
    list = &root.entries.back();
  }
  if (list->value.kind == YamlNode::Kind::nothing || list->value.is_none()) {
    list->value.kind = YamlNode::Kind::list;
    list->value.place = place;
  }
  // What is no list there is the file's own mistake, and told as such.
  if (list->value.is_list()) list->value.items.push_back(std::move(fault));
}

void remove(YamlNode& parent, const std::string& key) {
  erase(parent, key);
  // The others keep the names that they have by their positions.
  if (YamlNode* item = item_named(parent, key)) *item = text_node("none");
}

// faults.ID.set.PATH of a rolling update, where PATH is one key that names a setting of its group.
std::optional<tl::expected<Setting, SettingError>> find_version_setting(const YamlNode& root, std::string_view path) {
  const std::vector<const YamlNode*> faults = items_at(root, "faults");
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const std::string id = fault_id(*faults[i], i), head = fmt::format("faults.{}.set.", id);
    const std::string group = text_at(*faults[i], kRollingUpdateVerb.text());
    if (group.empty() || !path.starts_with(head)) continue;
    const std::string key(path.substr(head.size()));
    const auto of_group = find_setting(root, fmt::format("system.{}.{}", group, key));
    if (!of_group) return tl::unexpected(SettingError{head.size(), of_group.error().text, of_group.error().note});
    Setting setting;
    setting.keys = {"faults", id, "set", key};
    setting.parameter = of_group->parameter;
    setting.spelling = {std::string(path), setting.keys};
    return setting;
  }
  return std::nullopt;
}

// system.GROUP.NAME or system.GROUP.SECTION.NAME, where the preset has a setting NAME, which may contain dots.
std::optional<Setting> find_product_setting(const YamlNode& root, std::string_view path) {
  const YamlNode* system = child(root, "system");
  if (system == nullptr) return std::nullopt;
  for (const YamlEntry& group : system->entries) {
    if (!path.starts_with(fmt::format("system.{}.", group.key))) continue;
    for (const Preset& preset : presets()) {
      if (preset_named(group.value, preset.section) != &preset) continue;
      for (const ProductSetting& product : preset.settings) {
        const std::vector<std::string_view> names = product.names();
        const auto name = std::ranges::find_if(names, [&](std::string_view one) {
          return path == fmt::format("system.{}.{}", group.key, preset.full_path(one));
        });
        if (name == names.end()) continue;
        Setting setting;
        setting.keys = {"system", group.key};
        if (!preset.section.empty()) setting.keys.emplace_back(preset.section);
        // The value replaces the file's, whichever name or section that has.
        std::vector<std::string> keys = written_keys(preset, product, *node_at_keys(root, setting.keys));
        if (keys.empty()) keys.emplace_back(*name);
        setting.keys.insert(setting.keys.end(), keys.begin(), keys.end());
        setting.is_optional = product.type == ParameterType::section;
        if (!setting.is_optional) setting.parameter = preset.parameters().find(product.name);
        setting.spelling = {std::string(path), setting.keys};
        return setting;
      }
    }
  }
  return std::nullopt;
}

// The scenario with the values of its presets; nothing if the group that the path leads into has none.
std::optional<YamlNode> with_preset_values(const YamlNode& root, const std::vector<std::string>& keys) {
  const YamlNode* group = keys.size() > 2 && keys[0] == "system" ? node_at_keys(root, {keys[0], keys[1]}) : nullptr;
  if (group == nullptr || (preset_named(*group) == nullptr && preset_named(*group, keys[2]) == nullptr))
    return std::nullopt;
  Reporter unread;
  LoadContext load{unread, {}};
  YamlNode expanded = root;
  apply_presets(load, expanded);
  return expanded;
}

// The same declaration with the default that a preset or `call_defaults` gives it. It lives as long as the process.
const Parameter* with_default(const Parameter& parameter, const std::string& text) {
  static std::mutex mutex;
  static std::map<std::pair<const Parameter*, std::string>, Parameter> made;
  const std::lock_guard lock(mutex);
  auto& [key, copy] = *made.try_emplace({&parameter, text}, parameter).first;
  copy.default_text = key.second;
  return &copy;
}

tl::expected<Setting, SettingError> find_argument(const YamlNode& root, std::string_view path,
                                                  Setting::Argument argument) {
  const std::size_t offset = path.size() - argument.path.size();
  Setting setting;
  setting.spelling = spell_path(root, path.substr(0, offset - 1));
  setting.keys = setting.spelling.file_keys;
  const YamlNode* node = node_at_keys(root, setting.keys);
  argument.current = node == nullptr   ? std::string(argument.of->default_text)
                     : node->is_text() ? node->text
                                       : flow_text(*node);
  if (const auto changed = with_argument(*argument.of, argument.current, argument.path, ""); !changed)
    return tl::unexpected(SettingError{offset, changed.error(), {}});
  setting.argument = std::move(argument);
  return setting;
}

}  // namespace

const YamlNode* node_at_keys(const YamlNode& root, const std::vector<std::string>& keys) {
  const YamlNode* node = &root;
  for (const std::string& key : keys) {
    const YamlEntry* entry = node->find(key);
    const YamlNode* next = entry != nullptr ? &entry->value : item_named(*node, key);
    if (next == nullptr) return nullptr;
    node = next;
  }
  return node;
}

tl::expected<Setting, SettingError> find_setting(const YamlNode& root, std::string_view path, const YamlNode* value) {
  if (std::optional<Setting> product = find_product_setting(root, path)) return *std::move(product);
  if (auto version = find_version_setting(root, path)) return *std::move(version);
  const PathSpelling spelling = spell_path(root, path);
  auto setting = PathWalk(root, spelling.declared, value).walk();
  if (!setting) return setting;
  const std::optional<YamlNode> expanded = with_preset_values(root, spelling.file_keys);
  const std::size_t tail = setting->argument.of != nullptr ? setting->argument.path.size() + 1 : 0;
  setting->inherited = inherited_policy(root, spelling.declared.substr(0, spelling.declared.size() - tail));
  if (setting->inherited && tail > 0)
    setting->argument.of = with_default(*setting->argument.of, flow_text(*setting->inherited));
  if (setting->argument.of != nullptr) return find_argument(expanded ? *expanded : root, path, setting->argument);
  if (expanded && setting->parameter != nullptr && node_at_keys(root, spelling.file_keys) == nullptr)
    if (const YamlNode* implied = node_at_keys(*expanded, spelling.file_keys))
      setting->parameter = with_default(*setting->parameter, implied->text);
  setting->keys = spelling.file_keys;
  setting->spelling = spelling;
  if (setting->parameter != nullptr && spelling.given != nullptr)
    setting->parameter = manifest_parameter(*spelling.given);
  if (setting->inherited && setting->parameter != nullptr)
    setting->parameter = with_default(*setting->parameter, flow_text(*setting->inherited));
  return setting;
}

bool may_be_in_manifest(const Setting& setting) {
  const std::vector<std::string>& keys = setting.keys;
  return keys.size() > 2 && keys[0] == "system" && (keys[2] == "deployment" || keys[2] == "count");
}

void apply_setting(YamlNode& root, const Setting& setting, YamlNode value) {
  if (setting.adds_fault) return add_fault(root, setting.keys.back(), std::move(value));
  if (const auto& [of, path, current] = setting.argument; of != nullptr)
    value = text_node(with_argument(*of, current, path, flow_text(value)).value(), value.place);
  if (may_be_in_manifest(setting)) {
    YamlNode& system = *step(root, "system", value.place);
    value.text = setting.spelling.to_file(value.text);
    const std::string path = fmt::format("{}", fmt::join(setting.keys.begin() + 2, setting.keys.end(), "."));
    if (change_manifest(system, setting.keys[1], path, &value)) return;
    if (path == "deployment" && has_replicas(value)) erase(*step(system, setting.keys[1], value.place), "count");
  }
  YamlNode* node = &root;
  for (std::size_t i = 0; i + 1 < setting.keys.size(); ++i) node = step(*node, setting.keys[i], value.place);
  const std::string& last = setting.keys.back();
  // Without its `none`, the policy of a call would be inherited again.
  const bool may_inherit = setting.keys.size() > 4 && setting.keys[2] == "calls" &&
                           (root.find(kCallDefaults) != nullptr || is_derived_call(root, setting.keys[1], setting.keys[3]));
  if (setting.is_optional && value.is_none() && !may_inherit) {
    remove(*node, last);
    return;
  }
  // An item that is addressed by its id keeps it, because expectations and other settings refer to it.
  if (const YamlNode* item = item_named(*node, last); item != nullptr && text_at(*item, "id") == last)
    give_id(value, last);
  const Place place = value.place;
  *step(*node, last, place) = std::move(value);
}

tl::expected<void, SettingError> set_path(YamlNode& root, std::string_view path, YamlNode value) {
  const auto setting = find_setting(root, path, &value);
  if (!setting) return tl::unexpected(setting.error());
  apply_setting(root, *setting, std::move(value));
  return {};
}

YamlNode* variant_set(YamlNode& file, std::string_view variant) {
  if (YamlEntry* variants = file.find("variants"); variants != nullptr && !variant.empty())
    for (YamlNode& one : variants->value.items)
      if (text_at(one, "id") == variant) return yaml_at(one, {"set"});
  return nullptr;
}

YamlNode tree_as_run(YamlNode file, std::string_view variant, const Overrides& overrides) {
  // A copy, because a setting can move the entries of the file.
  const YamlNode* set = variant_set(file, variant);
  for (const YamlEntry& change : set != nullptr ? set->entries : std::vector<YamlEntry>())
    std::ignore = set_path(file, change.key, change.value);
  for (const auto& [path, value] : overrides) std::ignore = set_path(file, path, value_node(value));
  return file;
}

void drop_lost_knobs(YamlNode& root, const YamlNode& before) {
  YamlEntry* knobs = root.find("knobs");
  if (knobs == nullptr) return;
  const auto is_lost = [&](const YamlNode& knob) {
    const std::string path = text_at(knob, "path");
    return !find_setting(root, path) && find_setting(before, path);
  };
  if (std::erase_if(knobs->value.items, is_lost) > 0 && knobs->value.items.empty()) erase(root, "knobs");
}

}  // namespace orrery
