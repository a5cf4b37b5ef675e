#include "models/setting_field.h"

#include <fmt/format.h>

#include "core/form.h"
#include "faults/fault_example.h"
#include "scenario/document/yaml_writer.h"

namespace orrery::gui {

SettingField fieldOf(const Parameter& parameter, std::string_view prefix) {
  SettingField field{fmt::format("{}{}", prefix, parameter.path), parameter};
  if (parameter.type == ParameterType::boolean) field.choices = {"true", "false"};
  if (parameter.type == ParameterType::section) field.choices = {std::string(kSectionOn)};
  if (parameter.type == ParameterType::choice)
    for (const std::string_view word : choice_words(parameter)) field.choices.emplace_back(word);
  if (parameter.forms != nullptr)
    for (const Form& form : parameter.forms->list) {
      std::string example(form.name);
      for (const Parameter& argument : form.arguments)
        if (argument.default_text.empty())
          example += fmt::format(" {}={}", argument.path, example_value(argument.type));
      field.choices.push_back(std::move(example));
    }
  return field;
}

SettingChange changeOf(const SettingField& field, std::string_view entered) {
  if (entered.empty()) return {field.path, {}};
  const bool isCollection =
      (entered.starts_with('{') && entered.ends_with('}')) || (entered.starts_with('[') && entered.ends_with(']'));
  if (isCollection) return {field.path, std::string(entered)};
  if (field.parameter.type == ParameterType::shares && entered != "none")
    return {field.path, fmt::format("{{ {} }}", entered)};
  return {field.path, scalar_yaml(entered)};
}

}  // namespace orrery::gui
