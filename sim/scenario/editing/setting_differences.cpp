#include "scenario/editing/setting_differences.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/settings.h"

namespace orrery::editing {

namespace {

// With its faults as a map by their ids, and without what does not affect the run.
YamlNode runSettingsOf(const YamlNode& root) {
  YamlNode settings = empty_map(), faults = empty_map();
  for (const std::string_view key : {"run_for", "warm_up", "network", "call_defaults", "system", "nemesis"})
    if (const YamlNode* value = child(root, key)) put(settings, key, *value);
  const std::vector<const YamlNode*> items = items_at(root, "faults");
  for (std::size_t i = 0; i < items.size(); ++i)
    if (items[i]->is_map()) put(faults, fault_id(*items[i], i), *items[i]);
  put(settings, "faults", faults);
  return settings;
}

void addDifferences(std::vector<SettingDifference>& found, const YamlNode& root, const std::string& path,
                    const YamlNode* before, const YamlNode* after) {
  const auto optional = [&](const YamlNode* node) {
    // In `acks: none`, the word is a value like any other.
    const auto isWord = [&] {
      const auto setting = find_setting(root, path);
      if (setting && setting->inherited) return true;
      return setting && setting->parameter != nullptr && setting->parameter->type == ParameterType::choice &&
             setting->parameter->default_text != "none";
    };
    return node == nullptr || (node->is_none() && !isWord()) ? std::nullopt : std::optional(*node);
  };
  SettingDifference whole{path, optional(before), optional(after)};
  if (whole.before.has_value() == whole.after.has_value() && (!whole.after || flow_text(*before) == flow_text(*after)))
    return;
  std::vector<std::string> keys;
  if (whole.before && whole.after && before->is_map() && after->is_map() && !path.starts_with(kFaultPathPrefix))
    for (const YamlNode* map : {after, before})
      for (const YamlEntry& entry : map->entries)
        if (std::ranges::count(keys, entry.key) == 0) keys.push_back(entry.key);
  const auto below = [&](const std::string& key) { return path.empty() ? key : path + "." + path_key_text(key); };
  // The shares of a mix, say, are no settings of their own.
  const auto isSetting = [&](const std::string& key) { return path == "faults" || find_setting(root, below(key)); };
  if (keys.empty() || !std::ranges::all_of(keys, isSetting)) return found.push_back(std::move(whole));
  for (const std::string& key : keys) addDifferences(found, root, below(key), child(*before, key), child(*after, key));
}

}  // namespace

std::string valueWords(const YamlNode& value) {
  if (!value.is_map()) return flow_text(value);
  std::vector<std::string> entries;
  entries.reserve(value.entries.size());
  for (const YamlEntry& entry : value.entries) {
    const std::string inner = valueWords(entry.value);
    entries.push_back(entry.value.is_map() && !inner.empty()
                          ? fmt::format("{} ({})", entry.key, inner)
                          : fmt::format("{} {}", entry.key, inner.empty() ? "on" : inner));
  }
  return fmt::format("{}", fmt::join(entries, ", "));
}

DifferenceWords wordsOf(const SettingDifference& change, const YamlNode& root) {
  const auto setting = find_setting(root, change.path);
  const Parameter* declared = setting ? setting->parameter : nullptr;
  const bool isFault = change.path.starts_with(kFaultPathPrefix);
  const auto shown = [&](std::optional<YamlNode> value) -> std::string {
    if (!value && setting) value = setting->inherited;
    if (setting && setting->is_optional && declared == nullptr && !isFault)
      return value && !value->is_none() ? "on" : "off";
    if (value && isFault) erase(*value, "id");
    return value ? valueWords(*value) : std::string(declared != nullptr && !isFault ? declared->default_text : "none");
  };
  DifferenceWords words{isFault ? "fault" : "scenario", change.path.substr(isFault ? kFaultPathPrefix.size() : 0),
                        shown(change.before), shown(change.after)};
  if (const YamlPath keys = keys_from_path(change.path); keys.size() > 2 && keys[0] == "system") {
    const bool isOfCall = keys.size() > 4 && keys[2] == "calls";
    words.part = isOfCall ? fmt::format("{} calls {}", keys[1], keys[3]) : keys[1];
    words.setting = fmt::format("{}", fmt::join(keys.begin() + (isOfCall ? 4 : 2), keys.end(), " "));
  }
  std::ranges::replace_if(words.setting, [](char c) { return c == '_' || c == '.'; }, ' ');
  return words;
}

std::vector<SettingDifference> treeDifferences(const YamlNode& before, const YamlNode& after) {
  std::vector<SettingDifference> found;
  const YamlNode earlier = runSettingsOf(before), later = runSettingsOf(after);
  addDifferences(found, after, {}, &earlier, &later);
  return found;
}

std::vector<SettingDifference> settingDifferences(const std::string& before, const std::string& after,
                                                  const std::string& variant) {
  const std::optional<YamlNode> one = treeOf(before, variant), other = treeOf(after, variant);
  return one && other ? treeDifferences(*one, *other) : std::vector<SettingDifference>();
}

}  // namespace orrery::editing
