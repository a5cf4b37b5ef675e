#include "bridges/export/yaml_text.h"

#include "base/text/json.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

bool is_yaml_block(const Json& value) { return value.is_structured() && !value.empty(); }

// The caller indents the first line. Texts are literal, because a group may have a name such as `no`.
std::string block_yaml(const Json& value, const std::string& indentation) {
  if (!is_yaml_block(value))
    return (value.is_string() ? scalar_yaml(value.get<std::string>(), true) : dump_json(value)) + "\n";
  const std::string inner = indentation + "  ";
  std::string text;
  for (const auto& [key, held] : value.items()) {
    if (!text.empty()) text += indentation;
    text += value.is_array() ? "- " : scalar_yaml(key, true) + (is_yaml_block(held) ? ":\n" + inner : ": ");
    text += block_yaml(held, inner);
  }
  return text;
}

}  // namespace

std::string yaml_text(const Json& value) { return block_yaml(value, ""); }

}  // namespace orrery
