#include "models/system_sketch.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/value_text.h"
#include "editing/knob_values.h"
#include "models/qt_text.h"
#include "presentation/run_scenario.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/read_choices.h"

namespace orrery::gui {

namespace {

std::string errorOfGroup(const SystemBuilder& system, const std::string& group) {
  for (const std::string& error : system.errors())
    if (error.starts_with("group " + in_quotes(group))) return error;
  return {};
}

// Its error asks for a call, or for a setting that names a group.
bool lacksLink(const SystemBuilder& system, const std::string& group) {
  const std::string error = errorOfGroup(system, group);
  return linksOf(system.root(), group).empty() &&
         (error.find("calls") != std::string::npos ||
          std::ranges::any_of(*system.kindOf(group)->parameters, [&](const Parameter& setting) {
            return setting.type == ParameterType::group_name &&
                   error.find(in_quotes(setting.path)) != std::string::npos;
          }));
}

}  // namespace

picture::Diagram sketchOf(const SystemBuilder& system, scene::View view) {
  LayoutInput layout;
  std::vector<scene::Card> cards;
  for (const std::string& group : system.groups()) {
    const NodeKind& kind = *system.kindOf(group);
    layout.nodes.push_back({group, group, {}, {}});
    if (const YamlNode* given = yaml_at(system.root(), {"show", "places", group}))
      if (const auto place = read_card_place(given->text)) view.places[group] = *place;
    for (const GroupLink& link : linksOf(system.root(), group))
      layout.links.push_back(linkOf(
          group, link.target(), link.setting.empty() ? LinkType::calls : kind.parameters->find(link.setting)->link));
    const std::string count = givenValue(system.root(), fmt::format("system.{}.count", group)).value_or("1");
    const scene::Text what{fmt::format("{}{} instance{}",
                                       group.starts_with(kind.name) ? "" : fmt::format("{}, ", kind.name), count,
                                       count == "1" ? "" : "s")};
    if (errorOfGroup(system, group).empty())
      cards.push_back({{}, {{.label = what}}});
    else
      cards.push_back({{lacksLink(system, group) ? "needs a connection" : "incomplete", picture::Ink::undecided},
                       {{.label = what}}});
  }
  return cards.empty() ? picture::Diagram{} : scene::outline_of(layout, std::move(cards), view);
}

bool isBlank(const SystemBuilder& system) {
  const YamlNode* groups = yaml_at(system.root(), {"system"});
  return !system.root().entries.empty() && (groups == nullptr || groups->entries.empty()) &&
         system.errors().size() == 1;
}

std::string adviceFor(const SystemBuilder& system) {
  const std::vector<std::string> groups = system.groups();
  if (isBlank(system)) return "Drag a client and a service onto the stage, or begin with a pattern.";
  for (const std::string& group : groups)
    if (lacksLink(system, group))
      return groups.size() == 1
                 ? fmt::format("{} needs a group to work with. Drag another one onto the stage.", group)
                 : fmt::format("{} needs a connection. Drag from its dot to the group that it uses.", group);
  if (system.errors().empty()) return "Starting the run…";
  const std::string& error = system.errors().front();
  const QString reason = capitalised(qt(error.substr(0, error.size() > 100 ? error.find("; ") : error.size())));
  return "The system cannot run yet. " + reason.toStdString() + (reason.endsWith(u'?') ? "" : ".");
}

}  // namespace orrery::gui
