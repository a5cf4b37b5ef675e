// One row of a form that is generated from declarations. Without Qt.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"

namespace orrery::editing {

struct SettingField {
  std::string path;  // as the form shows it and reports it
  Parameter parameter;
  std::string value = {};                 // empty: not given, so the default applies
  std::vector<std::string> choices = {};  // the only valid values, unless hasOpenChoices()
  bool isMain = true;                     // otherwise it is under "More"
  std::string label = {};                 // shown in place of the path
  std::string_view origin = "default";    // of the value that applies while none is given

  bool hasOpenChoices() const { return parameter.forms != nullptr || parameter.type == ParameterType::statistic; }
};

// A value that the user entered, in YAML that is valid in block and in flow style. Empty: back to the default.
struct SettingChange {
  std::string path, yaml;
  friend bool operator==(const SettingChange&, const SettingChange&) = default;
};

// The value of a section that is present with its defaults.
inline constexpr std::string_view kSectionOn = "{}";

SettingField fieldOf(const Parameter& parameter, std::string_view prefix = {});
// All of the field's help as sentences, with the allowed values.
std::string helpOf(const SettingField& field);
// What a control shows while the field has no value: "1s (default)", or what is expected.
std::string fallbackOf(const SettingField& field);
// The text as one YAML scalar, except that maps and lists stay as they are where the type has them. A bare number
// takes the unit that the field shows.
SettingChange changeOf(const SettingField& field, std::string_view entered);

}  // namespace orrery::editing
