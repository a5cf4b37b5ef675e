#include "models/branch_scenario.h"

#include <fmt/format.h>

#include "models/knob_values.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::gui {

namespace {

constexpr std::string_view kFaultList = "faults";

}  // namespace

tl::expected<std::string, std::string> withFault(const std::string& text, const std::string& id,
                                                 const std::string& fault) {
  YamlNode item = value_node(fault);
  if (!item.is_map()) return tl::unexpected(fmt::format("expected a fault, found {}", found_text(item)));
  if (item.find("id") == nullptr) item.entries.insert(item.entries.begin(), {"id", {}, text_node(id)});
  return with_yaml_item(text, std::string(kFaultList), item, ItemStyle::one_line);
}

tl::expected<std::string, std::string> scenarioOfBranch(const run_file::Head& head) {
  std::string text = head.source;
  const std::string prefix = fmt::format("{}.", kFaultList);
  for (const auto& [path, value] : head.overrides) {
    auto changed = withSetting(text, head.variant, path, value);
    // A fault that the text does not have yet.
    if (!changed && path.starts_with(prefix)) changed = withFault(text, path.substr(prefix.size()), value);
    if (!changed) return tl::unexpected(changed.error());
    text = *std::move(changed);
  }
  return text;
}

}  // namespace orrery::gui
