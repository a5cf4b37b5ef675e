#include "scenario/editing/setting_field.h"

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/statistic.h"
#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "engine/faults/fault_example.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/stepped_value.h"

namespace orrery::editing {

SettingField fieldOf(const Parameter& parameter, std::string_view prefix) {
  SettingField field{fmt::format("{}{}", prefix, parameter.path), parameter};
  if (parameter.type == ParameterType::boolean) field.choices = {"true", "false"};
  if (parameter.type == ParameterType::section) field.choices = {std::string(kSectionOn)};
  if (parameter.type == ParameterType::statistic)
    for (const std::string_view name : kCommonStatistics) field.choices.emplace_back(name);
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

std::string helpOf(const SettingField& field) {
  const Parameter& parameter = field.parameter;
  std::string help = ascii::capitalised(parameter.help);
  std::erase(help, '`');
  if (!help.empty() && !help.ends_with('.')) help += '.';
  if (!parameter.range.empty() && field.choices.empty()) {
    std::string range = parameter.range.ends_with("..") ? std::string(parameter.range) : in_prose(parameter.range);
    if (const std::size_t dots = range.find(".."); dots != std::string::npos && !range.ends_with(".."))
      range.replace(dots, 2, " to ");
    help += fmt::format(" Allowed: {}.", range);
  }
  if (!parameter.no_limit.empty()) help += fmt::format(" For no limit, enter {}.", parameter.no_limit);
  return help;
}

std::string fallbackOf(const SettingField& field) {
  const Parameter& parameter = field.parameter;
  if (!parameter.default_text.empty()) return fmt::format("{} ({})", parameter.default_text, field.origin);
  const bool isChosen = !field.choices.empty() && !field.hasOpenChoices();
  return isChosen || parameter.type == ParameterType::text ? "" : std::string(expected_text(parameter));
}

SettingChange changeOf(const SettingField& field, std::string_view entered) {
  if (entered.empty()) return {field.path, {}};
  if (field.parameter.type == ParameterType::label) return {field.path, scalar_yaml(entered)};
  const bool isCollection =
      (entered.starts_with('{') && entered.ends_with('}')) || (entered.starts_with('[') && entered.ends_with(']'));
  if (isCollection) return {field.path, std::string(entered)};
  if (field.parameter.type == ParameterType::shares && entered != "none")
    return {field.path, fmt::format("{{ {} }}", entered)};
  // For these types a plain number has a meaning of its own.
  if (field.parameter.type == ParameterType::cores || field.parameter.type == ParameterType::count_or_percent)
    return {field.path, scalar_yaml(entered)};
  std::string shown = field.value.empty() ? std::string(field.parameter.default_text) : field.value;
  // A number replaces all percentiles, in the unit of the first.
  if (isPercentiles(shown)) {
    shown.erase(0, shown.find('=') + 1);
    shown.resize(std::min(shown.size(), shown.find(' ')));
  }
  const std::size_t digit = shown.find_last_of("0123456789");
  // "5xx" is a class of statuses.
  const bool takesUnit = digit != std::string::npos && shown.find("..") == std::string::npos && read_number(entered) &&
                         !shown.ends_with("xx") &&
                         (field.parameter.type != ParameterType::text || read_number(shown.substr(0, digit + 1)));
  if (!takesUnit) return {field.path, scalar_yaml(entered)};
  // Of "poisson rate=100/s" only the number is replaced.
  const std::size_t first = shown.find_last_not_of("0123456789.", digit) + 1;
  return {field.path, scalar_yaml(fmt::format("{}{}{}", shown.substr(0, first), entered, shown.substr(digit + 1)))};
}

}  // namespace orrery::editing
