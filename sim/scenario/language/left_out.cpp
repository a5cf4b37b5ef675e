#include "scenario/language/left_out.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/stored_settings.h"
#include "scenario/scenario.h"

namespace orrery {

namespace {

bool has_text(const std::vector<const YamlNode*>& items, std::string_view text) {
  return std::ranges::count(items, text, &YamlNode::text) > 0;
}

// One line covers all of the group's settings, so the user pastes it once.
std::string left_out_line(const std::vector<UnmodelledSetting>& settings, const std::vector<const YamlNode*>& listed) {
  YamlNode names = list_node({});
  for (const UnmodelledSetting& setting : settings)
    if ((!setting.is_neutral || has_text(listed, setting.name)) &&
        std::ranges::count(names.items, setting.name, &YamlNode::text) == 0)
      names.items.push_back(text_node(setting.name));
  return fmt::format("{}: {}", kLeftOut, flow_yaml(names));
}

void check_group_left_out(LoadContext& load, const YamlEntry& group, LeftOut& found) {
  std::vector<UnmodelledSetting> settings = load.unmodelled;
  std::erase_if(settings, [&](const UnmodelledSetting& setting) { return setting.group != group.key; });
  std::vector<const YamlNode*> listed = items_at(group.value, kLeftOut);
  std::erase_if(listed, [](const YamlNode* item) { return !item->is_text() || item->is_none(); });

  std::vector<std::string_view> names;
  for (const UnmodelledSetting& setting : settings) {
    names.emplace_back(setting.name);
    if (setting.is_neutral) continue;
    std::string caveat = fmt::format("`{}` is left out: {}", setting.name, setting.reason);
    const auto is_same = [&](const Caveat& other) { return other.group == group.key && other.text == caveat; };
    if (std::ranges::none_of(found.caveats, is_same))
      found.caveats.push_back({group.key, std::move(caveat), {}, {}, {}});
    if (has_text(listed, setting.name)) continue;
    const std::string nearest =
        setting.nearest.empty() ? "" : fmt::format("the nearest modelled setting is '{}'; ", setting.nearest);
    refuse_unless_stored(load, setting.place, fmt::format("'{}' is not modelled: {}", setting.name, setting.reason),
                         fmt::format("{}to run without its effect, give the group '{}' this line: {}", nearest,
                                     group.key, left_out_line(settings, listed)));
  }
  for (const YamlNode* item : listed)
    found.names.emplace_back(
        item->place, std::ranges::count(names, item->text) > 0
                         ? ""
                         : fmt::format("{}: {} is modelled, harmless or not set in this group; remove it{}", kLeftOut,
                                       in_quotes(item->text), suggestion(item->text, names)));
}

}  // namespace

LeftOut check_left_out(LoadContext& load, const YamlNode& root) {
  LeftOut found;
  if (const YamlNode* system = child(root, "system"))
    for (const YamlEntry& group : system->entries) check_group_left_out(load, group, found);
  return found;
}

}  // namespace orrery
