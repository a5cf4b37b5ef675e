#include "lesson/setting_value.h"

#include <fmt/format.h>

#include "core/value_text.h"
#include "lesson/format.h"
#include "scenario/faults/read_faults.h"
#include "scenario/language/settings.h"

namespace orrery::lesson {

namespace {

YamlNode effective_tree(const run_file::Head& head) {
  Reporter quiet;
  const auto parse = [&](const std::string& source) {
    return parse_yaml(source, quiet, quiet.add_source({}, source)).value_or(empty_map());
  };
  const YamlNode file = parse(head.source);
  YamlNode root = file;
  const auto apply = [&](const std::string& path, const YamlNode& given) {
    if (const auto setting = find_setting(root, path, &given)) apply_setting(root, *setting, given);
  };
  for (const YamlNode* variant : items_at(file, "variants"))
    if (const YamlNode* set = child(*variant, "set"); set != nullptr && text_at(*variant, "id") == head.variant)
      for (const YamlEntry& entry : set->entries) apply(entry.key, entry.value);
  for (const auto& [path, given] : head.overrides) apply(path, parse(given));
  return root;
}

const YamlNode* node_below(const YamlNode& node, const std::string& key) {
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (fault_id(node.items[i], i) == key) return &node.items[i];
  return child(node, key);
}

}  // namespace

Value setting_value(const run_file::Head& head, const std::string& path, Place place) {
  const YamlNode root = effective_tree(head);
  const auto setting = find_setting(root, path);
  if (!setting) throw Mistake{place, setting.error().text, setting.error().note};
  if (setting->argument.of != nullptr) throw Mistake{place, fmt::format("{} is only part of a value", in_quotes(path))};
  const YamlNode* node = &root;
  for (const std::string& key : setting->keys)
    if (node != nullptr) node = node_below(*node, key);
  std::string given(setting->parameter == nullptr ? "" : setting->parameter->default_text);
  if (node != nullptr) given = setting->spelling.from_file(node->is_text() ? node->text : flow_text(*node));
  if (given.empty()) throw Mistake{place, fmt::format("{} has no value in this run", in_quotes(path)), {}, true};
  return literal_value(in_prose(given));
}

}  // namespace orrery::lesson
