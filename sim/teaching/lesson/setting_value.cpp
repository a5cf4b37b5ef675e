#include "teaching/lesson/setting_value.h"

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"

namespace orrery::lesson {

namespace {

YamlNode effective_tree(const run_file::Head& head) {
  const YamlNode file = parse_map(head.source).value_or(empty_map());
  YamlNode root = file;
  const auto apply = [&](const std::string& path, const YamlNode& given) {
    if (const auto setting = find_setting(root, path, &given)) apply_setting(root, *setting, given);
  };
  for (const YamlNode* variant : items_at(file, "variants"))
    if (const YamlNode* set = child(*variant, "set"); set != nullptr && text_at(*variant, "id") == head.variant)
      for (const YamlEntry& entry : set->entries) apply(entry.key, entry.value);
  for (const auto& [path, given] : head.overrides) apply(path, value_node(given));
  return root;
}

}  // namespace

Value setting_value(const run_file::Head& head, const std::string& path, Place place) {
  const YamlNode root = effective_tree(head);
  const auto setting = find_setting(root, path);
  if (!setting) throw Mistake{place, setting.error().text, setting.error().note};
  if (setting->argument.of != nullptr) throw Mistake{place, fmt::format("{} is only part of a value", in_quotes(path))};
  const YamlNode* node = node_at_keys(root, setting->keys);
  std::string given(setting->parameter == nullptr ? "" : setting->parameter->default_text);
  if (node != nullptr) given = setting->spelling.from_file(flow_text(*node));
  if (given.empty()) throw Mistake{place, fmt::format("{} has no value in this run", in_quotes(path)), {}, true};
  return literal_value(in_prose(given));
}

}  // namespace orrery::lesson
