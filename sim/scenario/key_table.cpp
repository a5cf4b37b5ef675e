#include "scenario/key_table.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/fields.h"
#include "text/json.h"

namespace orrery::key_table {

namespace {

using enum KeyForm;

class FormatCheck {
 public:
  FormatCheck(Format format, Reporter& reporter) : format_(format), reporter_(reporter) {}

  void section(const YamlNode& node, std::string_view name) {
    const FormatSection& declared = *std::ranges::find(format_, name, &FormatSection::name);
    if (declared.may_be_text && node.is_text()) return;
    if (!expect(node.is_map(), node, name, declared.may_be_text ? "a text or a map" : "a map")) return;
    std::vector<std::string_view> known;
    known.reserve(declared.keys.size());
    for (const FormatKey& key : declared.keys) known.push_back(key.name);
    for (const FormatKey& key : declared.keys) {
      if (const YamlNode* given = child(node, key.name))
        value(*given, key);
      else if (key.is_required && !is_misspelt(node, key.name, known))
        reporter_.error(node.place, fmt::format("{} needs the key '{}'", name, key.name), std::string(key.help));
    }
    for (const YamlEntry& entry : node.entries) {
      if (std::ranges::find(known, entry.key) != known.end()) continue;
      const std::string meant = did_you_mean(entry.key, known);
      reporter_.error(entry.key_place, fmt::format("unknown key {} in {}", in_quotes(entry.key), name),
                      meant.empty() ? fmt::format("expected {}", one_of(known, known.size())) : meant);
    }
  }

 private:
  bool expect(bool holds, const YamlNode& node, std::string_view key, std::string_view form) {
    if (holds) return true;
    const bool may_be_gap =
        node.is_map() && node.entries.size() == 1 && node.entries.front().value.kind == YamlNode::Kind::nothing;
    reporter_.error(node.place, fmt::format("{}: expected {}, found {}", key, form, found_text(node)),
                    may_be_gap ? "put quotes around a text that starts with {" : "");
    return false;
  }

  void text_list(const YamlNode& node, std::string_view key) {
    if (!expect(node.is_list() && !node.items.empty(), node, key, "a list of texts")) return;
    for (const YamlNode& item : node.items) expect(item.is_text(), item, key, "a text");
  }

  void value(const YamlNode& node, const FormatKey& key) {
    const auto needs = [&](bool holds, std::string_view form) { return expect(holds, node, key.name, form); };
    switch (key.form) {
      case text: needs(node.is_text(), "a text"); break;
      case whole: needs(read_integer(node.text).value_or(-1) >= 0, "a whole number from 0"); break;
      case flag: needs(read_boolean(node.text).has_value(), "true or false"); break;
      case duration: {
        const auto length = read_duration(node.text);
        needs(length && *length >= Duration{}, "a duration such as 150ms");
        break;
      }
      case texts:
        if (!node.is_text()) text_list(node, key.name);
        break;
      case labelled:
        if (needs(node.is_map(), "a map"))
          for (const YamlEntry& entry : node.entries) expect(entry.value.is_text(), entry.value, entry.key, "a text");
        break;
      case rows:
        if (!needs(node.is_list() && !node.items.empty(), "a list of rows")) break;
        for (const YamlNode& row : node.items) {
          text_list(row, key.name);
          if (row.is_list() && row.items.size() != node.items.front().items.size())
            reporter_.error(row.place, "this row has another number of cells than the first");
        }
        break;
      case values: needs(node.is_list(), "a list"); break;
      case settings: needs(node.is_map(), "a map"); break;
      case one: section(node, key.section); break;
      case choices:
        if (node.is_map()) {
          section(node, key.name);
          break;
        }
        [[fallthrough]];
      case list:
        if (needs(node.is_list() && !node.items.empty(), "a list with at least one item"))
          for (const YamlNode& item : node.items) section(item, key.section);
        break;
      case named:
        if (!needs(node.is_map(), "a map")) break;
        for (const YamlEntry& entry : node.entries) {
          if (entry.key.empty() || entry.key.find_first_of(" .:{}") != std::string::npos)
            reporter_.error(entry.key_place, "a name cannot contain spaces, dots, colons or braces");
          section(entry.value, key.section);
        }
        break;
    }
  }

  Format format_;
  Reporter& reporter_;
};

using SchemaJson = nlohmann::ordered_json;

SchemaJson key_schema(const FormatKey& key) {
  const auto typed = [](const char* type) { return SchemaJson::object({{"type", type}}); };
  const auto list_of = [](const SchemaJson& item) { return SchemaJson::object({{"type", "array"}, {"items", item}}); };
  const auto map_of = [](const SchemaJson& item) {
    return SchemaJson::object({{"type", "object"}, {"additionalProperties", item}});
  };
  const auto either = [](const SchemaJson& a, const SchemaJson& b) {
    return SchemaJson::object({{"anyOf", SchemaJson::array({a, b})}});
  };
  const auto reference = [](std::string_view name) {
    return SchemaJson::object({{"$ref", fmt::format("#/$defs/{}", name)}});
  };
  switch (key.form) {
    case text: return reference("text");
    case whole: return SchemaJson::object({{"type", "integer"}, {"minimum", 0}});
    case flag: return typed("boolean");
    case duration: return typed("string");
    case texts: return either(reference("text"), list_of(reference("text")));
    case labelled: return map_of(reference("text"));
    case rows: return list_of(list_of(reference("text")));
    case values: return typed("array");
    case settings: return typed("object");
    case one: return reference(key.section);
    case list: return list_of(reference(key.section));
    case named: return map_of(reference(key.section));
    case choices: return either(list_of(reference(key.section)), reference(key.name));
  }
  return {};
}

}  // namespace

void check(const YamlNode& root, Format format, Reporter& reporter) {
  const FormatSection& top = format.front();
  const YamlNode* version = child(root, top.keys.front().name);
  if (version != nullptr && read_integer(version->text).value_or(1) != 1)
    reporter.error(version->place, fmt::format("this Orrery reads {} format 1, not {}", top.name, version->text));
  else
    FormatCheck(format, reporter).section(root, top.name);
}

std::string json_schema(Format format) {
  const SchemaJson scalar = SchemaJson::array({"string", "number", "boolean"});
  SchemaJson sections = SchemaJson::object({{"text", SchemaJson::object({{"type", scalar}})}});
  for (const FormatSection& section : format) {
    SchemaJson& out = sections[std::string(section.name)];
    out["type"] = section.may_be_text ? scalar : SchemaJson::array();
    out["type"].push_back("object");
    out["additionalProperties"] = false;
    for (const FormatKey& key : section.keys) {
      SchemaJson property = key_schema(key);
      property["description"] = key.help;
      out["properties"][std::string(key.name)] = std::move(property);
      if (key.is_required) out["required"].push_back(key.name);
    }
  }
  const SchemaJson schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                             {"title", fmt::format("Orrery {}", format.front().name)},
                             {"$ref", fmt::format("#/$defs/{}", format.front().name)},
                             {"$defs", sections}};
  return dump_json(schema, 2) + "\n";
}

}  // namespace orrery::key_table
