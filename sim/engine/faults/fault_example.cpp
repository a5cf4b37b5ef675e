#include "engine/faults/fault_example.h"

#include <fmt/format.h>

namespace orrery {

std::string_view example_value(ParameterType type) {
  switch (type) {
    case ParameterType::percent: return "10%";
    case ParameterType::ratio: return "70%";
    case ParameterType::cores: return "500m";
    case ParameterType::memory: return "256Mi";
    case ParameterType::bandwidth: return "1Mbit/s";
    case ParameterType::rate: return "10/s";
    case ParameterType::size:
    case ParameterType::size_distribution: return "1KiB";
    case ParameterType::duration:
    case ParameterType::distribution: return "20ms";
    case ParameterType::name: return "example";
    default: return "10";
  }
}

std::string example_options(const FaultVerb& verb) {
  std::string required;
  for (const Parameter& option : *verb.options)
    if (option.path == "endpoint") {
      required += ", endpoint: any backend";
    } else if (option.path == "call") {
      required += ", call: database";
    } else if (option.path == "key" && verb.needs_configuration) {
      required += ", key: api";
    } else if (option.path == "route") {
      required += ", route: cart";
    } else if (option.type == ParameterType::choice && option.default_text.empty()) {
      required += fmt::format(", {}: {}", option.path, choice_words(option).front());
    } else if (option.default_text.empty()) {
      required += fmt::format(", {}: {}", option.path, example_value(option.type));
    }
  if (verb.needs_configuration) required += ", set: { calls.backend.timeout: 100ms }";
  return required;
}

}  // namespace orrery
