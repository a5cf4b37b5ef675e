#include "scenario/language/product_sections.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/calls/policies.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/stored_settings.h"

namespace orrery {

namespace {

bool is_below_key(std::string_view name, std::string_view key) {
  return name.size() > key.size() && name.starts_with(key) && name[key.size()] == '.';
}

class SectionFlattener {
 public:
  SectionFlattener(LoadContext& load, const Preset& preset, const std::string& group, YamlNode& flat)
      : load_(load), preset_(preset), group_(group), flat_(flat) {}

  // The entry's key is its whole dotted path.
  void add(YamlEntry entry) {
    const ProductSetting* setting = setting_named(entry.key);
    const bool is_section = setting != nullptr && setting->type == ParameterType::section;
    const bool has_inner_names = !keys_below(entry.key).empty();
    if (is_section ||
        (has_inner_names && (setting == nullptr ? preset_.is_in_section(entry.key) : entry.value.is_map()))) {
      const bool is_present = add_content(entry);
      if (is_section) append({entry.key, entry.key_place, text_node(is_present ? "true" : "false", entry.key_place)});
    } else if (setting == nullptr && preset_.is_in_section(entry.key)) {
      const std::size_t dot = entry.key.rfind('.');
      const std::string key = entry.key.substr(dot + 1), section = entry.key.substr(0, dot);
      refuse_unless_stored(load_, entry.key_place, fmt::format("unknown key {} in {}", in_quotes(key), section),
                           known_keys_note(key, keys_below(section), fmt::format("preset:{}", preset_.name)));
    } else {
      append(std::move(entry));
    }
  }

 private:
  const ProductSetting* setting_named(std::string_view name) const {
    for (const ProductSetting& setting : preset_.settings)
      if (std::ranges::count(setting.names(), name) > 0) return &setting;
    return nullptr;
  }

  // The keys that the preset knows in the section at this path.
  std::vector<std::string_view> keys_below(std::string_view path) const {
    std::vector<std::string_view> keys;
    for (const ProductSetting& setting : preset_.settings)
      for (std::string_view name : setting.names()) {
        if (!is_below_key(name, path)) continue;
        name.remove_prefix(path.size() + 1);
        name = name.substr(0, name.find('.'));
        if (std::ranges::count(keys, name) == 0) keys.push_back(name);
      }
    return keys;
  }

  // Returns whether the section is present.
  bool add_content(const YamlEntry& section) {
    const std::vector<YamlNode>& items = section.value.items;
    if (section.value.is_none() || (section.value.is_list() && items.empty())) return false;
    const YamlNode& content = items.empty() ? section.value : items.front();
    if (!content.is_map()) {
      load_.reporter.error(section.key_place,
                           fmt::format("{}: expected a map, found {}", section.key, found_text(content)));
      return false;
    }
    const ProductSetting* setting = setting_named(section.key);
    for (std::size_t i = 1; i < items.size(); ++i)
      if (setting == nullptr || std::ranges::none_of(items[i].entries, [&](const YamlEntry& entry) {
            return setting->neutral == fmt::format("{}={}", entry.key, entry.value.text);
          }))
        load_.unmodelled.push_back({group_, fmt::format("{}.{}", section.key, i + 1), items[i].place,
                                    "only the first item of the list is used"});
    for (const YamlEntry& inner : content.entries)
      add({fmt::format("{}.{}", section.key, inner.key), inner.key_place, inner.value});
    return true;
  }

  void append(YamlEntry entry) {
    if (flat_.find(entry.key) == nullptr)
      flat_.entries.push_back(std::move(entry));
    else
      load_.reporter.error(entry.key_place, fmt::format("{} is set twice; remove one", in_quotes(entry.key)));
  }

  LoadContext& load_;
  const Preset& preset_;
  const std::string& group_;
  YamlNode& flat_;
};

// Appends the keys that lead to the dotted name, and returns whether it is present.
bool find_dotted_name(const YamlNode& node, std::string_view name, std::vector<std::string>& keys) {
  const std::size_t depth = keys.size();
  if (!node.items.empty()) {
    keys.emplace_back("1");
    if (find_dotted_name(node.items.front(), name, keys)) return true;
  }
  for (const YamlEntry& entry : node.entries) {
    keys.resize(depth);
    keys.push_back(entry.key);
    if (entry.key == name ||
        (is_below_key(name, entry.key) && find_dotted_name(entry.value, name.substr(entry.key.size() + 1), keys)))
      return true;
  }
  keys.resize(depth);
  return false;
}

}  // namespace

void flatten_product_sections(LoadContext& load, const Preset& preset, const std::string& group, YamlNode& map,
                              bool is_call) {
  if (std::ranges::count(preset.settings, ParameterType::section, &ProductSetting::type) == 0) return;
  SectionFlattener flattener(load, preset, group, map);
  for (YamlEntry& entry : std::exchange(map.entries, {})) {
    if (is_call && call_policies.find(entry.key) != nullptr)
      map.entries.push_back(std::move(entry));
    else
      flattener.add(std::move(entry));
  }
}

std::vector<std::string> written_keys(const Preset& preset, const ProductSetting& setting, const YamlNode& map) {
  std::vector<std::string> keys;
  for (const std::string_view name : setting.names()) {
    if (map.find(name) != nullptr) return {std::string(name)};
    if (preset.is_in_section(name) && find_dotted_name(map, name, keys)) break;
  }
  return keys;
}

}  // namespace orrery
