#include "editing/branch_scenario.h"

#include <fmt/format.h>

#include "editing/knob_values.h"

#include "scenario/document/yaml_nodes.h"

namespace orrery::gui {

namespace {

constexpr std::string_view kFaultList = "faults";

}  // namespace

EditedText withFault(const std::string& text, const std::string& id,
                                                 const std::string& fault) {
  YamlNode item = value_node(fault);
  if (!item.is_map()) return tl::unexpected(fmt::format("expected a fault, found {}", found_text(item)));
  if (item.find("id") == nullptr) item.entries.insert(item.entries.begin(), {"id", {}, text_node(id)});
  return with_yaml_item(text, std::string(kFaultList), item, ItemStyle::one_line);
}

EditedText withOverride(const std::string& text, const std::string& variant, const std::string& path,
                        const std::string& value) {
  const std::string prefix = fmt::format("{}.", kFaultList);
  const EditedText changed = withSetting(text, variant, path, value);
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
  return text;
}

}  // namespace orrery::gui
