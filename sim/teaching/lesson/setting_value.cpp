#include "teaching/lesson/setting_value.h"

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"

namespace orrery::lesson {

Value setting_value(const run_file::Head& head, const std::string& path, Place place) {
  const YamlNode root = tree_as_run(parse_map(head.source).value_or(empty_map()), head.variant, head.overrides);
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
