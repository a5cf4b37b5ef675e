#include "models/variant_edit.h"

#include <algorithm>

#include <fmt/format.h>
#include <QRegularExpression>

#include "editing/branch_scenario.h"
#include "editing/knob_values.h"
#include "models/part_form.h"
#include "models/qt_text.h"
#include "models/references.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/settings.h"

namespace orrery::gui {

namespace {

constexpr std::string_view kFaultPrefix = "faults.", kOriginalId = "original";

// With its faults as a map by their ids, and without what does not affect the run.
YamlNode settingsOf(const YamlNode& root) {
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
  if (whole.before && whole.after && before->is_map() && after->is_map() && !path.starts_with(kFaultPrefix))
    for (const YamlNode* map : {after, before})
      for (const YamlEntry& entry : map->entries)
        if (std::ranges::count(keys, entry.key) == 0) keys.push_back(entry.key);
  const auto below = [&](const std::string& key) { return path.empty() ? key : path + "." + key; };
  // The shares of a mix, say, are no settings of their own.
  const auto isSetting = [&](const std::string& key) { return path == "faults" || find_setting(root, below(key)); };
  if (keys.empty() || !std::ranges::all_of(keys, isSetting)) return found.push_back(std::move(whole));
  for (const std::string& key : keys) addDifferences(found, root, below(key), child(*before, key), child(*after, key));
}

EditedText reverted(const std::string& text, const std::string& variant, const SettingDifference& change) {
  if (!change.before && change.path.starts_with(kFaultPrefix)) {
    const std::string id = change.path.substr(kFaultPrefix.size());
    // What refers to the fault would go with it.
    const auto expectations = [](const std::string& one) {
      return items_at(parse_map(one).value_or(empty_map()), "expect").size();
    };
    EditedText edited = withoutFault(text, id);
    if (!edited || expectations(*edited) == expectations(text)) return edited;
    return tl::unexpected(fmt::format("an expectation refers to the fault '{}', so every variant needs it", id));
  }
  return withOverride(text, variant, change.path, change.before ? flow_yaml(*change.before) : "");
}

}  // namespace

DifferenceWords wordsOf(const SettingDifference& change, const YamlNode& root) {
  const auto setting = find_setting(root, change.path);
  const Parameter* declared = setting ? setting->parameter : nullptr;
  const bool isFault = change.path.starts_with(kFaultPrefix);
  const auto shown = [&](std::optional<YamlNode> value) -> std::string {
    if (!value && setting) value = setting->inherited;
    if (setting && setting->is_optional && declared == nullptr && !isFault)
      return value && !value->is_none() ? "on" : "off";
    if (value && isFault) erase(*value, "id");
    if (value && value->is_map())
      return qt(flow_text(*value)).remove(QRegularExpression(qt("^. |:| .$"))).toStdString();
    return value ? flow_text(*value) : std::string(declared != nullptr && !isFault ? declared->default_text : "none");
  };
  DifferenceWords words{isFault ? "fault" : "scenario", change.path.substr(isFault ? kFaultPrefix.size() : 0),
                        shown(change.before), shown(change.after)};
  // A group comes before its calls, so the longest prefix wins.
  for (const auto& [type, name, link] : partsOf(root)) {
    const std::string prefix = (type == ScenarioPart::Type::group ? "system." + name : link.path()) + ".";
    if (!change.path.starts_with(prefix)) continue;
    words.part = name.empty() ? link.text() : name;
    words.setting = change.path.substr(prefix.size());
  }
  std::ranges::replace_if(words.setting, [](char c) { return c == '_' || c == '.'; }, ' ');
  return words;
}

std::vector<std::string> structureOf(const std::string& text) {
  std::vector<std::string> structure;
  for (const ScenarioPart& part : partsOf(treeOf(text, {}).value_or(empty_map())))
    if (part.type == ScenarioPart::Type::group || part.type == ScenarioPart::Type::link)
      structure.push_back(part.name + part.link.text());
  return structure;
}

std::vector<SettingDifference> settingDifferences(const std::string& before, const std::string& after,
                                                  const std::string& variant) {
  std::vector<SettingDifference> found;
  const std::optional<YamlNode> one = treeOf(before, variant), other = treeOf(after, variant);
  if (!one || !other) return found;
  const YamlNode earlier = settingsOf(*one), later = settingsOf(*other);
  addDifferences(found, *other, {}, &earlier, &later);
  return found;
}

std::string variantIdFor(const std::string& text, const std::string& title) {
  static const QRegularExpression kNoLetters(QStringLiteral("[^a-z]+"));
  std::string name = qt(title).toLower().split(kNoLetters, Qt::SkipEmptyParts).mid(0, 4).join(u'-').toStdString();
  if (name.empty() || name == kOriginalId || name == "none") name = "changed";
  const YamlNode root = parse_map(text).value_or(empty_map());
  std::string id = name;
  const auto idOf = [](const YamlNode* variant) { return text_at(*variant, "id"); };
  for (int number = 2; std::ranges::count(items_at(root, "variants"), id, idOf) > 0; ++number)
    id = fmt::format("{}{}", name, number);
  return id;
}

EditedText withVariant(const std::string& text, const std::string& variant, const std::string& title,
                       const std::vector<SettingDifference>& changes) {
  EditedText edited = text;
  for (const SettingDifference& change : changes)
    if (edited) edited = reverted(*edited, variant, change);
  if (!edited) return edited;
  const YamlNode root = parse_map(*edited).value_or(empty_map());
  const YamlNode settings = treeOf(*edited, variant).value_or(empty_map());
  YamlNode set = empty_map();
  for (const YamlNode* other : items_at(root, "variants"))
    if (text_at(*other, "id") == variant && child(*other, "set") != nullptr) set = *child(*other, "set");
  for (const SettingDifference& change : changes) {
    const auto setting = find_setting(settings, change.path);
    const bool hasDefault = setting && !setting->is_optional && setting->parameter != nullptr;
    // Last, so that no earlier entry of the variant overwrites it.
    erase(set, change.path);
    const YamlNode unset = text_node(std::string(hasDefault ? setting->parameter->default_text : "none"));
    put(set, change.path, change.after.value_or(setting ? setting->inherited.value_or(unset) : unset));
  }
  const auto append = [&](std::string_view id, const std::string& words, const YamlNode& values) {
    YamlNode item = empty_map();
    put(item, "id", text_node(std::string(id)));
    put(item, "title", text_node(words));
    put(item, "set", values);
    if (edited) edited = with_yaml_item(*edited, "variants", item, ItemStyle::one_line);
  };
  if (items_at(root, "variants").empty()) append(kOriginalId, "Original", empty_map());
  append(variantIdFor(text, title), title, set);
  return edited;
}

}  // namespace orrery::gui
