#include "challenge/quantities.h"

#include <algorithm>

#include "editing/knob_values.h"

namespace orrery::challenge {

bool is_between(const Parameter* declared, const std::string& value, const std::string& low, const std::string& high) {
  using enum ParameterType;
  constexpr ParameterType kOrdered[] = {integer, number, percent, duration, rate, size, bandwidth};
  if (declared == nullptr || std::ranges::count(kOrdered, declared->type) == 0) return false;
  const std::string range = low + ".." + high;
  return (low.empty() || read_parameter(*declared, low)) && read_parameter(*declared, high) &&
         read_parameter({declared->path, declared->type, "", range, ""}, value);
}

std::string value_or_default(const YamlNode& tree, const std::string& path, const Setting& setting) {
  return gui::givenValue(tree, path)
      .value_or(setting.parameter != nullptr ? std::string(setting.parameter->default_text) : "");
}

bool is_same_value(const YamlNode& tree, const YamlNode& other, const std::string& path) {
  const auto setting = find_setting(tree, path);
  const YamlNode* given = setting ? yaml_at(other, setting->keys) : nullptr;
  if (given == nullptr || !given->is_text() || setting->parameter == nullptr || setting->inherited) return false;
  const std::string own = value_or_default(tree, path, *setting);
  return own == given->text || is_between(setting->parameter, given->text, own, own);
}

}  // namespace orrery::challenge
