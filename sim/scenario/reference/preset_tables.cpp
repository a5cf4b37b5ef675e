#include "scenario/reference/preset_tables.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/words.h"
#include "scenario/language/apply_presets.h"

namespace orrery::reference {

namespace {

std::string class_text(const ProductSetting& setting) {
  if (setting.treatment == SettingClass::harmless) return "Cannot affect a result";
  if (setting.type == ParameterType::section) return "A section, as in the product";
  if (setting.treatment == SettingClass::modelled) return fmt::format("Default {}", setting.default_text);
  std::string text = fmt::format("Not modelled: {}", setting.reason);
  if (!setting.nearest.empty()) text += fmt::format(". Nearest: `{}`", setting.nearest);
  if (!setting.neutral.empty())
    text += fmt::format(". Accepted values: {}", fmt::join(parts_between(setting.neutral, "|"), " or "));
  return text;
}

}  // namespace

std::string preset_place(const Preset& preset) {
  if (!preset.section.empty()) return fmt::format("in the section `{}`", preset.section);
  return fmt::format("on kind {}", fmt::join(words(preset.kinds), " or "));
}

std::string preset_help(const Preset& preset) {
  std::string text(preset.help);
  if (!preset.syntax.units.empty()) text += fmt::format(". Units: {}", fmt::join(words(preset.syntax.units), ", "));
  for (const Unmodelled& limit : preset.unmodelled)
    text += fmt::format("{} {}", &limit == preset.unmodelled.data() ? ". Not modelled:" : ";", limit.text);
  return text;
}

NamedTexts product_setting_rows(const Preset& preset) {
  NamedTexts rows;
  for (const ProductSetting& setting : preset.settings) {
    if (setting.name.empty()) continue;
    std::string text = class_text(setting);
    if (!setting.unit.empty()) text += fmt::format("; a plain number is in {}", setting.unit);
    if (setting.type == ParameterType::choice) text += fmt::format("; one of {}", setting.bounds());
    for (const std::string_view pair : words(setting.spellings()))
      text += fmt::format("; {}", fmt::join(parts_between(pair, "="), " means "));
    std::vector<std::string> paths;
    if (!setting.path.empty() && preset.full_path(setting.path) != setting.name)
      paths.push_back(preset.full_path(setting.path));
    for (const PresetValue& value : preset.values)
      if (value.path != setting.path && std::ranges::count(parts_between(value.text, ","), setting.name) > 0)
        paths.push_back(preset.full_path(value.path));
    if (!paths.empty()) text += fmt::format(". Sets `{}`", fmt::join(paths, "` and `"));
    for (const std::string_view other : setting.names() | std::views::drop(1))
      text += preset.is_in_section(other) ? fmt::format(". Also in the section `{}`", other.substr(0, other.find('.')))
                                          : fmt::format(". Also written `{}`", other);
    rows.emplace_back(setting.name, text);
  }
  return rows;
}

NamedTexts preset_value_rows(const Preset& preset) {
  NamedTexts rows;
  for (const auto& [path, text] : preset_defaults(preset)) {
    const auto same = std::ranges::find(preset.settings, path, &ProductSetting::path);
    if (text != "{}" && (same == preset.settings.end() || same->name.empty()))
      rows.emplace_back(preset.full_path(path), text);
  }
  return rows;
}

}  // namespace orrery::reference
