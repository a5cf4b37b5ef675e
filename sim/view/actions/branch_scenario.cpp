#include "view/actions/branch_scenario.h"

#include <fmt/format.h>

#include "scenario/editing/knob_values.h"

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/idle_removal.h"
#include "scenario/loader.h"

namespace orrery::view {

namespace {

constexpr std::string_view kFaultList = "faults";

EditedText withOverridesInVariant(const run_file::Head& head) {
  EditedText text = withSeed(head.source, head.seed);
  const YamlNode root = parse_map(head.source).value_or(empty_map());
  const std::vector<const YamlNode*> variants = items_at(root, "variants");
  for (std::size_t i = 0; i < variants.size(); ++i)
    for (const auto& [path, value] : head.overrides)
      if (text && text_at(*variants[i], "id") == head.variant)
        text = with_yaml_value(*text, {"variants", std::to_string(i), "set", path}, flow_yaml(value_node(value)));
  return text;
}

}  // namespace

EditedText withFault(const std::string& text, const std::string& id, const std::string& fault) {
  YamlNode item = value_node(fault);
  if (!item.is_map()) return tl::unexpected(fmt::format("expected a fault, found {}", found_text(item)));
  if (item.find("id") == nullptr) item.entries.insert(item.entries.begin(), {"id", {}, text_node(id)});
  return with_yaml_item(text, std::string(kFaultList), item, ItemStyle::one_line);
}

EditedText withOverride(const std::string& text, const std::string& variant, const std::string& path,
                        const std::string& value) {
  const std::string prefix = fmt::format("{}.", kFaultList);
  const EditedText changed = editing::withSetting(text, variant, path, value);
  // A fault that the text does not have yet.
  return !changed && path.starts_with(prefix) ? withFault(text, path.substr(prefix.size()), value) : changed;
}

EditedText withSeed(const std::string& text, std::uint64_t seed) {
  const std::string given = text_at(parse_map(text).value_or(empty_map()), "seed"), wanted = std::to_string(seed);
  if (given == wanted || (given.empty() && seed == 1)) return text;
  return with_yaml_value(text, {"seed"}, wanted);
}

EditedText scenarioOfBranch(const run_file::Head& head) {
  EditedText text = withSeed(head.source, head.seed);
  for (const auto& [path, value] : head.overrides)
    if (text) text = withOverride(*text, head.variant, path, value);
  const auto trimmed = [&](const std::string& one) {
    return without_idle_settings(scenario_text_as(one, head.path)).text;
  };
  if (!head.overrides.empty()) text = text.map(trimmed);
  const auto isValid = [&](const EditedText& one) {
    return one && load_scenario_text(scenario_text_as(*one, head.path), {head.variant, {}});
  };
  if (head.variant.empty() || head.overrides.empty() || isValid(text)) return text;
  const EditedText own = withOverridesInVariant(head).map(trimmed);
  return isValid(own) ? own : text;
}

}  // namespace orrery::view
