#include "export/yaml_text.h"

#include <algorithm>
#include <string_view>

#include <yaml-cpp/yaml.h>

#include "text/json.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

// YAML 1.1 reads these words as booleans unless they are quoted, and a group may have such a name.
void emit_text(YAML::Emitter& out, const std::string& text) {
  constexpr std::string_view kBooleans[] = {"y", "n", "yes", "no", "on", "off", "true", "false"};
  if (std::ranges::count(kBooleans, text) > 0) out << YAML::DoubleQuoted;
  out << text;
}

void emit(YAML::Emitter& out, const Json& value) {
  if (value.is_object()) {
    if (value.empty()) out << YAML::Flow;
    out << YAML::BeginMap;
    for (const auto& [key, held] : value.items()) {
      emit_text(out << YAML::Key, key);
      out << YAML::Value;
      emit(out, held);
    }
    out << YAML::EndMap;
  } else if (value.is_array()) {
    if (value.empty()) out << YAML::Flow;
    out << YAML::BeginSeq;
    for (const Json& held : value) emit(out, held);
    out << YAML::EndSeq;
  } else if (value.is_string()) {
    emit_text(out, value.get<std::string>());
  } else {
    out << dump_json(value);
  }
}

}  // namespace

std::string yaml_text(const Json& value) {
  YAML::Emitter out;
  emit(out, value);
  return std::string(out.c_str()) + "\n";
}

}  // namespace orrery
