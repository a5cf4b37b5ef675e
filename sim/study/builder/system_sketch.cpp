#include "study/builder/system_sketch.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "scenario/read_choices.h"
#include "view/run_scenario.h"

namespace orrery::builder {

namespace {

// An error belongs to the last group or top-level key that begins at or before its place.
bool hasError(const SystemBuilder& system, const std::string& group) {
  const YamlNode& groups = *yaml_at(system.root(), {"system"});
  const Place begin = groups.find(group)->key_place;
  return std::ranges::any_of(system.diagnostics(), [&](const Diagnostic& error) {
    const Place at{begin.source, error.line, error.column};
    const auto isBetween = [&](const YamlEntry& other) { return begin < other.key_place && other.key_place <= at; };
    return begin <= at && std::ranges::none_of(groups.entries, isBetween) &&
           std::ranges::none_of(system.root().entries, isBetween);
  });
}

// It lacks a required setting that names a group, or its kind is invalid without a call.
bool lacksLink(const SystemBuilder& system, const std::string& group) {
  if (!hasError(system, group) || !linksOf(system.root(), group).empty()) return false;
  const GroupSpec spec = system.specOf(group);
  for (const std::string_view path : spec.values.missing())
    if (spec.kind->parameters->find(path)->type == ParameterType::group_name) return true;
  const auto alone =
      fmt::format("{{ orrery: 2, title: a, run_for: 1s, system: {{ a: {{ kind: {} }} }} }}", spec.kind->name);
  return spec.kind->caller && !system.with(alone).errors().empty();
}

}  // namespace

picture::Diagram sketchOf(const SystemBuilder& system, scene::View view) {
  view::LayoutInput layout;
  std::vector<scene::Card> cards;
  for (const std::string& group : system.groups()) {
    const NodeKind& kind = *system.kindOf(group);
    layout.nodes.push_back({group, group, {}, {}});
    if (const YamlNode* given = yaml_at(system.root(), {"show", "places", group}))
      if (const auto place = read_card_place(given->text)) view.places[group] = *place;
    for (const GroupLink& link : linksOf(system.root(), group))
      layout.links.push_back(view::linkOf(
          group, link.target(), link.setting.empty() ? LinkType::calls : kind.parameters->find(link.setting)->link));
    const std::string count = editing::givenValue(system.root(), fmt::format("system.{}.count", group)).value_or("1");
    const scene::Text what{fmt::format("{}{} instance{}",
                                       group.starts_with(kind.name) ? "" : fmt::format("{}, ", kind.name), count,
                                       count == "1" ? "" : "s")};
    if (!hasError(system, group))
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
  constexpr std::size_t kLongestQuoted = 140;
  const Diagnostic& error = system.diagnostics().front();
  if (error.text.size() > kLongestQuoted)
    return fmt::format("The system cannot run yet. YAML shows the error in line {} of its text.", error.line);
  const std::string reason = ascii::capitalised(error.text);
  return "The system cannot run yet. " + reason + (reason.ends_with('?') ? "" : ".");
}

}  // namespace orrery::builder
