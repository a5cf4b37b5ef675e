#include "scenario/editing/knob_values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/setting_field.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/language/manifest_edit.h"
#include "scenario/language/manifest_fragment.h"
#include "scenario/language/setting_argument.h"
#include "scenario/language/settings.h"
#include "scenario/migration/migration.h"

namespace orrery::editing {

namespace {

// The position of the variant in the list, and what it sets.
std::pair<std::size_t, std::vector<YamlEntry>> settingsOfVariant(const YamlNode& root, const std::string& variant) {
  const YamlNode* variants = yaml_at(root, {"variants"});
  for (std::size_t i = 0; variants != nullptr && i < variants->items.size(); ++i) {
    const YamlEntry* id = variants->items[i].find("id");
    const YamlEntry* set = variants->items[i].find("set");
    if (id != nullptr && set != nullptr && id->value.text == variant) return {i, set->value.entries};
  }
  return {};
}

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
tl::expected<Setting, SettingError> editableSetting(const YamlNode& root, std::string_view path) {
  auto setting = find_setting(root, path);
  const YamlPath keys = keys_from_path(path);
  const bool isNewCall = keys.size() == 4 && keys[0] == "system" && keys[2] == "calls";
  if (setting || !(isNewCall || path == "title" || path == "story")) return setting;
  Setting added;
  added.keys = keys;
  return added;
}

// A map in the file, and the keys of the setting that it gives: the whole system, or a value in a variant.
struct SettingHolder {
  YamlPath inFile{"system"}, keys{"system"};
};

// The text after a change of a group that is written as a manifest. No value if the declared keys take the change.
std::optional<EditedText> withManifestChanged(const std::string& text, const SettingHolder& holder,
                                              const Setting& setting, const std::string& yaml) {
  YamlNode file = parse_map(text).value_or(empty_map()), alone = empty_map();
  const std::optional<YamlNode> given = parse_map("value: " + yaml);
  const YamlNode* old = yaml_at(file, holder.inFile);
  if (!given || old == nullptr || !old->is_map()) return std::nullopt;
  node_made_at(alone, holder.keys) = *old;
  const std::string path = fmt::format("{}", fmt::join(setting.keys.begin() + 2, setting.keys.end(), "."));
  const YamlNode* value = yaml.empty() ? nullptr : child(*given, "value");
  if (!change_manifest(alone.find("system")->value, setting.keys[1], path, value)) return std::nullopt;
  node_made_at(file, holder.inFile) = node_made_at(alone, holder.keys);
  return with_tree(text, file);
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
  if (!root) return root;
  for (const YamlEntry& change : settingsOfVariant(*root, variant).second)
    if (const auto setting = find_setting(*root, change.key, &change.value))
      apply_setting(*root, *setting, change.value);
  return root;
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
  for (const auto& [path, value] : overrides) {
    const YamlNode node = value_node(value);
    if (const auto setting = find_setting(*root, path, &node)) apply_setting(*root, *setting, node);
  }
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

EditedText withSetting(const std::string& source, const std::string& variant, std::string_view path,
                       const std::string& yaml) {
  const std::string text = migration::editable_text(source);
  const std::optional<YamlNode> file = parse_map(text), root = treeOf(text, variant);
  if (!file || !root) return tl::unexpected(std::string("the text is not valid YAML: fix its errors first"));
  const auto setting = editableSetting(*root, path);
  if (!setting) return tl::unexpected(setting.error().text);
  std::string value = yaml.empty() ? yaml : setting->spelling.to_file(yaml);
  if (const Setting::Argument& argument = setting->argument; argument.of != nullptr) {
    const auto whole = with_argument(*argument.of, argument.current, argument.path, yaml);
    if (!whole) return tl::unexpected(whole.error());
    value = *whole;
  }
  EditedText edited = text;
  YamlPath keys = withPositions(*file, setting->keys);
  std::optional<SettingHolder> holder = SettingHolder();
  const std::string declared = spell_path(*root, path).declared;
  const auto [position, changes] = settingsOfVariant(*file, variant);
  for (const YamlEntry& change : changes) {
    const std::string set = spell_path(*root, change.key).declared;
    const YamlPath inVariant{"variants", std::to_string(position), "set", change.key};
    if (set == declared) {
      // Without its entry the variant would have the file's value, not the default.
      const std::string_view fallback = setting->parameter != nullptr ? setting->parameter->default_text : "";
      keys = inVariant;
      holder.reset();
      if (yaml.empty() || setting->argument.of != nullptr) value = yaml;
      if (value.empty()) value = scalar_yaml(fallback.empty() ? "none" : setting->spelling.to_file(fallback));
    } else if (declared.starts_with(set + ".")) {
      holder = {inVariant, keys_from_path(set)};
      keys = inVariant;
      keys.insert(keys.end(), setting->keys.begin() + std::ssize(keys_from_path(set)), setting->keys.end());
    } else if (set.starts_with(declared + ".") && edited) {
      edited = without_yaml_key(*edited, inVariant);
    }
  }
  if (!edited) return edited;
  if (may_be_in_manifest(*setting) && holder)
    if (auto changed = withManifestChanged(*edited, *holder, *setting, value)) return *std::move(changed);
  return value.empty() ? without_yaml_key(*edited, keys) : with_yaml_value(*edited, keys, value);
}

}  // namespace orrery::editing
