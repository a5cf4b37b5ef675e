#include "patterns/presets.h"

#include <algorithm>
#include <deque>
#include <map>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "patterns/registry.h"

namespace orrery {

std::string_view ProductSetting::bounds() const {
  const std::string_view first = range.substr(0, range.find(' '));
  return first.find('=') == std::string_view::npos ? first : "";
}

std::vector<std::string_view> ProductSetting::names() const {
  std::vector<std::string_view> all = parts_between(other_names, ",");
  all.insert(all.begin(), name);
  std::erase(all, "");
  return all;
}

bool Preset::is_in_section(std::string_view setting_name) const {
  const std::string_view head = setting_name.substr(0, setting_name.find('.'));
  return head != setting_name && std::ranges::any_of(settings, [&](const ProductSetting& setting) {
           return setting.type == ParameterType::section && setting.name == head;
         });
}

bool Preset::fits(const NodeKind& kind) const {
  return kinds.empty() ? kind.parameters->find(section) != nullptr : std::ranges::count(words(kinds), kind.name) > 0;
}

std::string Preset::full_path(std::string_view path) const {
  if (path.starts_with(kCallPath)) return std::string(path.substr(kCallPath.size()));
  return fmt::format("{}{}{}", section, section.empty() ? "" : ".", path);
}

namespace {

const Parameter* find_target(const Preset& preset, std::string_view path) {
  const NodeKind& kind = *std::ranges::find_if(node_kinds(), [&](const NodeKind& one) { return preset.fits(one); });
  return (path.starts_with(kCallPath) ? call_policies : *kind.parameters).find(preset.full_path(path));
}

}  // namespace

bool Preset::is_optional_section(std::string_view path) const { return find_target(*this, path) != nullptr; }

const Parameter& Preset::target(std::string_view path) const {
  const Parameter* found = find_target(*this, path);
  ORRERY_CHECK(found != nullptr, fmt::format("the setting '{}' of a preset to be declared", path));
  return *found;
}

const Parameters& Preset::parameters() const {
  static const std::map<const Preset*, Parameters> all = [] {
    std::map<const Preset*, Parameters> made;
    for (const Preset& preset : presets()) {
      std::vector<Parameter> list;
      for (const ProductSetting& setting : preset.settings) {
        Parameter& row = list.emplace_back(setting.path.empty() ? Parameter{{}, setting.type, {}, {}, {}}
                                                                : preset.target(setting.path));
        if (row.type == ParameterType::duration) row.range = row.range.substr(0, row.range.find("..") + 2);
        if (row.type == ParameterType::section) row.type = ParameterType::boolean;
        if (!setting.bounds().empty()) row.range = setting.bounds();
        row.path = setting.key();
        row.no_limit = {};  // a product has its own spelling
        row.default_text = setting.default_text;
      }
      made.emplace(&preset, Parameters(std::move(list)));
    }
    return made;
  }();
  return all.at(this);
}

std::vector<const Preset*> presets_of(const NodeKind& kind) {
  std::vector<const Preset*> fitting;
  for (const Preset& preset : presets())
    if (preset.fits(kind)) fitting.push_back(&preset);
  return fitting;
}

std::string written_name(const NodeKind& kind, const ParameterValues& values, std::string_view path,
                         std::string_view source) {
  for (const Preset* preset : presets_of(kind)) {
    const std::string like = preset->full_path("like");
    if (!values.has(like) || values.text(like) != preset->name) continue;
    const auto occurs = [&](std::string_view key) { return source.find(key) != std::string_view::npos; };
    for (const ProductSetting& own : preset->settings) {
      if (own.name.empty() || preset->full_path(own.path) != path) continue;
      if (preset->is_in_section(own.name) ? std::ranges::all_of(parts_between(own.name, "."), occurs)
                                          : occurs(own.name))
        return preset->full_path(own.name);
    }
  }
  return std::string(path);
}

void add_presets(NodeKind& kind) {
  std::map<std::string, std::string> choices;
  for (const Preset* preset : presets_of(kind))
    choices.try_emplace(preset->full_path("like"), "none").first->second += fmt::format("|{}", preset->name);
  std::erase_if(choices, [&](const auto& choice) { return kind.parameters->find(choice.first) != nullptr; });
  if (choices.empty()) return;
  std::vector<Parameter> list(kind.parameters->begin(), kind.parameters->end());
  for (const auto& [path, names] : choices)
    list.push_back({kept_text(path), ParameterType::choice, "none", kept_text(names),
                    "Product whose real defaults and timers apply, and whose names for settings can be used"});
  static std::deque<Parameters> extended;
  kind.parameters = &extended.emplace_back(std::move(list));
}

}  // namespace orrery
