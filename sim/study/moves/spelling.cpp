#include "study/moves/spelling.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/calls/policies.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/apply_presets.h"
#include "scenario/language/call_defaults.h"
#include "scenario/language/product_sections.h"
#include "scenario/language/settings.h"

namespace orrery::moves {

namespace {

// The value of a product's setting from which the formula computes `wanted`; empty if none is found. Products count
// retries instead of attempts, and have switches for modes.
std::string formula_input(const Preset& preset, const PresetValue& value, std::string_view name,
                          const std::string& wanted) {
  const std::string one_less = std::to_string(read_integer(wanted).value_or(0) - 1);
  for (const std::string& input : {wanted, one_less, std::string("true"), std::string("false")}) {
    ProductValues product(preset.parameters());
    product.given.insert(name);
    if (!product.set(name, input)) continue;
    const auto refuses = [&](const Objection& one) { return !one.text.empty() && one.settings == name; };
    if (preset.objections != nullptr && std::ranges::any_of(preset.objections(product), refuses)) continue;
    const std::string output = value.formula(product);
    if (wanted == (output.empty() ? preset.target(value.path).default_text : output)) return input;
  }
  return {};
}

using PathKeys = std::vector<std::string_view>;

const YamlNode* group_at(const YamlNode& root, const PathKeys& keys) {
  return keys.size() > 2 ? node_at_keys(root, {std::string(keys[0]), std::string(keys[1])}) : nullptr;
}

bool names_policy(const PathKeys& keys) { return keys.size() > 4 && keys[2] == "calls"; }

std::string path_in_preset(const PathKeys& keys) {
  const bool is_policy = names_policy(keys);
  return fmt::format("{}{}", is_policy ? kCallPath : "", fmt::join(std::span(keys).subspan(is_policy ? 4 : 2), "."));
}

bool use_product_name(const YamlNode& root, std::string& path, std::string& text) {
  const PathKeys keys = parts_between(path, ".");
  const YamlNode* group = group_at(root, keys);
  const Preset* preset = group != nullptr ? preset_named(*group) : nullptr;
  if (preset == nullptr) return true;
  const std::string own = path_in_preset(keys);
  for (const ProductSetting& setting : preset->settings) {
    const auto formula = std::ranges::find_if(preset->values, [&](const PresetValue& value) {
      return value.formula != nullptr && value.path == own &&
             std::ranges::count(parts_between(value.text, ","), setting.name) > 0;
    });
    if (setting.name.empty() || (setting.path != own && formula == preset->values.end())) continue;
    // A product's setting may also stand in the call, where no path names it.
    const YamlNode* call = names_policy(keys) ? node_at_keys(*group, {"calls", std::string(keys[3])}) : nullptr;
    if (const auto in_call = call != nullptr ? written_keys(*preset, setting, *call) : std::vector<std::string>();
        !in_call.empty() && call_policies.find(in_call.front()) == nullptr)
      return false;
    if (written_keys(*preset, setting, *group).empty()) continue;
    if (setting.path != own) text = formula_input(*preset, *formula, setting.name, text);
    path = fmt::format("system.{}.{}", keys[1], setting.name);
    return !text.empty();
  }
  return true;
}

// The paths of the calls' policies that take the value of `call_defaults`.
std::vector<std::string> heirs_of(const YamlNode& root, const std::string& policy) {
  std::vector<std::string> heirs;
  for (const YamlEntry& group : child(root, "system")->entries)
    if (const YamlNode* calls = child(group.value, "calls"))
      for (const YamlEntry& call : calls->entries) {
        std::string path = fmt::format("system.{}.calls.{}.{}", group.key, call.key, policy);
        const bool is_disabled = text_at(call.value, policy.substr(0, policy.find('.'))) == "none";
        if (!is_disabled && node_at_keys(root, spell_path(root, path).file_keys) == nullptr &&
            inherited_policy(root, path))
          heirs.push_back(std::move(path));
      }
  return heirs;
}

// A default that no call takes any more causes a warning, so the default itself changes for its last call.
void use_default(const YamlNode& root, const Overrides& all, std::string& path) {
  if (!inherited_policy(root, path)) return;
  const std::vector<std::string_view> keys = parts_between(path, ".");
  const std::string policy = fmt::to_string(fmt::join(std::span(keys).subspan(4), "."));
  const std::vector<std::string> heirs = heirs_of(root, policy);
  const auto is_changed = [&](const std::string& heir) {
    return std::ranges::count(all, heir, &Overrides::value_type::first) > 0;
  };
  if (!heirs.empty() && heirs.back() == path && std::ranges::all_of(heirs, is_changed))
    path = fmt::format("{}.{}", kCallDefaults, policy);
}

// A change that replaces or adds a group or a call has written its settings itself.
bool is_structural(const Overrides::value_type& change) {
  const std::vector<std::string_view> keys = parts_between(change.first, ".");
  return keys[0] == "system" && (keys.size() <= 2 || (keys.size() <= 4 && keys[2] == "calls"));
}

}  // namespace

bool is_fixed_by_product(const YamlNode& root, std::string_view path) {
  const PathKeys keys = parts_between(path, ".");
  const YamlNode* group = group_at(root, keys);
  const Preset* preset = group != nullptr ? preset_named(*group) : nullptr;
  return preset != nullptr && std::ranges::any_of(preset->values, [&](const PresetValue& value) {
           return value.path == path_in_preset(keys) && (value.formula == nullptr || value.text.empty());
         });
}

bool respell(const YamlNode& root, Overrides& overrides) {
  const bool keeps_calls = std::ranges::none_of(overrides, is_structural);
  for (auto& [path, text] : overrides) {
    if (!use_product_name(root, path, text)) return false;
    if (keeps_calls) use_default(root, overrides, path);
  }
  return true;
}

}  // namespace orrery::moves
