#include "view/actions/branch_scenario.h"

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/overrides.h"

namespace orrery::view {

EditedText withFault(const std::string& text, const std::string& id, const std::string& fault) {
  YamlNode item = value_node(fault);
  if (!item.is_map()) return tl::unexpected(fmt::format("expected a fault, found {}", found_text(item)));
  if (item.find("id") == nullptr) item.entries.insert(item.entries.begin(), {"id", {}, text_node(id)});
  return with_item(text, "faults", item);
}

EditedText withSeed(const std::string& text, std::uint64_t seed) {
  const std::string given = text_at(parse_map(text).value_or(empty_map()), "seed"), wanted = std::to_string(seed);
  if (given == wanted || (given.empty() && seed == 1)) return text;
  return with_text_at(text, {"seed"}, wanted);
}

EditedText scenarioOfBranch(const run_file::Head& head) {
  return withSeed(head.source, head.seed).and_then([&](const std::string& text) {
    return editing::with_unchecked_overrides(scenario_text_as(text, head.path), {head.variant, head.overrides});
  });
}

}  // namespace orrery::view
