#include "scenario/editing/knob_values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "patterns/registry.h"
#include "scenario/document/value_marks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/setting_field.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/editing/variant_layers.h"
#include "scenario/language/manifest_edit.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/setting_argument.h"
#include "scenario/language/settings.h"
#include "scenario/migration/migration.h"

namespace orrery::editing {

namespace {

// The innermost optional part that the path leads through and that is not there; empty where there is none.
std::string missingPart(const YamlNode& root, const std::vector<std::string>& keys) {
  std::string path = keys.front();
  for (std::size_t i = 1; i < keys.size(); ++i) {
    const auto part = find_setting(root, path);
    if (part && part->is_optional && !part->inherited && node_at_keys(root, part->keys) == nullptr &&
        !givenValue(root, path))
      return keys[i - 1];
    path += "." + path_key_text(keys[i]);
  }
  return {};
}

// Also of what a form can change but an override cannot.
tl::expected<Setting, SettingError> editableSetting(const YamlNode& root, std::string_view path,
                                                    const YamlNode* value = nullptr) {
  auto setting = find_setting(root, path, path.starts_with("faults.") ? value : nullptr);
  const YamlPath keys = keys_from_path(path);
  const bool isNewCall = keys.size() == 4 && keys[0] == "system" && keys[2] == "calls";
  if (setting || !(isNewCall || path == "title" || path == "story")) return setting;
  Setting added;
  added.keys = keys;
  return added;
}

// Changes a group that is written as a manifest. False if the declared keys take the change.
bool changeManifest(YamlNode& root, const Setting& setting, const YamlNode* value) {
  YamlNode* system = yaml_at(root, {"system"});
  const std::string path = fmt::format("{}", fmt::join(setting.keys.begin() + 2, setting.keys.end(), "."));
  return system != nullptr && system->is_map() && change_manifest(*system, setting.keys[1], path, value);
}

std::optional<YamlNode> parsedValue(const std::string& yaml) {
  const std::optional<YamlNode> map = parse_map("value: " + yaml);
  return map && map->entries.size() == 1 ? std::optional(map->entries.front().value) : std::nullopt;
}

// Whether the keys can be added without replacing a value.
bool hasRoomFor(const YamlNode& file, YamlPath keys) {
  if (yaml_at(file, keys) != nullptr) return true;
  while (yaml_at(file, keys) == nullptr) keys.pop_back();
  const YamlNode& last = *yaml_at(file, keys);
  return last.is_map() || last.is_none() || last.kind == YamlNode::Kind::nothing;
}

// setSetting() without a variant.
tl::expected<YamlPath, std::string> setInTree(YamlNode& root, std::string_view path, const std::string& yaml) {
  const YamlNode given = parsedValue(yaml).value_or(YamlNode());
  const auto setting = editableSetting(root, path, &given);
  if (!setting) return tl::unexpected(setting.error().text);
  if (setting->adds_fault) {
    apply_setting(root, *setting, given);
    return withPositions(root, setting->keys);
  }
  std::string value = yaml.empty() ? yaml : setting->spelling.to_file(yaml);
  if (const Setting::Argument& argument = setting->argument; argument.of != nullptr) {
    const auto whole = with_argument(*argument.of, argument.current, argument.path, yaml);
    if (!whole) return tl::unexpected(whole.error());
    value = *whole;
  }
  const YamlPath keys = withPositions(root, setting->keys);
  const std::optional<YamlNode> node = parsedValue(value);
  if (!node) return tl::unexpected(fmt::format("{}: '{}' is not one YAML value", keys.back(), value));
  if (may_be_in_manifest(*setting) && changeManifest(root, *setting, value.empty() ? nullptr : &*node)) return keys;
  if (value.empty())
    erase_at(root, keys);
  else if (hasRoomFor(root, keys))
    node_made_at(root, keys) = *node;
  else
    return tl::unexpected(fmt::format("{} cannot be added: its parent is not a map", fmt::join(keys, ".")));
  return keys;
}

// Without an entry a variant would have the file's value, so it names the default.
YamlNode valueInVariant(const YamlNode& root, std::string_view path, const std::string& yaml) {
  if (!yaml.empty()) return parsedValue(yaml).value_or(text_node(yaml));
  const auto setting = editableSetting(root, path);
  const std::string_view fallback = setting && setting->parameter != nullptr ? setting->parameter->default_text : "";
  return text_node(std::string(fallback.empty() ? "none" : fallback));
}

}  // namespace

YamlPath withPositions(const YamlNode& root, YamlPath keys) {
  const YamlNode* node = &root;
  for (std::size_t i = 0; i < keys.size() && node != nullptr; ++i) {
    const YamlNode* child = node_at_keys(*node, {keys[i]});
    if (child != nullptr && node->is_list()) keys[i] = std::to_string(child - node->items.data());
    node = yaml_at(*node, {keys[i]});
  }
  return keys;
}

std::optional<YamlNode> treeOf(const std::string& text, const std::string& variant) {
  std::optional<YamlNode> root = parse_map(text);
  if (root && migration::is_format_1(*root)) root = parse_map(migration::editable_text(text));
  return root ? std::optional(tree_as_run(*std::move(root), variant)) : root;
}

const NodeKind* kindOfGroup(const YamlNode& root, const std::string& group) {
  const YamlNode* kind = yaml_at(root, {"system", group, "kind"});
  return kind != nullptr ? find_node_kind(kind->text) : nullptr;
}

std::optional<std::string> givenValue(const YamlNode& root, std::string_view path) {
  const auto setting = editableSetting(root, path);
  const YamlNode* node = setting ? node_at_keys(root, setting->keys) : nullptr;
  YamlNode translated = empty_map();
  if (setting && may_be_in_manifest(*setting) && child(root, "system") != nullptr) {
    Reporter unread;
    LoadContext load{unread, {}};
    put(translated, "system", *child(root, "system"));
    translate_manifests(load, translated);
    node = node_at_keys(translated, setting->keys);
  }
  if (node == nullptr || node->kind == YamlNode::Kind::nothing) return std::nullopt;
  return setting->spelling.from_file(override_text(*node));
}

std::optional<std::vector<KnobValue>> knobValues(const std::string& text, const std::vector<Knob>& knobs,
                                                 const std::string& variant, const Overrides& overrides) {
  std::optional<YamlNode> root = treeOf(text, variant);
  if (!root) return std::nullopt;
  root = tree_as_run(*std::move(root), {}, overrides);
  std::vector<KnobValue> out;
  for (const Knob& knob : knobs) {
    KnobValue one{knob, nullptr, {}, false, {}};
    if (const auto setting = find_setting(*root, knob.path)) {
      one.parameter = setting->parameter;
      const std::optional<std::string> given = givenValue(*root, knob.path);
      one.isGiven = given.has_value();
      one.value = given.value_or(std::string(one.parameter != nullptr ? one.parameter->default_text : ""));
      one.missing = missingPart(*root, setting->keys);
    }
    out.push_back(std::move(one));
  }
  return out;
}

tl::expected<YamlPath, std::string> setSetting(YamlNode& file, const std::string& variant, std::string_view path,
                                               const std::string& yaml) {
  const YamlNode* own = variant_set(file, variant);
  if (own == nullptr || own->entries.empty()) return setInTree(file, path, yaml);
  YamlNode root = tree_as_run(file, variant);
  const YamlEntry entry{std::string(path), {}, valueInVariant(root, path, yaml)};
  auto keys = setInTree(root, path, yaml);
  if (!keys) return keys;
  LayeredTree tree = with_change_placed(
      {file, own->entries}, {entry, [&](YamlNode& node) { return setInTree(node, path, yaml).has_value(); }});
  file = std::move(tree.base);
  variant_set(file, variant)->entries = std::move(tree.set);
  const YamlNode *shared = yaml_at(file, *keys), *now = yaml_at(root, *keys);
  if (shared != nullptr && now != nullptr && is_same_tree(*shared, *now)) return keys;
  return withPositions(file, {"variants", variant, "set", entry.key});
}

EditedText withSettings(const std::string& text, const std::string& variant, const Overrides& changes) {
  if (changes.empty()) return text;
  const std::string current = migration::editable_text(text);
  std::optional<YamlNode> file = parse_map(current);
  if (!file) return tl::unexpected(std::string(kNotYaml));
  std::vector<YamlPath> confirmed;
  for (const auto& [path, yaml] : changes) {
    const auto keys = setSetting(*file, variant, path, yaml);
    if (!keys) return tl::unexpected(keys.error());
    if (const YamlNode* node = yaml_at(*file, *keys); node != nullptr && node->is_text()) confirmed.push_back(*keys);
  }
  EditedText edited = with_tree(current, *file);
  for (const YamlPath& keys : confirmed)
    if (edited) edited = without_mark(*edited, keys);
  return edited;
}

EditedText withSetting(const std::string& text, const std::string& variant, std::string_view path,
                       const std::string& yaml) {
  return withSettings(text, variant, {{std::string(path), yaml}});
}

}  // namespace orrery::editing
