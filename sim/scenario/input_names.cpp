#include "scenario/input_names.h"

#include <fmt/format.h>

namespace orrery {

namespace {

// A file is named by a whole value, or by an argument such as `file=x.csv`.
std::string with_input_renamed(const std::string& value, const InputRenames& names) {
  if (const auto whole = names.find(value); whole != names.end()) return whole->second;
  std::string text = value + ' ';
  for (const auto& [name, renamed] : names)
    for (const std::string_view quote : {"", "\"", "'"}) {
      const std::string old_text = fmt::format("={1}{0}{1} ", name, quote);
      const std::size_t at = text.find(old_text);
      if (at == std::string::npos) continue;
      const bool is_plain = renamed.find_first_of(" \"'") == std::string::npos;
      const std::string_view new_quote = is_plain ? "" : renamed.find('\'') == std::string::npos ? "'" : "\"";
      text.replace(at, old_text.size(), fmt::format("={1}{0}{1} ", renamed, new_quote)).pop_back();
      return text;
    }
  return value;
}

void rename_inputs_below(YamlNode& node, const InputRenames& names) {
  for (YamlNode& item : node.items) rename_inputs_below(item, names);
  for (YamlEntry& entry : node.entries) rename_inputs_below(entry.value, names);
  node.text = with_input_renamed(node.text, names);
}

}  // namespace

std::map<std::string, NamedInput> named_inputs(const ScenarioText& text) {
  std::map<std::string, NamedInput> inputs;
  const InputHook hook([&](NamedInput& input) { inputs.emplace(input.name, input); });
  load_scenario_text(text);
  return inputs;
}

void rename_inputs(YamlNode& root, const InputRenames& names) {
  for (YamlEntry& entry : root.entries)
    if (!entry.value.is_text()) rename_inputs_below(entry.value, names);
}

}  // namespace orrery
