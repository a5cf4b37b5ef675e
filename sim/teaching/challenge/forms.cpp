// The forms of edits.h.
#include <algorithm>

#include <fmt/format.h>

#include "scenario/editing/knob_values.h"
#include "scenario/language/settings.h"
#include "study/builder/part_form.h"
#include "teaching/challenge/edits.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/owners.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

builder::PartForm form_at(const YamlNode& tree, const Spot& spot) {
  using enum builder::ScenarioPart::Type;
  return builder::formOf(tree, {spot.target.empty() ? group : link, spot.group, {spot.group, {}, spot.target}});
}

}  // namespace

std::vector<editing::SettingField> fields_of(const Design& design, const Placed& placed) {
  std::vector<editing::SettingField> fields;
  for (const std::string& path : placed.tunable) {
    const Spot spot = spot_of_path(path);
    const std::string below = path + ".";
    builder::PartForm form = form_at(design.tree, spot);
    for (editing::SettingField& field : form.fields) {
      field.label = spot == placed.spot ? field.path : fmt::format("{} ({})", field.path, spot.text());
      std::ranges::replace_if(field.label, [](char c) { return c == '.' || c == '_'; }, ' ');
      field.path = form.pathOf(field.path);
      // The part itself is the switch of its section.
      if (field.path.starts_with(below) || (field.path == path && field.parameter.type != ParameterType::section))
        fields.push_back(std::move(field));
    }
  }
  return fields;
}

std::vector<editing::SettingField> form_of(const Challenge& challenge, const Design& design, const Placed& placed) {
  std::vector<editing::SettingField> fields = open_fields(challenge, design);
  std::erase_if(fields, [&](const editing::SettingField& field) {
    const auto open = std::ranges::find(challenge.settings, design.names.given_path(field.path), &OpenSetting::path);
    return !belongs_to(challenge, *open, placed, design.names) &&
           std::ranges::count(placed.groups, spot_of_path(field.path).group) == 0 &&
           std::ranges::none_of(placed.tunable, [&](const std::string& path) { return overlap(path, field.path); });
  });
  for (editing::SettingField& field : fields_of(design, placed))
    if (std::ranges::count(challenge.settings, design.names.given_path(field.path), &OpenSetting::path) == 0)
      fields.push_back(std::move(field));
  return fields;
}

std::vector<editing::SettingField> open_fields(const Challenge& challenge, const Design& design) {
  std::vector<editing::SettingField> fields;
  for (const OpenSetting& open : challenge.settings) {
    const std::string path = design.names.own_path(open.path);
    const auto setting = find_setting(design.tree, path);
    if (!setting || !is_unlocked(challenge, open, design.placed, design.names)) continue;
    editing::SettingField& field = fields.emplace_back(editing::fieldOf(
        setting->parameter != nullptr ? *setting->parameter : Parameter{"", ParameterType::text, "", "", ""}));
    field.path = path;
    field.value = editing::givenValue(design.tree, path).value_or("");
    field.choices = open.values;
    // A form would also take free text.
    if (field.parameter.forms != nullptr) {
      field.parameter.type = ParameterType::text;
      field.parameter.forms = nullptr;
    }
    field.label = open.values.empty() ? fmt::format("{}, {}", open.label, open.allowed_text()) : open.label;
    if (open.price > 0)
      field.label += fmt::format(" ({} costs {})",
                                 field.parameter.type == ParameterType::integer ? "each more" : "a change", open.price);
  }
  return fields;
}

}  // namespace orrery::challenge
